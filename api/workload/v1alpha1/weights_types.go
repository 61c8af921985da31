package v1alpha1

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// WeightsSpec specifies a model on the Hugging Face Hub and where to store its files: in a PersistentVolumeClaim
// (PVC), on each node, or in each Pod.
type WeightsSpec struct {
	// Model is the repository name. This field is required in a ModelServing. In a VLLMService, it defaults to
	// `modelPath`.
	// Since: Gangway 0.4.0.
	// +optional
	// +kubebuilder:example=Qwen/Qwen3-8B
	// +kubebuilder:validation:MaxLength=255
	Model string `json:"model,omitempty"`

	// Revision is the branch, tag, or commit to download. Gangway resolves the revision once and records the commit in
	// `status.weights`.
	// Since: Gangway 0.4.0.
	// Default: main.
	// +optional
	// +kubebuilder:example=main
	// +kubebuilder:validation:MaxLength=255
	Revision string `json:"revision,omitempty"`

	// ClaimName is the name of a PersistentVolumeClaim that all Pods can mount. If you
	// set neither `claimName` nor `hostPath`, each Pod downloads its own copy of the files.
	// Since: Gangway 0.4.0.
	// +optional
	// +kubebuilder:example=models
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	ClaimName string `json:"claimName,omitempty"`

	// HostPath is the directory in which each node stores the files, as an alternative to a PVC. Each node downloads
	// the files once, into a subdirectory named after the namespace.
	// Since: Gangway 0.5.0.
	// +optional
	// +kubebuilder:example=/var/lib/models
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	HostPath string `json:"hostPath,omitempty"`

	// SecretName is the name of a Secret that contains `HF_TOKEN` and, if you use a mirror, `HF_ENDPOINT`. Gangway uses
	// this Secret only to download the files.
	// Since: Gangway 0.4.0.
	// +optional
	// +kubebuilder:example=hugging-face
	// +kubebuilder:validation:MaxLength=253
	SecretName string `json:"secretName,omitempty"`

	// Image is the container image used to download the files. The image must include `python3` and `huggingface_hub`.
	// Since: Gangway 0.4.0.
	// Default: the engine's image.
	// +optional
	// +kubebuilder:example=vllm/vllm-openai:v0.36.0
	// +kubebuilder:validation:MaxLength=1024
	Image string `json:"image,omitempty"`

	// Include lists patterns for the files to download.
	// Since: Gangway 0.4.0.
	// Default: the weights in one format, plus their supporting files.
	// +optional
	// +listType=atomic
	// +kubebuilder:example={"*.json","*.safetensors"}
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=255
	Include []string `json:"include,omitempty"`

	// Additional lists other repositories to download to the same location, such as a draft model or an adapter. The
	// engine can load these repositories by name without network access. The `weights.include` field does not apply to
	// these repositories.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Additional []AdditionalWeights `json:"additional,omitempty"`

	// JobPod customizes the download Job's Pod.
	// Since: Gangway 0.5.0.
	// +optional
	JobPod *WeightsJobPod `json:"jobPod,omitempty"`
}

// AdditionalWeights specifies another repository that the engine needs.
type AdditionalWeights struct {
	// Model is the repository name.
	// Since: Gangway 0.7.0.
	// +kubebuilder:example=RedHatAI/Qwen3-8B-speculator.eagle3
	// +kubebuilder:validation:MaxLength=255
	Model string `json:"model"`

	// Revision is the branch, tag, or commit to download. Gangway resolves the revision once and records the commit in
	// `status.weights`.
	// Since: Gangway 0.7.0.
	// Default: main.
	// +optional
	// +kubebuilder:example=main
	// +kubebuilder:validation:MaxLength=255
	Revision string `json:"revision,omitempty"`

	// Include lists patterns for the files to download.
	// Since: Gangway 0.7.0.
	// Default: the weights in one format, plus their supporting files.
	// +optional
	// +listType=atomic
	// +kubebuilder:example={"*.json","*.safetensors"}
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=255
	Include []string `json:"include,omitempty"`
}

// WeightsJobPod customizes the download Pod. The Pod also inherits some settings from the engine's Pods, such as the
// node selector and tolerations.
type WeightsJobPod struct {
	// Labels are added to the download Pod and its Job.
	// Since: Gangway 0.5.0.
	// +optional
	// +kubebuilder:example={team:chat}
	Labels map[string]string `json:"labels,omitempty"`

	// Annotations are added to the download Pod.
	// Since: Gangway 0.5.0.
	// +optional
	// +kubebuilder:example={"karpenter.sh/do-not-disrupt":"true"}
	Annotations map[string]string `json:"annotations,omitempty"`

	// Resources sets the download container's requests and limits. If you specify a resource here, Gangway omits the
	// default request and limit for that resource.
	// Since: Gangway 0.5.0.
	// +optional
	Resources *corev1.ResourceRequirements `json:"resources,omitempty"`

	// NodeSelector replaces the node selector and node affinity that the download Pod inherits from the engine.
	// Since: Gangway 0.5.0.
	// +optional
	// +kubebuilder:example={pool:downloads}
	NodeSelector map[string]string `json:"nodeSelector,omitempty"`

	// Tolerations replace the tolerations that the download Pod inherits from the engine, including GPU tolerations.
	// Since: Gangway 0.5.0.
	// +optional
	// +listType=atomic
	Tolerations []corev1.Toleration `json:"tolerations,omitempty"`

	// InitContainers lists containers that run before the download. These containers can mount the engine's volumes. To
	// mount the PVC, use the volume name `gangway-weights`.
	// Since: Gangway 0.5.0.
	// +optional
	// +listType=atomic
	InitContainers []corev1.Container `json:"initContainers,omitempty"`
}

