package validating

import (
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/plan/names"
)

// These rules apply only if kueue.enabled is set, and only to models that have Kueue's queue label.
var (
	ruleKueueVolcano = newRule(Rule{
		ID: "kueue-volcano", Effect: Rejects, Field: "spec.schedulerName",
		Requirement: "a model in a Kueue queue cannot use Volcano, which has its own queues",
		Example:     "the label " + kueue.LabelQueue + " on a ModelServing without a schedulerName",
		Fix:         "set schedulerName to default-scheduler, or remove the label",
	})
	ruleKueueName = newRule(Rule{
		ID: "kueue-name", Effect: Rejects, Field: "metadata.labels[" + kueue.Prefix + "{queue-name,priority-class}]",
		Requirement: "must be the name of a Kueue object, which is a DNS-1123 subdomain",
		Example:     kueue.LabelQueue + ": Team_A",
		Fix:         "use the name of an existing LocalQueue or WorkloadPriorityClass",
	})
	ruleKueuePodSets = newRule(Rule{
		ID: "kueue-pod-sets", Effect: Rejects, Field: "spec.template.roles",
		Requirement: fmt.Sprintf("Kueue admits at most %d kinds of Pods together, and each required role counts once, or twice if it has workers", kueue.MaxPodSets),
		Example:     "10 roles with workers",
		Fix:         "use fewer roles, or make some optional with gangPolicy.minRoleReplicas",
	})
	ruleKueueNodeName = newRule(Rule{
		ID: "kueue-node-name", Effect: Rejects, Field: "*Template.spec.nodeName",
		Requirement: "a Pod that waits for Kueue's admission cannot have a nodeName",
		Example:     "nodeName: gpu-1",
		Fix:         "select the node with a nodeSelector for kubernetes.io/hostname",
	})
	ruleKueueMetadata = newRule(Rule{
		ID: "kueue-metadata", Effect: Rejects, Field: "*Template.metadata, spec.labels, spec.podAnnotations",
		Requirement: "Gangway sets the queue, priority class and Pod group of a model that has Kueue's queue label",
		Example:     kueue.LabelGroup + " in a Pod template",
		Fix:         "remove it from the Pod template",
	})
)

// queuedModel is the view of a ModelServing or VLLMService that the Kueue rules need.
type queuedModel struct {
	metav1.Object
	schedulerName string
	// validatePods checks the model's Pod settings against the Kueue rules.
	validatePods func() field.ErrorList
	normalize    pathNormalizer
	// podQueue is the Kueue queue named in a VLLMService's spec.labels. That label goes directly on the Pods, so it
	// works without Gangway's Kueue integration.
	podQueue string
}

func queuedModelServing(ms *workloadv1alpha1.ModelServing) *queuedModel {
	return &queuedModel{
		Object: ms, schedulerName: ms.Spec.SchedulerName, normalize: modelServingPath(ms),
		validatePods: func() field.ErrorList { return validateQueuedRoles(ms) },
	}
}

func queuedVLLMService(v *aiinfrav1alpha1.VLLMService) *queuedModel {
	return &queuedModel{
		Object: v, schedulerName: v.Spec.SchedulerName, normalize: samePath, podQueue: v.Spec.Labels[kueue.LabelQueue],
		validatePods: func() field.ErrorList {
			spec := field.NewPath("spec")
			return append(reservedKueueLabels(v, v.Spec.Labels, spec.Child("labels")), reservedKueueAnnotations(v.Spec.PodAnnotations, spec.Child("podAnnotations"))...)
		},
	}
}

func (m *queuedModel) isBesideVolcano() bool {
	return kueue.QueueOf(m) != "" && m.schedulerName == names.SchedulerVolcano
}

// validateKueue checks a model against the Kueue rules. It returns the errors that the request introduces, and turns
// errors that the old version already had into warnings. old is nil for a new model.
func validateKueue(m, old *queuedModel, s ClusterState) (field.ErrorList, []Warning) {
	switch {
	case s.Kueue == nil || !s.Kueue.Enabled:
		return nil, nil
	case m.isBesideVolcano() && (old == nil || !old.isBesideVolcano()):
		return field.ErrorList{ruleKueueVolcano.invalid(field.NewPath("spec", "schedulerName"), m.schedulerName, "%s", leaveVolcano(m))}, nil
	case old == nil:
		return validateQueued(m), nil
	default:
		return ratchet(validateQueued(m), validateQueued(old), m.normalize, old.normalize)
	}
}

