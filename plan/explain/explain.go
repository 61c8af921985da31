// Package explain tells users why a model's objects are in their current state, what Gangway will do next, and what it
// is waiting for.
//
// The package makes no decisions of its own. It runs the planner on the current objects and describes the result. Past
// actions are taken from Events and from the records in the status. The API server deletes Events after an hour, so an
// explanation of the past can be incomplete.
package explain

import (
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/capacity"
)

// Observed holds the data that an explanation needs in addition to the planner's input.
type Observed struct {
	Now time.Time
	// Events are the Events in the model's namespace, in any order.
	Events []corev1.Event
	// Leader is the manager's leader election Lease, or nil if it is unknown. It is empty if no replica has ever been
	// the leader.
	Leader *coordinationv1.Lease
	// Capacity describes the nodes and their Pods, as far as the user may read them, or is nil if they were not read.
	// With it, an explanation can say which resources unscheduled Pods lack, and which workloads are using them.
	Capacity *capacity.View
}

// Answer explains why an object is in its current state, and what happens next.
type Answer struct {
	// Summary describes the object's state in one sentence.
	Summary string `json:"summary"`
	// Healthy is true if the object is in the state that the spec requires.
	Healthy bool `json:"healthy"`
	// Findings explain the object's state. Causes come before their consequences.
	Findings []Finding `json:"findings,omitempty"`
	// History lists the Events about a Pod, oldest first.
	History []Entry `json:"history,omitempty"`
}

// Finding explains the state of one object, or of several that are in the same state.
type Finding struct {
	// Subject is the kind of the objects, such as "ServingGroup" or "Pod".
	Subject string   `json:"subject"`
	Names   []string `json:"names,omitempty"`
	// State says in a few words how the objects differ from the spec, such as "not available".
	State string `json:"state"`
	// Why lists the causes of the state.
	Why []string `json:"why,omitempty"`
	// Next lists the steps that Gangway will take next.
	Next []Step `json:"next,omitempty"`
	// Advice says what the user can do. It is empty if no action is needed.
	Advice string `json:"advice,omitempty"`
	// IsManagerDown is true if the finding reports that no replica of the manager is running.
	IsManagerDown bool `json:"-"`
}

// Step is something that Gangway will do next. If neither At nor WaitsFor is set, Gangway does it immediately.
type Step struct {
	// Action says what Gangway will do. It is empty if Gangway only waits for another component.
	Action string `json:"action,omitempty"`
	// At is when Gangway will take the action.
	At *metav1.Time `json:"at,omitempty"`
	// WaitsFor is what must happen before the action.
	WaitsFor string `json:"waitsFor,omitempty"`
}

// Entry summarizes one Kubernetes Event in an object's history.
type Entry struct {
	// Time is when the Event was last observed.
	Time metav1.Time `json:"time"`
	// Object is the kind and name of the object that the Event is about.
	Object string `json:"object"`
	// Type, Reason, Message and Count are copied from the Event.
	Type    string `json:"type"`
	Reason  string `json:"reason"`
	Message string `json:"message"`
	Count   int32  `json:"count"`
}
