package admin

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"reflect"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/xds"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/wasm"
	"github.com/gangway-serving/gangway/internal/wasm/settings"
	"github.com/gangway-serving/gangway/internal/wasm/wasmtest"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

const (
	translations = "../../translate/testdata/"
	objectsFile  = "testdata/objects.yaml"
	modelsFile   = "testdata/models.yaml"
	mistakesFile = "testdata/mistakes.yaml"
)

var decoder = serializer.NewCodecFactory(kubetest.Scheme(), serializer.EnableStrict).UniversalDeserializer()

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// newServer returns a Server for the objects of files, and those that all tests of the translation have.
func newServer(t *testing.T, o Options, files ...string) *Server {
	t.Helper()
	objects := &input.Resources{}
	for _, file := range append(files, translations+"cluster.yaml") {
		text, err := os.ReadFile(file)
		must(t, err)
		for document := range bytes.SplitSeq(text, []byte("\n---\n")) {
			object, _, err := decoder.Decode(document, nil, nil)
			must(t, err)
			add(objects, object.(metav1.Object))
		}
	}
	checkPlugins(t, objects)
	result := translate.New(translate.Options{ControllerName: "gangway.example/gateway"}).Translate(objects)
	published := map[types.NamespacedName]*xds.Resources{}
	for name, snapshot := range result.Snapshots {
		resources, err := xds.Build(snapshot)
		must(t, err)
		published[name] = resources
	}
	if o.Live == nil {
		o.Live = &kubetest.Cache{}
	}
	o.Ready = http.NotFoundHandler()
	s := New(o, nil)
	s.Publish(objects, result, published)
	return s
}

func add(objects *input.Resources, o metav1.Object) {
	for _, list := range reflect.ValueOf(objects).Elem().Fields() {
		if list.Type() == reflect.SliceOf(reflect.TypeOf(o)) {
			list.Set(reflect.Append(list, reflect.ValueOf(o)))
			return
		}
	}
	objects.Policies = append(objects.Policies, o)
}

// checkPlugins starts the module of the tests for each WasmPlugin. It logs a rootID that it does not know.
func checkPlugins(t *testing.T, objects *input.Resources) {
	objects.Plugins = map[types.NamespacedName]*policies.Plugin{}
	for _, o := range objects.Policies {
		if p, ok := o.(*gangwayv1alpha1.WasmPlugin); ok && p.Spec.RootID != "" {
			err := wasm.Check(wasmtest.Module(t, "probe"), settings.Plugin{RootID: p.Spec.RootID, MaxMemory: 1 << 20})
			objects.Plugins[client.ObjectKeyFromObject(p)] = &policies.Plugin{Reason: "Invalid", Message: fmt.Sprint(err)}
		}
	}
}

func call(s *Server, target string, changes ...func(*http.Request)) *httptest.ResponseRecorder {
	w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, target, http.NoBody)
	for _, change := range changes {
		change(r)
	}
	s.ServeHTTP(w, r)
	return w
}

func get[T any](t *testing.T, s *Server, target string) (page adminapi.Page[T]) {
	t.Helper()
	w := call(s, target)
	if w.Code != http.StatusOK {
		t.Fatalf("%s: status %d: %s", target, w.Code, w.Body)
	}
	must(t, json.Unmarshal(w.Body.Bytes(), &page))
	return page
}
