package diagnosis

import (
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/plan/explain"
)

// maxNames limits the object names that a finding lists, for example in its heading. The JSON output includes all of
// the heading's names.
const maxNames = 5

// Heading returns the heading of a finding: its subject, followed by the names of the affected objects.
func Heading(f explain.Finding) string {
	if len(f.Names) == 0 {
		return f.Subject
	}
	return f.Subject + " " + cli.Shorten(f.Names, maxNames)
}

// Step formats the next step that Gangway will take as a sentence, including when it happens or what it waits for.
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
