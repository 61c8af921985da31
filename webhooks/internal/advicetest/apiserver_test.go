package advicetest

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structuralschema "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/config"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// apiServer has the CRDs, but not Gangway's webhooks, so its answers are independent of the rules.
var apiServer *kubetest.APIServer

func TestMain(m *testing.M) {
	kubetest.RunWithAPIServer(m, kubetest.APIServerOptions{}, &apiServer)
}

// start is when the objects of a world are created.
var start = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

// schemas has those of Gangway's CRDs by their kind.
var schemas = sync.OnceValues(func() (map[string]*structuralschema.Structural, error) {
	crds, err := config.CRDs()
	if err != nil {
		return nil, err
	}
	all := map[string]*structuralschema.Structural{}
	for _, crd := range crds {
		props := &apiextensions.JSONSchemaProps{}
		if err := apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(crd.Spec.Versions[0].Schema.OpenAPIV3Schema, props, nil); err != nil {
			return nil, err
		}
		all[crd.Spec.Names.Kind], err = structuralschema.NewStructural(props)
		if err != nil {
			return nil, err
		}
	}
	return all, nil
})

// asStored adds what kubectl apply and the API server add. A dry run cannot do that, because the CRDs reject many entries.
func asStored(t *testing.T, written map[string]any, key string) *unstructured.Unstructured {
	t.Helper()
	all, err := schemas()
	if err != nil {
		t.Fatal(err)
	}
	obj := &unstructured.Unstructured{Object: runtime.DeepCopyJSON(written)}
	if schema := all[obj.GetKind()]; schema != nil {
		defaulting.Default(obj.Object, schema)
		manifest, _ := json.Marshal(written) // It was read from JSON.
		set(obj.Object, []string{"metadata", "annotations", corev1.LastAppliedConfigAnnotation}, string(manifest))
	}
	if obj.GetNamespace() == "" && obj.GetKind() != "GatewayClass" {
		obj.SetNamespace(namespace)
	}
	if created := obj.GetCreationTimestamp(); created.IsZero() && strings.HasPrefix(key, "other") {
		obj.SetCreationTimestamp(metav1.NewTime(start.Add(-time.Hour)))
	} else if created.IsZero() {
		obj.SetCreationTimestamp(metav1.NewTime(start))
	}
	obj.SetUID(types.UID(key))
	obj.SetGeneration(1)
	return obj
}

// dryRunClient passes warnings to the result in the context of a request. The API server has what entries refer to.
var dryRunClient = sync.OnceValues(func() (client.Client, error) {
	for _, obj := range []client.Object{
		&corev1.Namespace{Name: namespace},
		&corev1.Namespace{Name: baselineNamespace, Labels: map[string]string{"pod-security.kubernetes.io/enforce": "baseline"}},
		&schedulingv1.PriorityClass{Name: "high", Value: 1000},
	} {
		if err := apiServer.Client.Create(context.Background(), obj); err != nil {
			return nil, err
		}
	}
	withWarnings := rest.CopyConfig(apiServer.Config)
	withWarnings.WarningHandlerWithContext = warningHandler{}
	return client.New(withWarnings, client.Options{Scheme: scheme, Mapper: apiServer.Client.RESTMapper()})
})

type warningHandler struct{}

func (key warningHandler) HandleWarningHeaderWithContext(ctx context.Context, _ int, _, text string) {
	result := ctx.Value(key).(*dryRunResult)
	result.warnings = append(result.warnings, text)
}

// dryRunResult is the answer of the API server to the creation of an object.
type dryRunResult struct {
	stored   client.Object
	warnings []string
	err      error
}

// dryRuns has the results by the JSON of their objects. Most objects are the same in many worlds.
var dryRuns sync.Map

func (w *world) dryRun(obj client.Object) *dryRunResult {
	w.t.Helper()
	c, err := dryRunClient()
	if err != nil {
		w.t.Fatal(err)
	}
	result := &dryRunResult{stored: obj.DeepCopyObject().(client.Object)}
	result.stored.SetUID("")
	result.stored.SetCreationTimestamp(metav1.Time{})
	if obj.GetNamespace() != "" {
		result.stored.SetNamespace(namespace)
	}
	if _, isPod := obj.(*corev1.Pod); isPod && w.settings().EnforcesBaseline {
		result.stored.SetNamespace(baselineNamespace)
	}
	text, _ := json.Marshal(result.stored) // It is an object of an API.
	key := fmt.Sprintf("%T%s", obj, text)
	if known, isKnown := dryRuns.Load(key); isKnown {
		return known.(*dryRunResult)
	}
	result.err = c.Create(context.WithValue(w.t.Context(), warningHandler{}, result), result.stored, client.DryRunAll)
	dryRuns.Store(key, result)
	return result
}
