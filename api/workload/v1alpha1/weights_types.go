package v1alpha1

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// WeightsSpec names the files of a model on Hugging Face, and the place that they are downloaded to: a claim, a folder of
// each node, or each Pod.
type WeightsSpec struct {
	// Model is the name of the repository. A ModelServing requires it. In a VLLMService, the default is modelPath.
	// Since: Gangway 0.4.0.
	// +optional
	// +kubebuilder:example=Qwen/Qwen3-8B
	// +kubebuilder:validation:MaxLength=255
	Model string `json:"model,omitempty"`

	// Revision is a branch, a tag or a commit. It is resolved once, and status.weights has the commit. Default: main.
	// Since: Gangway 0.4.0.
	// +optional
	// +kubebuilder:example=main
	// +kubebuilder:validation:MaxLength=255
	Revision string `json:"revision,omitempty"`

	// ClaimName is the name of a PersistentVolumeClaim that all Pods can mount. Models can share one. Without it and
	// hostPath, each Pod downloads the files for itself.
	// Since: Gangway 0.4.0.
	// +optional
	// +kubebuilder:example=models
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	ClaimName string `json:"claimName,omitempty"`

	// HostPath is a folder of the nodes, in place of a claim. Each node downloads the files once, to a folder in it that
	// has the name of the namespace.
	// Since: Gangway 0.5.0.
	// +optional
	// +kubebuilder:example=/var/lib/models
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	HostPath string `json:"hostPath,omitempty"`

	// SecretName is the name of a Secret with the key HF_TOKEN, and HF_ENDPOINT for a mirror. Only the download gets it.
	// Since: Gangway 0.4.0.
	// +optional
	// +kubebuilder:example=hugging-face
	// +kubebuilder:validation:MaxLength=253
	SecretName string `json:"secretName,omitempty"`

	// Image of the download. It needs python3 and huggingface_hub. Default: the image of the engine.
	// Since: Gangway 0.4.0.
	// +optional
	// +kubebuilder:example=vllm/vllm-openai:v0.36.0
	// +kubebuilder:validation:MaxLength=1024
	Image string `json:"image,omitempty"`

	// Include has patterns for the files to download. Default: one format of the weights, and the files that go with it.
	// Since: Gangway 0.4.0.
	// +optional
	// +listType=atomic
	// +kubebuilder:example={"*.json","*.safetensors"}
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=255
	Include []string `json:"include,omitempty"`

	// Additional repositories, such as a draft model or an adapter, are downloaded to the same place. The engine finds them
	// offline, by their names on the hub. weights.include does not apply to them.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Additional []AdditionalWeights `json:"additional,omitempty"`

	// JobPod is merged into the Pod of the Job that downloads.
	// Since: Gangway 0.5.0.
	// +optional
	JobPod *WeightsJobPod `json:"jobPod,omitempty"`
}

// AdditionalWeights names a further repository that the engine needs.
type AdditionalWeights struct {
	// Model is the name of the repository.
	// Since: Gangway 0.7.0.
	// +kubebuilder:example=RedHatAI/Qwen3-8B-speculator.eagle3
	// +kubebuilder:validation:MaxLength=255
	Model string `json:"model"`

	// Revision is a branch, a tag or a commit. It is resolved once, and status.weights has the commit.
	// Since: Gangway 0.7.0. Default: main.
	// +optional
	// +kubebuilder:example=main
	// +kubebuilder:validation:MaxLength=255
	Revision string `json:"revision,omitempty"`

	// Include has patterns for the files to download, such as only the tokenizer of a large model. Default: one format of the
	// weights, and the files that go with it.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	// +kubebuilder:example={"*.json","*.safetensors"}
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=255
	Include []string `json:"include,omitempty"`
}

// WeightsJobPod has what a cluster requires of the download's Pod, beyond what that takes from the engine's Pods.
type WeightsJobPod struct {
	// Labels of the Pod and the Job.
	// Since: Gangway 0.5.0.
	// +optional
	// +kubebuilder:example={team:chat}
	Labels map[string]string `json:"labels,omitempty"`

	// Annotations of the Pod.
	// Since: Gangway 0.5.0.
	// +optional
	// +kubebuilder:example={"karpenter.sh/do-not-disrupt":"true"}
	Annotations map[string]string `json:"annotations,omitempty"`

	// Resources of the download. A resource that is named here gets neither a default request nor a default limit.
	// Since: Gangway 0.5.0.
	// +optional
	Resources *corev1.ResourceRequirements `json:"resources,omitempty"`

	// NodeSelector replaces the engine's node selector and node affinity.
	// Since: Gangway 0.5.0.
	// +optional
	// +kubebuilder:example={pool:downloads}
	NodeSelector map[string]string `json:"nodeSelector,omitempty"`

	// Tolerations replace those of the engine, and those for its GPUs.
	// Since: Gangway 0.5.0.
	// +optional
	// +listType=atomic
	Tolerations []corev1.Toleration `json:"tolerations,omitempty"`

	// InitContainers run before the download. They can mount the claim as the volume "gangway-weights", and the engine's
	// volumes.
	// Since: Gangway 0.5.0.
	// +optional
	// +listType=atomic
	InitContainers []corev1.Container `json:"initContainers,omitempty"`
}

