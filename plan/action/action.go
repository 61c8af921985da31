// Package action defines the API writes that planners request, and the failures that are reported back to them. With
// these types, a planner can decide what to do without calling the API server itself.
package action

import (
	"reflect"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// Object is any Kubernetes API object.
type Object interface {
	metav1.Object
	runtime.Object
}

// KindOf returns an object's kind. It falls back to the name of the Go type, because typed objects from a cache have an
// empty TypeMeta.
func KindOf(o Object) string {
	if kind := o.GetObjectKind().GroupVersionKind().Kind; kind != "" {
		return kind
	}
	return reflect.TypeOf(o).Elem().Name()
}

// Verb is the type of an API write, such as Create or Delete.
type Verb string

const (
	// Create creates the object. AlreadyExists counts as success only when the existing object has the
	// same controller.
	Create Verb = "Create"
	// Update replaces the object at the observed resourceVersion.
	Update Verb = "Update"
	// Delete deletes the observed object, with its UID as a precondition. NotFound counts as success.
	Delete Verb = "Delete"
	// ForceDelete deletes a Pod with a grace period of 0. It is used for Pods on nodes that are lost or no longer
	// exist.
	ForceDelete Verb = "ForceDelete"
)

// These are the values of Action.Reason that code outside the planners checks for.
const (
	// ReasonSelect marks an Update of the labels by which Services and autoscalers select running Pods.
	ReasonSelect = "Select"
	// ReasonAdopt marks an Update that sets the owner of an object that has no controller.
	ReasonAdopt = "Adopt"
	// ReasonInPlace marks an Update that gives a running Pod the images of another revision.
	ReasonInPlace = "InPlace"
)

// Action is a single write to the API server.
type Action struct {
	Verb Verb
	// Object is the complete desired object for Create and Update, and the observed object for deletions.
	Object Object
	// Reason is a CamelCase word for logs and metrics, such as ScaleDown or Rollout.
	Reason string
	// Event, if not nil, is recorded after the write has succeeded.
	Event *Event
	// IfUnchanged makes a Delete fail with the FaultKind Changed if the object has changed since it was observed.
	IfUnchanged bool
	// GracePeriodSeconds overrides a Pod's grace period in a Delete. If it is 0, the Pod's own grace period applies.
	GracePeriodSeconds int64
	// Optional is true if the following actions still run when this action fails. They do not run if it fails because
	// its object has changed since it was observed.
	Optional bool
}

// Event is a Kubernetes Event about the object that is being reconciled.
type Event struct {
	// Type is corev1.EventTypeNormal or corev1.EventTypeWarning.
	Type    string
	Reason  string
	Message string
	// Field is the part of the object that the Event is about, such as "spec.template.roles{decode}", or "" for the
	// whole object. Event recorders merge Events with the same reason and field, regardless of their messages.
	Field string
}

// Sequence is a list of stages that does not depend on any other sequence. The actions within a stage run in parallel
// and in any order. A stage starts when all actions of the previous stage have succeeded.
type Sequence struct {
	// Name identifies the sequence, for example by the name of its ServingGroup.
	Name   string
	Stages [][]Action
}

// Stages returns the given stages, omitting the empty ones.
func Stages(all ...[]Action) [][]Action {
	stages := [][]Action{}
	for _, stage := range all {
		if len(stage) > 0 {
			stages = append(stages, stage)
		}
	}
	return stages
}

// FaultKind classifies failed writes by what a planner can conclude from them.
type FaultKind string

const (
	// NameConflict means that an object with another owner already has the name. Nothing was changed.
	NameConflict FaultKind = "NameConflict"
	// HashCollision means that the name contains a hash, and that an object with the same owner but different content
	// already has that name.
	HashCollision FaultKind = "HashCollision"
	// QuotaExceeded means that a ResourceQuota forbids the object.
	QuotaExceeded FaultKind = "QuotaExceeded"
	// Refused means that the API server or an admission plugin rejected the object.
	Refused FaultKind = "Refused"
	// Transient means that the same write can succeed later.
	Transient FaultKind = "Transient"
	// Changed means that the object was not deleted, because it has changed since it was observed.
	Changed FaultKind = "Changed"
	// Overwritten means that the API server accepted the update, but an admission webhook or policy reverted it. The
	// same update would be reverted again.
	Overwritten FaultKind = "Overwritten"
)

// Fault describes a failed write.
type Fault struct {
	Action Action
	Kind   FaultKind
	// Message is the API server's message or, for a NameConflict, names the owner of the object.
	Message string
}

// Retriable returns the failed writes that are worth retrying, which are all except the Overwritten ones.
func Retriable(faults []Fault) []Fault {
	return slices.DeleteFunc(slices.Clone(faults), func(f Fault) bool { return f.Kind == Overwritten })
}
