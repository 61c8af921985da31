package names

import "github.com/gangway-serving/gangway/internal/podmeta"

// Labels that Gangway sets on Pods, Services, PodGroups and ControllerRevisions. Existing selectors
// and dashboards for ModelServings use the same keys.
const (
	labelPrefix = podmeta.LabelPrefix

	// LabelModelServing holds the name of the ModelServing.
	LabelModelServing = podmeta.LabelModelServing
	// LabelGroup holds the name of the ServingGroup.
	LabelGroup = podmeta.LabelGroup
	// LabelRole holds the name of the role.
	LabelRole = podmeta.LabelRole
	// LabelRoleID holds the ID of the role replica, for example prefill-0.
	LabelRoleID = podmeta.LabelRoleID
	// LabelRevision holds the hash of the ControllerRevision that the Pod was created from.
	LabelRevision = podmeta.LabelRevision
	// LabelRoleTemplateHash holds the hash of the role's templates and workerReplicas.
	LabelRoleTemplateHash = podmeta.LabelRoleTemplateHash
	// LabelEntry is "true" on entry Pods and absent on workers.
	LabelEntry = labelPrefix + "entry"

	// LabelVLLMService holds the name of the VLLMService on its Pods.
	LabelVLLMService = podmeta.LabelVLLMService

	// EntryValue is the value of LabelEntry on entry Pods. LabelServing and LabelCounted use the same value.
	EntryValue = "true"
)

// Labels that Gangway adds to and removes from running entry Pods. Their value is "true", except as noted for
// LabelServing.
const (
	// LabelServing marks the Pods that receive requests, in models with a gatewayRef. The route's Service selects by
	// this label. On the prefill servers of gatewayRef.prefillDecode, its value is "prefill".
	LabelServing = "gangway.dev/serving"
	// LabelCounted marks one Pod of each ServingGroup, so that autoscalers can count the groups. It is used only while
	// some group lacks role replica 0.
	LabelCounted = "gangway.dev/counted"
)

// These annotations are set on Pods.
const (
	// AnnotationDrainHook marks a Pod whose preStop hook was added by Gangway.
	AnnotationDrainHook = "gangway.dev/drain-hook"
	// AnnotationServedUntil holds the time at which a Pod lost LabelServing and stopped receiving requests.
	AnnotationServedUntil = "gangway.dev/served-until"
	// AnnotationInPlaceUpdate records the last change to a Pod's images, and the container restarts that the change
	// causes.
	AnnotationInPlaceUpdate = "gangway.dev/in-place-update"
	// AnnotationIgnoreRestarts holds a comma-separated list of containers whose restarts do not count as a failure of
	// the Pod.
	AnnotationIgnoreRestarts = "gangway.dev/ignore-restarts"
	// AnnotationCountRestarts lists the sidecar containers whose restarts count as a failure of the Pod.
	AnnotationCountRestarts = "gangway.dev/count-restarts"
)

// ReservedLabels returns the keys of labels that a Pod template must not set.
func ReservedLabels() []string {
	return []string{
		LabelModelServing, LabelGroup, LabelRole, LabelRoleID,
		LabelRevision, LabelRoleTemplateHash, LabelEntry,
	}
}

// Annotations that Volcano's scheduler reads.
const (
	// AnnotationGroupName holds the PodGroup's name when it is on a Pod, and the ModelServing's name when it is on a
	// PodGroup.
	AnnotationGroupName = podmeta.AnnotationGroupName
	// AnnotationTaskSpec names a Pod's task in its PodGroup. The task is the Pod's role.
	AnnotationTaskSpec = podmeta.AnnotationTaskSpec
	// AnnotationQueue on a ModelServing or on its namespace names the Volcano queue.
	AnnotationQueue = podmeta.AnnotationQueue
)

// ReservedAnnotations returns the keys of annotations that a Pod template must not set.
func ReservedAnnotations() []string {
	return []string{AnnotationGroupName, AnnotationTaskSpec}
}

// Environment variables that Gangway sets in every container of a ModelServing's Pods.
const (
	// EnvEntryAddress is the DNS name of the role replica's entry Pod.
	EnvEntryAddress = podmeta.EnvEntryAddress
	// EnvGroupSize is 1 + workerReplicas.
	EnvGroupSize = podmeta.EnvGroupSize
	// EnvWorkerIndex is 0 in the entry Pod, and 1 or more in the workers.
	EnvWorkerIndex = podmeta.EnvWorkerIndex
)

// ReservedEnv returns the names of the environment variables that Gangway sets in every container.
func ReservedEnv() []string {
	return []string{EnvEntryAddress, EnvGroupSize, EnvWorkerIndex}
}

const (
	// SchedulerVolcano is the schedulerName that selects Volcano. With it, each ServingGroup gets a Volcano PodGroup.
	SchedulerVolcano = podmeta.SchedulerVolcano
	// DefaultPort is the port of a model server whose Pod declares no container port.
	DefaultPort int32 = podmeta.DefaultPort
	// DefaultPodDeletionCost applies to a Pod without the pod-deletion-cost annotation.
	DefaultPodDeletionCost = 0
)

// AnnotationWeightsCommit is set on a ControllerRevision once its weights are on their volume. It holds the commit of
// the weights, which all of the revision's Pods use.
const AnnotationWeightsCommit = "gangway.dev/weights-commit"
