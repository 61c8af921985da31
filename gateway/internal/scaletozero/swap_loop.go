package scaletozero

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/internal/fleet"
	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/gateway/internal/swapping"
	"github.com/gangway-serving/gangway/gateway/internal/workqueues"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

const (
	// changeInterval limits how often changes in the cluster cause a pass while models are only waiting.
	changeInterval = 2 * time.Second
	// resyncInterval is how long it can take to notice a change that clusterWatch does not cover, such as a raised quota.
	resyncInterval = 30 * time.Second
)

// allSwaps is the only key in the swap worker's queue.
var allSwaps = types.NamespacedName{Name: "swaps"}

// swapWorker is the state of the single worker that runs each Pass.
type swapWorker struct {
	workqueues.Trigger
	watch clusterWatch
	// replaced contains the resourceVersion that each route had before the last pass wrote it.
	replaced map[types.UID]string
	// last is the last pass, if it read the cluster and stored all of its decisions.
	last    completedPass
	metrics swapMetrics
	pauses  pauseEvents
}

type completedPass struct {
	input []swapping.Model
	// validUntil is when the decisions can change even though their input has not.
	validUntil time.Time
	// nextOnChange is the earliest time at which a change in the cluster may trigger the next pass.
	nextOnChange time.Time
	// nextOnRequest is the earliest time at which a change in the input causes a pass. It limits the load on the API
	// server if listing takes more than a second.
	nextOnRequest time.Time
}

// Start implements source.Source. A new leader continues from the stored swap states.
func (l *Loop) Start(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
	l.fleet.Lead()
	l.swaps.watch = clusterWatch{ctx: ctx, client: l.live, notify: func() { l.swaps.Add(allSwaps) }}
	defer l.swaps.Add(allSwaps)
	return l.swaps.Start(ctx, queue)
}

// Reconcile runs one swap Pass and stores its decisions, unless the result cannot have changed since the last pass.
func (l *Loop) Reconcile(ctx context.Context, _ reconcile.Request) (reconcile.Result, error) {
	pass, routes, err := l.readPass(ctx)
	if err != nil {
		return reconcile.Result{}, err
	}
	w, start := &l.swaps, time.Now()
	var recheck time.Duration
	for _, m := range pass {
		if route := routes[m.Model]; w.replaced[route.UID] == route.ResourceVersion {
			return reconcile.Result{RequeueAfter: changeInterval}, nil // The cache does not contain the last pass's write yet. That write triggers a pass when it arrives.
		}
		recheck = soonest(recheck, l.Recheck(m.Model, m.Conditions, start))
	}
	input := pass.models(start)
	w.metrics.report(input)
	recheck = soonest(recheck, w.pauses.emit(input, routes, start))
	if due := w.nextPass(input); needsCluster(input) && start.Before(due) {
		return reconcile.Result{RequeueAfter: soonest(recheck, due.Sub(start))}, nil
	}

	w.last = completedPass{}
	w.watch.reset()
	decisions, recheckAt, err := pass.Decide(ctx, l.live, start)
	if err != nil {
		return reconcile.Result{}, err
	}
	end := time.Now()
	isStored, err := l.store(ctx, input, decisions, routes)
	switch {
	case !needsCluster(input):
		w.watch.stop()
	case isStored:
		w.watch.start()
		if slices.ContainsFunc(decisions, func(d Decision) bool { return !d.Swap.Submitted.IsZero() }) {
			w.watch.add(workloadList)
		}
		w.last = newCompletedPass(input, decisions, recheckAt, start, end)
		recheck = soonest(recheck, max(time.Millisecond, time.Until(w.last.validUntil)))
	default:
		recheck = soonest(recheck, changeInterval)
	}
	if err != nil {
		return reconcile.Result{}, fmt.Errorf("store the swap decisions: %w", err)
	}
	return reconcile.Result{RequeueAfter: recheck}, nil
}

// nextPass returns the earliest time at which reading the cluster again is worthwhile.
func (w *swapWorker) nextPass(input []swapping.Model) time.Time {
	switch last := &w.last; {
	case !reflect.DeepEqual(input, last.input):
		return last.nextOnRequest
	case w.watch.hasChanged() && last.nextOnChange.Before(last.validUntil):
		return last.nextOnChange
	default:
		return last.validUntil
	}
}

