package preview

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/hostpattern"
	"github.com/gangway-serving/gangway/plan/route"
)

// objectID identifies an object in a cluster.
type objectID struct {
	kind schema.GroupKind
	key  client.ObjectKey
}

func idOf(obj *unstructured.Unstructured) objectID {
	return objectID{obj.GroupVersionKind().GroupKind(), client.ObjectKeyFromObject(obj)}
}

func isModel(obj *unstructured.Unstructured) bool {
	return obj.GroupVersionKind() == modelServingKind || obj.GroupVersionKind() == vllmServiceKind
}

// decodeModel converts an unstructured object to a typed ModelServing or VLLMService.
func decodeModel(obj *unstructured.Unstructured) (client.Object, error) {
	var model client.Object = &workloadv1alpha1.ModelServing{}
	if obj.GroupVersionKind() == vllmServiceKind {
		model = &aiinfrav1alpha1.VLLMService{}
	}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, model); err != nil {
		return nil, fmt.Errorf("decode %s %q: %w", obj.GetKind(), obj.GetName(), err)
	}
	return model, nil
}

// routesOf returns the routes of the models that have a gatewayRef. It skips malformed models, which their schema rejects.
func routesOf(all []*unstructured.Unstructured) (routes []route.Input) {
	for _, obj := range all {
		if !isModel(obj) {
			continue
		}
		model, err := decodeModel(obj)
		if err != nil {
			continue
		}
		if in, _ := route.For(model); in.Ref != nil {
			routes = append(routes, in)
		}
	}
	return routes
}

// shareAHost reports whether two different models can receive the same requests, because they use the same Gateway
// listener and overlapping hostnames.
func shareAHost(a, b route.Input) bool {
	listener := *a.Ref
	listener.Host = b.Ref.Host
	return a.Owner != b.Owner && listener == *b.Ref && hostpattern.Overlap(a.Ref.Host, b.Ref.Host)
}
