package gangwaytesting

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

var releaseCommit = regexp.MustCompile("(?m)^Commit `(\\w+)`")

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
	for _, dir := range recordsWith(t, name) {
		t.Run(filepath.Base(dir), func(t *testing.T) { test(t, readerOf(t, dir)) })
	}
}

// ForEachSlowRecord is like ForEachRecord, for tests that take minutes over all releases. The release that introduced
// the file and the last release always run. The releases between them are variants.
func ForEachSlowRecord(t *testing.T, name string, test func(t *testing.T, read func(name string) []byte)) {
	t.Helper()
	dirs := recordsWith(t, name)
	for i, dir := range dirs {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			if i > 0 && i < len(dirs)-1 {
				Variant(t)
			}
			test(t, readerOf(t, dir))
		})
	}
}

// recordsWith returns the directories of the records that contain the named file, newest release first.
func recordsWith(t *testing.T, name string) (dirs []string) {
	t.Helper()
	root, err := Root()
	if err != nil {
		t.Fatal(err)
	}
	// A test in hack/compatibility checks that the changelog names the commit of every record.
	for _, commit := range releaseCommit.FindAllSubmatch(readerOf(t, root)("CHANGELOG.md"), -1) {
		dir := filepath.Join(root, "hack/compatibility/testdata", string(commit[1]))
		if _, err := os.Stat(filepath.Join(dir, name)); !errors.Is(err, fs.ErrNotExist) {
			dirs = append(dirs, dir)
		}
	}
	if len(dirs) == 0 {
		t.Fatalf("no release has %s", name)
	}
	return dirs
}

func readerOf(t *testing.T, dir string) func(name string) []byte {
	return func(name string) []byte {
		content, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			t.Error(err)
		}
		return content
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