// newCompletedPass records a pass and the earliest times for the next pass. It extends all intervals according to how
// long the pass took, so that a large cluster is not listed continuously.
func newCompletedPass(input []swapping.Model, decisions []Decision, recheckAt, start, end time.Time) completedPass {
	took := end.Sub(start)
	p := completedPass{
		input: input, validUntil: end.Add(resyncInterval + 4*took), nextOnChange: end.Add(changeInterval + 4*took), nextOnRequest: end.Add(took - time.Second),
	}
	if !recheckAt.IsZero() && recheckAt.Before(p.validUntil) {
		p.validUntil = recheckAt
	}
	if isSwapInProgress(decisions) {
		p.nextOnChange = p.nextOnRequest
	}
	return p
}

// isSwapInProgress reports whether a swap is waiting for Pods to be deleted, evaluated or scheduled, so any delay adds to a cold start.
func isSwapInProgress(decisions []Decision) bool {
	has := func(phase swapstate.Phase) bool {
		return slices.ContainsFunc(decisions, func(d Decision) bool { return d.Swap.Phase == phase })
	}
	withholds := slices.ContainsFunc(decisions, func(d Decision) bool { return d.Swap.Withholds })
	awaitsVerdict := slices.ContainsFunc(decisions, func(d Decision) bool { return d.Swap.Cause == swapping.KueueEvaluates })
	return awaitsVerdict || has(swapstate.Next) || has(swapstate.Asked) && (withholds || has(swapstate.Activated))
}

// readPass builds a Pass from the caches, with all models that have yieldSeconds. It also returns each model's route.
func (l *Loop) readPass(ctx context.Context) (pass Pass, routes map[string]*gatewayv1.HTTPRoute, _ error) {
	routes = map[string]*gatewayv1.HTTPRoute{}
	swappable := maps.Clone(l.models())
	maps.DeleteFunc(swappable, func(_ string, m routedModel) bool { return !m.isSwappable() })
	for _, key := range slices.Sorted(maps.Keys(swappable)) {
		m, route := swappable[key], &gatewayv1.HTTPRoute{}
		if err := l.cache.Get(ctx, modelbackends.RouteOf(key), route); client.IgnoreNotFound(err) != nil {
			return nil, nil, err
		}
		model, entry, gateway := l.routes.Entry(route)
		if model != key || !slices.Contains(m.gateways, gateway) {
			continue
		}
		proxies, err := l.fleet.Of(ctx, m.gateways...)
		if err == nil {
			err = l.fleet.CheckReplicas(ctx, proxies)
		}
		if err != nil {
			return nil, nil, err
		}
		routes[key] = route
		pass = append(pass, SwappableModel{
			Settings: m.Settings, Pool: l.fleet.PoolOf(route.Namespace), Conditions: entry.Conditions, Reports: reportsOn(key, proxies),
		})
	}
	return pass, routes, nil
}

// store writes the decisions to the models' routes, in order. It stops at the first conflict, because the change to
// that route triggers another pass.
func (l *Loop) store(ctx context.Context, input []swapping.Model, decisions []Decision, routes map[string]*gatewayv1.HTTPRoute) (isStored bool, _ error) {
	l.swaps.replaced = map[types.UID]string{}
	for _, d := range decisions {
		route := routes[d.Model]
		before := route.ResourceVersion
		if isStored, err := l.routes.Store(ctx, route, d); !isStored {
			return false, err
		}
		if route.ResourceVersion != before {
			l.swaps.replaced[route.UID] = before
			id := modelinfo.ParseKey(d.Model)
			countSwap(&input[slices.IndexFunc(input, func(m swapping.Model) bool { return m.ID == id })], &d)
		}
	}
	return true, nil
}

// SwapsOfProxy triggers a model swapping pass if o, a proxy Pod or its Lease, affects a model with yieldSeconds.
func (l *Loop) SwapsOfProxy(_ context.Context, o client.Object) []reconcile.Request {
	for _, m := range l.models() {
		if m.isSwappable() && slices.Contains(m.gateways, fleet.GatewayOf(o)) {
			return []reconcile.Request{{NamespacedName: allSwaps}}
		}
	}
	return nil
}

// SwapsOfRoute triggers a pass if a route belongs to a model with yieldSeconds.
func (l *Loop) SwapsOfRoute(_ context.Context, route client.Object) []reconcile.Request {
	if l.models()[modelbackends.OfRoute(route)].isSwappable() {
		return []reconcile.Request{{NamespacedName: allSwaps}}
	}
	return nil
}
