// Package memoryclient holds Kubernetes objects in memory, and serves them to code that expects to read a cluster. This
// lets the plugin work with objects that have not been applied.
package memoryclient

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"github.com/gangway-serving/gangway/controllers/gather"
)

// Source provides Kubernetes objects and information about the served APIs. It is either a real cluster or a Store.
type Source interface {
	client.Reader
	// HasKind reports whether the API server serves a kind.
	HasKind(schema.GroupVersionKind) (bool, error)
	// HasSpecField reports whether the spec of a kind has a field.
	HasSpecField(kind schema.GroupVersionKind, field string) (bool, error)
}

// Store is an in-memory layer on top of another Source. Its objects hide objects with the same kind and name in that
// Source. It is safe for concurrent reads, but not for concurrent writes.
type Store struct {
	below   Source
	entries map[schema.GroupKind]map[client.ObjectKey]*entry
}

type entry struct {
	// position is the entry's index among the entries of its kind, in the order in which they were added.
	position int
	// load returns the object, or nil if the object is deleted.
	load func() (*unstructured.Unstructured, error)
	// decoded caches the object by Go type, because a plan lists the same models many times.
	decoded sync.Map
}

// New returns an empty Store on top of below. If below is nil, there is no cluster, and all APIs are assumed to be
// served.
func New(below Source) *Store {
	return &Store{below: below, entries: map[schema.GroupKind]map[client.ObjectKey]*entry{}}
}

// IsOffline reports whether a source is not backed by a cluster. An object that is missing from such a source may still exist in the
// cluster.
func IsOffline(source Source) bool {
	s, isStore := source.(*Store)
	return isStore && (s.below == nil || IsOffline(s.below))
}

// Scheme returns the scheme with all types that a Store can decode.
var Scheme = sync.OnceValue(func() *runtime.Scheme {
	scheme, err := gather.NewScheme()
	utilruntime.Must(err) // This cannot fail at run time, because NewScheme registers only compiled-in types.
	return scheme
})

// Put adds or replaces an object. Later changes to the object do not affect the Store.
func (s *Store) Put(obj client.Object) error {
	kind, err := apiutil.GVKForObject(obj, Scheme())
	if err != nil {
		return err
	}
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(obj.DeepCopyObject())
	if err != nil {
		return fmt.Errorf("encode %s %q: %w", kind.Kind, obj.GetName(), err)
	}
	stored := &unstructured.Unstructured{Object: content}
	stored.SetGroupVersionKind(kind)
	s.PutLazily(kind.GroupKind(), client.ObjectKeyFromObject(obj), func() (*unstructured.Unstructured, error) { return stored, nil })
	return nil
}

// PutLazily adds or replaces an object that is computed when it is first read.
func (s *Store) PutLazily(kind schema.GroupKind, key client.ObjectKey, load func() (*unstructured.Unstructured, error)) {
	if s.entries[kind] == nil {
		s.entries[kind] = map[client.ObjectKey]*entry{}
	}
	position := len(s.entries[kind])
	if replaced := s.entries[kind][key]; replaced != nil {
		position = replaced.position
	}
	s.entries[kind][key] = &entry{position: position, load: sync.OnceValues(load)}
}

// Delete makes an object appear deleted, even if it exists in the Source below.
func (s *Store) Delete(kind schema.GroupKind, key client.ObjectKey) {
	s.PutLazily(kind, key, func() (*unstructured.Unstructured, error) { return nil, nil })
}

// HasKind reports whether the Source below serves a kind. It returns true if there is no Source below.
func (s *Store) HasKind(kind schema.GroupVersionKind) (bool, error) {
	if s.below == nil {
		return true, nil
	}
	return s.below.HasKind(kind)
}

// HasSpecField reports whether a kind's spec has a field, according to the underlying Source. It returns true if the
// Store has no underlying Source.
func (s *Store) HasSpecField(kind schema.GroupVersionKind, field string) (bool, error) {
	if s.below == nil {
		return true, nil
	}
	return s.below.HasSpecField(kind, field)
}

