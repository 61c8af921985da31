package v1alpha1

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// VLLMService serves one model with vLLM: a Deployment, a Service and, with a gatewayRef, an HTTPRoute.
// Since: Gangway 0.1.0.
//
// +kubebuilder:object:root=true
// +kubebuilder:resource:shortName=vllm,categories=all
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:subresource:scale:specpath=.spec.replicas,statuspath=.status.replicas,selectorpath=.status.labelSelector
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Phase",type=string,JSONPath=`.status.phase`
// +kubebuilder:printcolumn:name="Available",type=integer,JSONPath=`.status.readyReplicas`,description="Replicas that are Ready"
// +kubebuilder:printcolumn:name="Replicas",type=integer,JSONPath=`.spec.replicas`,description="Desired number of replicas"
// +kubebuilder:printcolumn:name="Host",type=string,JSONPath=`.spec.gatewayRef.host`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Message",type=string,JSONPath=`.status.message`
// +kubebuilder:printcolumn:name="Model",type=string,priority=1,JSONPath=`.spec.modelName`
// +kubebuilder:printcolumn:name="Address",type=string,priority=1,JSONPath=`.status.address`
type VLLMService struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec is the desired state.
	Spec VLLMServiceSpec `json:"spec"`

	// Status is the observed state. The default shows tools such as Flux that a new object is not processed yet.
	// +kubebuilder:default:={"observedGeneration":-1}
	// +optional
	Status VLLMServiceStatus `json:"status,omitempty"`
}

// VLLMServiceList is a list of VLLMServices.
//
// +kubebuilder:object:root=true
type VLLMServiceList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []VLLMService `json:"items"`
}

