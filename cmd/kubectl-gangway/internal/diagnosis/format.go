package diagnosis

import (
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/plan/explain"
)

// maxNames is the number of names in the heading of a finding. The json output has all of them.
const maxNames = 5

// Heading names the objects of a finding.
func Heading(f explain.Finding) string {
	if len(f.Names) == 0 {
		return f.Subject
	}
	return f.Subject + " " + cli.Shorten(f.Names, maxNames)
}

// Step returns what Gangway does next as a sentence.
func Step(s explain.Step, now time.Time) string {
	switch {
	case s.At != nil:
		when := s.At.Local().Format(time.TimeOnly)
		if wait := s.At.Sub(now); wait > 0 {
			when += " (in " + duration.HumanDuration(wait) + ")"
		}
		return fmt.Sprintf("at %s, Gangway %s", when, s.Action)
	case s.Action == "":
		return "Gangway waits for " + s.WaitsFor
	case s.WaitsFor != "":
		return fmt.Sprintf("Gangway waits for %s. Then it %s", s.WaitsFor, s.Action)
	default:
		return "Gangway " + s.Action
	}
}
