package v1alpha1

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// VLLMService serves one model with vLLM. Gangway creates a Deployment and a Service. If you set `gatewayRef`,
// Gangway also creates an HTTPRoute.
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

	// Status is the observed state. The default status tells tools such as Flux that Gangway has not processed the
	// object yet.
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
	// Image is the container image of vLLM's OpenAI-compatible server.
	// +kubebuilder:example=vllm/vllm-openai:v0.36.0
	// +kubebuilder:validation:MinLength=1
	Image string `json:"image"`

	// ModelPath is the model's directory or its ID on a model hub. The directory can be in a volume or in the image.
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

	// Port is the port that vLLM and the Service use.
	// +optional
	// +kubebuilder:default=8000
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	Port int32 `json:"port,omitempty"`

	// GatewayRef attaches the VLLMService to a listener of an existing Gateway. If unset, Gangway does not create an
	// HTTPRoute.
	// +optional
	GatewayRef *GatewayReference `json:"gatewayRef,omitempty"`

	// Resources sets the vLLM container's requests and limits.
	Resources corev1.ResourceRequirements `json:"resources"`

	// Storage mounts the volume that contains the model. Omit this field if `modelPath` is a model ID.
	// +optional
	Storage Storage `json:"storage,omitzero"`

	// Weights configures Gangway to download one commit of the model from the Hugging Face Hub. vLLM serves the
	// downloaded files instead of `modelPath`.
	// Since: Gangway 0.4.0.
	// +optional
	Weights *workloadv1alpha1.WeightsSpec `json:"weights,omitempty"`

	// Volumes lists additional volumes for the Pods. A volume named `vllm-cache` replaces the `emptyDir` volume that
	// stores downloaded models.
	// Since: Gangway 0.2.0.
	// +optional
	// +listType=atomic
	Volumes []corev1.Volume `json:"volumes,omitempty"`

	// VolumeMounts lists additional volume mounts for the vLLM container.
	// Since: Gangway 0.2.0.
	// +optional
	// +listType=atomic
	VolumeMounts []corev1.VolumeMount `json:"volumeMounts,omitempty"`

	// InitContainers lists containers that run before vLLM starts. To mount the PVC that `storage` specifies, use the
	// volume name `model`.
	// Since: Gangway 0.2.0.
	// +optional
	// +listType=atomic
	InitContainers []corev1.Container `json:"initContainers,omitempty"`

	// ResourceClaims lists the Pods' resource claims for dynamic resource allocation. To give the vLLM container access
	// to a resource claim, also list it in `resources.claims`.
	// Since: Gangway 0.2.0.
	// +optional
	// +listType=atomic
	ResourceClaims []corev1.PodResourceClaim `json:"resourceClaims,omitempty"`

	// PodAnnotations are added to the Pods. If you change the annotations, Gangway replaces the Pods.
	// Since: Gangway 0.2.0.
	// +optional
	// +kubebuilder:example={"prometheus.io/scrape":"true"}
	PodAnnotations map[string]string `json:"podAnnotations,omitempty"`

	// RuntimeClassName is the RuntimeClass for the Pods.
	// +optional
	// +kubebuilder:example=nvidia
	RuntimeClassName *string `json:"runtimeClassName,omitempty"`

	// SchedulerName selects the scheduler for the Pods.
	// Default: the cluster's default scheduler.
	// +optional
	// +kubebuilder:example=volcano
	SchedulerName string `json:"schedulerName,omitempty"`

	// NodeSelector restricts the Pods to nodes with these labels.
	// +optional
	// +kubebuilder:example={"nvidia.com/gpu.product":"NVIDIA-L4"}
	NodeSelector map[string]string `json:"nodeSelector,omitempty"`

	// HostIPC shares the node's IPC namespace with the Pods.
	// +optional
	HostIPC bool `json:"hostIPC,omitempty"`

	// Labels are added to the Pods and all other objects that Gangway creates for the VLLMService.
	// +optional
	// +kubebuilder:example={team:chat}
	Labels map[string]string `json:"labels,omitempty"`

	// EngineArgs configures the vLLM engine.
	// +optional
	// +kubebuilder:default={}
	EngineArgs EngineArgs `json:"engineArgs,omitempty"`

	// Command replaces the image's entrypoint. The command must start the vLLM server with the arguments that Gangway
	// appends: the model, flags from other fields, and `extraArgs`.
	// Since: Gangway 0.4.0.
	// +optional
	// +listType=atomic
	// +kubebuilder:example={vllm,serve}
	Command []string `json:"command,omitempty"`

	// ExtraArgs lists arguments that Gangway appends to the vLLM command without modification.
	// +optional
	// +listType=atomic
	// +kubebuilder:example={"--enable-prefix-caching"}
	ExtraArgs []string `json:"extraArgs,omitempty"`

	// ShutdownTimeoutSeconds is how long vLLM waits for in-flight requests when its Pod terminates. This field sets the
	// `--shutdown-timeout` flag, which requires vLLM 0.18 or later. The Pod's termination grace period includes this
	// time. Use 0 to omit the flag.
	// Since: Gangway 0.2.0.
	// Default: 120 if the image tag indicates vLLM 0.18 or later.
	// +optional
	// +kubebuilder:example=300
	ShutdownTimeoutSeconds *int32 `json:"shutdownTimeoutSeconds,omitempty"`

	// Monitoring configures a ServiceMonitor, which requires the Prometheus Operator.
	// +optional
	Monitoring *Monitoring `json:"monitoring,omitempty"`

	// StartupProbe configures the startup probe. By default, the probe is enabled and checks `/health` for up to 30
	// minutes.
	// +optional
	StartupProbe *Probe `json:"startupProbe,omitempty"`

	// LivenessProbe configures the liveness probe, which is disabled by default. Liveness checks begin after the
	// startup probe succeeds.
	// +optional
	LivenessProbe *Probe `json:"livenessProbe,omitempty"`

	// ReadinessProbe configures the readiness probe. By default, the probe is enabled and checks `/health`.
	// +optional
	ReadinessProbe *Probe `json:"readinessProbe,omitempty"`

	// Env sets environment variables in the vLLM container.
	// +optional
	// +listType=map
	// +listMapKey=name
	Env []corev1.EnvVar `json:"env,omitempty"`

	// EnvFrom lists sources of environment variables for the vLLM container.
	// +optional
	// +listType=atomic
	EnvFrom []corev1.EnvFromSource `json:"envFrom,omitempty"`

	// ImagePullSecrets lists the Secrets for pulling the Pods' images.
	// +optional
	// +listType=atomic
	ImagePullSecrets []corev1.LocalObjectReference `json:"imagePullSecrets,omitempty"`

	// Tolerations are added to the Pods.
	// +optional
	// +listType=atomic
	Tolerations []corev1.Toleration `json:"tolerations,omitempty"`

	// Affinity sets the Pods' scheduling constraints.
	// +optional
	Affinity *corev1.Affinity `json:"affinity,omitempty"`

	// TopologySpreadConstraints controls how the Pods are spread across the cluster. A constraint without a
	// `labelSelector` applies to this VLLMService's Pods.
	// Since: Gangway 0.4.0.
	// +optional
	// +listType=atomic
	TopologySpreadConstraints []corev1.TopologySpreadConstraint `json:"topologySpreadConstraints,omitempty"`

	// ServiceAccountName is the ServiceAccount that the Pods run as.
	// +optional
	// +kubebuilder:example=model-reader
	ServiceAccountName string `json:"serviceAccountName,omitempty"`

	// SecurityContext is the vLLM container's security context.
	// +optional
	SecurityContext *corev1.SecurityContext `json:"securityContext,omitempty"`

	// PodSecurityContext is the Pod-level security context, for settings such as `fsGroup`.
	// Since: Gangway 0.4.0.
	// +optional
	PodSecurityContext *corev1.PodSecurityContext `json:"podSecurityContext,omitempty"`

	// PriorityClassName is the PriorityClass for the Pods.
	// +optional
	// +kubebuilder:example=production-models
	PriorityClassName string `json:"priorityClassName,omitempty"`

	// ShmSize is the size limit of the memory-backed `/dev/shm` volume.
	// Default: the Pod's memory limit.
	// +optional
	// +kubebuilder:example="8Gi"
	ShmSize *resource.Quantity `json:"shmSize,omitempty"`

	// Strategy is the Deployment's update strategy.
	// Default: `RollingUpdate` with `maxSurge: 0` and `maxUnavailable: 1`, because a surge Pod cannot be scheduled when
	// all GPUs are in use.
	// +optional
	Strategy *appsv1.DeploymentStrategy `json:"strategy,omitempty"`
}

