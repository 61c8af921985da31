package behavior

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

// reasons is the content of differences.yaml.
type reasons []struct {
	Release     string   `json:"release"`
	Reason      string   `json:"reason"`
	Differences []string `json:"differences"`
}

func parseReasons(t *testing.T, text []byte) (r reasons) {
	t.Helper()
	if err := yaml.UnmarshalStrict(text, &r); err != nil {
		t.Fatalf("differences.yaml: %v", err)
	}
	return r
}

// explain returns an error for the differences that have no reason.
func (r reasons) explain(found []string) error {
	unexplained := slices.Clone(found)
	for _, entry := range r {
		for _, line := range entry.Differences {
			unexplained = slices.DeleteFunc(unexplained, pattern(line).MatchString)
		}
	}
	if len(unexplained) > 0 {
		return fmt.Errorf("these differences have no reason in hack/behavior/differences.yaml:\n%s", strings.Join(unexplained, "\n"))
	}
	return nil
}

// check returns an error unless the reasons are for exactly the differences of the next release.
func (r reasons) check(found []string, next string) error {
	problems := []error{r.explain(found)}
	for _, entry := range r {
		if entry.Release != next {
			problems = append(problems, fmt.Errorf("differences.yaml has %q for the release %q, but the next one is %s; remove it", entry.Differences, entry.Release, next))
		}
		if strings.TrimSpace(entry.Reason) == "" {
			problems = append(problems, fmt.Errorf("differences.yaml has no reason for %q", entry.Differences))
		}
		for _, line := range entry.Differences {
			switch {
			case !namesAChange.MatchString(line):
				problems = append(problems, fmt.Errorf("differences.yaml has %q, which could excuse any change; name the field, and what happens to it", line))
			case !slices.ContainsFunc(found, pattern(line).MatchString):
				problems = append(problems, fmt.Errorf("differences.yaml has %q, which no longer occurs; remove it", line))
			}
		}
	}
	return errors.Join(problems...)
}

// namesAChange matches a line whose last field and verb are not left to a wildcard.
var namesAChange = regexp.MustCompile(`[^*]: (adds|drops|was|the order was) `)

// pattern matches the whole of a line, in which * stands for any text.
func pattern(line string) *regexp.Regexp {
	return regexp.MustCompile("^" + strings.ReplaceAll(regexp.QuoteMeta(line), `\*`, ".*") + "$")
}

func TestEachDifferenceNeedsAReason(t *testing.T) {
	found := []string{`chat: Pod a: args: adds "--fast"`, `chat: Pod b: args: adds "--fast"`}
	for text, want := range map[string]string{
		`- {release: 0.5.0, reason: faster, differences: ['chat: Pod *: args: adds "--fast"']}`:  "",
		`- {release: 0.5.0, reason: faster, differences: ['chat: Pod a: args: adds *']}`:         "chat: Pod b",
		`- {release: 0.5.0, reason: faster, differences: ['*: args: adds *', '*: env: adds *']}`: `"*: env: adds *", which no longer occurs`,
		`- {release: 0.4.0, reason: faster, differences: ['*: args: adds *']}`:                   "the next one is 0.5.0",
		`- {release: 0.5.0, differences: ['*: args: adds *']}`:                                   "no reason for",
		`- {release: 0.5.0, reason: faster, differences: ['chat: *']}`:                           "could excuse any change",
		`- {release: 0.5.0, reason: faster, differences: ['*: adds *']}`:                         "could excuse any change",
		`# no entries`: "chat: Pod a",
	} {
		got := ""
		if err := parseReasons(t, []byte(text)).check(found, "0.5.0"); err != nil {
			got = err.Error()
		}
		if (got == "") != (want == "") || !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}
