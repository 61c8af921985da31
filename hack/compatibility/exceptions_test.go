package compatibility

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
)

// exceptions maps each line that a check reports to a quotation of its upgrade step in CHANGELOG.md.
type exceptions map[string]string

// judge returns an error unless the exceptions are exactly the changes, and the next release has the step for each.
func (e exceptions) judge(changes []string, next section) error {
	var problems []error
	for change, step := range e {
		if !slices.Contains(changes, change) {
			problems = append(problems, fmt.Errorf("exceptions.yaml has %q, which is not a change since the last release; remove it", change))
		}
		if strings.TrimSpace(step) == "" || !strings.Contains(next.text, step) {
			problems = append(problems, fmt.Errorf("CHANGELOG.md does not contain %q for %s, the step for %q", step, next.version, change))
		}
	}
	unlisted := slices.DeleteFunc(slices.Clone(changes), func(change string) bool { return e[change] != "" })
	if len(unlisted) > 0 {
		problems = append(problems, fmt.Errorf("removed or changed since the last release; see \"Keep releases working\" in CONTRIBUTING.md:\n%s",
			strings.Join(unlisted, "\n")))
	}
	return errors.Join(problems...)
}

func TestAChangeNeedsItsStepInTheChangelog(t *testing.T) {
	next := section{version: "2", text: "Take a step."}
	for name, c := range map[string]struct {
		listed  exceptions
		changes []string
		want    string
	}{
		"no change":          {nil, nil, ""},
		"a listed change":    {exceptions{"gone": "a step"}, []string{"gone"}, ""},
		"an unlisted change": {exceptions{"gone": "a step"}, []string{"gone", "renamed"}, "CONTRIBUTING.md:\nrenamed"},
		"an outdated entry":  {exceptions{"gone": "a step"}, nil, "remove it"},
		"another step":       {exceptions{"gone": "another step"}, []string{"gone"}, "does not contain"},
		"an empty step":      {exceptions{"gone": " "}, []string{"gone"}, "does not contain"},
	} {
		got := ""
		if err := c.listed.judge(c.changes, next); err != nil {
			got = err.Error()
		}
		if (got == "") != (c.want == "") || !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
