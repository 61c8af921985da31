package apply

import (
	"errors"
	"fmt"
	"net/http"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/foreignmutations"
	"github.com/gangway-serving/gangway/plan/action"
)

// kindOf classifies an error from the API server.
//
// Most 4xx responses reject the object itself, so the same request would fail again. The exceptions include conflicts,
// timeouts, throttling and a terminating namespace. All other errors are worth retrying, such as an unreachable webhook
// or a broken connection.
func kindOf(err error) action.FaultKind {
	if harmful := (*foreignmutations.HarmfulChange)(nil); errors.As(err, &harmful) {
		return foreignmutations.KindHarmfulChange
	}
	var status apierrors.APIStatus
	if !errors.As(err, &status) {
		return action.Transient
	}
	switch {
	case apierrors.IsForbidden(err) && capacity.IsQuotaRefusal(err.Error()):
		return action.QuotaExceeded
	case apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause),
		apierrors.IsConflict(err),
		apierrors.IsNotFound(err),
		apierrors.IsTooManyRequests(err),
		apierrors.IsTimeout(err),
		apierrors.IsUnauthorized(err),
		apierrors.IsResourceExpired(err):
		return action.Transient
	}
	if code := status.Status().Code; code >= http.StatusBadRequest && code < http.StatusInternalServerError {
		return action.Refused
	}
	return action.Transient
}

// writeFailure describes a failed write, and how it affects the other writes of the reconcile.
type writeFailure struct {
	action.Fault
	// stopsCreates is true if the next create would probably fail for the same reason.
	stopsCreates bool
	// otherOwner is true if the name is taken by an object that the owner does not control.
	otherOwner bool
	// stale is true if the object has changed since the planner read it, so that the plan's conclusions about it may be
	// wrong.
	stale bool
}

// failed converts an API error into a writeFailure. An exceeded quota, a rejection by admission or an unresponsive API
// server also stops the remaining creates, because they would fail in the same way.
func failed(a action.Action, err error) *writeFailure {
	kind := kindOf(err)
	return &writeFailure{
		Action: a, Kind: kind, Message: err.Error(),
		stopsCreates: kind != foreignmutations.KindHarmfulChange && !apierrors.IsConflict(err) && !apierrors.IsNotFound(err),
		stale:        apierrors.IsConflict(err),
	}
}

func refused(a action.Action, message string) *writeFailure {
	return &writeFailure{Action: a, Kind: action.Refused, Message: message}
}

// collision returns the failure for a hash collision, in which an object with the same owner and the same hash in its
// name has different content.
func collision(a action.Action, kind string) *writeFailure {
	return &writeFailure{Action: a, Kind: action.HashCollision, Message: fmt.Sprintf(
		"%s %q already exists with the same hash but different content", kind, a.Object.GetName())}
}

// overwritten returns the failure for an update that the API server accepted without changing the object, because
// admission reverted it.
func overwritten(a action.Action, kind string) *writeFailure {
	return &writeFailure{Action: a, Kind: action.Overwritten, Message: fmt.Sprintf(
		"the update of %s %q had no effect: an admission webhook or policy in the cluster reverts it", kind, a.Object.GetName())}
}

// checkOwner returns a failure if current, the existing object with the name that the action tried to create, is
// terminating or is not controlled by owner.
func checkOwner(a action.Action, kind string, current, owner metav1.Object) *writeFailure {
	otherOwner := !metav1.IsControlledBy(current, owner)
	switch {
	case current.GetDeletionTimestamp() != nil:
		return &writeFailure{otherOwner: otherOwner, Action: a, Kind: action.Transient, Message: fmt.Sprintf(
			"%s %q is still terminating; its replacement will be created afterward", kind, current.GetName())}
	case otherOwner:
		return &writeFailure{otherOwner: true, Action: a, Kind: action.NameConflict, Message: fmt.Sprintf(
			"%s %q already exists: %s", kind, current.GetName(), describeOwner(current, owner))}
	default:
		return nil
	}
}

// checkLabels returns a failure if the current object and the action's object differ in a label that the cache selects
// by. Such a difference hides the current object from the manager.
func checkLabels(a action.Action, kind string, current metav1.Object) *writeFailure {
	for _, key := range cacheLabels {
		if got, want := current.GetLabels()[key], a.Object.GetLabels()[key]; got != want {
			return &writeFailure{Action: a, Kind: action.NameConflict, Message: fmt.Sprintf(
				"%s %q already exists, but its label %s is %q instead of %q, so Gangway does not see it: restore the label or delete the object",
				kind, current.GetName(), key, got, want)}
		}
	}
	return nil
}

// describeOwner returns a message that says who controls current, and how to free its name.
func describeOwner(current, owner metav1.Object) string {
	controller := metav1.GetControllerOf(current)
	switch {
	case controller == nil:
		return "it has no controller; delete or rename it, or rename the object that needs this name"
	case controller.Name == owner.GetName() && controller.UID != owner.GetUID():
		return fmt.Sprintf("it belongs to an earlier %s %q (UID %s), and the garbage collector has not deleted it yet",
			controller.Kind, controller.Name, controller.UID)
	default:
		return fmt.Sprintf("it is controlled by %s %q; delete or rename it, or rename the object that needs this name",
			controller.Kind, controller.Name)
	}
}
