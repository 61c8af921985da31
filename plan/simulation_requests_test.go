package plan_test

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
)

// This file simulates Gangway's own Gateway. Behind it, a request can take any length of time, and Gangway must not
// interrupt the request until the drain limit is reached. The proxy Pods send requests to a Pod until they have
// confirmed its drain, and the control plane can stop reporting.

const (
	// maxDrainTime is the default of gatewayRef.maxDrainSeconds.
	maxDrainTime = 10 * time.Minute
	// shortGap is the longest gap in the control plane's reports that must not lead to an interrupted request.
	shortGap = 40 * time.Second
)

// ownGateway is the simulated state of Gangway's own Gateway: its last report, and the open requests and failures that
// it reports on. It is the zero value until the step "gateway".
type ownGateway struct {
	report *podreport.Report
	silent bool
	// streams records when each Pod's last open request ends.
	streams map[types.UID]time.Time
	// frozen maps each Pod whose engine hangs to its restart count at the time when the hang began.
	frozen map[types.UID]int32
	// failure is the revision failure that the step "contradict" or "suspect" has reported, or nil.
	failure *podreport.Failure
}

// withOwnGateway wraps the step source next, and mixes in random steps of Gangway's own Gateway while the model has a
// gatewayRef.
func withOwnGateway(seed uint64, next func(*simulation) string) func(*simulation) string {
	r := rand.New(rand.NewPCG(seed, 5))
	return func(sim *simulation) string {
		all := sim.ownedPods()
		switch n := r.IntN(100); {
		case len(all) == 0 || sim.modelServing().Spec.GatewayRef == nil || n >= 40:
			return next(sim)
		case sim.gateway.report == nil:
			return "gateway"
		case n < 4:
			return "freeze " + all[r.IntN(len(all))].Name
		case n < 25:
			return "streams " + []string{"10s", "2m", "5m", "1h"}[r.IntN(4)]
		case n < 38:
			return "report"
		default:
			return "silence"
		}
	}
}

// gatewayStep carries out f if it is a step of Gangway's own Gateway, and reports whether it was.
func (sim *simulation) gatewayStep(f []string) bool {
	g := &sim.gateway
	switch f[0] {
	case "gateway":
		// Finish the running pass first, because the invariant applies only once the manager can know about the
		// Gateway.
		if sim.manager.pass != nil {
			sim.finishPass()
		}
		*g = ownGateway{report: &podreport.Report{}, streams: map[types.UID]time.Time{}, frozen: map[types.UID]int32{}}
	case "streams":
		sim.openStreams(f[1])
	case "report":
		g.silent = false
		sim.reportRequests()
	case "freeze":
		sim.freeze(sim.pod(f[1]))
	case "contradict":
		sim.reportFailingRevision()
	case "suspect":
		sim.reportSuspect(sim.pod(f[1]))
	case "silence":
		g.silent = true
	default:
		return false
	}
	return true
}

func (sim *simulation) openStreams(duration string) {
	d, err := time.ParseDuration(duration)
	if err != nil {
		panic(err)
	}
	g := &sim.gateway
	for _, p := range sim.ownedPods() {
		_, confirmed := g.report.Left(p)
		lags := isReady(p) && podreport.DrainKey(p) != "" && !confirmed
		if g.report != nil && (sim.getsRequests(p) || getsPrompts(p) || lags) && sim.now.Add(d).After(g.streams[p.UID]) {
			g.streams[p.UID] = sim.now.Add(d)
		}
	}
}

// reportRequests simulates a report from the Gateway's control plane, with the open requests of draining Pods, hung
// engines, revision failures and the load query result. It does nothing while the control plane is silent.
func (sim *simulation) reportRequests() {
	g := &sim.gateway
	if g.report == nil || g.silent {
		return
	}
	report := &podreport.Report{Draining: map[string]int{}, Time: sim.now, Failure: g.failure}
	for _, p := range sim.ownedPods() {
		if key := podreport.DrainKey(p); key != "" {
			report.Draining[key] = 0
			if sim.now.Before(g.streams[p.UID]) {
				report.Draining[key] = 1
			}
		}
	}
	report.Hung = sim.hungEngines()
	report.LoadQueryResult = sim.loadQueryResult()
	if !reflect.DeepEqual(report.LoadQueryResult, g.report.LoadQueryResult) {
		sim.manager.trigger()
	}
	isRenewed := len(report.Hung) > 0 && !report.Time.Equal(g.report.Time)
	if isRenewed || !slices.Equal(report.Hung, g.report.Hung) || !semanticallyEqual(report.Draining, g.report.Draining) {
		sim.manager.trigger()
	}
	g.report = report
}

// drainBegan returns the time at which a Pod lost its serving label and began to drain, or the current time if it has
// not.
func (sim *simulation) drainBegan(p *corev1.Pod) time.Time {
	if since, err := time.Parse(time.RFC3339, p.Annotations[names.AnnotationServedUntil]); err == nil {
		return since
	}
	return sim.now
}

// checkRequests checks that deleting or updating a Pod does not interrupt an open request that passes through the Pod.
func (sim *simulation) checkRequests(pod *corev1.Pod, reason string) {
	g, p := &sim.gateway, sim.manager.pass
	ms := p.snapshot.ModelServing
	if p.report == nil || exceptRecovery.Applies(reason == "Recovery") {
		return
	}
	for _, entry := range sim.ownedPods() {
		// A worker stops after its own entry Pod, and by then requests no longer reach it.
		isBehind := isEntry(pod) && groupOf(entry) == groupOf(pod) && isFront(ms, entry) && originalLabel(entry, names.LabelRole) != originalLabel(pod, names.LabelRole)
		passes := replicaKeyOf(entry) == replicaKeyOf(pod) || isBehind && isStopping(&p.plan.Status, entry)
		since := sim.drainBegan(entry)
		isHeard := sim.now.Sub(since) <= shortGap || sim.now.Sub(p.report.Time) <= shortGap
		if !passes || !isReady(entry) || sim.isBroken(p, entry) {
			continue
		}
		isOwed := !exceptSilentGateway.Applies(!isHeard) && !exceptDrainLimit.Applies(sim.now.Sub(since) >= maxDrainTime)
		if isOwed && sim.now.Before(g.streams[entry.UID]) {
			sim.violate("requests cut: Pod %s is stopped (%s) while %s has an open one", pod.Name, reason, entry.Name)
		}
	}
}

// checkHook checks that a drained entry Pod is deleted with its full grace period, unless the drain has reached its
// limit. The preStop hook needs that time for requests that bypass the Gateway.
func (sim *simulation) checkHook(pod *corev1.Pod, a action.Action) {
	p := sim.manager.pass
	_, isReported := p.report.Left(pod)
	isOwed := isReported && isFront(p.snapshot.ModelServing, pod) && !exceptRecovery.Applies(a.Reason == "Recovery") &&
		!exceptDrainLimit.Applies(sim.now.Sub(sim.drainBegan(pod)) >= maxDrainTime)
	if isOwed && a.GracePeriodSeconds != 0 {
		sim.violate("hook cut: Pod %s is deleted (%s) with %d s", pod.Name, a.Reason, a.GracePeriodSeconds)
	}
}
