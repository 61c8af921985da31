// Package foreignmutations remembers what admission webhooks and policies have changed in the objects that Gangway wrote.
//
// What the API server stores after a write counts as written. Without that memory, a controller would see a difference and
// write again, and with a policy that also stamps each write, it would never stop. After a restart, it writes once more.
package foreignmutations

import (
	"errors"
	"fmt"
	"reflect"
	"strings"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/cache"
)

const (
	// keepFor is how long the changes of an object are kept after their last use, less renewAfter. It is longer than a resync.
	keepFor = 24 * time.Hour
	// renewAfter limits how often a use renews them, because the cache keeps a record of each renewal until that expires.
	renewAfter = time.Hour
	// retryAfter is when a defeated write is tried again, to find out whether the policy is gone.
	retryAfter = time.Minute
)

// Object is any API object.
type Object interface {
	metav1.Object
	runtime.Object
}

// Tracker has the changes by the UID of their object. It is safe for concurrent use.
type Tracker struct {
	writes *cache.Expiring
	// forgotten has, by kind, the time of the last Forget.
	forgotten sync.Map
}

// write is the last write of an object, if it was changed.
type write struct {
	changes           changes
	defeat            error
	recorded, renewed time.Time
}

// NewTracker returns an empty Tracker.
func NewTracker() *Tracker { return &Tracker{writes: cache.NewExpiring()} }

// Record notes the differences between what was sent and what was stored. It returns a *HarmfulChange if they are harmful.
func (m *Tracker) Record(sent, stored Object) error {
	a, errSent := content(sent)
	b, errStored := content(stored)
	if err := errors.Join(errSent, errStored); err != nil {
		return err
	}
	w := write{changes: compare(a, b), recorded: time.Now(), renewed: time.Now()}
	if len(w.changes) == 0 {
		m.writes.Delete(stored.GetUID())
		return nil
	}
	kind, lifetime := kindOf(sent), keepFor
	if field := defeatedField(kind, a, b, w.changes); field != "" {
		w.defeat, lifetime = &HarmfulChange{kind, sent.GetName(), field}, retryAfter
	}
	m.writes.Set(stored.GetUID(), w, lifetime)
	return w.defeat
}

// Forget drops the changes of all objects of a kind, so that each is written once more.
func (m *Tracker) Forget(kind string) { m.forgotten.Store(kind, time.Now()) }

func (m *Tracker) last(obj Object) (w write, known bool) {
	entry, known := m.writes.Get(obj.GetUID())
	if !known {
		return write{}, false
	}
	w = entry.(write)
	if at, found := m.forgotten.Load(kindOf(obj)); found && w.recorded.Before(at.(time.Time)) {
		return write{}, false
	}
	if w.defeat == nil && time.Since(w.renewed) > renewAfter {
		w.renewed = time.Now()
		m.writes.Set(obj.GetUID(), w, keepFor)
	}
	return w, true
}

// AsSent returns an observed object without the changes that its last write got, or the object itself if it has none of
// them. The error is the *HarmfulChange of that write, if there was one.
func AsSent[T Object](m *Tracker, observed T) (T, error) {
	w, known := m.last(observed)
	if !known {
		return observed, nil
	}
	fields, err := content(observed)
	if err != nil {
		return observed, err
	}
	undone := false
	for path, c := range w.changes {
		keys := strings.Split(path, separator)
		if value, _, _ := unstructured.NestedFieldNoCopy(fields, keys...); !reflect.DeepEqual(value, c.stored) {
			continue // Another client has changed it since.
		}
		if undone = true; c.sent == nil {
			unstructured.RemoveNestedField(fields, keys...)
		} else if err := unstructured.SetNestedField(fields, c.sent, keys...); err != nil {
			return observed, fmt.Errorf("restore %s of %q: %w", strings.Join(keys, "."), observed.GetName(), err)
		}
	}
	if !undone {
		return observed, nil
	}
	sent := newLike(observed).(T)
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(fields, sent); err != nil {
		return observed, fmt.Errorf("convert %q: %w", observed.GetName(), err)
	}
	return sent, w.defeat
}

// Repeats reports whether all that an update would change was sent before, with the result that is stored now. The error is
// the *HarmfulChange of that write, if there was one. read gets the stored object; if it fails, the API server must decide.
func Repeats[T Object](m *Tracker, wanted T, read func(T) error) (bool, error) {
	w, known := m.last(wanted)
	if !known {
		return false, nil
	}
	current := newLike(wanted).(T)
	errRead := read(current)
	a, errWanted := content(wanted)
	b, errCurrent := content(current)
	repeats := errors.Join(errRead, errWanted, errCurrent) == nil
	for path, c := range compare(a, b) {
		repeats = repeats && reflect.DeepEqual(w.changes[path], c)
	}
	if !repeats {
		return false, nil
	}
	return true, w.defeat
}

func newLike(obj Object) Object {
	empty := reflect.New(reflect.TypeOf(obj).Elem()).Interface().(Object)
	empty.GetObjectKind().SetGroupVersionKind(obj.GetObjectKind().GroupVersionKind())
	return empty
}

func kindOf(obj Object) string {
	if u, untyped := obj.(*unstructured.Unstructured); untyped {
		return u.GetKind()
	}
	return reflect.TypeOf(obj).Elem().Name()
}

func content(obj Object) (map[string]any, error) {
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(obj.DeepCopyObject())
	if err != nil {
		return nil, fmt.Errorf("convert %q: %w", obj.GetName(), err)
	}
	return fields, nil
}
