package status

import (
	"strings"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/plan/internal/podproblem"
)

func (d *diagnoser) schedulers() schedulers.Set {
	return schedulers.Of(gang.Support{Scheduler: d.Scheduler})
}

// scheduler returns the one that the spec names.
func (d *diagnoser) scheduler() gang.Scheduler {
	return d.schedulers().ForSpec(d.ModelServing)
}

// gangOf returns the main gang of a group with its scheduler; nil for none.
func (d *diagnoser) gangOf(g *Group) (gang.Object, gang.Scheduler) {
	main := d.schedulers().Main(g.Name, g.PodGroup)
	if main == nil {
		return nil, nil
	}
	return main, d.schedulers().OfGang(main)
}

func (d *diagnoser) hasGang(g *Group) bool { return d.schedulers().Main(g.Name, g.PodGroup) != nil }

// whyNoGangs returns nil if the groups of the spec have gangs.
func (d *diagnoser) whyNoGangs() *gang.Refusal {
	installed := d.schedulers()
	installed.Scheduler = schedulers.Of(gang.Support{PodGroups: d.GangInstalled}).Scheduler
	return installed.ForSpec(d.ModelServing).WhyNoGangs(d.ModelServing)
}

// queueRefuses reports a group that needs nodes while its queue takes no Pods.
func (d *diagnoser) queueRefuses(g *Group) *podproblem.Problem {
	refusal := d.scheduler().Refusal()
	if refusal == nil {
		return nil
	}
	if scheduled, _ := d.gangScheduled(g); scheduled >= g.ActivePods && isComplete(g) {
		return nil
	}
	return &podproblem.Problem{Reason: refusal.Reason, Message: refusal.Message, Details: podproblem.Details{Cause: podproblem.QueueRefusal}}
}

func withObstacles(message string, obstacles gang.Obstacles) string {
	return strings.Join(append([]string{message}, obstacles.Messages()...), "; ")
}
