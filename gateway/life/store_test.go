package life_test

import (
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"
)

// store is an in-memory API server for one namespace, and also the simulation's clock. As in an informer cache, stored
// objects are replaced and never modified, so clone an object before changing it.
type store struct {
	now time.Time
	// objects holds the stored objects by Go type, each list sorted by name.
	objects map[reflect.Type][]client.Object
	// version counts the writes.
	version int
	writes  []write
}

type write struct {
	verb   string
	object client.Object
	// keepsSpec is true if the write updated an object without changing its generation.
	keepsSpec bool
}

func (s *store) describeWrites() (lines []string) {
	for _, w := range s.writes {
		lines = append(lines, fmt.Sprintf("%s %T %s", w.verb, w.object, must(json.Marshal(w.object))))
	}
	return lines
}

func (s *store) Now() time.Time                  { return s.now }
func (s *store) Since(t time.Time) time.Duration { return s.now.Sub(t) }

func all[T client.Object](s *store) (list []T) {
	for _, o := range s.objects[reflect.TypeFor[T]()] {
		list = append(list, o.(T))
	}
	return list
}

// first returns the first stored object of type T by name, or nil if there is none.
func first[T client.Object](s *store) (o T) {
	if list := s.objects[reflect.TypeFor[T]()]; len(list) > 0 {
		return list[0].(T)
	}
	return o
}

// named returns the stored object of type T with the given name, or nil if there is none.
func named[T client.Object](s *store, name string) (o T) {
	o, _ = s.find(o, name).(T)
	return o
}

func clone[T client.Object](o T) T { return o.DeepCopyObject().(T) }

func (s *store) index(kind reflect.Type, name string) (int, bool) {
	return slices.BinarySearchFunc(s.objects[kind], name, func(o client.Object, name string) int { return strings.Compare(o.GetName(), name) })
}

// find returns the stored object that has the given name and the same type as like, or nil.
func (s *store) find(like client.Object, name string) client.Object {
	kind := reflect.TypeOf(like)
	if i, found := s.index(kind, name); found {
		return s.objects[kind][i]
	}
	return nil
}

// put creates or replaces an object. The caller must not modify o afterwards.
func (s *store) put(o client.Object) {
	s.version++
	s.writes = append(s.writes, write{verb: "put", object: o})
	o.SetResourceVersion(strconv.Itoa(s.version))
	if o.GetUID() == "" {
		o.SetUID(types.UID(fmt.Sprint("uid-", s.version)))
		o.SetCreationTimestamp(metav1.NewTime(s.now))
		o.SetGeneration(1)
	}
	kind := reflect.TypeOf(o)
	i, found := s.index(kind, o.GetName())
	if !found {
		s.objects[kind] = slices.Insert(s.objects[kind], i, o)
		return
	}
	spec := func(o client.Object) any { return reflect.ValueOf(o).Elem().FieldByName("Spec").Addr().Interface() }
	_, isPod := o.(*corev1.Pod)
	if old := s.objects[kind][i]; !isPod && reflect.ValueOf(o).Elem().FieldByName("Spec").IsValid() && !reflect.DeepEqual(spec(old), spec(o)) {
		o.SetGeneration(old.GetGeneration() + 1)
	}
	s.writes[len(s.writes)-1].keepsSpec = o.GetGeneration() == s.objects[kind][i].GetGeneration()
	s.objects[kind][i] = o
}

const gracePeriod = 30 * time.Second

// delete deletes an object as the API server does: a Pod that is running on a node only gets a deletion timestamp, and
// other objects are removed immediately.
func (s *store) delete(o client.Object) {
	pod, isPod := o.(*corev1.Pod)
	switch {
	case !isPod || pod.Spec.NodeName == "" || hasEnded(pod):
		s.remove(o)
	case pod.DeletionTimestamp == nil:
		pod = clone(pod)
		pod.DeletionTimestamp, pod.DeletionGracePeriodSeconds = new(metav1.NewTime(s.now.Add(gracePeriod))), new(int64(gracePeriod.Seconds()))
		s.put(pod)
	}
}

func (s *store) remove(o client.Object) {
	kind := reflect.TypeOf(o)
	if i, found := s.index(kind, o.GetName()); found {
		s.version++
		s.writes = append(s.writes, write{verb: "remove", object: o})
		s.objects[kind] = slices.Delete(s.objects[kind], i, i+1)
	}
}

func (s *store) Get(_ context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	found := s.find(into, key.Name)
	if found == nil {
		return apierrors.NewNotFound(schema.GroupResource{Resource: reflect.TypeOf(into).Elem().Name()}, key.Name)
	}
	reflect.ValueOf(into).Elem().Set(reflect.ValueOf(found).Elem())
	return nil
}

func (s *store) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	if u, isUnstructured := list.(*unstructured.UnstructuredList); isUnstructured && scheme.Recognizes(u.GroupVersionKind()) {
		typed := must(scheme.New(u.GroupVersionKind())).(client.ObjectList)
		check(s.List(ctx, typed, opts...))
		u.SetUnstructuredContent(must(runtime.DefaultUnstructuredConverter.ToUnstructured(typed)))
		return nil
	}
	options := (&client.ListOptions{}).ApplyOptions(opts)
	var items []runtime.Object
	for _, o := range s.objects[reflect.PointerTo(reflect.ValueOf(list).Elem().FieldByName("Items").Type().Elem())] {
		if isSelected(o, options) {
			items = append(items, o)
		}
	}
	return meta.SetList(list, items)
}

func isSelected(o client.Object, options *client.ListOptions) bool {
	if pod, isPod := o.(*corev1.Pod); isPod && options.FieldSelector != nil {
		if !options.FieldSelector.Matches(fields.Set{"status.phase": string(pod.Status.Phase), "spec.nodeName": pod.Spec.NodeName}) {
			return false
		}
	}
	return options.LabelSelector == nil || options.LabelSelector.Matches(labels.Set(o.GetLabels()))
}

// HasKind reports the kinds of Volcano and the Gateway API as installed.
func (*store) HasKind(kind schema.GroupVersionKind) (bool, error) {
	return kind.Group == gatewayv1.GroupName || kind.Group == schedulingv1beta1.SchemeGroupVersion.Group, nil
}

func (*store) HasSpecField(schema.GroupVersionKind, string) (bool, error) { return true, nil }

// cache is a copy of the store in which every object has passed through the informer transform that a Gangway component
// uses to save memory.
type cache struct {
	store
	transform func(any) (any, error)
	reduced   map[client.Object]client.Object
}

func newCache(transform func(any) (any, error)) *cache {
	return &cache{transform: transform, reduced: map[client.Object]client.Object{}}
}

// follow updates the cache with the objects in s for which keep returns true.
func (c *cache) follow(s *store, keep func(client.Object) bool) {
	if c.version == s.version {
		return
	}
	c.version, c.objects = s.version, make(map[reflect.Type][]client.Object, len(s.objects))
	for kind, objects := range s.objects {
		for _, o := range objects {
			if !keep(o) {
				continue
			}
			if c.reduced[o] == nil {
				c.reduced[o] = must(c.transform(clone(o))).(client.Object)
			}
			c.objects[kind] = append(c.objects[kind], c.reduced[o])
		}
	}
}

// must returns value, or panics if err is not nil. Use it for errors that only a bug in the test can cause.
func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
