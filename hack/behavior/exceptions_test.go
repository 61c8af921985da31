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

// exceptions is the content of differences.yaml.
type exceptions []struct {
	// Step quotes the changelog of the next release.
	Step        string   `json:"step"`
	Differences []string `json:"differences"`
}

// listed returns the exceptions for one test from differences.yaml, which has a section for each.
func listed(t *testing.T, section string) exceptions {
	t.Helper()
	var sections map[string]exceptions
	if err := yaml.UnmarshalStrict(readFile(t, "differences.yaml"), &sections); err != nil {
		t.Fatalf("differences.yaml: %v", err)
	}
	return sections[section]
}

// cover returns an error for the differences that are not listed.
func (e exceptions) cover(found []string) error {
	unlisted := slices.Clone(found)
	for _, entry := range e {
		for _, line := range entry.Differences {
			unlisted = slices.DeleteFunc(unlisted, pattern(line).MatchString)
		}
	}
	if len(unlisted) > 0 {
		return fmt.Errorf("these differences are not in hack/behavior/differences.yaml:\n%s", strings.Join(unlisted, "\n"))
	}
	return nil
}

// check returns an error unless the exceptions are exactly the differences, and the changelog has the step for each.
func (e exceptions) check(found []string, changelog string) error {
	problems := []error{e.cover(found)}
	for _, entry := range e {
		if strings.TrimSpace(entry.Step) == "" || !strings.Contains(changelog, entry.Step) {
			problems = append(problems, fmt.Errorf("the next release in CHANGELOG.md does not contain %q, the step for %q", entry.Step, entry.Differences))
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

func TestEachDifferenceNeedsItsStepInTheChangelog(t *testing.T) {
	found := []string{`chat: Pod a: args: adds "--fast"`, `chat: Pod b: args: adds "--fast"`}
	for text, want := range map[string]string{
		`- {step: add --slow, differences: ['chat: Pod *: args: adds "--fast"']}`:  "",
		`- {step: add --slow, differences: ['chat: Pod a: args: adds *']}`:         "chat: Pod b",
		`- {step: add --slow, differences: ['*: args: adds *', '*: env: adds *']}`: `"*: env: adds *", which no longer occurs`,
		`- {step: remove --fast, differences: ['*: args: adds *']}`:                `does not contain "remove --fast"`,
		`- {differences: ['*: args: adds *']}`:                                     `does not contain ""`,
		`- {step: add --slow, differences: ['chat: *']}`:                           "could excuse any change",
		`- {step: add --slow, differences: ['*: adds *']}`:                         "could excuse any change",
		`# no entries`: "chat: Pod a",
	} {
		var entries exceptions
		noError(t, yaml.UnmarshalStrict([]byte(text), &entries))
		got := ""
		if err := entries.check(found, "To keep the old speed, add --slow."); err != nil {
			got = err.Error()
		}
		if (got == "") != (want == "") || !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}
