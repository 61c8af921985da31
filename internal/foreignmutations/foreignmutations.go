// Package foreignmutations remembers how admission webhooks and policies have mutated the objects that Gangway wrote.
//
// Controllers use it to treat what the API server stored after a write as up to date. Otherwise a controller would see
// a difference and write again, and if a policy also stamps each write, that loop would never end. The records are kept
// in memory, so a controller writes once more after a restart.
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
	// keepFor is how long an object's recorded changes are kept after their last renewal. That renewal can be up to
	// renewAfter earlier than their last use. keepFor is longer than the resync period.
	keepFor = 24 * time.Hour
	// renewAfter is the minimum interval between renewals of a record that is in use. It is needed because the cache
	// keeps an entry for each renewal until that renewal expires.
	renewAfter = time.Hour
	// retryAfter is how long to wait before retrying a write to which an admission webhook or policy made a
	// HarmfulChange. The retry shows whether that webhook or policy has been removed.
	retryAfter = time.Minute
)

// Object is any Kubernetes API object.
type Object interface {
	metav1.Object
	runtime.Object
}

// Tracker records, by object UID, the changes that admission made to each object's last write. It is safe for
// concurrent use.
type Tracker struct {
	writes *cache.Expiring
	// forgotten maps each kind to the time of the last Forget call for that kind.
	forgotten sync.Map
}

// write records the last write of an object, if admission mutated that write.
type write struct {
	changes           changes
	harmful           error
	recorded, renewed time.Time
}

// NewTracker returns an empty Tracker.
func NewTracker() *Tracker { return &Tracker{writes: cache.NewExpiring()} }

// Record remembers the differences between the object that was sent and the object that the API server stored. It
// returns a *HarmfulChange if a difference keeps the object from working.
func (t *Tracker) Record(sent, stored Object) error {
	a, errSent := content(sent)
	b, errStored := content(stored)
	if err := errors.Join(errSent, errStored); err != nil {
		return err
	}
	w := write{changes: compare(a, b), recorded: time.Now(), renewed: time.Now()}
	if len(w.changes) == 0 {
		t.writes.Delete(stored.GetUID())
		return nil
	}
	kind, lifetime := kindOf(sent), keepFor
	if field := harmfulField(kind, a, b, w.changes); field != "" {
		w.harmful, lifetime = &HarmfulChange{kind, sent.GetName(), field}, retryAfter
	}
	t.writes.Set(stored.GetUID(), w, lifetime)
	return w.harmful
}

// Forget discards the recorded changes of all objects of a kind, so that each object is written once more.
func (t *Tracker) Forget(kind string) { t.forgotten.Store(kind, time.Now()) }

func (t *Tracker) last(obj Object) (w write, known bool) {
	entry, known := t.writes.Get(obj.GetUID())
	if !known {
		return write{}, false
	}
	w = entry.(write)
	if at, found := t.forgotten.Load(kindOf(obj)); found && w.recorded.Before(at.(time.Time)) {
		return write{}, false
	}
	if w.harmful == nil && time.Since(w.renewed) > renewAfter {
		w.renewed = time.Now()
		t.writes.Set(obj.GetUID(), w, keepFor)
	}
	return w, true
}

// AsSent returns a copy of an observed object without the changes that admission control made to the last write, so
// that it can be compared with the desired object. It returns the object itself if there is nothing to undo. If changes
// were undone and that write had a *HarmfulChange, AsSent returns the *HarmfulChange as the error.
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
			continue // Another client has changed the field since the write.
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
	return sent, w.harmful
}

// Repeats reports whether an update is redundant. That is the case if every value that the update would change was sent
// before, and admission turned it into the value that is stored now. The error is then the earlier write's
// *HarmfulChange, if it had one. The read function fetches the stored object. If it fails, Repeats returns false, so
// that the API server decides.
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
	return true, w.harmful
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
