package kubetest

import (
	"context"
	"reflect"
	"slices"
	"strconv"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Cache is an in-memory client.Reader of typed objects, for testing code that only reads. Test code that writes with an
// APIServer.
type Cache struct {
	objects []client.Object
	version int
}

// Put adds or replaces objects. It stores copies, each with a new resourceVersion.
func (c *Cache) Put(objects ...client.Object) *Cache {
	for _, o := range objects {
		o = o.DeepCopyObject().(client.Object)
		c.version++
		o.SetResourceVersion(strconv.Itoa(c.version))
		c.objects = append(slices.DeleteFunc(c.objects, is(o, client.ObjectKeyFromObject(o))), o)
	}
	return c
}

func is(kind client.Object, key client.ObjectKey) func(client.Object) bool {
	return func(o client.Object) bool {
		return reflect.TypeOf(o) == reflect.TypeOf(kind) && client.ObjectKeyFromObject(o) == key
	}
}

// Get implements client.Reader.
func (c *Cache) Get(_ context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	i, target := slices.IndexFunc(c.objects, is(into, key)), reflect.ValueOf(into).Elem()
	if i < 0 {
		return apierrors.NewNotFound(schema.GroupResource{Resource: target.Type().Name()}, key.Name)
	}
	target.Set(reflect.ValueOf(c.objects[i].DeepCopyObject()).Elem())
	return nil
}

// List implements client.Reader. It selects by namespace and labels.
func (c *Cache) List(_ context.Context, list client.ObjectList, opts ...client.ListOption) error {
	options := (&client.ListOptions{LabelSelector: labels.Everything()}).ApplyOptions(opts)
	if options.FieldSelector != nil {
		return apierrors.NewBadRequest("this cache has no index for " + options.FieldSelector.String())
	}
	kind := reflect.ValueOf(list).Elem().FieldByName("Items").Type().Elem()
	var items []runtime.Object
	for _, o := range c.objects {
		inNamespace := options.Namespace == "" || options.Namespace == o.GetNamespace()
		if reflect.TypeOf(o).Elem() == kind && inNamespace && options.LabelSelector.Matches(labels.Set(o.GetLabels())) {
			items = append(items, o.DeepCopyObject())
		}
	}
	return meta.SetList(list, items)
}
