package controllers

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/resourceversion"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/controllers/apply"
	"github.com/gangway-serving/gangway/controllers/gather"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/state"
)

// ownWrites tracks the writes of this manager that the cache does not show yet. A planner that does
// not see them could delete the PodGroup of new Pods or mix revisions in a group, so a pass waits
// until the cache shows them. A restart loses nothing: the cache of a new manager starts with the
// current state of the API server.
//
// It compares resourceVersions. Unlike a count of expected events, they cannot be wrong, and unlike
// live lists, they cost the API server nothing.
type ownWrites struct {
	mu sync.Mutex
	of map[types.NamespacedName]*pendingWrites
}

// pendingWrites are the writes for one ModelServing that the cache does not show yet.
type pendingWrites struct {
	owner types.UID
	// status is the resourceVersion of the ModelServing after the last status update; "" when the
	// cache shows it.
	status string
	writes []apply.Written
	// last is the time of the last write.
	last time.Time
}

func newOwnWrites() *ownWrites { return &ownWrites{of: map[types.NamespacedName]*pendingWrites{}} }

// record adds the writes of a pass over ms.
func (o *ownWrites) record(ms *workloadv1alpha1.ModelServing, writes []apply.Written) {
	for _, w := range writes {
		if cacheSelectors[w.Kind] != nil {
			p := o.get(ms)
			p.writes, p.last = append(p.writes, w), time.Now()
		}
	}
}

// recordStatus adds a status update of ms.
func (o *ownWrites) recordStatus(ms *workloadv1alpha1.ModelServing) {
	p := o.get(ms)
	p.status, p.last = ms.ResourceVersion, time.Now()
}

func (o *ownWrites) get(ms *workloadv1alpha1.ModelServing) *pendingWrites {
	o.mu.Lock()
	defer o.mu.Unlock()
	key := client.ObjectKeyFromObject(ms)
	p := o.of[key]
	if p == nil || p.owner != ms.UID {
		p = &pendingWrites{owner: ms.UID}
		o.of[key] = p
	}
	return p
}

func (o *ownWrites) forget(key types.NamespacedName) {
	o.mu.Lock()
	defer o.mu.Unlock()
	delete(o.of, key)
}

// missingIn drops the writes that the snapshot shows and returns the others; nil when there are none.
func (o *ownWrites) missingIn(s state.Snapshot) *pendingWrites {
	p := o.get(s.ModelServing)
	if p.status != "" && !isOlder(s.ModelServing.ResourceVersion, p.status) {
		p.status = ""
	}
	if len(p.writes) > 0 {
		p.writes = slices.DeleteFunc(p.writes, newSnapshotIndex(s).shows)
	}
	if p.status != "" || len(p.writes) > 0 {
		return p
	}
	o.forget(client.ObjectKeyFromObject(s.ModelServing))
	return nil
}

// verify reads the objects of the pending writes from the API server. It drops the writes whose
// object the snapshot shows in its current state, and those that the cache will never show: the
// object was deleted, or lost the labels that the cache selects by.
func (p *pendingWrites) verify(ctx context.Context, live client.Reader, s state.Snapshot) error {
	snapshot := newSnapshotIndex(s)
	var left []apply.Written
	for _, w := range p.writes {
		current := &metav1.PartialObjectMetadata{}
		current.SetGroupVersionKind(w.GroupVersionKind)
		err := live.Get(ctx, client.ObjectKey{Namespace: s.ModelServing.Namespace, Name: w.Name}, current)
		switch {
		case apierrors.IsNotFound(err), meta.IsNoMatchError(err):
			current = nil
		case err != nil:
			return fmt.Errorf("read %s %q, which the cache does not show: %w", w.Kind, w.Name, err)
		case !metav1.IsControlledBy(current, s.ModelServing), !cacheSelectors[w.Kind].Matches(labels.Set(current.Labels)):
			current = nil
		}
		if !snapshot.matches(w, current) {
			left = append(left, w)
		}
	}
	p.writes = left
	return nil
}

// first describes one of the pending writes.
func (p *pendingWrites) first() string {
	if len(p.writes) == 0 {
		return "its own status"
	}
	return fmt.Sprintf("the %s of %s %q", p.writes[0].Verb, p.writes[0].Kind, p.writes[0].Name)
}

// The kinds that a snapshot lists. An HTTPRoute needs no tracking: its resourceVersion is enough.
const (
	kindPod                = "Pod"
	kindService            = "Service"
	kindControllerRevision = "ControllerRevision"
)

// cacheSelectors are the label selectors of the caches of these kinds.
var cacheSelectors = func() map[string]labels.Selector {
	selectors := map[string]labels.Selector{
		kindPod:                gather.Selector(&corev1.Pod{}),
		kindService:            gather.Selector(&corev1.Service{}),
		kindControllerRevision: gather.Selector(&appsv1.ControllerRevision{}),
	}
	for _, api := range schedulers.APIs {
		selectors[api.GangKind().Kind] = gather.Selector(api.NewGang())
	}
	return selectors
}()

// snapshotIndex maps kind and name to the objects of a snapshot.
type snapshotIndex map[objectKey]metav1.Object

// objectKey has the API group, because each gang scheduler has a kind PodGroup.
type objectKey struct {
	kind schema.GroupKind
	name string
}

func newSnapshotIndex(s state.Snapshot) snapshotIndex {
	index := make(snapshotIndex, len(s.Pods)+len(s.Services)+len(s.PodGroups)+len(s.Revisions))
	add(index, schema.GroupKind{Kind: kindPod}, s.Pods)
	add(index, schema.GroupKind{Kind: kindService}, s.Services)
	for _, o := range schedulers.Gangs(s.PodGroups, s.Gang.Scheduler) {
		index[objectKey{schedulers.APIOf(o).GangKind().GroupKind(), o.GetName()}] = o
	}
	add(index, schema.GroupKind{Group: appsv1.GroupName, Kind: kindControllerRevision}, s.Revisions)
	return index
}

func add[T metav1.Object](index snapshotIndex, kind schema.GroupKind, objects []T) {
	for _, o := range objects {
		index[objectKey{kind, o.GetName()}] = o
	}
}

// shows reports whether the snapshot contains the result of a write, or a later state.
func (i snapshotIndex) shows(w apply.Written) bool {
	current, ok := i[objectKey{w.GroupKind(), w.Name}]
	switch w.Verb {
	case action.Create:
		return ok && !isOlder(current.GetResourceVersion(), w.ResourceVersion)
	case action.Update:
		return !ok || current.GetUID() != w.UID || !isOlder(current.GetResourceVersion(), w.ResourceVersion)
	case action.Delete:
		return !ok || current.GetUID() != w.UID || current.GetDeletionTimestamp() != nil
	case action.ForceDelete:
		// A finalizer can keep the object for any time.
		return !ok || current.GetUID() != w.UID || ptr.Deref(current.GetDeletionGracePeriodSeconds(), 1) == 0
	default:
		return true
	}
}

// matches reports whether the snapshot shows the current state of an object; nil means that the
// cache does not contain the object.
func (i snapshotIndex) matches(w apply.Written, current *metav1.PartialObjectMetadata) bool {
	o, ok := i[objectKey{w.GroupKind(), w.Name}]
	if current == nil || !ok {
		return current == nil && !ok
	}
	return o.GetUID() == current.UID && o.GetResourceVersion() == current.ResourceVersion
}

// isOlder compares two resourceVersions of one kind. It returns false when one of them is no number.
func isOlder(a, b string) bool {
	c, err := resourceversion.CompareResourceVersion(a, b)
	return err == nil && c < 0
}
