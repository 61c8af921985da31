// Package scaletozero is the loop in which the leader decides when models scale to zero and back up. It gathers the proxy Pods'
// reports, and passes the resulting conditions to package status, which stores them in each model's HTTPRoute for the manager.
//
// A model without yieldSeconds depends only on its own requests (idle_condition.go). The models with yieldSeconds are decided
// together by package swapping (swap_loop.go). In both cases, an autoscaler's active schedule counts as a request (schedule.go).
package scaletozero

import (
	"cmp"
	"context"
	"reflect"
	"slices"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/internal/fleet"
	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/names"
)

// Routes reads and updates the status of the models' HTTPRoutes. Its implementation is the only writer of route
// statuses.
type Routes interface {
	// Entry returns a route's model, Gangway's entry in the route's status, and the Gateway of that entry. All three
	// are empty if the route has no model or no such entry.
	Entry(route *gatewayv1.HTTPRoute) (model string, entry *gatewayv1.RouteParentStatus, gateway types.NamespacedName)
	// Store updates the route, unless it already contains the Decision. It returns false after a conflict.
	Store(ctx context.Context, route *gatewayv1.HTTPRoute, d Decision) (isStored bool, err error)
}

// Loop tracks the models that can scale to zero.
type Loop struct {
	fleet  *fleet.View
	cache  client.Reader
	live   client.WithWatch
	routes Routes
	// byKey maps model keys to the models that can scale to zero, as of the last translation.
	byKey atomic.Pointer[map[string]routedModel]
	swaps swapWorker
	// hasSeenSchedule avoids reading autoscalers, whose CRD may be missing, in a cluster that has no schedules.
	hasSeenSchedule atomic.Bool
}

// routedModel is a model that can scale to zero, with the sorted Gateways that route to it.
type routedModel struct {
	demand.Settings
	gateways []types.NamespacedName
}

func (m routedModel) isSwappable() bool { return m.Yield > 0 }

// New returns a Loop without models. live must read from the API server, not from a cache.
func New(proxies *fleet.View, cache client.Reader, live client.WithWatch, routes Routes, recorder events.EventRecorder) *Loop {
	return &Loop{fleet: proxies, cache: cache, live: live, routes: routes, swaps: swapWorker{pauses: pauseEvents{recorder: recorder}}}
}

// HasTranslation reports whether Publish has been called.
func (l *Loop) HasTranslation() bool { return l.byKey.Load() != nil }

func (l *Loop) models() map[string]routedModel { return ptr.Deref(l.byKey.Load(), nil) }

// Publish updates the Loop's models, and must be called after each translation. It returns the models for which the
// result of Idle may have changed.
func (l *Loop) Publish(result *translate.Result) (changed []string) {
	next := routedModels(result)
	last := ptr.Deref(l.byKey.Swap(&next), nil)
	affectsSwaps := false
	for _, all := range []map[string]routedModel{last, next} {
		for key, m := range all {
			if !reflect.DeepEqual(last[key], next[key]) {
				changed, affectsSwaps = append(changed, key), affectsSwaps || m.isSwappable()
			}
		}
	}
	if affectsSwaps {
		l.swaps.Add(allSwaps)
	}
	return changed
}

func routedModels(result *translate.Result) map[string]routedModel {
	all := map[string]routedModel{}
	for gateway, snapshot := range result.Snapshots {
		for i := range snapshot.Backends {
			if z := &snapshot.Backends[i].ScaleToZero; z.Model != "" && !slices.Contains(all[z.Model].gateways, gateway) {
				m := routedModel{Settings: *z, gateways: append(all[z.Model].gateways, gateway)}
				slices.SortFunc(m.gateways, func(a, b types.NamespacedName) int { return cmp.Compare(a.String(), b.String()) })
				all[z.Model] = m
			}
		}
	}
	return all
}

// RoutesOfProxy maps a proxy Pod or its Lease to the HTTPRoutes of the models whose Idle condition depends on it.
func (l *Loop) RoutesOfProxy(_ context.Context, o client.Object) (requests []reconcile.Request) {
	for key, m := range l.models() {
		if !m.isSwappable() && slices.Contains(m.gateways, fleet.GatewayOf(o)) {
			requests = append(requests, reconcile.Request{NamespacedName: modelbackends.RouteOf(key)})
		}
	}
	return requests
}

// Idle returns names.ConditionIdle for a model. stored are the conditions that the model's route has for the Gateway. The result
// is nil if the model never scales to zero, or if it is swappable, in which case a Pass decides the condition.
func (l *Loop) Idle(
	ctx context.Context, model string, gateway types.NamespacedName, stored []metav1.Condition, now time.Time,
) (_ *metav1.Condition, isSwappable bool, _ error) {
	m := l.models()[model]
	if !slices.Contains(m.gateways, gateway) {
		return nil, false, nil
	}
	if m.isSwappable() {
		return nil, true, nil
	}
	proxies, err := l.fleet.Of(ctx, m.gateways...)
	if err != nil {
		return nil, false, err
	}
	isAtZero := meta.IsStatusConditionTrue(stored, names.ConditionIdle)
	c := DecideIdle(reportsOn(model, proxies), stored, m.Idle, now)
	// Checking the control plane replicas requires API calls, so do it only when the model is about to scale to zero.
	if !isAtZero && c.Status == metav1.ConditionTrue {
		err = l.fleet.CheckReplicas(ctx, proxies)
		c = DecideIdle(reportsOn(model, proxies), stored, m.Idle, now)
	}
	return &c, false, err
}

// Recheck returns how long to wait before deciding again for a model even if no event arrives, or 0. The wait ends when a new
// leader trusts all Leases, or when yieldSeconds or idleSeconds have passed since the end of a schedule.
func (l *Loop) Recheck(model string, stored []metav1.Condition, now time.Time) time.Duration {
	m, s := l.models()[model], readSchedule(stored, now)
	return soonest(l.fleet.ReconnectTimeLeft()+time.Second, s.remaining(m.Yield), s.remaining(m.Idle))
}

// soonest returns the shortest positive wait, or 0.
func soonest(waits ...time.Duration) (shortest time.Duration) {
	for _, wait := range waits {
		if wait > 0 && (shortest == 0 || wait < shortest) {
			shortest = wait
		}
	}
	return shortest
}

func reportsOn(model string, proxies []fleet.Plane) []ProxyReport {
	all := make([]ProxyReport, len(proxies))
	for i, p := range proxies {
		// An outdated Pod has no routes. If it counted as configured, its silence would scale up every model.
		isConfigured := ptr.Deref(p.Healthy, false) && !p.IsOutdated
		all[i] = ProxyReport{Name: p.Name, State: p.Demand[model], Use: p.Demand[demand.UseKey(model)], Configured: isConfigured}
		if !p.MayBeStale {
			all[i].Replica = p.Replica
		}
	}
	return all
}
