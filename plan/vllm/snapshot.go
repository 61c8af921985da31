// Package vllm plans the objects of a VLLMService and computes its status. The objects are a Deployment, a Service, an
// HTTPRoute if there is a gatewayRef, and a ServiceMonitor if monitoring is enabled.
//
// Observed and desired objects are compared field by field. The constructors set every field that the API server would
// default, so an unchanged object compares equal and causes no write, and a change by another client is reverted. Some
// fields belong to other clients and are kept: annotations on the Pod template (kubectl rollout restart), additional
// labels and annotations on the objects, and the Deployment's spec.paused, except for the short pause in resize.go.
//
// The desired Pod template is recorded on the Deployment (template.go). A change to the generated template therefore
// reaches a model only with the next edit that replaces its Pods.
package vllm

import (
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/weights"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

// Snapshot is what was observed for one VLLMService. The planner treats it as read-only.
type Snapshot struct {
	// VLLMService is the object to plan for, with the API server's defaults applied.
	VLLMService *aiinfrav1alpha1.VLLMService

	// Deployment and ServiceMonitor are the objects with the VLLMService's name in its namespace, even if another owner
	// controls them. Each is nil if it does not exist.
	Deployment     *appsv1.Deployment
	ServiceMonitor *unstructured.Unstructured

	// PVC is the PersistentVolumeClaim that spec.storage names, or nil if it does not exist.
	PVC *corev1.PersistentVolumeClaim

	// Pods are the Pods that match the Deployment's selector, in any order.
	Pods []*corev1.Pod
	// Blockers holds what keeps Pods from starting although their status does not show it.
	Blockers state.Blockers

	// Nodes holds the nodes of the terminating Pods. A node that is missing from the map does not exist. If the map is
	// nil, nothing is known about nodes, and no Pod is force deleted.
	Nodes map[string]*corev1.Node

	// ServiceMonitorInstalled is true if the cluster serves the ServiceMonitor kind.
	ServiceMonitorInstalled bool

	// Route is what was observed for the gatewayRef. Its Service is the VLLMService's Service.
	Route route.Input

	// Weights holds the observed state of the download for spec.weights.
	Weights weightsjob.Observed

	// Kueue holds the observed Kueue state that concerns the model.
	Kueue kueue.ForDeployment
	// RunningReplicaSets holds the Deployment's ReplicaSets that have Pods, in descending order of Ready Pods. It is
	// empty unless a rollout is in progress.
	RunningReplicaSets []appsv1.ReplicaSet

	// submitted is the stored Deployment, if withoutQueue has replaced Deployment with a copy without Kueue's metadata.
	// admission is the Pods' state in Kueue, set by withAdmission.
	submitted *appsv1.Deployment
	admission admission
	// deployed is the Deployment's record, set by withRecord. It is nil if the template's source is unknown.
	deployed *record
	// template is set by withTemplate.
	template wantedTemplate
	// download is the plan for the weights download, set by withWeights.
	download weights.Output
	// The swap field is the new status.turn (the model swapping state). The withheld field is the number of replicas
	// that are left out of the Deployment while another model is swapped in. withSwapStatus sets both fields.
	swap     *workloadv1alpha1.TurnStatus
	withheld int32
}

// ownsDeployment reports whether the Deployment exists and the VLLMService controls it.
func (s Snapshot) ownsDeployment() bool {
	return s.Deployment != nil && s.Route.Owner.Owns(s.Deployment)
}

// replicas returns the desired number of Pods.
func (s Snapshot) replicas() int32 { return ptr.Deref(s.VLLMService.Spec.Replicas, 1) }

// Plan holds the writes, the status and the Events for one reconciliation of a VLLMService.
type Plan struct {
	// Sequences holds the writes, in sequences that are independent of one another: workload, weights, route,
	// monitoring, recovery and cleanup.
	Sequences []action.Sequence
	// Status is the complete status after all actions have succeeded.
	Status aiinfrav1alpha1.VLLMServiceStatus
	// Events report transitions in Status. They are recorded after Status was written.
	Events []action.Event
	// RequeueAfter is how long to wait before planning again if no event arrives. Zero means that no timer is needed.
	RequeueAfter time.Duration
}