// Get implements client.Reader. A key without a namespace refers to a cluster-scoped object. Like the API server, Get ignores the
// namespace in such an object's manifest, so callers can set a namespace on every manifest without knowing its scope.
func (s *Store) Get(ctx context.Context, key client.ObjectKey, into client.Object, opts ...client.GetOption) error {
	kind, err := apiutil.GVKForObject(into, Scheme())
	if err != nil {
		return err
	}
	e := s.find(kind.GroupKind(), key)
	if e == nil && s.below != nil {
		return s.below.Get(ctx, key, into, opts...)
	}
	var found client.Object
	if e != nil {
		if found, err = e.as(into); err != nil {
			return err
		}
	}
	if found == nil {
		return apierrors.NewNotFound(schema.GroupResource{Group: kind.Group, Resource: kind.Kind}, key.Name)
	}
	assign(into, found.DeepCopyObject())
	into.SetNamespace(key.Namespace)
	return nil
}

func (s *Store) find(kind schema.GroupKind, key client.ObjectKey) *entry {
	if e := s.entries[kind][key]; e != nil || key.Namespace != "" {
		return e
	}
	for other, e := range s.entries[kind] {
		if other.Name == key.Name {
			return e
		}
	}
	return nil
}

// List implements client.Reader. The objects of this layer come last, in the order in which they were added.
func (s *Store) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	options := (&client.ListOptions{}).ApplyOptions(opts)
	kind, err := apiutil.GVKForObject(list, Scheme())
	if err != nil {
		return err
	}
	itemKind := schema.GroupKind{Group: kind.Group, Kind: strings.TrimSuffix(kind.Kind, "List")}
	own := s.entries[itemKind]
	var items []runtime.Object
	if s.below != nil {
		if err := s.below.List(ctx, list, options); err != nil || len(own) == 0 {
			return err
		}
		if items, err = meta.ExtractList(list); err != nil {
			return err
		}
		items = slices.DeleteFunc(items, func(item runtime.Object) bool {
			return s.find(itemKind, client.ObjectKeyFromObject(item.(client.Object))) != nil
		})
	}
	if options.Continue == "" { // All of this layer's objects go on the first page.
		selected, err := selectEntries(own, NewItem(list), options)
		if err != nil {
			return err
		}
		items = append(items, selected...)
	}
	return meta.SetList(list, items)
}

func selectEntries(entries map[client.ObjectKey]*entry, like runtime.Object, options *client.ListOptions) (items []runtime.Object, _ error) {
	keys := make([]client.ObjectKey, len(entries))
	for key, e := range entries {
		keys[e.position] = key
	}
	for _, key := range keys {
		name := fields.Set{"metadata.namespace": key.Namespace, "metadata.name": key.Name}
		if options.Namespace != "" && key.Namespace != options.Namespace || options.FieldSelector != nil && !options.FieldSelector.Matches(name) {
			continue
		}
		item, err := entries[key].as(like)
		if err != nil {
			return nil, err
		}
		if item != nil && (options.LabelSelector == nil || options.LabelSelector.Matches(labels.Set(item.GetLabels()))) {
			items = append(items, copyUnlessShared(item, options))
		}
	}
	return items, nil
}

func copyUnlessShared(obj runtime.Object, options *client.ListOptions) runtime.Object {
	if options.UnsafeDisableDeepCopy != nil && *options.UnsafeDisableDeepCopy {
		return obj
	}
	return obj.DeepCopyObject()
}

// as returns the entry's object decoded into the Go type of like, or nil if the object is deleted. The result is
// cached, so callers must not modify it.
func (e *entry) as(like runtime.Object) (client.Object, error) {
	obj, err := e.load()
	if obj == nil || err != nil {
		return nil, err
	}
	if _, isUnstructured := like.(*unstructured.Unstructured); isUnstructured {
		return obj, nil
	}
	goType := reflect.TypeOf(like)
	if known, isKnown := e.decoded.Load(goType); isKnown {
		return known.(client.Object), nil
	}
	decoded := reflect.New(goType.Elem()).Interface().(client.Object)
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, decoded); err != nil {
		return nil, fmt.Errorf("decode %s %q: %w", obj.GetKind(), obj.GetName(), err)
	}
	e.decoded.Store(goType, decoded)
	return decoded, nil
}

// assign overwrites an object with another one of the same Go type.
func assign(into, from runtime.Object) {
	reflect.ValueOf(into).Elem().Set(reflect.ValueOf(from).Elem())
}

// NewItem returns an empty object of the kind that a list contains.
func NewItem(list client.ObjectList) runtime.Object {
	items, err := meta.GetItemsPtr(list)
	if err != nil {
		panic(err) // Every list type has an Items field.
	}
	item, _ := reflect.New(reflect.TypeOf(items).Elem().Elem()).Interface().(runtime.Object)
	return item
}
