// Package modelstatus has the state of models and of their parts as values, for kubectl gangway status and the console.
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
	// Kind, Namespace and Name are those of the object.
	Kind      string `json:"kind"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	// State is Ready, NotReady or Deleting.
	State State `json:"state"`
	// Since is when the object got this state; absent if Gangway has not reported it yet.
	Since *metav1.Time `json:"since,omitempty"`
	// Available is the number of ServingGroups or, for a VLLMService, Pods that are available. Replicas is how many the
	// spec wants.
	Available int32 `json:"available"`
	Replicas  int32 `json:"replicas"`
	// Serving is the number of ServingGroups or Pods that can answer requests.
	Serving int32 `json:"serving"`
	// Summary is the state in one sentence.
	Summary string `json:"summary"`
	// Rollout is the progress of a rollout, also of one that is paused or limited by a partition.
	Rollout string `json:"rollout,omitempty"`
	// Address is the URL of the model, once its route is accepted.
	Address string `json:"address,omitempty"`
	// Findings say what is not as the spec wants, why, what Gangway does next, and what a user can do.
	Findings []explain.Finding `json:"findings,omitempty"`
	// Parts are the ServingGroups or the Deployment, and the other objects of the model.
	Parts []Part `json:"parts,omitempty"`
	// Missing is what the user may not read, in the words of the API server.
	Missing []string `json:"missing,omitempty"`
}

// Of returns the state of a model whose objects have been read.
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

// Argument returns the model as an argument of the commands, such as ms/sample.
func Argument(m *Model) string {
	return modelinfo.NewID(m.Kind, m.Namespace, m.Name).String()
}

// State is the state of a model or of one of its parts. States that are not listed here are reasons of conditions, see
// docs/status.md, or phases of PodGroups.
type State string

// States of models and of their parts.
const (
	Ready    State = "Ready"
	NotReady State = "NotReady"
	// Available: all Pods of the ServingGroup are Ready.
	Available State = "Available"
	// Outdated: the ServingGroup is available, and its revision is not that of the spec.
	Outdated State = "Outdated"
	// Deleting: the spec does not want the part any more.
	Deleting State = "Deleting"
	// Pending: the Pod has no node yet.
	Pending State = "Pending"
	// Updating: the Pod is being updated in place.
	Updating State = "Updating"
	// Terminating: the object is being deleted.
	Terminating State = "Terminating"
	// Missing: the object should exist, and does not.
	Missing State = "Missing"
	// Exists is the state of objects that have no other.
	Exists State = "Exists"
)

// IsTransient reports whether a part that does not work is in a state that usually ends without a user.
func IsTransient(s State) bool {
	return slices.Contains([]State{
		Available, Outdated, Deleting, Terminating, Pending, Updating, NotReady,
		"GroupsCreating", "PodsNotReady", "PodTerminating", "Recovering", "WeightsPending",
	}, s)
}

// Part is an object of a model. ServingGroups, Roles and RoleReplicas are parts that are no objects of the cluster.
type Part struct {
	// Kind is ServingGroup, Role, RoleReplica or the kind of the object.
	Kind string `json:"kind"`
	Name string `json:"name"`
	// State is one of the constants of this type, a reason of a condition or, for a Role, how many replicas are Ready.
	State State `json:"state"`
	// Healthy: neither Gangway nor a user has to do something so that the part works.
	Healthy bool `json:"healthy"`
	// Created is when the object, or the oldest object of the part, was created.
	Created *metav1.Time `json:"created,omitempty"`
	// Revision is the name of the ControllerRevision from which a Pod or ServingGroup was created.
	Revision string `json:"revision,omitempty"`
	// Node and Restarts are those of a Pod. Restarts is the sum over its containers.
	Node     string `json:"node,omitempty"`
	Restarts int32  `json:"restarts,omitempty"`
	Parts    []Part `json:"parts,omitempty"`
}

// newModel returns a Model without parts.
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

// noteCause adds to the Summary what its count would hide: that the model sleeps, or that it is not Ready with all of its replicas.
func (m *Model) noteCause(conditions []metav1.Condition) {
	asleep, ready := meta.FindStatusCondition(conditions, workloadv1alpha1.ConditionAsleep), meta.FindStatusCondition(conditions, workloadv1alpha1.ConditionReady)
	switch {
	case asleep != nil && asleep.Status == metav1.ConditionTrue:
		m.Summary = asleep.Message
	case ready != nil && ready.Status == metav1.ConditionFalse && m.Replicas > 0 && m.Available >= m.Replicas:
		m.Summary = ready.Reason + ", although " + m.Summary
	}
}

// oldest returns the earlier of two times; nil is later than all.
func oldest(a, b *metav1.Time) *metav1.Time {
	if a == nil || b != nil && b.Before(a) {
		return b
	}
	return a
}

// object returns the part for an object that exists.
func object(kind string, obj metav1.Object, state State, healthy bool) Part {
	created := obj.GetCreationTimestamp()
	p := Part{Kind: kind, Name: obj.GetName(), State: state, Healthy: healthy, Created: &created}
	if obj.GetDeletionTimestamp() != nil {
		p.State, p.Healthy = Terminating, false
	}
	return p
}