// VLLMServiceSpec is the desired state of a VLLMService.
type VLLMServiceSpec struct {
	// Image of vLLM's OpenAI-compatible server.
	// +kubebuilder:example=vllm/vllm-openai:v0.36.0
	// +kubebuilder:validation:MinLength=1
	Image string `json:"image"`

	// ModelPath is the directory of the model in a volume or in the image, or the ID of a model on a hub.
	// +kubebuilder:example=/data/models/Qwen2.5-1.5B-Instruct
	// +kubebuilder:validation:MinLength=1
	ModelPath string `json:"modelPath"`

	// ModelName is the name under which the model is served.
	// +kubebuilder:example=qwen2.5-1.5b-instruct
	// +kubebuilder:validation:MinLength=1
	ModelName string `json:"modelName"`

	// Replicas is the number of Pods.
	// +optional
	// +kubebuilder:default=1
	// +kubebuilder:validation:Minimum=0
	Replicas *int32 `json:"replicas,omitempty"`

	// Port is the port of vLLM and of the Service.
	// +optional
	// +kubebuilder:default=8000
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	Port int32 `json:"port,omitempty"`

	// GatewayRef attaches the service to a listener of an existing Gateway.
	// Without it, no HTTPRoute is created.
	// +optional
	GatewayRef *GatewayReference `json:"gatewayRef,omitempty"`

	// Resources of the vLLM container.
	Resources corev1.ResourceRequirements `json:"resources"`

	// Storage is the volume that contains the model. A model of a hub needs none.
	// +optional
	Storage Storage `json:"storage,omitzero"`

	// Weights are downloaded from Hugging Face at one commit, to a claim, to each node or to each Pod. vLLM serves them in
	// place of modelPath.
	// Since: Gangway 0.4.0.
	// +optional
	Weights *workloadv1alpha1.WeightsSpec `json:"weights,omitempty"`

	// Volumes of the Pods. One with the name vllm-cache replaces the emptyDir that models are downloaded to.
	// Since: Gangway 0.2.0.
	// +optional
	// +listType=atomic
	Volumes []corev1.Volume `json:"volumes,omitempty"`

	// VolumeMounts of the vLLM container.
	// Since: Gangway 0.2.0.
	// +optional
	// +listType=atomic
	VolumeMounts []corev1.VolumeMount `json:"volumeMounts,omitempty"`

	// InitContainers of the Pods. They can mount the claim of storage as the volume "model".
	// Since: Gangway 0.2.0.
	// +optional
	// +listType=atomic
	InitContainers []corev1.Container `json:"initContainers,omitempty"`

	// ResourceClaims of the Pods, for dynamic resource allocation. resources.claims gives them to vLLM.
	// Since: Gangway 0.2.0.
	// +optional
	// +listType=atomic
	ResourceClaims []corev1.PodResourceClaim `json:"resourceClaims,omitempty"`

	// PodAnnotations are added to the Pods. A change replaces the Pods.
	// Since: Gangway 0.2.0.
	// +optional
	// +kubebuilder:example={"prometheus.io/scrape":"true"}
	PodAnnotations map[string]string `json:"podAnnotations,omitempty"`

	// RuntimeClassName of the Pods.
	// +optional
	// +kubebuilder:example=nvidia
	RuntimeClassName *string `json:"runtimeClassName,omitempty"`

	// SchedulerName of the Pods. Default: the cluster's default scheduler.
	// +optional
	// +kubebuilder:example=volcano
	SchedulerName string `json:"schedulerName,omitempty"`

	// NodeSelector of the Pods.
	// +optional
	// +kubebuilder:example={"nvidia.com/gpu.product":"NVIDIA-L4"}
	NodeSelector map[string]string `json:"nodeSelector,omitempty"`

	// HostIPC shares the node's IPC namespace with the Pods.
	// +optional
	HostIPC bool `json:"hostIPC,omitempty"`

	// Labels are added to all objects that Gangway creates for the VLLMService, and to the Pods.
	// +optional
	// +kubebuilder:example={team:chat}
	Labels map[string]string `json:"labels,omitempty"`

	// EngineArgs are the arguments of the vLLM engine.
	// +optional
	// +kubebuilder:default={}
	EngineArgs EngineArgs `json:"engineArgs,omitempty"`

	// Command replaces the entrypoint of the image. It must start vLLM's server with the arguments that Gangway appends:
	// the model, the flags of the other fields, and extraArgs.
	// Since: Gangway 0.4.0.
	// +optional
	// +listType=atomic
	// +kubebuilder:example={vllm,serve}
	Command []string `json:"command,omitempty"`

	// ExtraArgs are appended unchanged to the arguments of vLLM.
	// +optional
	// +listType=atomic
	// +kubebuilder:example={"--enable-prefix-caching"}
	ExtraArgs []string `json:"extraArgs,omitempty"`

	// ShutdownTimeoutSeconds is how long vLLM waits for open requests when its Pod terminates
	// (--shutdown-timeout, vLLM 0.18 and later). The grace period of the Pods covers it. 0 omits the flag.
	// Since: Gangway 0.2.0.
	// Default: 120 if the image tag shows vLLM 0.18 or later.
	// +optional
	// +kubebuilder:example=300
	ShutdownTimeoutSeconds *int32 `json:"shutdownTimeoutSeconds,omitempty"`

	// Monitoring configures a ServiceMonitor. It requires the Prometheus operator.
	// +optional
	Monitoring *Monitoring `json:"monitoring,omitempty"`

	// StartupProbe is enabled by default: GET /health, for up to 30 minutes.
	// +optional
	StartupProbe *Probe `json:"startupProbe,omitempty"`

	// LivenessProbe is disabled by default. It starts after the startup probe has succeeded.
	// +optional
	LivenessProbe *Probe `json:"livenessProbe,omitempty"`

	// ReadinessProbe is enabled by default: GET /health.
	// +optional
	ReadinessProbe *Probe `json:"readinessProbe,omitempty"`

	// Env of the vLLM container.
	// +optional
	// +listType=map
	// +listMapKey=name
	Env []corev1.EnvVar `json:"env,omitempty"`

	// EnvFrom of the vLLM container.
	// +optional
	// +listType=atomic
	EnvFrom []corev1.EnvFromSource `json:"envFrom,omitempty"`

	// ImagePullSecrets of the Pods.
	// +optional
	// +listType=atomic
	ImagePullSecrets []corev1.LocalObjectReference `json:"imagePullSecrets,omitempty"`

	// Tolerations of the Pods.
	// +optional
	// +listType=atomic
	Tolerations []corev1.Toleration `json:"tolerations,omitempty"`

	// Affinity of the Pods.
	// +optional
	Affinity *corev1.Affinity `json:"affinity,omitempty"`

	// TopologySpreadConstraints of the Pods. A constraint without a labelSelector counts the Pods of this VLLMService.
	// Since: Gangway 0.4.0.
	// +optional
	// +listType=atomic
	TopologySpreadConstraints []corev1.TopologySpreadConstraint `json:"topologySpreadConstraints,omitempty"`

	// ServiceAccountName of the Pods.
	// +optional
	// +kubebuilder:example=model-reader
	ServiceAccountName string `json:"serviceAccountName,omitempty"`

	// SecurityContext of the vLLM container.
	// +optional
	SecurityContext *corev1.SecurityContext `json:"securityContext,omitempty"`

	// PodSecurityContext is the securityContext of the Pods, for settings such as fsGroup.
	// Since: Gangway 0.4.0.
	// +optional
	PodSecurityContext *corev1.PodSecurityContext `json:"podSecurityContext,omitempty"`

	// PriorityClassName of the Pods.
	// +optional
	// +kubebuilder:example=production-models
	PriorityClassName string `json:"priorityClassName,omitempty"`

	// ShmSize limits the memory-backed /dev/shm. Default: the memory limit of the Pod.
	// +optional
	// +kubebuilder:example="8Gi"
	ShmSize *resource.Quantity `json:"shmSize,omitempty"`

	// Strategy of the Deployment. Default: RollingUpdate with maxSurge 0 and maxUnavailable 1,
	// because a surge Pod does not fit on a GPU node that is in full use.
	// +optional
	Strategy *appsv1.DeploymentStrategy `json:"strategy,omitempty"`
}

