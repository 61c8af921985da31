package watchcache

import (
	"reflect"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
)

// kind is a Kubernetes kind together with the Go types that represent it: typed, unstructured, or metadata only.
type kind struct {
	gvk          schema.GroupVersionKind
	object, list reflect.Type
}

// kindOf returns the kind of obj, which can be a single object or a list.
func kindOf(obj runtime.Object, scheme *runtime.Scheme) (kind, error) {
	gvk, err := apiutil.GVKForObject(obj, scheme)
	if err != nil {
		return kind{}, err
	}
	gvk.Kind = strings.TrimSuffix(gvk.Kind, "List")
	switch obj.(type) {
	case runtime.Unstructured:
		return kind{gvk, reflect.TypeFor[unstructured.Unstructured](), reflect.TypeFor[unstructured.UnstructuredList]()}, nil
	case *metav1.PartialObjectMetadata, *metav1.PartialObjectMetadataList:
		return kind{gvk, reflect.TypeFor[metav1.PartialObjectMetadata](), reflect.TypeFor[metav1.PartialObjectMetadataList]()}, nil
	}
	known := scheme.AllKnownTypes()
	return kind{gvk, known[gvk], known[gvk.GroupVersion().WithKind(gvk.Kind+"List")]}, nil
}

func (k kind) newObject() client.Object {
	obj := reflect.New(k.object).Interface().(client.Object)
	obj.GetObjectKind().SetGroupVersionKind(k.gvk)
	return obj
}

func (k kind) newList() client.ObjectList {
	list := reflect.New(k.list).Interface().(client.ObjectList)
	list.GetObjectKind().SetGroupVersionKind(k.gvk.GroupVersion().WithKind(k.gvk.Kind + "List"))
	return list
}

// scope identifies the set of objects that one watch covers.
type scope struct {
	kind           kind
	namespace      string
	labels, fields string
	// isSlim is true if the watch keeps only the fields that a node inventory needs.
	isSlim bool
}

// scopeOf returns the scope of the watch that serves a list request. The scope requires the request's label keys but
// accepts any values, so that all models in a namespace share one watch of Pods, while unrelated Pods are not cached.
func scopeOf(k kind, options *client.ListOptions) scope {
	s := scope{kind: k, namespace: options.Namespace}
	if options.FieldSelector != nil {
		s.fields = options.FieldSelector.String()
	}
	if options.LabelSelector == nil {
		return s
	}
	requirements, _ := options.LabelSelector.Requirements()
	var keys []string
	for _, r := range requirements {
		if !r.Matches(labels.Set{}) {
			keys = append(keys, r.Key())
		}
	}
	s.labels = strings.Join(slices.Compact(keys), ",")
	return s
}

func (s scope) options(raw metav1.ListOptions) *client.ListOptions {
	raw.LabelSelector, raw.FieldSelector = s.labels, s.fields
	return &client.ListOptions{Namespace: s.namespace, Limit: raw.Limit, Continue: raw.Continue, Raw: &raw}
}
