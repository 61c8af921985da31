package route

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/plan/action"
)

// Answer is the former name of Reason.
//
// Deprecated: Use [Reason].
type Answer = Reason

// IsObject is the former name of IsRouteObject.
//
// Deprecated: Use [IsRouteObject].
func IsObject(obj action.Object) bool { return IsRouteObject(obj) }

// PutService is the former name of ServiceActions.
//
// Deprecated: Use [ServiceActions].
func PutService(in Input) []action.Action { return ServiceActions(in) }

// Settle is the former name of WithFaults.
//
// Deprecated: Use [Output.WithFaults].
func (o Output) Settle(faults []action.Fault) Output { return o.WithFaults(faults) }

// Conflict is the former name of ConflictMessage.
//
// Deprecated: Use [Owner.ConflictMessage].
func (o Owner) Conflict(kind string, obj metav1.Object) string { return o.ConflictMessage(kind, obj) }

// Stamp is the former name of SetMetadata.
//
// Deprecated: Use [Owner.SetMetadata].
func (o Owner) Stamp(obj metav1.Object, own, userLabels map[string]string) {
	o.SetMetadata(obj, own, userLabels)
}

// Reference returns the controller reference to the owner.
//
// Deprecated: Use [Owner.SetMetadata].
func (o Owner) Reference() metav1.OwnerReference { return o.ownerReference() }

// NotInstalled returns the resolution on a cluster without the Gateway API.
//
// Deprecated: Use [Decide].
func NotInstalled() Resolution { return notInstalled() }

// KeeperOf returns the competing claim that keeps the object from getting its host or one of its model names, or nil if
// there is none.
//
// Deprecated: Use [Decide].
func KeeperOf(in Input, listener *gatewayv1.Listener) *Claim {
	_, competitor := allocateHost(in, listener)
	return competitor
}

// Overlay adds Gangway's labels and the user's labels to an object's labels, and returns the new labels and
// annotations.
//
// Deprecated: Use [Owner.SetMetadata].
func Overlay(labels, annotations, own, user map[string]string) (map[string]string, map[string]string) {
	return mergeLabels(labels, annotations, own, user)
}

// ServiceUpdate returns the Service with the fields that Gangway sets.
//
// Deprecated: Use [ServiceActions].
func ServiceUpdate(in Input, current *corev1.Service) (updated *corev1.Service, changed bool) {
	return serviceUpdate(in, current)
}
