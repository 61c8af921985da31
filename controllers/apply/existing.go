package apply

import (
	"context"
	"fmt"
	"maps"
	"reflect"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// cacheLabels are the labels that the manager's caches select by. An object that loses its label disappears from the
// cache.
var cacheLabels = []string{names.LabelModelServing, names.LabelManagedBy, weightsjob.Label}

// existing handles a create that failed because an object with the same name exists. If that object has the same owner,
// it is the desired object. Either the cache is stale, or the object has lost a label that the cache selects by. In the
// second case, this method restores the label.
//
// A Pod that has lost its label is reported as a failure instead of being changed. It counts as deleted, because the
// other Pods of its role replica were already recreated.
//
// A ControllerRevision with different content is a hash collision, unless the desired revision has the number 0. A
// revision with that number was rebuilt from Pods, because the cache does not show the original.
func (r *run) existing(ctx context.Context, a action.Action) (current client.Object, wrote bool, failure *writeFailure) {
	gvk := r.gvk(a.Object)
	current = reflect.New(reflect.TypeOf(a.Object).Elem()).Interface().(client.Object)
	current.GetObjectKind().SetGroupVersionKind(gvk)
	if err := r.Live.Get(ctx, client.ObjectKeyFromObject(a.Object), current); err != nil {
		return nil, false, failed(a, fmt.Errorf("read the existing %s %q: %w", gvk.Kind, a.Object.GetName(), err))
	}
	if failure := checkOwner(a, gvk.Kind, current, r.owner); failure != nil {
		return nil, false, failure
	}
	if wanted, ok := a.Object.(*appsv1.ControllerRevision); ok && wanted.Revision != 0 && !revision.Equal(current.(*appsv1.ControllerRevision), wanted) {
		return nil, false, collision(a, gvk.Kind)
	}
	hidden := checkLabels(a, gvk.Kind, current)
	if _, isPod := a.Object.(*corev1.Pod); hidden == nil || isPod {
		return current, false, hidden
	}
	labels := maps.Clone(current.GetLabels())
	if labels == nil {
		labels = map[string]string{}
	}
	maps.Copy(labels, a.Object.GetLabels())
	current.SetLabels(labels)
	if err := r.Client.Update(ctx, current); err != nil {
		return nil, false, failed(a, fmt.Errorf("restore the labels of %s %q: %w", gvk.Kind, current.GetName(), err))
	}
	// An admission policy may have changed the labels again.
	return current, true, checkLabels(a, gvk.Kind, current)
}
