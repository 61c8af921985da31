package status

import (
	"github.com/gangway-serving/gangway/plan/internal/podproblem"
)

// Problem is why a ServingGroup is not available.
type Problem struct {
	// Reason is that of the condition Ready.
	Reason string
	// Message contains the message of the kubelet or the scheduler.
	Message string
	// Transient: it is a normal step of a start, a rollout or a recovery, and ends without an action.
	Transient bool
}

// problemCollector passes the typed causes of Problems to the rest of the planner.
type problemCollector = podproblem.Collector

// Problems returns the first problem of each group that is desired and not available, by the name of the group. The
// conditions report only one of them. The messages do not describe recoveries that are not due yet.
func Problems(in Input) map[string]Problem {
	problems := map[string]Problem{}
	d := &diagnoser{Input: &in}
	for i := range in.Groups {
		if p, _ := d.firstProblem(in.Groups[i : i+1]); p != nil {
			problems[in.Groups[i].Name] = Problem{Reason: p.Reason, Message: p.Message, Transient: p.Transient}
			podproblem.Note(in.problemCollector, in.Groups[i].Name, *p)
		}
	}
	return problems
}
