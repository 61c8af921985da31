package compatibility

import (
	"path/filepath"
	"testing"

	"sigs.k8s.io/yaml"
)

func TestReleasedSurfaces(t *testing.T) {
	for name, list := range surfaces {
		t.Run(name, func(t *testing.T) {
			current, err := list(checkout(t))
			if err != nil {
				t.Fatal(err)
			}
			expectListed(t, name, missing(read(t, filepath.Join(lastRecord(t), name+".txt")), current))
		})
	}
}

func TestReleasedCRDs(t *testing.T) {
	files, err := filepath.Glob(filepath.Join(lastRecord(t), "crds/*.yaml"))
	if err != nil || len(files) == 0 {
		t.Fatalf("the last release has no recorded CRDs: %v", err)
	}
	var all []string
	for _, file := range files {
		changes, err := Changes(read(t, file), read(t, filepath.Join(checkout(t).path(crdDir), filepath.Base(file))))
		if err != nil {
			t.Fatalf("%s: %v", file, err)
		}
		all = append(all, changes...)
	}
	expectListed(t, "crds", all)
}

func lastRecord(t *testing.T) string {
	t.Helper()
	return filepath.Join("testdata", changelog(t)[1].commit)
}

// expectListed fails unless exceptions.yaml lists exactly these changes, each with its step in the changelog.
func expectListed(t *testing.T, check string, changes []string) {
	t.Helper()
	var allowed map[string]exceptions
	if err := yaml.UnmarshalStrict(read(t, "exceptions.yaml"), &allowed); err != nil {
		t.Fatal(err)
	}
	if err := allowed[check].judge(changes, changelog(t)[0]); err != nil {
		t.Errorf("%s: %v", check, err)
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