// WeightsStatus records one download.
type WeightsStatus struct {
	// Model is the name of the repository.
	// Since: Gangway 0.4.0.
	Model string `json:"model"`

	// Revision is the branch, tag or commit that the spec named.
	// Since: Gangway 0.4.0.
	Revision string `json:"revision"`

	// ClaimName is the claim that has the files. It is empty if the nodes or the Pods have them.
	// Since: Gangway 0.4.0.
	ClaimName string `json:"claimName"`

	// HostPath is the folder of the nodes that has the files.
	// Since: Gangway 0.5.0.
	// +optional
	HostPath string `json:"hostPath,omitempty"`

	// SecretName is the Secret with which Pods download the files. With a claim, they need none.
	// Since: Gangway 0.5.0.
	// +optional
	SecretName string `json:"secretName,omitempty"`

	// Image is the one that the spec named for the download in Pods. With a claim, they need none.
	// Since: Gangway 0.5.0.
	// +optional
	Image string `json:"image,omitempty"`

	// Include has the patterns that the spec named.
	// Since: Gangway 0.4.0.
	// +optional
	// +listType=atomic
	Include []string `json:"include,omitempty"`

	// EngineFormat is the format that the engine's flags asked for: Auto, HuggingFace or Mistral.
	// Since: Gangway 0.5.0.
	// +optional
	EngineFormat string `json:"engineFormat,omitempty"`

	// Format is Mistral if the files are Mistral's copy of weights that the repository has in two formats.
	// Since: Gangway 0.5.0.
	// +optional
	Format string `json:"format,omitempty"`

	// Commit is what the revision was resolved to. It is set once Pods can get it: with a claim, when all files are on it.
	// Since: Gangway 0.4.0.
	// +optional
	Commit string `json:"commit,omitempty"`

	// PendingCommit becomes the commit when the nodes on which the model runs have its files under hostPath.
	// Since: Gangway 0.5.0.
	// +optional
	PendingCommit string `json:"pendingCommit,omitempty"`

	// Additional has the repositories of weights.additional, in the order of their names.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	Additional []AdditionalWeightsStatus `json:"additional,omitempty"`

	// Bytes is the size of the files that a Pod or a node downloads.
	// Since: Gangway 0.5.0.
	// +optional
	Bytes int64 `json:"bytes,omitempty"`

	// Nodes are known to have the files under hostPath, the latest first. New Pods of a ModelServing prefer them.
	// Since: Gangway 0.5.0.
	// +optional
	// +listType=atomic
	Nodes []string `json:"nodes,omitempty"`

	// Failures is the number of Jobs in a row that have failed. The delay before the next one grows with it.
	// Since: Gangway 0.4.0.
	// +optional
	Failures int32 `json:"failures,omitempty"`

	// JobRemoved is true if Gangway has deleted the finished Job, because that was in the way.
	// Since: Gangway 0.5.0.
	// +optional
	JobRemoved bool `json:"jobRemoved,omitempty"`

	// Check is the value of the model's annotation gangway.dev/check-weights for which the files were last checked.
	// Since: Gangway 0.5.0.
	// +optional
	Check string `json:"check,omitempty"`

	// LastJobTime is when the latest Job was created.
	// Since: Gangway 0.4.0.
	// +optional
	LastJobTime *metav1.Time `json:"lastJobTime,omitempty"`
}

// AdditionalWeightsStatus records a further repository of a download.
type AdditionalWeightsStatus struct {
	// Model is the name of the repository.
	// Since: Gangway 0.7.0.
	Model string `json:"model"`

	// Revision is the branch, tag or commit that the spec named.
	// Since: Gangway 0.7.0.
	Revision string `json:"revision"`

	// Include has the patterns that the spec named.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	Include []string `json:"include,omitempty"`

	// Commit is what the revision was resolved to.
	// Since: Gangway 0.7.0.
	// +optional
	Commit string `json:"commit,omitempty"`
}

// ConditionWeightsReady is True when Pods can get the files of spec.weights: they are on their claim, or Pods can download
// them. A ModelServing or a VLLMService has it only with spec.weights.
const ConditionWeightsReady = "WeightsReady"

// Reasons of the condition Ready of both kinds, while WeightsReady is False or a Pod downloads the weights for itself.
const (
	// ReasonWeightsPending: the download has not finished.
	ReasonWeightsPending = "WeightsPending"
	// ReasonWeightsFailed: the download has failed, or cannot start. The message has the cause.
	ReasonWeightsFailed = "WeightsFailed"
)
