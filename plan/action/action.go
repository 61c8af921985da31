// Package action defines the writes that planners request and the faults that they get back.
package action

import (
	"reflect"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// Object is any API object.
type Object interface {
	metav1.Object
	runtime.Object
}

// KindOf returns the kind of an object. Typed objects that were read from a cache have it only as their Go type.
func KindOf(o Object) string {
	if kind := o.GetObjectKind().GroupVersionKind().Kind; kind != "" {
		return kind
	}
	return reflect.TypeOf(o).Elem().Name()
}

// Verb is the kind of a write.
type Verb string

const (
	// Create creates the object. AlreadyExists counts as success only when the existing object has the
	// same controller.
	Create Verb = "Create"
	// Update replaces the object at the observed resourceVersion.
	Update Verb = "Update"
	// Delete deletes the observed object, with its UID as precondition. NotFound counts as success.
	Delete Verb = "Delete"
	// ForceDelete is Delete with a grace period of 0, for Pods on nodes that no longer exist.
	ForceDelete Verb = "ForceDelete"
)

// Values of Action.Reason that matter outside of the planners.
const (
	// ReasonSelect is an Update of the labels by which Services and autoscalers select running Pods.
	ReasonSelect = "Select"
	// ReasonAdopt is an Update that gives an object without a controller its owner.
	ReasonAdopt = "Adopt"
	// ReasonInPlace is an Update that gives a running Pod the images of another revision.
	ReasonInPlace = "InPlace"
)

// Action is one write.
type Action struct {
	Verb Verb
	// Object is the complete desired object for Create and Update, and the observed one for deletions.
	Object Object
	// Reason is a CamelCase word for logs and metrics, such as ScaleDown or Rollout.
	Reason string
	// Event is recorded after the write has succeeded; nil for none.
	Event *Event
	// IfUnchanged: the Delete fails with the fault Changed if the object has changed since it was observed.
	IfUnchanged bool
	// GracePeriodSeconds replaces the grace period of a Pod in a Delete; 0 keeps it.
	GracePeriodSeconds int64
	// Optional: the actions that follow are carried out even when this one fails, unless its object has changed since it
	// was observed.
	Optional bool
}

// Event is a Kubernetes Event about the object that is planned for.
type Event struct {
	// Type is corev1.EventTypeNormal or corev1.EventTypeWarning.
	Type    string
	Reason  string
	Message string
	// Field is the part of the object that the Event is about, as in "spec.template.roles{decode}"; ""
	// for the object as a whole. Event recorders merge Events of equal reason and field, whatever
	// their messages are.
	Field string
}

// Sequence is a list of stages that depends on no other sequence. The actions of a stage run in any
// order and in parallel. A stage starts when all actions of the previous one have succeeded.
type Sequence struct {
	// Name identifies the sequence, for example by the name of its ServingGroup.
	Name   string
	Stages [][]Action
}

// Stages returns the stages that have actions.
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
	// NameConflict: an object of another owner has the name. Nothing was changed.
	NameConflict FaultKind = "NameConflict"
	// HashCollision: the name contains a hash, and an object of ours with other content has that name.
	HashCollision FaultKind = "HashCollision"
	// QuotaExceeded: a ResourceQuota forbids the object.
	QuotaExceeded FaultKind = "QuotaExceeded"
	// Refused: the API server or an admission plugin rejects the object.
	Refused FaultKind = "Refused"
	// Transient: the same write can succeed later.
	Transient FaultKind = "Transient"
	// Changed: the object has changed since it was observed, and was not deleted.
	Changed FaultKind = "Changed"
	// Overwritten: the API server accepted the update, but an admission webhook or policy reverted it.
	// The same update would be reverted again.
	Overwritten FaultKind = "Overwritten"
)

// Fault is a write that failed.
type Fault struct {
	Action Action
	Kind   FaultKind
	// Message is the API server's message or, for a NameConflict, names the owner of the object.
	Message string
}

// Retriable returns the faults whose writes are worth a retry: all except Overwritten.
func Retriable(faults []Fault) []Fault {
	return slices.DeleteFunc(slices.Clone(faults), func(f Fault) bool { return f.Kind == Overwritten })
}
