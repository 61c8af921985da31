package gangwaytesting

import (
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

var releaseCommit = regexp.MustCompile("(?m)^Commit `(\\w+)`")

// ForEachRelease runs a subtest for each release for which hack/record-release.sh has recorded a file with the given
// name. The subtest gets the file's content. All releases except the last one are variants.
func ForEachRelease(t *testing.T, name string, test func(t *testing.T, recorded []byte)) {
	t.Helper()
	ForEachRecord(t, name, func(t *testing.T, read func(string) []byte) { test(t, read(name)) })
}

// ForEachRecord runs a subtest for each release whose recorded files include one with the given name. The subtest can
// call read to get any file recorded for that release. All releases except the last one are variants.
func ForEachRecord(t *testing.T, name string, test func(t *testing.T, read func(name string) []byte)) {
	t.Helper()
	for i, dir := range recordDirs(t) {
		_, err := os.Stat(filepath.Join(dir, name))
		if i > 0 && errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			t.Fatal(err)
		}
		t.Run(filepath.Base(dir), func(t *testing.T) {
			if i > 0 {
				Variant(t)
			}
			test(t, readerOf(t, dir))
		})
	}
}

// InLastRelease is like t.Run in the subtest of ForEachRecord for the last release, and does nothing for the other releases.
func InLastRelease(t *testing.T, name string, test func(t *testing.T)) {
	t.Helper()
	if path.Base(t.Name()) == filepath.Base(LastRecord(t)) {
		t.Run(name, test)
	}
}

// ReadLastRecord returns a file that was recorded for the last release. Use it for what only has to survive an upgrade
// from that release, such as work in progress or a proxy Pod's saved configuration.
func ReadLastRecord(t *testing.T, name string) []byte {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(LastRecord(t), name))
	if err != nil {
		t.Fatal(err)
	}
	return content
}

// LastRecord returns the directory with the recorded files of the last release.
func LastRecord(t *testing.T) string {
	t.Helper()
	return recordDirs(t)[0]
}

// recordDirs returns the directories of all records, newest release first.
func recordDirs(t *testing.T) (dirs []string) {
	t.Helper()
	root, err := Root()
	if err != nil {
		t.Fatal(err)
	}
	// A test in hack/compatibility checks that the changelog names the commit of every record.
	for _, commit := range releaseCommit.FindAllSubmatch(readerOf(t, root)("CHANGELOG.md"), -1) {
		dirs = append(dirs, filepath.Join(root, "hack/compatibility/testdata", string(commit[1])))
	}
	if len(dirs) == 0 {
		t.Fatal("CHANGELOG.md names no commit of a release")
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
