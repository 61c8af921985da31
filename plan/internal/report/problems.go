package report

import (
	"github.com/gangway-serving/gangway/plan/internal/podproblem"
	"github.com/gangway-serving/gangway/plan/status"
)

// Problems returns each ServingGroup's problem like status.Problems does, but with the typed causes. status.Problems
// cannot return them, because it is part of the public Go API that has already been released.
func Problems(in status.Input) map[string]podproblem.Problem {
	problems := podproblem.Collect(&in)
	status.Problems(in)
	return problems
}