// Storage is the volume that contains the model.
type Storage struct {
	// PVCName is the name of the PersistentVolumeClaim that contains the model.
	// +kubebuilder:example=qwen-model-pvc
	// +kubebuilder:validation:MinLength=1
	PVCName string `json:"pvcName"`

	// MountPath is the path at which the claim is mounted.
	// +kubebuilder:example=/data/models
	// +kubebuilder:validation:MinLength=1
	MountPath string `json:"mountPath"`

	// ReadOnly mounts the claim read-only.
	// +optional
	// +kubebuilder:default=true
	ReadOnly *bool `json:"readOnly,omitempty"`

	// SubPath is the directory within the claim that is mounted.
	// +optional
	// +kubebuilder:example=qwen
	SubPath string `json:"subPath,omitempty"`
}

// EngineArgs are arguments of the vLLM engine. Each sets the flag in parentheses.
type EngineArgs struct {
	// Dtype of weights and activations (--dtype).
	// +optional
	// +kubebuilder:default=auto
	Dtype string `json:"dtype,omitempty"`

	// MaxModelLen is the context length in tokens (--max-model-len). vLLM does not start if the model has less; see omit.
	// +optional
	// +kubebuilder:default=4096
	// +kubebuilder:validation:Minimum=1
	MaxModelLen int32 `json:"maxModelLen,omitempty"`

	// GPUMemoryUtilization is the fraction of GPU memory to use: above 0, at most 1
	// (--gpu-memory-utilization).
	// +optional
	// +kubebuilder:example="0.9"
	GPUMemoryUtilization string `json:"gpuMemoryUtilization,omitempty"`

	// MaxNumSeqs is the number of sequences in one batch (--max-num-seqs).
	// +optional
	// +kubebuilder:default=8
	// +kubebuilder:validation:Minimum=1
	MaxNumSeqs int32 `json:"maxNumSeqs,omitempty"`

	// TensorParallelSize is the number of GPUs that share each layer (--tensor-parallel-size).
	// +optional
	// +kubebuilder:validation:Minimum=1
	TensorParallelSize *int32 `json:"tensorParallelSize,omitempty"`

	// PipelineParallelSize is the number of pipeline stages (--pipeline-parallel-size).
	// +optional
	// +kubebuilder:validation:Minimum=1
	PipelineParallelSize *int32 `json:"pipelineParallelSize,omitempty"`

	// Quantization is the quantization method of the weights (--quantization).
	// +optional
	// +kubebuilder:example=fp8
	Quantization string `json:"quantization,omitempty"`

	// Omit lists those of dtype, maxModelLen and maxNumSeqs whose defaults Gangway does not pass. vLLM then takes the
	// value from extraArgs, from the file of --config, or from the model. The object still shows the default.
	// Since: Gangway 0.3.0.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=3
	// +kubebuilder:example={maxModelLen,maxNumSeqs}
	Omit *[]EngineArg `json:"omit,omitempty"` // A pointer keeps the type comparable.
}

// EngineArg is the name of a field of EngineArgs that has a default.
// +kubebuilder:validation:Enum=dtype;maxModelLen;maxNumSeqs
type EngineArg string

// The values of EngineArg.
const (
	EngineArgDtype       EngineArg = "dtype"
	EngineArgMaxModelLen EngineArg = "maxModelLen"
	EngineArgMaxNumSeqs  EngineArg = "maxNumSeqs"
)

// Monitoring configures a ServiceMonitor. It requires the Prometheus operator.
type Monitoring struct {
	// Enabled creates the ServiceMonitor.
	// +optional
	Enabled bool `json:"enabled,omitempty"`

	// Path of the metrics endpoint.
	// +optional
	// +kubebuilder:default=/metrics
	Path string `json:"path,omitempty"`

	// Interval between scrapes, as in a ServiceMonitor.
	// +optional
	// +kubebuilder:default="30s"
	Interval string `json:"interval,omitempty"`

	// Labels of the ServiceMonitor. Prometheus selects ServiceMonitors by their labels.
	// +optional
	// +kubebuilder:example={release:prometheus}
	Labels map[string]string `json:"labels,omitempty"`
}

// Probe is an HTTP probe of the vLLM server.
type Probe struct {
	// Enabled enables or disables the probe.
	// +optional
	Enabled *bool `json:"enabled,omitempty"`

	// Path of the probe. Default: /health.
	// +optional
	Path string `json:"path,omitempty"`

	// InitialDelaySeconds before the first probe.
	// +optional
	// +kubebuilder:validation:Minimum=0
	InitialDelaySeconds *int32 `json:"initialDelaySeconds,omitempty"`

	// PeriodSeconds between probes.
	// +optional
	// +kubebuilder:validation:Minimum=1
	PeriodSeconds *int32 `json:"periodSeconds,omitempty"`

	// TimeoutSeconds of one probe.
	// +optional
	// +kubebuilder:validation:Minimum=1
	TimeoutSeconds *int32 `json:"timeoutSeconds,omitempty"`

	// FailureThreshold is the number of consecutive failures after which the probe has failed.
	// +optional
	// +kubebuilder:validation:Minimum=1
	FailureThreshold *int32 `json:"failureThreshold,omitempty"`
}