// kueueUpdate checks an update against the Kueue rules. It does not repeat the warnings from kueueWarnings if neither
// the spec nor Kueue's labels change.
func kueueUpdate(m, old *queuedModel, isSameSpec bool, s ClusterState) (field.ErrorList, []Warning) {
	errs, warnings := validateKueue(m, old, s)
	if isSameSpec && kueue.ChangedLabel(m, old) == "" {
		return errs, warnings
	}
	return errs, append(warnings, kueueWarnings(m, old, s)...)
}

func leaveVolcano(m *queuedModel) string {
	fix := "set schedulerName to default-scheduler, or remove the label " + kueue.LabelQueue
	if _, isDefault := m.Object.(*workloadv1alpha1.ModelServing); isDefault {
		return "volcano is the default if the field is omitted, so " + fix
	}
	return fix
}

func validateQueued(m *queuedModel) (errs field.ErrorList) {
	if _, hasLabel := m.GetLabels()[kueue.LabelQueue]; !hasLabel || m.isBesideVolcano() {
		return nil
	}
	for _, label := range []struct{ key, kind string }{{kueue.LabelQueue, "LocalQueue"}, {kueue.LabelPriorityClass, "WorkloadPriorityClass"}} {
		if name, isSet := m.GetLabels()[label.key]; isSet && len(validation.IsDNS1123Subdomain(name)) > 0 {
			errs = append(errs, ruleKueueName.invalid(labelPath(label.key), name, "use the name of an existing %s, or remove the label", label.kind))
		}
	}
	return append(errs, m.validatePods()...)
}

func labelPath(key string) *field.Path { return field.NewPath("metadata", "labels").Key(key) }

func validateQueuedRoles(ms *workloadv1alpha1.ModelServing) (errs field.ErrorList) {
	roles := field.NewPath("spec", "template", "roles")
	if count := kueue.CountPodSets(engineplugin.Expand(ms)); count > kueue.MaxPodSets {
		errs = append(errs, ruleKueuePodSets.invalid(roles, count, "use fewer roles, or make some optional by setting them to 0 in gangPolicy.minRoleReplicas"))
	}
	for i := range limited(len(ms.Spec.Template.Roles), &errs) {
		role := &ms.Spec.Template.Roles[i]
		errs = append(errs, validateQueuedTemplate(ms, &role.EntryTemplate, roles.Index(i).Child("entryTemplate"))...)
		if role.WorkerReplicas > 0 && role.WorkerTemplate != nil {
			errs = append(errs, validateQueuedTemplate(ms, role.WorkerTemplate, roles.Index(i).Child("workerTemplate"))...)
		}
	}
	return errs
}

func validateQueuedTemplate(ms *workloadv1alpha1.ModelServing, t *workloadv1alpha1.PodTemplateSpec, path *field.Path) (errs field.ErrorList) {
	if t.Spec.NodeName != "" {
		errs = append(errs, ruleKueueNodeName.invalid(path.Child("spec", "nodeName"), t.Spec.NodeName, "%s", ruleKueueNodeName.Fix))
	}
	if t.Metadata != nil {
		errs = append(errs, reservedKueueLabels(ms, t.Metadata.Labels, path.Child("metadata", "labels"))...)
		errs = append(errs, reservedKueueAnnotations(t.Metadata.Annotations, path.Child("metadata", "annotations"))...)
	}
	return errs
}

// reservedKueueLabels rejects the Kueue labels that Gangway sets itself in a Pod template. It accepts a copy of the
// model's own queue and priority class, because tools often repeat labels in Pod templates.
func reservedKueueLabels(model metav1.Object, labels map[string]string, path *field.Path) (errs field.ErrorList) {
	for _, key := range kueue.ReservedLabels {
		switch value, isSet := labels[key]; {
		case !isSet:
		case key != kueue.LabelQueue && key != kueue.LabelPriorityClass:
			errs = append(errs, ruleKueueMetadata.invalid(path.Key(key), value, "remove it"))
		case value != model.GetLabels()[key]:
			errs = append(errs, ruleKueueMetadata.invalid(path.Key(key), value, "remove it, and set the label in the model's metadata.labels instead"))
		}
	}
	return errs
}

func reservedKueueAnnotations(annotations map[string]string, path *field.Path) (errs field.ErrorList) {
	for _, key := range kueue.ReservedAnnotations {
		if value, isSet := annotations[key]; isSet {
			errs = append(errs, ruleKueueMetadata.invalid(path.Key(key), value, "remove it"))
		}
	}
	return errs
}
