package status

import (
	"cmp"
	"context"
	"reflect"
	"slices"
	"sync/atomic"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/gangway-serving/gangway/gateway/internal/fleet"
	"github.com/gangway-serving/gangway/gateway/internal/models"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// sleeper is a model that scales to zero.
type sleeper struct {
	idle time.Duration
	// yield, hold and isUnschedulable are set only for a model with yieldSeconds.
	yield, hold     time.Duration
	isUnschedulable bool
	// gateways route to it. They are sorted.
	gateways []types.NamespacedName
}

// sleepers are those of the last translation.
type sleepers struct {
	trigger
	planes  *fleet.Planes
	byModel atomic.Pointer[map[string]sleeper]
	// sharing has those with yieldSeconds.
	sharing atomic.Pointer[map[string]sleeper]
}

// Start implements source.Source.
func (s *sleepers) Start(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
	s.planes.Lead()
	return s.trigger.Start(ctx, queue)
}

// publish reports whether a model with yieldSeconds has changed.
func (s *sleepers) publish(result *translate.Result) (sharingChanged bool) {
	next, sharing := map[string]sleeper{}, map[string]sleeper{}
	for gateway, snapshot := range result.Snapshots {
		for i := range snapshot.Backends {
			if z := &snapshot.Backends[i].ScaleToZero; z.Model != "" && !slices.Contains(next[z.Model].gateways, gateway) {
				m := sleeper{idle: z.Idle, gateways: append(next[z.Model].gateways, gateway)}
				slices.SortFunc(m.gateways, func(a, b types.NamespacedName) int { return cmp.Compare(a.String(), b.String()) })
				if z.Yield > 0 {
					m.yield, m.hold, m.isUnschedulable = z.Yield, z.Hold, z.Unschedulable
					sharing[z.Model] = m
				}
				next[z.Model] = m
			}
		}
	}
	last := ptr.Deref(s.byModel.Swap(&next), nil)
	for _, all := range []map[string]sleeper{last, next} {
		for model := range all {
			if !reflect.DeepEqual(last[model], next[model]) {
				s.add(models.RouteOf(model))
			}
		}
	}
	lastSharing := ptr.Deref(s.sharing.Swap(&sharing), nil)
	return len(sharing) > 0 && !reflect.DeepEqual(lastSharing, sharing)
}

// routesOf returns the HTTPRoutes that depend on the Pod or Lease of a data plane.
func (s *sleepers) routesOf(ctx context.Context, o client.Object) (requests []reconcile.Request) {
	gateway := gatewayOf(ctx, o)[0].NamespacedName
	for model, m := range ptr.Deref(s.byModel.Load(), nil) {
		if m.yield == 0 && slices.Contains(m.gateways, gateway) {
			requests = append(requests, reconcile.Request{NamespacedName: models.RouteOf(model)})
		}
	}
	return requests
}

func (w *Writer) judge(ctx context.Context, model string, m sleeper, asleep bool) (c metav1.Condition, err error) {
	planes, err := w.loads.Of(ctx, m.gateways...)
	if c = idleCondition(witnesses(planes, model), asleep, m.idle); err != nil || asleep || c.Status == metav1.ConditionFalse {
		return c, err
	}
	err = w.loads.CheckReplicas(ctx, planes)
	return idleCondition(witnesses(planes, model), asleep, m.idle), err
}

func witnesses(planes []fleet.Plane, model string) []witness {
	all := make([]witness, len(planes))
	for i, p := range planes {
		all[i] = witness{name: p.Name, state: p.Demand[model], use: p.Demand[demand.UseKey(model)], configured: ptr.Deref(p.Healthy, false)}
		if !p.Doubted {
			all[i].replica = p.Replica
		}
	}
	return all
}