// WeightsStatus records one download.
type WeightsStatus struct {
	// Model is the repository name.
	// Since: Gangway 0.4.0.
	Model string `json:"model"`

	// Revision is the requested branch, tag, or commit.
	// Since: Gangway 0.4.0.
	Revision string `json:"revision"`

	// ClaimName is the name of the PVC that stores the files, if any.
	// Since: Gangway 0.4.0.
	ClaimName string `json:"claimName"`

	// HostPath is the node directory that stores the files.
	// Since: Gangway 0.5.0.
	// +optional
	HostPath string `json:"hostPath,omitempty"`

	// SecretName is the Secret that Pods use to download the files if the model does not use a PVC.
	// Since: Gangway 0.5.0.
	// +optional
	SecretName string `json:"secretName,omitempty"`

	// Image is the download image from the spec. Pods use this image only if the model does not use a PVC.
	// Since: Gangway 0.5.0.
	// +optional
	Image string `json:"image,omitempty"`

	// Include lists the requested file patterns.
	// Since: Gangway 0.4.0.
	// +optional
	// +listType=atomic
	Include []string `json:"include,omitempty"`

	// EngineFormat is the format that the engine's flags request: `Auto`, `HuggingFace`, or `Mistral`.
	// Since: Gangway 0.5.0.
	// +optional
	EngineFormat string `json:"engineFormat,omitempty"`

	// Format is `Mistral` if the repository offers two formats and Gangway downloaded the Mistral format.
	// Since: Gangway 0.5.0.
	// +optional
	Format string `json:"format,omitempty"`

	// If the files are stored in a PVC, Pods can use the commit once the download completes.

	// Commit is the commit that the revision resolved to. This field is set once Pods can use the commit.
	// Since: Gangway 0.4.0.
	// +optional
	Commit string `json:"commit,omitempty"`

	// Once the nodes have downloaded the files, the value of PendingCommit moves to Commit.

	// PendingCommit is a commit that the model's nodes are downloading to `hostPath`.
	// Since: Gangway 0.5.0.
	// +optional
	PendingCommit string `json:"pendingCommit,omitempty"`

	// Additional lists the repositories from `weights.additional`, sorted by name.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	Additional []AdditionalWeightsStatus `json:"additional,omitempty"`

	// Bytes is the size of the files that each Pod or node downloads.
	// Since: Gangway 0.5.0.
	// +optional
	Bytes int64 `json:"bytes,omitempty"`

	// Nodes lists the nodes known to store the files in `hostPath`, most recent first. The scheduler prefers these nodes
	// for new ModelServing Pods.
	// Since: Gangway 0.5.0.
	// +optional
	// +listType=atomic
	Nodes []string `json:"nodes,omitempty"`

	// Failures is the number of consecutive failed download Jobs. Each failure increases the retry delay.
	// Since: Gangway 0.4.0.
	// +optional
	Failures int32 `json:"failures,omitempty"`

	// Gangway deletes a finished download Job if a quota is exhausted, or if the Job's Pod could block evictions.

	// JobRemoved is `true` if Gangway deleted the finished download Job.
	// Since: Gangway 0.5.0.
	// +optional
	JobRemoved bool `json:"jobRemoved,omitempty"`

	// Check is the value of the `gangway.dev/check-weights` annotation when the files were last checked.
	// Since: Gangway 0.5.0.
	// +optional
	Check string `json:"check,omitempty"`

	// LastJobTime is when the latest Job was created.
	// Since: Gangway 0.4.0.
	// +optional
	LastJobTime *metav1.Time `json:"lastJobTime,omitempty"`
}

// AdditionalWeightsStatus records an additional repository in a download.
type AdditionalWeightsStatus struct {
	// Model is the repository name.
	// Since: Gangway 0.7.0.
	Model string `json:"model"`

	// Revision is the requested branch, tag, or commit.
	// Since: Gangway 0.7.0.
	Revision string `json:"revision"`

	// Include lists the requested file patterns.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	Include []string `json:"include,omitempty"`

	// Commit is the commit that the revision resolved to.
	// Since: Gangway 0.7.0.
	// +optional
	Commit string `json:"commit,omitempty"`
}

// ConditionWeightsReady is True when Pods can access the files that `spec.weights` specifies: either the files are in
// the PVC, or the Pods can download them. The condition is present on a ModelServing or VLLMService only if
// `spec.weights` is set.
const ConditionWeightsReady = "WeightsReady"

// Reasons for the Ready condition of a ModelServing or VLLMService while WeightsReady is False, or while a Pod is
// downloading its own copy of the weights.
const (
	// ReasonWeightsPending means that the download of the weights has not finished.
	ReasonWeightsPending = "WeightsPending"
	// ReasonWeightsFailed means that the download of the weights has failed or cannot start. The condition's message
	// gives the cause.
	ReasonWeightsFailed = "WeightsFailed"
)
