package preview

import (
	"cmp"
	"fmt"

	resourcev1 "k8s.io/api/resource/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// inputClaims are the DRA objects of the input. They are applied together with the models, so the estimate assumes that they exist.
type inputClaims struct {
	templates []resourcev1.ResourceClaimTemplate
	claims    []resourcev1.ResourceClaim
}

// readClaims collects the DRA objects in the input. Objects without a namespace get the given one.
func readClaims(input []*unstructured.Unstructured, namespace string) (found inputClaims, err error) {
	for _, obj := range input {
		obj = obj.DeepCopy()
		obj.SetNamespace(cmp.Or(obj.GetNamespace(), namespace))
		switch obj.GroupVersionKind().GroupKind() {
		case schema.GroupKind{Group: resourcev1.GroupName, Kind: "ResourceClaimTemplate"}:
			found.templates, err = appendDecoded(found.templates, obj)
		case schema.GroupKind{Group: resourcev1.GroupName, Kind: "ResourceClaim"}:
			found.claims, err = appendDecoded(found.claims, obj)
		case schema.GroupKind{Group: "resource.nvidia.com", Kind: "ComputeDomain"}:
			// NVIDIA's controller creates this template, which requests no GPUs.
			name, _, _ := unstructured.NestedString(obj.Object, "spec", "channel", "resourceClaimTemplate", "name")
			found.templates = append(found.templates, resourcev1.ResourceClaimTemplate{ObjectMeta: metav1.ObjectMeta{Namespace: obj.GetNamespace(), Name: name}})
		}
		if err != nil {
			return found, fmt.Errorf("%s %q is not valid: %w", obj.GetKind(), obj.GetName(), err)
		}
	}
	return found, nil
}

func appendDecoded[T any](all []T, obj *unstructured.Unstructured) ([]T, error) {
	var decoded T
	err := runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, &decoded)
	return append(all, decoded), err
}
