package gangwaytesting

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// ForEachRelease runs a subtest for each release for which hack/record-release.sh has recorded a file with the given
// name. The subtest gets the file's content.
func ForEachRelease(t *testing.T, name string, test func(t *testing.T, recorded []byte)) {
	t.Helper()
	ForEachRecord(t, name, func(t *testing.T, read func(string) []byte) { test(t, read(name)) })
}

// ForEachRecord runs a subtest for each release whose recorded files include one with the given name. The subtest can
// call read to get any file recorded for that release.
func ForEachRecord(t *testing.T, name string, test func(t *testing.T, read func(name string) []byte)) {
	t.Helper()
	root, err := Root()
	if err != nil {
		t.Fatal(err)
	}
	files, err := filepath.Glob(filepath.Join(root, "hack/compatibility/testdata/*", name))
	if err != nil || len(files) == 0 {
		t.Fatalf("no release has %s: %v", name, err)
	}
	for _, file := range files {
		dir := filepath.Dir(file)
		t.Run(filepath.Base(dir), func(t *testing.T) {
			test(t, func(name string) []byte {
				content, err := os.ReadFile(filepath.Join(dir, name))
				if err != nil {
					t.Errorf("read the record: %v", err)
				}
				return content
			})
		})
	}
}

// RecordedObjects decodes the objects in a file that kubetest.RecordObjects has written.
func RecordedObjects(t testing.TB, recorded []byte) []*unstructured.Unstructured {
	t.Helper()
	var objects []*unstructured.Unstructured
	for _, document := range strings.Split(string(recorded), "\n---\n")[1:] {
		o := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(document), o); err != nil {
			t.Fatal(err)
		}
		objects = append(objects, o)
	}
	return objects
}