// Storage is the volume that contains the model.
type Storage struct {
	// PVCName is the name of the PersistentVolumeClaim that contains the model.
	// +kubebuilder:example=qwen-model-pvc
	// +kubebuilder:validation:MinLength=1
	PVCName string `json:"pvcName"`

	// MountPath is the path in the container at which the PVC is mounted.
	// +kubebuilder:example=/data/models
	// +kubebuilder:validation:MinLength=1
	MountPath string `json:"mountPath"`

	// ReadOnly specifies whether the PVC is mounted read-only.
	// +optional
	// +kubebuilder:default=true
	ReadOnly *bool `json:"readOnly,omitempty"`

	// SubPath is the directory within the volume to mount.
	// +optional
	// +kubebuilder:example=qwen
	SubPath string `json:"subPath,omitempty"`
}

// EngineArgs configures the vLLM engine. Each field sets the flag shown in parentheses.
type EngineArgs struct {
	// Dtype is the data type for weights and activations (`--dtype`).
	// +optional
	// +kubebuilder:default=auto
	Dtype string `json:"dtype,omitempty"`

	// MaxModelLen is the context window in tokens (`--max-model-len`). vLLM fails to start if the model supports fewer
	// tokens. To use the model's maximum, list this field in `omit`.
	// +optional
	// +kubebuilder:default=4096
	// +kubebuilder:validation:Minimum=1
	MaxModelLen int32 `json:"maxModelLen,omitempty"`

	// GPUMemoryUtilization is the fraction of GPU memory to use (`--gpu-memory-utilization`). The value must be greater
	// than 0 and at most 1.
	// +optional
	// +kubebuilder:example="0.9"
	GPUMemoryUtilization string `json:"gpuMemoryUtilization,omitempty"`

	// MaxNumSeqs is the maximum number of sequences per batch (`--max-num-seqs`).
	// +optional
	// +kubebuilder:default=8
	// +kubebuilder:validation:Minimum=1
	MaxNumSeqs int32 `json:"maxNumSeqs,omitempty"`

	// TensorParallelSize is the number of GPUs that each layer is split across (`--tensor-parallel-size`).
	// +optional
	// +kubebuilder:validation:Minimum=1
	TensorParallelSize *int32 `json:"tensorParallelSize,omitempty"`

	// PipelineParallelSize is the number of pipeline stages (`--pipeline-parallel-size`).
	// +optional
	// +kubebuilder:validation:Minimum=1
	PipelineParallelSize *int32 `json:"pipelineParallelSize,omitempty"`

	// Quantization is the weight quantization method (`--quantization`).
	// +optional
	// +kubebuilder:example=fp8
	Quantization string `json:"quantization,omitempty"`

	// Omit lists the fields whose default values Gangway does not pass to vLLM. You can list `dtype`, `maxModelLen`,
	// and `maxNumSeqs`. vLLM then takes the value from `extraArgs`, the `--config` file, or the model. The VLLMService
	// spec still shows the default value.
	// Since: Gangway 0.3.0.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=3
	// +kubebuilder:example={maxModelLen,maxNumSeqs}
	Omit *[]EngineArg `json:"omit,omitempty"` // Omit is a pointer so that EngineArgs can be compared with ==.
}

