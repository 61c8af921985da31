package compatibility

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

func TestReleasedGoAPI(t *testing.T) {
	api, err := checkout(t).goAPI()
	if err != nil {
		t.Fatal(err)
	}
	compare(t, "go-api", goAPIFile, func(file string) ([]string, error) { return goChanges(read(t, file), api) })
}

// A name that is released must be kept for ever.
func TestNewExportedGoNamesAreListed(t *testing.T) {
	commits, err := checkout(t).find("CHANGELOG.md", "^Commit `(\\w+)`")
	if err != nil || len(commits) == 0 {
		t.Fatalf("CHANGELOG.md names no commit of a release: %v", err)
	}
	api, err := checkout(t).goAPI()
	if err != nil {
		t.Fatal(err)
	}
	latest := commits[0]
	added, err := goAdditions(read(t, filepath.Join("testdata", latest, goAPIFile)), api)
	if err != nil {
		t.Fatal(err)
	}
	if err := checkAdditions(added, read(t, "additions.yaml")); err != nil {
		t.Errorf("since %s:\n%v", latest, err)
	}
}

func TestReleasedSurfaces(t *testing.T) {
	for name, list := range surfaces {
		t.Run(name, func(t *testing.T) {
			current, err := list(checkout(t))
			if err != nil {
				t.Fatal(err)
			}
			compare(t, name, name+".txt", func(file string) ([]string, error) { return missing(read(t, file), current), nil })
		})
	}
}

func TestReleasedCRDs(t *testing.T) {
	compare(t, "crds", "crds/*.yaml", func(file string) ([]string, error) {
		return Changes(read(t, file), read(t, filepath.Join(checkout(t).path(crdDir), filepath.Base(file))))
	})
}

// compare fails for each change since the matching files of all releases, unless it is an exception with an upgrade step.
func compare(t *testing.T, check, pattern string, changesSince func(file string) ([]string, error)) {
	t.Helper()
	var exceptions map[string]map[string]string
	if err := yaml.UnmarshalStrict(read(t, "exceptions.yaml"), &exceptions); err != nil {
		t.Fatal(err)
	}
	files, err := filepath.Glob("testdata/*/" + pattern)
	if err != nil || len(files) == 0 {
		t.Fatalf("no release has %s: %v", pattern, err)
	}
	var all []string
	for _, file := range files {
		changes, err := changesSince(file)
		if err != nil {
			t.Fatalf("%s: %v", file, err)
		}
		all = append(all, changes...)
		if changes = slices.DeleteFunc(changes, func(c string) bool { return exceptions[check][c] != "" }); len(changes) > 0 {
			t.Errorf("removed or changed since %s; see \"Keep releases working\" in CONTRIBUTING.md:\n%s", file, strings.Join(changes, "\n"))
		}
	}
	page := string(read(t, checkout(t).path("docs/upgrade.md")))
	for change, step := range exceptions[check] {
		if !slices.Contains(all, change) {
			t.Errorf("exceptions.yaml has %q, which no longer occurs; remove it", change)
		}
		if !strings.Contains(page, step) {
			t.Errorf("docs/upgrade.md does not contain %q, the step for %q", step, change)
		}
	}
}

func checkout(t *testing.T) source {
	t.Helper()
	root, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	return source(root)
}
