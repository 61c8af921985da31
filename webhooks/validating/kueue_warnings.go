package validating

import (
	"slices"
	"strings"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/plan/names"
)

const fieldQueueLabel = "metadata.labels[" + kueue.LabelQueue + "]"

var (
	warnKueueDisabled = newRule(Rule{
		ID: "kueue-disabled", Effect: Warns, Field: fieldQueueLabel,
		Requirement: kueue.WarningDisabled,
		Example:     "the label without the chart value kueue.enabled",
		Fix:         "set the chart value kueue.enabled to true, or remove the label",
	})
	warnKueueNotInstalled = newRule(Rule{
		ID: "kueue-not-installed", Effect: Warns, Field: fieldQueueLabel,
		Requirement: kueue.WarningNotInstalled,
		Example:     "the label on a cluster without Kueue",
		Fix:         "install Kueue 0.18 or later, or remove the label",
	})
	warnKueueDown = newRule(Rule{
		ID: "kueue-down", Effect: Warns, Field: fieldQueueLabel,
		Requirement: "Kueue's Pod webhook is not responding, so new Pods cannot be created",
		Example:     "Kueue's controller manager is not running",
		Fix:         "check that Kueue is running; Gangway retries until the Pods are created",
	})
	warnKueueQueue = newRule(Rule{
		ID: "kueue-queue-not-found", Effect: Warns, Field: fieldQueueLabel,
		Requirement: "the LocalQueue does not exist, so Kueue does not admit new Pods",
		Example:     kueue.LabelQueue + ": team-a before that LocalQueue is created",
		Fix:         "create the LocalQueue, or specify another one",
	})
	warnKueuePriorityClass = newRule(Rule{
		ID: "kueue-priority-class-not-found", Effect: Warns, Field: "metadata.labels[" + kueue.LabelPriorityClass + "]",
		Requirement: "the WorkloadPriorityClass does not exist, so Kueue does not admit new Pods",
		Example:     kueue.LabelPriorityClass + ": high before that class is created",
		Fix:         "create the WorkloadPriorityClass, or specify another one",
	})
	warnKueueVolcano = newRule(Rule{
		ID: "kueue-ignored", Effect: Warns, Field: fieldQueueLabel,
		Requirement: "Kueue does not admit a model that Volcano schedules, so the model runs outside its quota",
		Example:     "a model that had the label and schedulerName: volcano before Kueue was enabled",
		Fix:         "set schedulerName to default-scheduler, or remove the label",
	})
	warnKueueRunning = newRule(Rule{
		ID: "kueue-running-replicas", Effect: Warns, Field: "metadata.labels[" + kueue.Prefix + "{queue-name,priority-class}]",
		Requirement: "running replicas keep their present queue and priority until they are replaced, and must then queue again, even after a crash",
		Example:     "adding, changing or removing the label on an existing model",
		Fix:         "to replace them now, run kubectl gangway restart",
	})
)

// usesKueue reports whether Kueue admits a ModelServing's Pods. If it is unknown whether the Kueue integration is
// enabled, usesKueue assumes that it is.
func usesKueue(ms *workloadv1alpha1.ModelServing, s ClusterState) bool {
	return kueue.Scheduler{Enabled: s.Kueue == nil || s.Kueue.Enabled}.FormsGangs(ms, ms.Spec.SchedulerName)
}

