package status

import (
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/plan/internal/podproblem"
)

// scheduler returns the gang scheduler that the spec selects.
func (d *diagnoser) scheduler() gang.Scheduler {
	return d.Schedulers.ForSpec(d.ModelServing)
}

// gangOf returns a ServingGroup's main gang (the gang scheduling object that has the group's name) and the scheduler
// that handles that gang. Both results are nil if the group has no main gang.
func (d *diagnoser) gangOf(g *Group) (gang.Object, gang.Scheduler) {
	main := g.MainGang()
	if main == nil {
		return nil, nil
	}
	return main, d.Schedulers.OfGang(main)
}

// whyNoGangs returns why the spec's ServingGroups are not gang scheduled, or nil if they are.
func (d *diagnoser) whyNoGangs() *gang.Refusal {
	return d.scheduler().WhyNoGangs(d.ModelServing)
}

// queueRejects reports a group that needs nodes while its scheduler's queue does not accept Pods.
func (d *diagnoser) queueRejects(g *Group) *podproblem.Problem {
	refusal := d.scheduler().Refusal()
	if refusal == nil {
		return nil
	}
	if scheduled, _ := d.gangScheduled(g); scheduled >= g.ActivePods && isComplete(g) {
		return nil
	}
	return &podproblem.Problem{Reason: refusal.Reason, Message: refusal.Message, Cause: podproblem.QueueRefusal}
}
