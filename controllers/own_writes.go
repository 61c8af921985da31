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

// ownWrites tracks this manager's writes that the cache does not show yet. A planner that missed them could delete the
// PodGroup of new Pods or mix revisions in a ServingGroup, so a reconcile waits until the cache shows them. Nothing is
// lost on a restart, because a new manager's cache starts from the API server's current state.
//
// It compares resourceVersions. Unlike a count of expected events, they cannot be wrong, and unlike uncached lists,
// they put no load on the API server.
type ownWrites struct {
	mu sync.Mutex
	of map[types.NamespacedName]*pendingWrites
}

// pendingWrites are the writes for one ModelServing that the cache does not show yet.
type pendingWrites struct {
	owner types.UID
	// status is the ModelServing's resourceVersion after the last status update, or "" once the cache shows that
	// update.
	status string
	writes []apply.Written
	last   time.Time
}

func newOwnWrites() *ownWrites { return &ownWrites{of: map[types.NamespacedName]*pendingWrites{}} }

// record tracks the writes that a reconcile of ms has made. It ignores the kinds that are not in cacheSelectors.
func (o *ownWrites) record(ms *workloadv1alpha1.ModelServing, writes []apply.Written) {
	for _, w := range writes {
		if cacheSelectors[w.Kind] != nil {
			p := o.get(ms)
			p.writes, p.last = append(p.writes, w), time.Now()
		}
	}
}

// recordStatus tracks a status update. ms is the object that the update returned.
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

// missingIn returns the writes that the snapshot does not show yet, or nil if there are none. It stops tracking the
// writes that the snapshot shows.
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

// verify checks the pending writes against the API server. It drops a write if the snapshot already shows the object's
// current state. That includes an object that the cache will never show, because it was deleted or has lost the labels
// that the cache selects by.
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

// first describes the first pending write, for an error message.
func (p *pendingWrites) first() string {
	if len(p.writes) == 0 {
		return "its own status"
	}
	return fmt.Sprintf("the %s of %s %q", p.writes[0].Verb, p.writes[0].Kind, p.writes[0].Name)
}

// These are kinds that a snapshot lists, and whose writes are tracked. HTTPRoutes do not need tracking, because their
// resourceVersion is enough to detect a stale write.
const (
	kindPod                = "Pod"
	kindService            = "Service"
	kindControllerRevision = "ControllerRevision"
)

// cacheSelectors maps each kind whose writes are tracked to the label selector that the cache uses for it.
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

// snapshotIndex looks up the objects in a snapshot by kind and name.
type snapshotIndex map[objectKey]metav1.Object

// objectKey identifies an object in a snapshot. It includes the API group, because several gang schedulers have a kind
// named PodGroup.
type objectKey struct {
	kind schema.GroupKind
	name string
}

func newSnapshotIndex(s state.Snapshot) snapshotIndex {
	index := make(snapshotIndex, len(s.Pods)+len(s.Services)+len(s.Gangs)+len(s.Revisions))
	add(index, schema.GroupKind{Kind: kindPod}, s.Pods)
	add(index, schema.GroupKind{Kind: kindService}, s.Services)
	for _, o := range s.Gangs {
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
		// A finalizer can keep the object indefinitely, so the force delete counts as visible once the grace period is
		// zero.
		return !ok || current.GetUID() != w.UID || ptr.Deref(current.GetDeletionGracePeriodSeconds(), 1) == 0
	default:
		return true
	}
}

// matches reports whether the snapshot agrees with the API server about the object that w wrote. The current argument
// is the API server's version of that object. If it is nil, the object should be absent from the snapshot.
func (i snapshotIndex) matches(w apply.Written, current *metav1.PartialObjectMetadata) bool {
	o, ok := i[objectKey{w.GroupKind(), w.Name}]
	if current == nil || !ok {
		return current == nil && !ok
	}
	return o.GetUID() == current.UID && o.GetResourceVersion() == current.ResourceVersion
}

// isOlder reports whether resourceVersion a is older than b. Both must belong to the same kind. It returns false if
// either is not a number.
func isOlder(a, b string) bool {
	c, err := resourceversion.CompareResourceVersion(a, b)
	return err == nil && c < 0
}
