package gangwaytesting

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
	"sigs.k8s.io/yaml"
)

// ForEachRelease runs a subtest with the content of each file of this name that hack/record-release.sh has written.
func ForEachRelease(t *testing.T, name string, test func(t *testing.T, recorded []byte)) {
	t.Helper()
	ForEachRecord(t, name, func(t *testing.T, read func(string) []byte) { test(t, read(name)) })
}

// ForEachRecord runs a subtest for each release whose record has a file of this name. read returns a file of that record.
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

// RecordObjects writes objects to a file, with their UIDs, generations and status.
func RecordObjects(t testing.TB, file string, objects []client.Object) {
	t.Helper()
	out, scheme := []byte("# Written by hack/record-release.sh\n"), Scheme()
	for _, o := range objects {
		kind, err := apiutil.GVKForObject(o, scheme)
		if err != nil {
			t.Fatal(err)
		}
		o.GetObjectKind().SetGroupVersionKind(kind)
		o.SetManagedFields(nil)
		o.SetResourceVersion("")
		b, err := yaml.Marshal(o)
		if err != nil {
			t.Fatal(err)
		}
		out = append(append(out, "---\n"...), b...)
	}
	if err := os.WriteFile(file, out, 0o644); err != nil {
		t.Fatal(err)
	}
}

// RecordedObjects decodes a file of RecordObjects.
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

// HasWhole checks that today's API server returns every value of the spec and the status of a recorded object, and that
// today's Go types know all of its fields. It may have more values, and other messages.
func (s *APIServer) HasWhole(ctx context.Context, recorded *unstructured.Unstructured) error {
	typed, err := s.Client.Scheme().New(recorded.GroupVersionKind())
	if err != nil {
		return err
	}
	current := &unstructured.Unstructured{}
	current.SetGroupVersionKind(recorded.GroupVersionKind())
	if err := s.Client.Get(ctx, client.ObjectKeyFromObject(recorded), current); err != nil {
		return err
	}
	err = runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(current.Object, typed, true)
	for _, part := range []string{"spec", "status"} {
		err = errors.Join(err, hasValues(recorded.GetKind()+" "+recorded.GetName()+": "+part, recorded.Object[part], current.Object[part]))
	}
	return err
}

func hasValues(path string, recorded, current any) (err error) {
	switch recorded := recorded.(type) {
	case nil:
	case map[string]any:
		fields, _ := current.(map[string]any)
		for name, value := range recorded {
			if name != "message" {
				err = errors.Join(err, hasValues(path+"."+name, value, fields[name]))
			}
		}
	case []any:
		items, _ := current.([]any)
		if len(items) < len(recorded) {
			return fmt.Errorf("%s is %v, and was %v", path, current, recorded)
		}
		for i, item := range recorded {
			err = errors.Join(err, hasValues(fmt.Sprintf("%s[%d]", path, i), item, items[i]))
		}
	default:
		if recorded != current {
			return fmt.Errorf("%s is %v, and was %v", path, current, recorded)
		}
	}
	return err
}
