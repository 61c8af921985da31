package apply

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"github.com/gangway-serving/gangway/internal/pod/deletioncost"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
)

// write sends one action to the API server. written is the resulting object, and wrote is false if nothing had to be
// written.
func (r *run) write(ctx context.Context, a action.Action) (written metav1.Object, wrote bool, failure *writeFailure) {
	if !metav1.IsControlledBy(a.Object, r.owner) && !r.isForPodOfDeployment(a) && !r.isForQuotaGang(a) {
		return nil, false, refused(a, fmt.Sprintf("%s %q was not written: it is not controlled by %q (UID %s)",
			r.kind(a.Object), a.Object.GetName(), r.owner.GetName(), r.owner.GetUID()))
	}
	// Copy the object, because a plan's objects are read-only. Some of them belong to the cache.
	obj := a.Object.DeepCopyObject().(client.Object)
	switch a.Verb {
	case action.Create:
		if _, ok := obj.(*appsv1.ControllerRevision); ok {
			return r.createRevision(ctx, a)
		}
		return r.create(ctx, a, obj)
	case action.Update:
		if a.Reason == deletioncost.Reason {
			return r.updateDeletionCost(ctx, a)
		}
		if a.Reason == action.ReasonAdopt {
			if err := r.checkOwnerExists(ctx); err != nil {
				return nil, false, failed(a, err)
			}
		}
		if d, isDeployment := obj.(*appsv1.Deployment); isDeployment {
			if err := r.refitTemplate(ctx, d); err != nil {
				return nil, false, failed(a, err)
			}
		}
		if err := r.update(ctx, obj); err != nil {
			return nil, false, failed(a, err)
		}
		if obj.GetResourceVersion() == a.Object.GetResourceVersion() {
			return nil, false, overwritten(a, r.kind(a.Object))
		}
		return obj, true, nil
	case action.Delete, action.ForceDelete:
		wrote, failure = r.delete(ctx, a, obj)
		return obj, wrote, failure
	default:
		return nil, false, refused(a, fmt.Sprintf("unknown verb %q", a.Verb))
	}
}

// isForPodOfDeployment reports whether an action deletes, or sets the deletion cost of, a Pod of the owner's
// Deployment. Those writes are allowed even though the owner controls the Pod only indirectly.
func (r *run) isForPodOfDeployment(a action.Action) bool {
	name := r.owner.GetName()
	isAllowed := a.Verb == action.Delete || a.Verb == action.ForceDelete || a.Reason == deletioncost.Reason
	return isAllowed && a.Object.GetLabels()[names.LabelVLLMService] == name && podstate.IsOfDeployment(a.Object, names.Deployment(name))
}

func (r *run) create(ctx context.Context, a action.Action, obj client.Object) (metav1.Object, bool, *writeFailure) {
	err := r.send(ctx, obj)
	switch {
	case err == nil:
		r.reportLostGang(a.Object, obj)
		return obj, true, nil
	case !apierrors.IsAlreadyExists(err):
		return nil, false, failed(a, err)
	}
	return r.existing(ctx, a)
}

// delete deletes the observed object, and reports whether it did. It does nothing if the object is already gone, or has
// been replaced by another object with the same name.
func (r *run) delete(ctx context.Context, a action.Action, obj client.Object) (bool, *writeFailure) {
	preconditions := client.Preconditions{UID: new(obj.GetUID())}
	if a.IfUnchanged {
		preconditions.ResourceVersion = new(obj.GetResourceVersion())
	}
	opts := []client.DeleteOption{preconditions}
	if _, isJob := obj.(*batchv1.Job); isJob {
		// Request cascading deletion, because by default the Pods of a deleted Job keep running.
		opts = append(opts, client.PropagationPolicy(metav1.DeletePropagationBackground))
	}
	if a.Verb == action.ForceDelete {
		opts = append(opts, client.GracePeriodSeconds(0))
	} else if a.GracePeriodSeconds > 0 {
		opts = append(opts, client.GracePeriodSeconds(a.GracePeriodSeconds))
	}
	err := r.Client.Delete(ctx, obj, opts...)
	switch {
	case err == nil:
		return true, nil
	case apierrors.IsConflict(err) && a.IfUnchanged:
		return false, &writeFailure{Action: a, Kind: action.Changed, Message: err.Error()}
	case apierrors.IsNotFound(err), apierrors.IsConflict(err):
		return false, nil
	default:
		return false, failed(a, err)
	}
}

func (r *run) kind(obj action.Object) string { return r.gvk(obj).Kind }

func (r *run) gvk(obj action.Object) schema.GroupVersionKind {
	gvk, err := apiutil.GVKForObject(obj, r.Client.Scheme())
	if err != nil {
		return schema.GroupVersionKind{Kind: "unknown"}
	}
	return gvk
}
