// Package modelstatus computes the state of a model and of its parts, such as ServingGroups, Pods and Services. It
// returns plain data, which kubectl gangway status and the console display.
package modelstatus

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/explain"
)

// Model is the state of a ModelServing or VLLMService. It is the output of status with -o json and -o yaml.
type Model struct {
	// Kind, Namespace and Name identify the ModelServing or VLLMService.
	Kind      string `json:"kind"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	// State is Ready, NotReady or Deleting.
	State State `json:"state"`
	// Since is when the model entered this state. It is nil if Gangway has not reported the state yet.
	Since *metav1.Time `json:"since,omitempty"`
	// Available is the number of available ServingGroups or, for a VLLMService, Pods. Replicas is the desired number.
	Available int32 `json:"available"`
	Replicas  int32 `json:"replicas"`
	// Serving is the number of ServingGroups or Pods that can serve requests.
	Serving int32 `json:"serving"`
	// Summary describes the state in one sentence.
	Summary string `json:"summary"`
	// Rollout describes the progress of a rollout, including a rollout that is paused or limited by a partition.
	Rollout string `json:"rollout,omitempty"`
	// Address is the URL of the model, once its route is accepted.
	Address string `json:"address,omitempty"`
	// Findings describe what differs from the spec, why, what Gangway will do next, and what the user can do.
	Findings []explain.Finding `json:"findings,omitempty"`
	// Parts are the model's ServingGroups or Deployment, and its other objects.
	Parts []Part `json:"parts,omitempty"`
	// Missing holds the API server's error messages for the objects that the user may not read.
	Missing []string `json:"missing,omitempty"`
}

// Of computes the state of a ModelServing or VLLMService from the objects that were read for it.
func Of(observed evidence.Model) Model {
	var m Model
	if s := observed.ModelServing; s != nil {
		m = OfModelServing(*s, observed.Observed)
	} else {
		m = OfVLLMService(*observed.VLLMService, observed.Observed)
	}
	m.Missing = observed.Missing
	return m
}

// Argument returns the name by which the plugin's commands refer to a model, such as ms/sample.
func Argument(m *Model) string {
	return modelinfo.NewID(m.Kind, m.Namespace, m.Name).String()
}

// State is the state of a model or of one of its parts. Besides the constants below, it can be a condition reason (see
// docs/status.md) or a PodGroup phase.
type State string

// These are the states of models and their parts.
const (
	Ready    State = "Ready"
	NotReady State = "NotReady"
	// Available means that all Pods of the ServingGroup are Ready.
	Available State = "Available"
	// Outdated means that the ServingGroup is available, but does not run the revision of the current spec.
	Outdated State = "Outdated"
	// Deleting means that the model is being deleted, or that the spec no longer calls for the part.
	Deleting State = "Deleting"
	// Pending means that the Pod is not bound to a node yet.
	Pending State = "Pending"
	// Updating means that the Pod is being updated in place.
	Updating State = "Updating"
	// Terminating means that the object is being deleted.
	Terminating State = "Terminating"
	// Missing means that the object should exist, but does not.
	Missing State = "Missing"
	// Exists is the state of an existing object that has no more specific state, such as a Service.
	Exists State = "Exists"
)

// IsTransient reports whether an unhealthy part in state s usually recovers without the user's intervention.
func IsTransient(s State) bool {
	return slices.Contains([]State{
		Available, Outdated, Deleting, Terminating, Pending, Updating, NotReady,
		"GroupsCreating", "PodsNotReady", "PodTerminating", "Recovering", "WeightsPending",
	}, s)
}

// Part is a node in the tree of a model's components. Most parts are Kubernetes objects, but ServingGroups, Roles and
// RoleReplicas are only logical groupings.
type Part struct {
	// Kind is ServingGroup, Role, RoleReplica or the kind of the object.
	Kind string `json:"kind"`
	Name string `json:"name"`
	// State is one of the State constants, a condition reason or, for a Role, the number of Ready replicas.
	State State `json:"state"`
	// Healthy is true if the part works without any action by Gangway or the user.
	Healthy bool `json:"healthy"`
	// Created is when the object, or the oldest object of the part, was created.
	Created *metav1.Time `json:"created,omitempty"`
	// Revision is the name of the ControllerRevision from which a Pod or ServingGroup was created.
	Revision string `json:"revision,omitempty"`
	// Node is the node that a Pod runs on, and Restarts is the total restart count of the Pod's containers.
	Node     string `json:"node,omitempty"`
	Restarts int32  `json:"restarts,omitempty"`
	Parts    []Part `json:"parts,omitempty"`
}

// newModel returns a Model with its identity, state and findings set, but without parts.
func newModel(view modelinfo.View, a explain.Answer) Model {
	m := Model{
		Kind: view.ID.APIKind(), Namespace: view.ID.Namespace, Name: view.ID.Name,
		State: NotReady, Findings: a.Findings,
	}
	want := metav1.ConditionFalse
	if a.Healthy {
		m.State, want = Ready, metav1.ConditionTrue
	}
	if c := meta.FindStatusCondition(view.Conditions, "Ready"); c != nil && c.Status == want {
		m.Since = &c.LastTransitionTime
	}
	if deleted := view.Object.GetDeletionTimestamp(); deleted != nil {
		m.State, m.Since = Deleting, deleted
	}
	return m
}

// noteCause updates Summary when the replica count alone would be misleading: when the model is scaled to zero, or when
// it is not Ready although all of its replicas are available.
func (m *Model) noteCause(conditions []metav1.Condition) {
	scaledToZero, ready := meta.FindStatusCondition(conditions, workloadv1alpha1.ConditionAsleep), meta.FindStatusCondition(conditions, workloadv1alpha1.ConditionReady)
	switch {
	case scaledToZero != nil && scaledToZero.Status == metav1.ConditionTrue:
		m.Summary = scaledToZero.Message
	case ready != nil && ready.Status == metav1.ConditionFalse && m.Replicas > 0 && m.Available >= m.Replicas:
		m.Summary = ready.Reason + ", although " + m.Summary
	}
}

// oldest returns the earlier of two times. If one is nil, it returns the other.
func oldest(a, b *metav1.Time) *metav1.Time {
	if a == nil || b != nil && b.Before(a) {
		return b
	}
	return a
}

// object returns the Part for an existing Kubernetes object. An object that is being deleted is Terminating and
// unhealthy, regardless of the arguments.
func object(kind string, obj metav1.Object, state State, healthy bool) Part {
	created := obj.GetCreationTimestamp()
	p := Part{Kind: kind, Name: obj.GetName(), State: state, Healthy: healthy, Created: &created}
	if obj.GetDeletionTimestamp() != nil {
		p.State, p.Healthy = Terminating, false
	}
	return p
}
