// Package podmeta defines the names, labels and annotations that the gang schedulers and the Pod plugins share with the
// planner. Package plan/names documents them, and defines all the others.
package podmeta

import (
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// The labels that identify an object's ModelServing, ServingGroup, role and revision.
const (
	LabelPrefix           = "modelserving.volcano.sh/"
	LabelModelServing     = LabelPrefix + "name"
	LabelGroup            = LabelPrefix + "group-name"
	LabelRole             = LabelPrefix + "role"
	LabelRoleID           = LabelPrefix + "role-id"
	LabelRevision         = LabelPrefix + "revision"
	LabelRoleTemplateHash = LabelPrefix + "role-template-hash"
)

// LabelVLLMService holds the name of a VLLMService on its Pods.
const LabelVLLMService = "gangway.dev/vllmservice"

// The environment variables that tell a Pod its position in its role replica.
const (
	EnvEntryAddress = "ENTRY_ADDRESS"
	EnvGroupSize    = "GROUP_SIZE"
	EnvWorkerIndex  = "WORKER_INDEX"
)

// DefaultPort is vLLM's default port. Requests go to it if neither the route nor the Pod specifies a port.
const DefaultPort int32 = 8000

// Volcano's scheduler name, and the labels and annotations that Volcano reads.
const (
	SchedulerVolcano    = "volcano"
	LabelModelInfer     = "modelinfer.volcano.sh/name"
	AnnotationGroupName = "scheduling.k8s.io/group-name"
	AnnotationTaskSpec  = "volcano.sh/task-spec"
	AnnotationQueue     = "scheduling.volcano.sh/queue-name"
)

// Group returns the name of a ServingGroup, which is also the name of its main gang.
func Group(modelServing string, ordinal int) string {
	return modelServing + "-" + strconv.Itoa(ordinal)
}

// RoleReplica returns the ID of a role replica.
func RoleReplica(role string, ordinal int) string { return role + "-" + strconv.Itoa(ordinal) }

// ReplicaGang returns the name of a gang that consists of a single role replica.
func ReplicaGang(group, roleID string) string { return group + "-" + roleID }

// ReplicaWorkload returns the name of a Kueue Pod group that consists of a single role replica. Unlike ReplicaGang, it
// joins with a dot, which a model's name cannot contain. Otherwise replica server-1 of ServingGroup llm-0 would share a
// name with ServingGroup 1 of the model llm-0-server, and Kueue would merge the two Pod groups and delete the excess
// Pods.
func ReplicaWorkload(group, roleID string) string { return group + "." + roleID }

// GroupOfGang parses a gang's name, and returns the ordinal of the ServingGroup that the gang belongs to.
func GroupOfGang(modelServing, gang string) (ordinal int, ok bool) {
	rest, ok := strings.CutPrefix(gang, modelServing+"-")
	digits := rest
	if end := strings.IndexAny(rest, "-."); end >= 0 {
		digits = rest[:end]
	}
	ordinal, err := strconv.Atoi(digits)
	return ordinal, ok && err == nil && strconv.Itoa(ordinal) == digits
}

// OwnerReference returns an owner reference that makes the ModelServing the controller of an object.
func OwnerReference(ms *workloadv1alpha1.ModelServing) metav1.OwnerReference {
	return *metav1.NewControllerRef(ms, workloadv1alpha1.GroupVersion.WithKind("ModelServing"))
}

// AnnotationRestartedAt is the annotation by which kubectl rollout restart and kubectl gangway restart change a Pod template.
const AnnotationRestartedAt = "kubectl.kubernetes.io/restartedAt"

// LabelClaimTemplateFor hands a ResourceClaimTemplate over to the ModelServing that it names. The manager deletes
// such a template once the model no longer uses it, and never touches a template without the label.
const LabelClaimTemplateFor = "gangway.dev/claim-template-for"
