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

// Behind Gangway's own Gateway, requests take any time, and the promise holds for them up to a limit. The data planes
// send requests to a Pod until they have confirmed its drain, and the control plane can fall silent.

const (
	// maxDrainTime is the default of gatewayRef.maxDrainSeconds.
	maxDrainTime = 10 * time.Minute
	// shortGap is the longest silence of the control plane that must cut no request.
	shortGap = 40 * time.Second
)

// ownGateway is the zero value until the step "gateway".
type ownGateway struct {
	report *podreport.Report
	silent bool
	// streams has the end of the last request of each Pod.
	streams map[types.UID]time.Time
	// frozen has the Pods whose engines hang, with the count of their restarts then.
	frozen map[types.UID]int32
	// failure is what the step "contradict" has shown.
	failure *podreport.Failure
}

// withOwnGateway adds the steps of a Gateway to those of a cluster.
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

// gatewayStep reports false for the steps of others.
func (sim *simulation) gatewayStep(f []string) bool {
	g := &sim.gateway
	switch f[0] {
	case "gateway":
		// The promise begins once the manager can know of the Gateway.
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
		sim.contradict()
	case "suspect":
		sim.suspect(sim.pod(f[1]))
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

// reportRequests does what the control plane does.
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
	report.LoadQueryResult = sim.survey()
	if !reflect.DeepEqual(report.LoadQueryResult, g.report.LoadQueryResult) {
		sim.manager.trigger()
	}
	isRenewed := len(report.Hung) > 0 && !report.Time.Equal(g.report.Time)
	if isRenewed || !slices.Equal(report.Hung, g.report.Hung) || !semanticallyEqual(report.Draining, g.report.Draining) {
		sim.manager.trigger()
	}
	g.report = report
}

// drainBegan returns when a Pod lost its label; now if it has not.
func (sim *simulation) drainBegan(p *corev1.Pod) time.Time {
	if since, err := time.Parse(time.RFC3339, p.Annotations[names.AnnotationServedUntil]); err == nil {
		return since
	}
	return sim.now
}

// checkRequests checks that the deletion or the update of a Pod cuts no request that passes it.
func (sim *simulation) checkRequests(pod *corev1.Pod, reason string) {
	g, p := &sim.gateway, sim.manager.pass
	ms := p.snapshot.ModelServing
	if p.report == nil || exceptRecovery.Applies(reason == "Recovery") {
		return
	}
	for _, entry := range sim.ownedPods() {
		// A worker stops after its own entry, and no request reaches it then.
		isBehind := isEntry(pod) && groupOf(entry) == groupOf(pod) && isFront(ms, entry) && originalLabel(entry, names.LabelRole) != originalLabel(pod, names.LabelRole)
		passes := unitOf(entry) == unitOf(pod) || isBehind && isStopping(&p.plan.Status, entry)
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

// checkHook checks that an entry Pod keeps its hook for the requests that pass elsewhere, unless its drain has reached the limit.
func (sim *simulation) checkHook(pod *corev1.Pod, a action.Action) {
	p := sim.manager.pass
	_, isReported := p.report.Left(pod)
	isOwed := isReported && isFront(p.snapshot.ModelServing, pod) && !exceptRecovery.Applies(a.Reason == "Recovery") &&
		!exceptDrainLimit.Applies(sim.now.Sub(sim.drainBegan(pod)) >= maxDrainTime)
	if isOwed && a.GracePeriodSeconds != 0 {
		sim.violate("hook cut: Pod %s is deleted (%s) with %d s", pod.Name, a.Reason, a.GracePeriodSeconds)
	}
}
