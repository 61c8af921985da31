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

func TestAllFilesKnowTheSameReleases(t *testing.T) {
	sections := changelog(t)
	if got, err := checkout(t).find("charts/gangway/Chart.yaml", `^version: (\S+)`); !slices.Equal(got, []string{sections[0].version}) {
		t.Errorf("Chart.yaml has %q (%v), and CHANGELOG.md has %q", got, err, sections[0].version)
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

func TestTheLastReleaseComesFromTheChangelog(t *testing.T) {
	t.Setenv("MAKEFLAGS", "")
	last := changelog(t)[1]
	for command, want := range map[string]string{
		"hack/last-release.sh commit":                          last.commit,
		"hack/last-release.sh version":                         last.version,
		"make --dry-run bench-proxy-release":                   "-baseline=" + last.commit,
		"make --dry-run bench-proxy-release LAST_RELEASE=HEAD": "-baseline=HEAD",
	} {
		got, err := checkout(t).run("bash", "-c", command)
		if err != nil || !slices.Contains(strings.Fields(got), want) {
			t.Errorf("%s prints %q (%v), want %q", command, got, err, want)
		}
	}
}

// A benchmark that names a release goes on comparing with it after the next release.
func TestNoBenchmarkNamesARelease(t *testing.T) {
	releases := changelog(t)[1:]
	for _, file := range []string{
		"Makefile", "hack/make/benchmarks.mk", "hack/routers/replay/routers.py",
		"cmd/gangway-proxy/baseline_linux_test.go", "cmd/gangway-proxy/routers_linux_test.go",
	} {
		text := string(read(t, checkout(t).path(file)))
		for _, release := range releases {
			if strings.Contains(text, release.commit) || strings.Contains(text, "Gangway "+release.version) {
				t.Errorf("%s names the release %s; ask hack/last-release.sh", file, release.version)
			}
		}
	}
}