// EngineArg is the name of an `engineArgs` field that has a default value and can be listed in `omit`.
// +kubebuilder:validation:Enum=dtype;maxModelLen;maxNumSeqs
type EngineArg string

// The values of EngineArg.
const (
	EngineArgDtype       EngineArg = "dtype"
	EngineArgMaxModelLen EngineArg = "maxModelLen"
	EngineArgMaxNumSeqs  EngineArg = "maxNumSeqs"
)

// Monitoring configures a ServiceMonitor, which requires the Prometheus Operator.
type Monitoring struct {
	// Enabled specifies whether Gangway creates the ServiceMonitor.
	// +optional
	Enabled bool `json:"enabled,omitempty"`

	// Path is the HTTP path of the metrics endpoint.
	// +optional
	// +kubebuilder:default=/metrics
	Path string `json:"path,omitempty"`

	// Interval is the time between scrapes.
	// +optional
	// +kubebuilder:default="30s"
	Interval string `json:"interval,omitempty"`

	// Labels are added to the ServiceMonitor.
	// +optional
	// +kubebuilder:example={release:prometheus}
	Labels map[string]string `json:"labels,omitempty"`
}

// Probe is an HTTP probe of the vLLM server.
type Probe struct {
	// Enabled specifies whether the probe runs.
	// +optional
	Enabled *bool `json:"enabled,omitempty"`

	// Path is the HTTP path that the probe requests.
	// Default: /health.
	// +optional
	Path string `json:"path,omitempty"`

	// InitialDelaySeconds is the delay before the first probe.
	// +optional
	// +kubebuilder:validation:Minimum=0
	InitialDelaySeconds *int32 `json:"initialDelaySeconds,omitempty"`

	// PeriodSeconds is the time between probes.
	// +optional
	// +kubebuilder:validation:Minimum=1
	PeriodSeconds *int32 `json:"periodSeconds,omitempty"`

	// TimeoutSeconds is the timeout for each probe.
	// +optional
	// +kubebuilder:validation:Minimum=1
	TimeoutSeconds *int32 `json:"timeoutSeconds,omitempty"`

	// FailureThreshold is the number of consecutive failures after which Kubernetes considers the probe failed.
	// +optional
	// +kubebuilder:validation:Minimum=1
	FailureThreshold *int32 `json:"failureThreshold,omitempty"`
}
