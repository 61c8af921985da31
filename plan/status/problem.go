package status

import (
	"github.com/gangway-serving/gangway/plan/internal/podproblem"
)

// Problem explains why a ServingGroup is not available.
type Problem struct {
	// Reason is the reason to report in the Ready condition.
	Reason string
	// Message describes the problem, and includes the message from the kubelet or the scheduler if there is one.
	Message string
	// Transient is true if the problem is a normal step of a startup, rollout or recovery, and ends without a user's
	// action.
	Transient bool
}

// problemCollector is embedded in Input to pass the structured causes of Problems to the rest of the planner.
type problemCollector = podproblem.Collector

// Problems returns the first problem of each group that is desired but not available, keyed by group name. The
// conditions report only one of these problems. The messages do not describe recoveries that are not due yet.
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
