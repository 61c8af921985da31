package memoryclient

import (
	"context"
	"fmt"
	"reflect"
	"sync"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Memoize returns a Source that sends each distinct read to a cluster only once. It suits a command that reads the same objects for
// many models, and then exits.
func Memoize(cluster Source) Source { return &memo{Source: cluster} }

type memo struct {
	Source
	responses sync.Map
}

type request struct {
	goType reflect.Type
	// kind distinguishes requests for unstructured objects, which all have the same Go type.
	kind      schema.GroupVersionKind
	selection string
}

type response struct {
	obj runtime.Object
	err error
}

func (m *memo) Get(ctx context.Context, key client.ObjectKey, into client.Object, opts ...client.GetOption) error {
	r := m.read(into, key.String(), func() error { return m.Source.Get(ctx, key, into, opts...) })
	if r.err == nil {
		assign(into, r.obj.DeepCopyObject())
	}
	return r.err
}

func (m *memo) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	options := (&client.ListOptions{}).ApplyOptions(opts)
	if options.Limit > 0 { // Do not cache pages, because the caller paginates to limit its memory use.
		return m.Source.List(ctx, list, options)
	}
	selection := fmt.Sprint(options.Namespace, "/", options.LabelSelector, "/", options.FieldSelector)
	r := m.read(list, selection, func() error { return m.Source.List(ctx, list, options) })
	if r.err == nil {
		assign(list, r.obj.DeepCopyObject())
	}
	return r.err
}

func (m *memo) read(into runtime.Object, selection string, send func() error) response {
	key := request{reflect.TypeOf(into), into.GetObjectKind().GroupVersionKind(), selection}
	if known, isKnown := m.responses.Load(key); isKnown {
		return known.(response)
	}
	r := response{err: send()}
	r.obj = into.DeepCopyObject()
	m.responses.Store(key, r)
	return r
}
