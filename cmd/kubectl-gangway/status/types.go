package status

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/plan/explain"
)

// The types in this file are a released API for programs that parse the command's output. The command itself uses the
// equivalent types in package modelstatus, and a test keeps the two in sync.

// Model is the status of a ModelServing or VLLMService. It is the command's output with -o json and -o yaml.
type Model struct {
	// Kind, Namespace and Name identify the ModelServing or VLLMService.
	Kind      string `json:"kind"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	// State is Ready, NotReady or Deleting.
	State State `json:"state"`
	// Since is when the model entered its current state. It is omitted if Gangway has not reported a state yet.
	Since *metav1.Time `json:"since,omitempty"`
	// Available is the number of available ServingGroups, or available Pods for a VLLMService. Replicas is the desired
	// number from the spec.
	Available int32 `json:"available"`
	Replicas  int32 `json:"replicas"`
	// Serving is the number of ServingGroups or Pods that can serve requests.
	Serving int32 `json:"serving"`
	// Summary describes the model's state in one sentence.
	Summary string `json:"summary"`
	// Rollout describes the progress of a rollout, including a rollout that is paused or limited by a partition.
	Rollout string `json:"rollout,omitempty"`
	// Address is the model's URL. It is set once the model's route is accepted.
	Address string `json:"address,omitempty"`
	// Findings describe how the model differs from its spec, why, what Gangway will do next, and what a user can do.
	Findings []explain.Finding `json:"findings,omitempty"`
	// Parts lists the model's components: its ServingGroups or Deployment, and its other objects.
	Parts []Part `json:"parts,omitempty"`
	// Missing holds the API server's messages for objects that the user lacks permission to read.
	Missing []string `json:"missing,omitempty"`
}

// State is the state of a model or of one of its parts. Besides the constants in this package, it can be a condition
// reason (see docs/status.md) or a PodGroup phase.
type State string

// These are the states of models and their parts.
const (
	Ready    State = "Ready"
	NotReady State = "NotReady"
	// Available means that all Pods of a ServingGroup are Ready.
	Available State = "Available"
	// Outdated means that a ServingGroup is available, but runs a different revision than the spec.
	Outdated State = "Outdated"
	// Deleting means that a model or one of its components is being deleted, or that the model's spec no longer
	// includes the component.
	Deleting State = "Deleting"
	// Pending means that a Pod has not been scheduled to a node yet.
	Pending State = "Pending"
	// Updating means that a Pod is being updated in place.
	Updating State = "Updating"
	// Terminating means that an object is being deleted.
	Terminating State = "Terminating"
	// Missing means that an object should exist, but does not.
	Missing State = "Missing"
	// Exists is the state of an existing object that has no more specific state.
	Exists State = "Exists"
)

// Part is a component of a model. Most parts are Kubernetes objects, but ServingGroups, Roles and RoleReplicas are only
// logical groupings.
type Part struct {
	// Kind is ServingGroup, Role, RoleReplica, or the kind of a Kubernetes object.
	Kind string `json:"kind"`
	Name string `json:"name"`
	// State is one of the State constants, a condition reason or, for a Role, the number of Ready replicas.
	State State `json:"state"`
	// Healthy is true if the part works without further action from Gangway or a user.
	Healthy bool `json:"healthy"`
	// Created is the creation time of the object, or of the oldest object in a logical grouping.
	Created *metav1.Time `json:"created,omitempty"`
	// Revision is the name of the ControllerRevision from which a Pod or ServingGroup was created.
	Revision string `json:"revision,omitempty"`
	// Node is the node that a Pod runs on, and Restarts is the total restart count of its containers. Both are set only
	// for Pods.
	Node     string `json:"node,omitempty"`
	Restarts int32  `json:"restarts,omitempty"`
	Parts    []Part `json:"parts,omitempty"`
}
