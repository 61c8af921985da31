// Package explain answers why the objects of a model are as they are, what Gangway does next, and what it waits for.
//
// It decides nothing: the answers are those of the planner, for the objects as they are now. What happened before comes
// from Events and from the records in the status. The API server deletes Events after an hour, so an answer about the
// past can be incomplete.
package explain

import (
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/capacity"
)

// Observed is what the answers use in addition to the input of the planner.
type Observed struct {
	Now time.Time
	// Events are those of the namespace, in any order.
	Events []corev1.Event
	// Leader is the Lease of Gangway's leader; nil for unknown. It is empty if no replica has ever been the leader.
	Leader *coordinationv1.Lease
	// Capacity is what the user may read of the nodes and their Pods; nil if that was not read. With it, an answer says what
	// Pods without a node lack, and who holds it.
	Capacity *capacity.View
}

// Answer says why an object is as it is, and what happens next.
type Answer struct {
	// Summary is the state of the object, in one sentence.
	Summary string `json:"summary"`
	// Healthy is true if the object is as the spec wants it.
	Healthy bool `json:"healthy"`
	// Findings explain the state. The first ones explain the others.
	Findings []Finding `json:"findings,omitempty"`
	// History are the Events about a Pod, oldest first.
	History []Entry `json:"history,omitempty"`
}

// Finding explains the state of one object, or of several that are in the same state.
type Finding struct {
	// Subject is what the objects are, such as "ServingGroup" or "Pod".
	Subject string `json:"subject"`
	// Names are those of the objects.
	Names []string `json:"names,omitempty"`
	// State is how they differ from the spec in a few words, such as "not available".
	State string `json:"state"`
	// Why are the causes.
	Why []string `json:"why,omitempty"`
	// Next are the steps of Gangway that follow.
	Next []Step `json:"next,omitempty"`
	// Advice is what a user can do; empty if no action is needed.
	Advice string `json:"advice,omitempty"`
}

// Step is something that Gangway does next. It does it now if there is neither a time nor something that it waits for.
type Step struct {
	// Action is what Gangway does. Empty: it waits for another component, and does nothing itself.
	Action string `json:"action,omitempty"`
	// At is the time of the action.
	At *metav1.Time `json:"at,omitempty"`
	// WaitsFor is what must happen before the action.
	WaitsFor string `json:"waitsFor,omitempty"`
}

// Entry is an Event.
type Entry struct {
	// Time is when the Event was last observed.
	Time metav1.Time `json:"time"`
	// Object is the kind and name of the object that the Event is about.
	Object string `json:"object"`
	// Type, Reason, Message and Count are those of the Event.
	Type    string `json:"type"`
	Reason  string `json:"reason"`
	Message string `json:"message"`
	Count   int32  `json:"count"`
}
