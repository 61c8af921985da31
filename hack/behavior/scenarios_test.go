package behavior

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/yaml"
)

const scenariosFile = "scenarios.yaml"

// inputs is the content of scenariosFile, which explains its parts.
type inputs struct {
	Charts    map[string]map[string]any `json:"charts"`
	Scenarios map[string]scenario       `json:"scenarios"`
	Unused    map[string]string         `json:"unused"`
	Requests  []request                 `json:"requests"`

	samplesDir string
}

type scenario struct {
	Samples []string         `json:"samples"`
	Objects []map[string]any `json:"objects"`
	Clients []apiClient      `json:"clients"`
}

type apiClient struct {
	Host  string `json:"host"`
	Model string `json:"model"`
	Key   string `json:"key"`
	// Name tells apart the clients of one host. The default is the Host.
	Name string `json:"name"`
	// Status is what the first request must get. The default is 200.
	Status int `json:"status"`
}

type request struct {
	Name    string            `json:"name"`
	Method  string            `json:"method"`
	Path    string            `json:"path"`
	Headers map[string]string `json:"headers"`
	Body    string            `json:"body"`
}

// A sample that no scenario has would be missing from the next record.
func TestEverySampleHasAScenario(t *testing.T) {
	in := readInputs(t, filepath.Join("testdata", scenariosFile), filepath.Join(checkout, "config/samples"))
	used := in.samples()
	noError(t, fs.WalkDir(os.DirFS(in.samplesDir), ".", func(file string, entry fs.DirEntry, err error) error {
		folder, _, _ := strings.Cut(file, "/")
		isListed := slices.Contains(used, file) || in.Unused[file] != "" || in.Unused[folder+"/"] != ""
		if err == nil && !entry.IsDir() && !isListed {
			t.Errorf("config/samples/%s is in no scenario; add it to hack/behavior/testdata/%s", file, scenariosFile)
		}
		return err
	}))
	for _, file := range slices.AppendSeq(used, maps.Keys(in.Unused)) {
		if _, err := os.Stat(filepath.Join(in.samplesDir, file)); err != nil {
			t.Errorf("%s names a sample that is gone: %v", scenariosFile, err)
		}
	}
}

func readInputs(t *testing.T, file, samplesDir string) *inputs {
	t.Helper()
	in := &inputs{samplesDir: samplesDir}
	noError(t, yaml.UnmarshalStrict(readFile(t, file), in))
	return in
}

// samples returns the files of all scenarios.
func (in *inputs) samples() (files []string) {
	for _, s := range in.Scenarios {
		files = append(files, s.Samples...)
	}
	return files
}

// manifests returns the objects of a scenario in the namespace of its name. Their Gateways need no privileged port.
func (in *inputs) manifests(t *testing.T, name string) (objects []*unstructured.Unstructured) {
	t.Helper()
	for _, content := range in.Scenarios[name].Objects {
		objects = append(objects, (&unstructured.Unstructured{Object: content}).DeepCopy())
	}
	for _, file := range in.Scenarios[name].Samples {
		objects = append(objects, decodeObjects(t, readFile(t, filepath.Join(in.samplesDir, file)))...)
	}
	for _, o := range objects {
		o.SetNamespace(name)
		unstructured.RemoveNestedField(o.Object, "spec", "gatewayRef", "namespace")
		if o.GetKind() == "Gateway" {
			listeners, _, _ := unstructured.NestedSlice(o.Object, "spec", "listeners")
			listeners[0].(map[string]any)["port"] = int64(listenerPort)
			noError(t, unstructured.SetNestedSlice(o.Object, listeners, "spec", "listeners"))
		}
	}
	return objects
}

func decodeObjects(t *testing.T, text []byte) (objects []*unstructured.Unstructured) {
	t.Helper()
	documents := utilyaml.NewYAMLReader(bufio.NewReader(bytes.NewReader(text)))
	for {
		document, err := documents.Read()
		if errors.Is(err, io.EOF) {
			return objects
		}
		o := &unstructured.Unstructured{}
		noError(t, errors.Join(err, yaml.Unmarshal(document, &o.Object)))
		if len(o.Object) > 0 {
			objects = append(objects, o)
		}
	}
}
