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

// checkReasons returns an error unless the text of differences.yaml explains exactly the differences of the next release.
func checkReasons(found []string, reasons []byte, next string) error {
	var entries []struct {
		Release     string   `json:"release"`
		Reason      string   `json:"reason"`
		Differences []string `json:"differences"`
	}
	if err := yaml.UnmarshalStrict(reasons, &entries); err != nil {
		return fmt.Errorf("differences.yaml: %w", err)
	}
	var problems []error
	unexplained := slices.Clone(found)
	for _, entry := range entries {
		switch {
		case entry.Release != next:
			problems = append(problems, fmt.Errorf("differences.yaml has %q for the release %q, but the next one is %s; remove it", entry.Differences, entry.Release, next))
			continue
		case strings.TrimSpace(entry.Reason) == "":
			problems = append(problems, fmt.Errorf("differences.yaml has no reason for %q", entry.Differences))
		}
		for _, line := range entry.Differences {
			switch {
			case !namesAChange.MatchString(line):
				problems = append(problems, fmt.Errorf("differences.yaml has %q, which could excuse any change; name the field, and what happens to it", line))
			case !slices.ContainsFunc(found, pattern(line).MatchString):
				problems = append(problems, fmt.Errorf("differences.yaml has %q, which no longer occurs; remove it", line))
			default:
				unexplained = slices.DeleteFunc(unexplained, pattern(line).MatchString)
			}
		}
	}
	if len(unexplained) > 0 {
		problems = append(problems, fmt.Errorf("these differences have no reason in hack/behavior/differences.yaml:\n%s", strings.Join(unexplained, "\n")))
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
	for reasons, want := range map[string]string{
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
		if err := checkReasons(found, []byte(reasons), "0.5.0"); err != nil {
			got = err.Error()
		}
		if (got == "") != (want == "") || !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", reasons, got, want)
		}
	}
}
