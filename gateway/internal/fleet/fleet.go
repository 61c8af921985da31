// Package fleet is the control plane's view of the load of models in all data planes. Every replica has it: it is made of the
// last translation and of the Leases of the data planes. The rules for sums and shares are in package demand.
package fleet

import (
	"context"
	"errors"
	"maps"
	"strings"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/demand/exchange"
)

var errNotStarted = errors.New("the control plane has not read all objects yet")

// View is a demand.Source and an exchange.Advisor.
type View struct {
	Planes
	index atomic.Pointer[index]
	// changed is called with the models whose Gateways or drains have changed.
	changed func(model string)
	// sharing are the namespaces that share GPUs.
	sharing []string
}

// New returns a View. The arguments are the fields of Planes, and what is called with the key of a model whose Servers may have
// changed because of a translation.
func New(dataPlanes, live client.Reader, namespace string, changed func(model string)) *View {
	return &View{changed: changed, Planes: Planes{
		Cache: dataPlanes, Live: live, Namespace: namespace, reports: cache.NewExpiring(), replicas: cache.NewExpiring(),
	}}
}

// Publish is called after each translation.
func (v *View) Publish(r *translate.Resources, result *translate.Result) {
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

// Total implements demand.Source.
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

// reportsOf returns the data planes that have to report on a model, or why there are none.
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

// reports says of each data plane whether its report counts.
func reports(planes []Plane) []demand.Plane {
	all := make([]demand.Plane, 0, len(planes))
	for _, p := range planes {
		next, deleted := demand.Plane{Name: p.Name, CanReport: p.Load.CanReport}, p.pod.DeletionTimestamp
		switch {
		case deleted != nil && time.Now().After(deleted.Time):
			continue // Its grace period is over. On a lost node, it would be missing for ever.
		case p.Replica == "":
			next.Missing = "is not connected to the control plane"
		case deleted == nil && !isReady(p.pod):
			next.Missing = "is not ready"
		case !p.Load.CanReport:
			next.Missing = "has not reported its requests; Envoy and releases before 0.3.0 do not send reports"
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

// Advise implements exchange.Advisor. The node of the Message has been authenticated.
func (v *View) Advise(ctx context.Context, message *exchange.Message) (demand.Report, demand.Advice, error) {
	x := v.index.Load()
	if x == nil {
		return nil, nil, errNotStarted
	}
	node := strings.Split(message.Node, "/")
	byModel, advice := demand.Report{}, demand.Advice{}
	// Most models have the same Gateways.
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
		a.Draining, a.ForeignPorts, a.LoadQueryTime = m.draining, m.foreignPorts, m.surveyAsked
		asksAboutPods := len(m.draining) > 0 || !m.surveyAsked.IsZero()
		if routed.hasQueue || asksAboutPods || a.Measured != [demand.Roles]int{} {
			for _, backend := range routed.backends {
				advice[backend] = a
			}
		}
	}
	return byModel, advice, nil
}

// planesOf reads only the Gateways that are not known yet, and adds them. It does not wait for the API server.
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
