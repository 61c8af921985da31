package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// VLLMServicePhase summarizes the state of a VLLMService.
type VLLMServicePhase string

const (
	// PhasePending means that some replicas are not Ready yet.
	PhasePending VLLMServicePhase = "Pending"
	// PhaseRunning means that all replicas are Ready.
	PhaseRunning VLLMServicePhase = "Running"
	// PhaseFailed means that the VLLMService cannot become Ready until its spec or the cluster changes.
	PhaseFailed VLLMServicePhase = "Failed"
)

// VLLMServiceStatus is the observed state of a VLLMService.
type VLLMServiceStatus struct {
	// ObservedGeneration is the most recent generation that Gangway has processed.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// Phase summarizes the state of the VLLMService as `Pending`, `Running`, or `Failed`.
	// +optional
	Phase VLLMServicePhase `json:"phase,omitempty"`

	// Message repeats the `Ready` condition's message.
	// +optional
	Message string `json:"message,omitempty"`

	// Replicas is the number of Pods that exist.
	// +optional
	Replicas int32 `json:"replicas"`

	// ReadyReplicas is the number of Pods that are Ready.
	// +optional
	ReadyReplicas int32 `json:"readyReplicas"`

	// LabelSelector is the label selector for the Pods. The scale subresource reports this selector.
	// +optional
	LabelSelector string `json:"labelSelector,omitempty"`

	// DeploymentName is the name of the Deployment, once it exists.
	// +optional
	DeploymentName string `json:"deploymentName,omitempty"`

	// ServiceName is the name of the Service, once it exists.
	// +optional
	ServiceName string `json:"serviceName,omitempty"`

	// HTTPRouteName is the name of the HTTPRoute, once it exists.
	// +optional
	HTTPRouteName string `json:"httpRouteName,omitempty"`

	// GatewayRefName is the name of the referenced Gateway.
	// +optional
	GatewayRefName string `json:"gatewayRefName,omitempty"`

	// GatewayRefNamespace is the namespace of the referenced Gateway.
	// +optional
	GatewayRefNamespace string `json:"gatewayRefNamespace,omitempty"`

	// ServiceMonitorName is the name of the ServiceMonitor, once it exists.
	// +optional
	ServiceMonitorName string `json:"serviceMonitorName,omitempty"`

	// Address is the model's URL. This field is set once the route is accepted.
	// +optional
	Address string `json:"address,omitempty"`

	// Host records this object's claim on `gatewayRef.host`.
	// Since: Gangway 0.3.0.
	// +optional
	Host *HostStatus `json:"host,omitempty"`

	// Weights lists the current download of the model weights, followed by up to 10 earlier downloads that are recorded
	// for rollbacks.
	// Since: Gangway 0.4.0.
	// +optional
	// +listType=atomic
	Weights []workloadv1alpha1.WeightsStatus `json:"weights,omitempty"`

	// JudgedRevisions contains the revision being rolled out and any failed revisions that are still relevant.

	// JudgedRevisions lists the new revisions that the Gateway is checking for errors or has marked as failing.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	JudgedRevisions []workloadv1alpha1.JudgedRevision `json:"judgedRevisions,omitempty"`

	// Turn is the state of model swapping. This field is present only while a model with `yieldSeconds` is running.
	// Since: Gangway 0.7.0.
	// +optional
	Turn *workloadv1alpha1.TurnStatus `json:"turn,omitempty"`

	// RestartedAt is the time of the last `kubectl gangway restart` or `kubectl rollout restart`, as recorded in the
	// Deployment. A restart ends the backoff after a failed swap. This field is set only for a model with `yieldSeconds`.
	// Since: Gangway 0.8.0.
	// +optional
	RestartedAt string `json:"restartedAt,omitempty"`

	// Conditions contains the `Ready`, `Available`, `DeploymentReady`, `StorageReady`, `RouteReady`, `MonitoringReady`,
	// and `WeightsReady` conditions.
	// +optional
	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// PodDefaults identifies a Pod template from before Gangway 0.10.0. It is removed once the template is recorded in
	// the Deployment's annotations.
	// Since: Gangway 0.2.0.
	// +optional
	PodDefaults PodDefaultsStatus `json:"podDefaults,omitzero"`
}

// PodDefaultsStatus identifies Gangway's defaults in a Pod template.
type PodDefaultsStatus struct {
	// Version identifies the set of Pod defaults. Gangway 0.1.0 uses version 0.
	// Since: Gangway 0.2.0.
	// +optional
	Version int32 `json:"version,omitempty"`

	// TemplateHash is the hash of the Pod template.
	// Since: Gangway 0.2.0.
	// +optional
	TemplateHash string `json:"templateHash,omitempty"`
}
