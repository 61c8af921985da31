// Package vllm plans the objects of a VLLMService and computes its status. The objects are a Deployment, a
// Service, an HTTPRoute if there is a gatewayRef, and a ServiceMonitor if monitoring is enabled.
//
// Observed and desired objects are compared field by field, without a hash or an annotation. The constructors
// set every field that the API server would default, so an object that no client changed compares equal and
// causes no write, and a change by another client is reverted. Some fields belong to other clients and are
// kept: annotations of the Pod template (kubectl rollout restart), additional labels and annotations of the
// objects, and spec.paused of the Deployment, except for the short pause in resize.go.
//
// A change of the Pod template in this package would restart all models of all clusters at the next
// upgrade. The golden files show such a change. A new default therefore needs a new defaultsVersion.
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
)

// Snapshot is what was observed for one VLLMService. The planner treats it as read-only.
type Snapshot struct {
	// VLLMService is the object, with defaults applied by the API server.
	VLLMService *aiinfrav1alpha1.VLLMService

	// Deployment and ServiceMonitor are the objects with its name in its namespace, also when another owner
	// controls them; nil when they do not exist.
	Deployment     *appsv1.Deployment
	ServiceMonitor *unstructured.Unstructured

	// PVC is the one that spec.storage names; nil when it does not exist.
	PVC *corev1.PersistentVolumeClaim

	// Pods are those that match the Deployment's selector, in any order.
	Pods []*corev1.Pod

	// Nodes are the nodes of the terminating Pods; a node that is missing does not exist. If the map is nil, nothing is
	// known about nodes, and no Pod is force deleted.
	Nodes map[string]*corev1.Node

	// ServiceMonitorInstalled: the cluster serves the kind ServiceMonitor.
	ServiceMonitorInstalled bool

	// Route is what was observed for the gatewayRef. Its Service is the VLLMService's Service.
	Route route.Input

	// Weights is what was observed for spec.weights.
	Weights weightsjob.Observed

	// Kueue is what was observed of Kueue.
	// Since: Gangway 0.8.0.
	Kueue kueue.ForDeployment
	// RunningTemplates has the templates of the ReplicaSets that have Pods. It is empty unless a rollout is in progress.
	// Since: Gangway 0.9.0.
	RunningTemplates []corev1.PodTemplateSpec

	// submitted is the stored Deployment if withoutQueue has replaced it, and admission is what withAdmission has found.
	submitted *appsv1.Deployment
	admission admission
	// download is what withWeights has decided.
	download weights.Output
	// turn and withheld are what withTurn has decided. The Deployment lacks the withheld replicas.
	turn     *workloadv1alpha1.TurnStatus
	withheld int32
}

// ownsDeployment reports whether the Deployment exists and the VLLMService controls it.
func (s Snapshot) ownsDeployment() bool {
	return s.Deployment != nil && s.Route.Owner.Owns(s.Deployment)
}

// replicas returns the desired number of Pods.
func (s Snapshot) replicas() int32 { return ptr.Deref(s.VLLMService.Spec.Replicas, 1) }

// Plan is what one pass over a VLLMService does.
type Plan struct {
	// Sequences are independent of one another: workload, weights, route, monitoring, recovery, cleanup.
	Sequences []action.Sequence
	// Status is the complete status after all actions have succeeded.
	Status aiinfrav1alpha1.VLLMServiceStatus
	// Events report transitions in Status. They are recorded after Status was written.
	Events []action.Event
	// RequeueAfter is when to plan again without an event; 0 means never.
	RequeueAfter time.Duration
}
