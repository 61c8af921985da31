package api_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

var server *kubetest.APIServer

func TestMain(m *testing.M) {
	kubetest.RunWithAPIServer(m, kubetest.APIServerOptions{ValidateCRDs: true}, &server)
}

// TestExistingManifestsAreAccepted creates existing manifests with strict field validation. The API
// server must store each field of the manifest unchanged, and set the defaults in the golden file.
func TestExistingManifestsAreAccepted(t *testing.T) {
	inputs, err := filepath.Glob("testdata/*.in.yaml")
	if err != nil || len(inputs) == 0 {
		t.Fatalf("no manifests: %v", err)
	}
	for _, in := range inputs {
		t.Run(filepath.Base(in), func(t *testing.T) {
			given := read(t, in)
			object := given.DeepCopy()
			object.SetNamespace(server.Namespace(t, nil))
			strict := client.WithFieldValidation(server.Client, "Strict")
			if err := strict.Create(t.Context(), object, client.DryRunAll); err != nil {
				t.Fatalf("refused: %v", err)
			}
			if paths := missing(given.Object["spec"], object.Object["spec"], "spec"); len(paths) > 0 {
				t.Errorf("the API server changed:\n%s", strings.Join(paths, "\n"))
			}
			// Otherwise kstatus reports an object without conditions as current.
			if observed, _, _ := unstructured.NestedInt64(object.Object, "status", "observedGeneration"); observed != -1 {
				t.Errorf("status.observedGeneration of a new object is %d, want -1", observed)
			}

			raw, err := yaml.Marshal(map[string]any{"spec": object.Object["spec"]})
			if err != nil {
				t.Fatal(err)
			}
			gangwaytesting.Golden(t, strings.TrimSuffix(in, ".in.yaml")+".out.yaml", raw)
		})
	}
}

// TestSamplesEqualTestedManifests checks that the samples are the manifests of the test above.
func TestSamplesEqualTestedManifests(t *testing.T) {
	for sample, manifest := range map[string]string{
		"../config/samples/modelserving-pd.yaml": "testdata/modelserving-pd.in.yaml",
		"../config/samples/vllmservice.yaml":     "testdata/vllmservice.in.yaml",
	} {
		if diff := cmp.Diff(read(t, manifest).Object, read(t, sample).Object); diff != "" {
			t.Errorf("%s (-manifest +sample):\n%s", sample, diff)
		}
	}
}

func read(t *testing.T, path string) *unstructured.Unstructured {
	t.Helper()
	raw, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	object := &unstructured.Unstructured{}
	if err := yaml.UnmarshalStrict(raw, &object.Object); err != nil {
		t.Fatalf("read %s: %v", path, err)
	}
	return object
}

// missing lists the values of given that got does not contain. got may contain more, such as defaults.
func missing(given, got any, path string) []string {
	var paths []string
	switch given := given.(type) {
	case map[string]any:
		stored, ok := got.(map[string]any)
		if !ok {
			return []string{fmt.Sprintf("%s is %v", path, got)}
		}
		for k, v := range given {
			paths = append(paths, missing(v, stored[k], path+"."+k)...)
		}
	case []any:
		stored, ok := got.([]any)
		if !ok || len(stored) != len(given) {
			return []string{fmt.Sprintf("%s is %v", path, got)}
		}
		for i, v := range given {
			paths = append(paths, missing(v, stored[i], fmt.Sprintf("%s[%d]", path, i))...)
		}
	default:
		// The API server returns int64 for numbers that were parsed as float64.
		if fmt.Sprint(given) != fmt.Sprint(got) {
			paths = append(paths, fmt.Sprintf("%s is %v, want %v", path, got, given))
		}
	}
	return paths
}
