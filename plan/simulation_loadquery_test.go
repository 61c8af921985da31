package plan_test

import (
	"cmp"
	"hash/crc32"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
)

// survey answers the question of a scale-down. The servers have arbitrary work, and a third of them fail their requests just
// then. Both follow from the question, so that a script needs no further step.
func (sim *simulation) survey() *demand.Survey {
	asked := podreport.LoadQueryTime(sim.modelServing().Status.Conditions)
	if asked.IsZero() {
		return nil
	}
	if last := sim.gateway.report.LoadQueryResult; last.Answers(asked) {
		return last
	}
	survey := &demand.Survey{Asked: asked}
	for _, p := range sim.ownedPods() {
		if sim.getsRequests(p) || getsPrompts(p) {
			n := int(crc32.ChecksumIEEE([]byte(p.Name+asked.String())) % 30)
			survey.Add(podreport.Key(p), demand.ServerState{Work: n / 3, Unresponsive: n%3 == 0 || sim.isFrozen(p)})
		}
	}
	return survey
}

// surveyed returns what a pass has heard of the server of a Pod.
func (p *pass) surveyed(pod *corev1.Pod) demand.ServerState {
	// A second scale-down within the same second uses the first one's response.
	asked := cmp.Or(podreport.LoadQueryTime(p.snapshot.ModelServing.Status.Conditions), p.startedAt.Truncate(time.Second))
	if p.report == nil || !p.report.LoadQueryResult.Answers(asked) {
		return demand.ServerState{}
	}
	return p.report.LoadQueryResult.Servers[podreport.Key(pod)]
}
