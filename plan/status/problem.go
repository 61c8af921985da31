package status

import "github.com/gangway-serving/gangway/plan/internal/podproblem"

// Problems returns the first problem of each group that is desired but not available, keyed by group name. The
// conditions report only one of these problems. The messages do not describe recoveries that are not due yet.
func Problems(in Input) map[string]podproblem.Problem {
	problems := map[string]podproblem.Problem{}
	d := &diagnoser{Input: &in}
	for i := range in.Groups {
		if p, _ := d.firstProblem(in.Groups[i : i+1]); p != nil {
			problems[in.Groups[i].Name] = *p
		}
	}
	return problems
}
