package compatibility

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// section is the part of CHANGELOG.md about one release. The next release has no commit.
type section struct{ version, commit, text string }

var commitLine = regexp.MustCompile("(?m)^Commit `(\\w+)`")

// changelog returns the next release, and then those that are released, from the latest to the first.
func changelog(t *testing.T) (sections []section) {
	t.Helper()
	for _, text := range strings.Split(string(read(t, checkout(t).path("CHANGELOG.md"))), "\n## ")[1:] {
		s := section{version: strings.Fields(text)[0], text: text}
		if m := commitLine.FindStringSubmatch(text); m != nil {
			s.commit = m[1]
		}
		sections = append(sections, s)
	}
	if len(sections) < 2 || sections[0].commit != "" {
		t.Fatal("CHANGELOG.md must begin with a section for the next release; see \"After a release\" in CONTRIBUTING.md")
	}
	return sections
}

func TestTheNextReleaseRequiresNoAction(t *testing.T) {
	if next := changelog(t)[0]; strings.Contains(strings.ToLower(next.text), "action required") {
		t.Errorf("CHANGELOG.md has \"Action required\" for %s; keep what unchanged manifests do, and let users choose the new behavior", next.version)
	}
}

func TestAllFilesKnowTheSameReleases(t *testing.T) {
	sections := changelog(t)
	for _, c := range []struct{ file, pattern, want string }{
		{"charts/gangway/Chart.yaml", `^version: (\S+)`, sections[0].version},
		{"Makefile", `^LAST_RELEASE := (\w+)`, sections[1].commit},
		{"cmd/gangway-proxy/baseline_linux_test.go", `"baseline", "(\w+)"`, sections[1].commit},
	} {
		if got, err := checkout(t).find(c.file, c.pattern); !slices.Equal(got, []string{c.want}) {
			t.Errorf("%s has %q (%v), and CHANGELOG.md has %q", c.file, got, err, c.want)
		}
	}
	records, err := os.ReadDir("testdata")
	if err != nil {
		t.Fatal(err)
	}
	var recorded, released []string
	for _, record := range records {
		recorded = append(recorded, record.Name())
	}
	for _, s := range sections[1:] {
		released = append(released, s.commit)
	}
	slices.Sort(released)
	if !slices.Equal(recorded, released) {
		t.Errorf("testdata has the records %q, and CHANGELOG.md the commits %q", recorded, released)
	}
}
