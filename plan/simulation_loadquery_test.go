package plan_test

import (
	"cmp"
	"hash/crc32"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
)

// loadQueryResult returns the Gateway's response to a scale-down's load query, or nil if no query is pending. Each
// server gets an arbitrary load, and about a third of the servers are unresponsive at that moment. Both are derived
// from the Pod's name and the time of the query, so that a script needs no additional step.
func (sim *simulation) loadQueryResult() *demand.Survey {
	asked := podreport.LoadQueryTime(sim.modelServing().Status.Conditions)
	if asked.IsZero() {
		return nil
	}
	if last := sim.gateway.report.LoadQueryResult; last.Answers(asked) {
		return last
	}
	result := &demand.Survey{Asked: asked}
	for _, p := range sim.ownedPods() {
		if sim.getsRequests(p) || getsPrompts(p) {
			n := int(crc32.ChecksumIEEE([]byte(p.Name+asked.String())) % 30)
			result.Add(podreport.Key(p), demand.ServerState{Work: n / 3, Unresponsive: n%3 == 0 || sim.isFrozen(p)})
		}
	}
	return result
}

// reportedState returns the state of a Pod's server in the load query result that the pass saw. It returns the zero
// value if there is no result for the current query.
func (p *pass) reportedState(pod *corev1.Pod) demand.ServerState {
	// A second scale-down within the same second reuses the response to the first query.
	asked := cmp.Or(podreport.LoadQueryTime(p.snapshot.ModelServing.Status.Conditions), p.startedAt.Truncate(time.Second))
	if p.report == nil || !p.report.LoadQueryResult.Answers(asked) {
		return demand.ServerState{}
	}
	return p.report.LoadQueryResult.Servers[podreport.Key(pod)]
}
