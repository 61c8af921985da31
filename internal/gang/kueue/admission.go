package kueue

import (
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
)

// WarningDisabled starts the admission warning about a queue label that Gangway ignores.
const WarningDisabled = "Gangway's Kueue integration is disabled, so the model runs outside its quota"

// WarningNotInstalled starts the admission warning about a queue label in a cluster without Kueue.
const WarningNotInstalled = "Kueue is not installed, so new Pods cannot start"

// CannotAdmit reports whether an admission warning says that no queue can admit the model. Clients receive only a warning's text.
func CannotAdmit(warning string) bool {
	return strings.Contains(warning, WarningDisabled) || strings.Contains(warning, WarningNotInstalled)
}

// ForAdmission holds what the validating webhook has found out about Kueue. An object that could not be read is assumed
// to exist.
type ForAdmission struct {
	// Enabled is the chart value kueue.enabled.
	Enabled bool
	// IsMissing is true if the cluster does not serve Kueue's API.
	IsMissing bool
	// LacksQueue and LacksPriorityClass are true if the object that the model's label names does not exist.
	LacksQueue, LacksPriorityClass bool
	// Admitted lists admitted Workloads of a running ModelServing.
	Admitted []Workload
}

// MostReplicas returns the largest number of a role's replicas that share one of the Workloads.
func MostReplicas(workloads []Workload, role string) (most int) {
	for i := range workloads {
		most = max(most, API.MinReplicas(&workloads[i], role, 0))
	}
	return most
}

// ReservedLabels lists the Pod labels that Gangway uses to submit Pods to Kueue, and the labels that would make Kueue
// group the Pods differently.
var ReservedLabels = []string{LabelQueue, LabelPriorityClass, LabelGroup, kueuepod.LabelManaged, prebuiltWorkload}

// ReservedAnnotations are the Pod annotations with which Gangway submits Pods, or which would make Kueue group them
// differently. Users can still set the annotations for topology-aware scheduling.
var ReservedAnnotations = []string{
	LabelGroup, annotationTotal, annotationServing, annotationPodSet, annotationParent, prebuiltWorkload,
	Prefix + "pod-group-fast-admission", Prefix + "retriable-in-group",
}

const prebuiltWorkload = Prefix + "prebuilt-workload-name"

// ChangedLabel returns the key of the model's Kueue label (queue or priority class) that an update changes, or "" if
// neither changes. If both change, it returns the queue label.
func ChangedLabel(model, old metav1.Object) string {
	for _, key := range []string{LabelQueue, LabelPriorityClass} {
		if model.GetLabels()[key] != old.GetLabels()[key] {
			return key
		}
	}
	return ""
}

// RestartCommand returns the command that replaces a model's Pods, and so moves them to its current queue.
func RestartCommand(model metav1.Object) string {
	if _, isVLLMService := model.(*aiinfrav1alpha1.VLLMService); isVLLMService {
		return "kubectl gangway restart vllm/" + model.GetName()
	}
	return "kubectl gangway restart " + model.GetName()
}

// CountPodSets returns the number of PodSets in the main Workload of a ServingGroup.
func CountPodSets(ms *workloadv1alpha1.ModelServing) (count int) {
	for i := range ms.Spec.Template.Roles {
		role := &ms.Spec.Template.Roles[i]
		if gang.Needed(ms, role.Name, int(ptr.Deref(role.Replicas, 1))) > 0 {
			count += len(shape{}.pods(int(role.WorkerReplicas)))
		}
	}
	return count
}