// kueueWarnings returns the Kueue warnings for a new model, or for an update that changes the spec or Kueue's labels.
// old is nil for a new model.
func kueueWarnings(m, old *queuedModel, s ClusterState) (warnings []Warning) {
	queue, path := kueue.QueueOf(m), labelPath(kueue.LabelQueue)
	// If s.Kueue is nil, it is unknown whether the integration is enabled, so assume that the queue label takes effect.
	if isSubmitted := queue != "" && (s.Kueue == nil || s.Kueue.Enabled); (isSubmitted || m.podQueue != "") && m.schedulerName != names.SchedulerVolcano {
		warnings = quotaWarnings(m, old, s)
	}
	switch k := s.Kueue; {
	case k == nil:
		return warnings
	case queue == "":
	case !k.Enabled && m.podQueue != queue:
		warnings = append(warnings, warnKueueDisabled.warn(path, "%s", warnKueueDisabled.Fix))
	case !k.Enabled:
	case m.isBesideVolcano() && old != nil && old.isBesideVolcano():
		warnings = append(warnings, warnKueueVolcano.warn(path, "%s", leaveVolcano(m)))
	case k.IsMissing:
		warnings = append(warnings, warnKueueNotInstalled.warn(path, "%s", warnKueueNotInstalled.Fix))
	default:
		warnings = append(missingKueueObjects(m, s), warnings...)
	}
	if s.Kueue.Enabled && old != nil && !m.isBesideVolcano() && (queue != "" || kueue.QueueOf(old) != "" && !old.isBesideVolcano()) {
		if key := kueue.ChangedLabel(m, old); key != "" && !switchesFromOrToVolcano(m, old) {
			warnings = append(warnings, warnKueueRunning.warn(labelPath(key), "%s", replaceRunningReplicas(m, old)))
		}
	}
	return warnings
}

// switchesFromOrToVolcano reports whether a ModelServing moves from or to Volcano. That change already starts a rollout, so a restart
// would only replace the replicas a second time.
func switchesFromOrToVolcano(m, old *queuedModel) bool {
	_, isModelServing := m.Object.(*workloadv1alpha1.ModelServing)
	return isModelServing && (m.schedulerName == names.SchedulerVolcano) != (old.schedulerName == names.SchedulerVolcano)
}

// replaceRunningReplicas returns advice on how to apply changed Kueue labels to the running replicas.
func replaceRunningReplicas(m, old *queuedModel) string {
	text := "to replace them now, run " + kueue.RestartCommand(m.Object)
	_, isVLLMService := m.Object.(*aiinfrav1alpha1.VLLMService)
	switch queue, class := kueue.QueueOf(m), m.GetLabels()[kueue.LabelPriorityClass]; {
	case queue == "":
	case isVLLMService && queue != kueue.QueueOf(old):
		text += "; if the namespace has a LocalQueue named " + kueue.DefaultQueue + ", scale the model to 0 and back instead"
	case kueue.QueueOf(old) != "" && class != old.GetLabels()[kueue.LabelPriorityClass]:
		text += "; if the queue is full, a new replica with a higher priority can preempt an old one, regardless of maxUnavailable"
	}
	return text
}

func missingKueueObjects(m *queuedModel, s ClusterState) (warnings []Warning) {
	path := labelPath(kueue.LabelQueue)
	if s.Kueue.LacksQueue {
		warnings = append(warnings, warnKueueQueue.warn(path, "create LocalQueue %q in namespace %q, or choose one from kubectl get localqueues -n %[2]s",
			kueue.QueueOf(m), m.GetNamespace()))
	}
	if s.Kueue.LacksPriorityClass {
		warnings = append(warnings, warnKueuePriorityClass.warn(labelPath(kueue.LabelPriorityClass),
			"create WorkloadPriorityClass %q, or choose one from kubectl get workloadpriorityclasses", m.GetLabels()[kueue.LabelPriorityClass]))
	}
	// Warn if the API server could not reach one of Kueue's Pod webhooks, which are named mpod.kb.io and vpod.kb.io. A
	// webhook that responds and denies the Pod does not match, because a denial is reported in r.Rejection.
	if slices.ContainsFunc(s.PodTemplates, func(r PodTemplateResult) bool { return strings.Contains(r.NotChecked, `pod.kb.io": failed to call`) }) {
		warnings = append(warnings, warnKueueDown.warn(path, "%s", warnKueueDown.Fix))
	}
	return warnings
}
