// Package fleet combines the load reports of all proxy Pods into a per-model view, which the control plane uses for
// queues, autoscaling and draining. Every replica has this view, because it is built from the latest translation and
// the proxy Pods' Leases. Package demand has the rules for summing reports and for dividing a model's capacity among
// the proxy Pods.
package fleet

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/demand/exchange"
)

var errNotStarted = errors.New("the control plane has not read all objects yet")

// View provides each model's load across all proxy Pods. It implements demand.Source and exchange.Advisor.
type View struct {
	Planes
	index atomic.Pointer[index]
	// changed is called with a model's key when its Gateways, draining Pods, load query or revision comparison may have
	// changed.
	changed func(model string)
	// sharing lists the namespaces whose models can be swapped with each other.
	sharing []string
}

// New returns a View. dataPlanes, live and namespace become the Cache, Live and Namespace fields of Planes. changed is
// called with a model's key when a translation may have changed the result of Servers for that model.
func New(dataPlanes, live client.Reader, namespace string, changed func(model string)) *View {
	return &View{
		changed: changed,
		Cache:   dataPlanes, Live: live, Namespace: namespace, reports: cache.NewExpiring(), replicas: cache.NewExpiring(),
	}
}

// Publish updates the View with a translation's result. It must be called after each translation.
func (v *View) Publish(r *input.Resources, result *translate.Result) {
	next := newIndex(r, result)
	last := v.index.Swap(next)
	if last == nil {
		last = &index{}
	}
	sameProxies := maps.Equal(last.envoy, next.envoy)
	for _, x := range []*index{last, next} {
		for key, m := range x.models {
			a, b := last.models[key], next.models[key]
			same := sameProxies && a != nil && b != nil && a.hasSameQuestions(b)
			if m.isObject && !same {
				v.changed(key)
			}
		}
	}
}

// Total returns a model's load, summed over all proxy Pods that route to it. It implements demand.Source.
func (v *View) Total(ctx context.Context, key string) (demand.Total, error) {
	planes, missing, err := v.reportsOf(ctx, key)
	if missing != "" || err != nil {
		return demand.Total{Missing: missing}, err
	}
	total := demand.Sum(planes, key)
	if m := v.index.Load().models[key]; m != nil {
		total.ReplicaSizes = m.replicaSizes(total.Sizes)
	}
	return total, nil
}

// reportsOf returns the proxy Pods that have to report on a model, with their reports. If the model is not known,
// missing says why.
func (v *View) reportsOf(ctx context.Context, key string) (_ []demand.Plane, missing string, _ error) {
	x := v.index.Load()
	if x == nil {
		return nil, errNotStarted.Error(), nil
	}
	if x.models[key] == nil {
		return nil, "no Gangway Gateway routes to it", nil
	}
	planes, err := v.Of(ctx, x.models[key].gateways...)
	if err == nil {
		err = v.CheckReplicas(ctx, planes)
	}
	return reports(planes), "", err
}

// reports returns each proxy Pod's load report, or the reason why the report is missing or cannot be relied on.
func reports(planes []Plane) []demand.Plane {
	all := make([]demand.Plane, 0, len(planes))
	for _, p := range planes {
		next, deleted := demand.Plane{Name: p.Name, CanReport: p.Load.CanReport}, p.pod.DeletionTimestamp
		switch {
		case deleted != nil && time.Now().After(deleted.Time):
			continue // The Pod's grace period is over, so its report does not count as missing. If the Pod is on a lost node, the report would otherwise be missing forever.
		case p.Replica == "":
			next.Missing = "is not connected to the control plane"
		case deleted == nil && !isReady(p.pod):
			next.Missing = "is not ready"
		case !p.Load.CanReport:
			next.Missing = "has not reported its requests; Envoy does not send reports"
		case p.Load.TooLarge:
			next.Missing = "sent a report that is too large for its Lease; split its models across more Gateways"
		case p.Load.ByModel == nil:
			next.Missing = "has stopped reporting"
		case p.MayBeStale:
			next.Report, next.Missing = p.Load.ByModel, "has not reported to the new control plane leader yet"
		default:
			next.Report = p.Load.ByModel
		}
		all = append(all, next)
	}
	return all
}

// Advise processes a proxy Pod's load message, whose node ID the caller has authenticated. It returns the Pod's load by
// model, and the advice to send back for each backend. It implements exchange.Advisor.
func (v *View) Advise(ctx context.Context, message *exchange.Message) (demand.Report, demand.Advice, error) {
	x := v.index.Load()
	if x == nil {
		return nil, nil, errNotStarted
	}
	node := strings.Split(message.Node, "/")
	byModel, advice := demand.Report{}, demand.Advice{}
	// Cache the proxy Pods by Gateway, because most models have the same Gateways.
	planesOf := map[types.NamespacedName][]demand.Plane{}
	for key, routed := range x.routed[types.NamespacedName{Namespace: node[0], Name: node[1]}] {
		m := x.models[key]
		if l := m.accept(message.Report, routed.backends); !l.IsZero() {
			byModel[key] = l
		}
		var a demand.BackendAdvice
		if m.isCounted {
			planes, err := v.planesOf(ctx, m, planesOf)
			if err != nil {
				return nil, nil, err
			}
			if routed.hasQueue {
				a = demand.Advise(planes, node[0]+"/"+node[2], key)
			}
			a.SetMeasured(planes, key)
		}
		a.Draining, a.ForeignPorts, a.LoadQueryTime = m.draining, m.foreignPorts, m.loadQueryTime
		asksAboutPods := len(m.draining) > 0 || !m.loadQueryTime.IsZero()
		if routed.hasQueue || asksAboutPods || a.Measured != [demand.Roles]int{} {
			for _, backend := range routed.backends {
				advice[backend] = a
			}
		}
	}
	if message.RecordsKeyUse {
		planes, err := v.Of(ctx, types.NamespacedName{Namespace: node[0], Name: node[1]})
		if err != nil {
			return nil, nil, err
		}
		if slices.ContainsFunc(planes, Plane.missesKeyUse) {
			advice[demand.WholeGateway] = demand.BackendAdvice{MissesKeyUse: true}
		}
	}
	return byModel, advice, nil
}

// planesOf returns the reports of the proxy Pods of all of a model's Gateways. known caches them by Gateway, and is
// filled as needed. It does not call the API server.
func (v *View) planesOf(ctx context.Context, m *model, known map[types.NamespacedName][]demand.Plane) (all []demand.Plane, _ error) {
	for _, gateway := range m.gateways {
		if known[gateway] == nil {
			planes, err := v.Of(ctx, gateway)
			if err != nil {
				return nil, err
			}
			known[gateway] = reports(planes)
		}
		all = append(all, known[gateway]...)
	}
	return all, nil
}
