package validating

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/plan/names"
)

var (
	warnQueue = newRule(Rule{
		ID: "queue-not-open", Effect: Warns, Field: "metadata.annotations[" + names.AnnotationQueue + "]",
		Requirement: "the queue does not exist or is not open, so Pods are not scheduled and rollouts wait",
		Example:     names.AnnotationQueue + ": team-a before that Queue is created",
		Fix:         "create or open the queue, or specify another one",
	})
	warnSchedulerIgnores = newRule(Rule{
		ID: "scheduler-ignores", Effect: Warns, Field: "spec",
		Requirement: "the gang scheduler, as configured, ignores a field or cannot keep a role replica's Pods together",
		Example:     "networkTopology without the network-topology-aware plugin, or an entry Pod without requests",
		Fix:         "see the message",
	})
)

// schedulerWarnings warns about a Volcano queue that does not accept Pods, and about settings that the gang scheduler
// ignores. annotations is the path of the annotations that select the queue, and toField maps each ignored setting to
// its path in the model.
func schedulerWarnings(s ClusterState, annotations string, toField fieldMapper) []Warning {
	var warnings []Warning
	if s.QueueRefusal != nil {
		warnings = append(warnings, Warning{Rule: warnQueue.ID, Field: annotations + "[" + names.AnnotationQueue + "]", Message: s.QueueRefusal.Message})
	}
	for _, f := range s.SchedulerIgnores {
		warnings = append(warnings, Warning{Rule: warnSchedulerIgnores.ID, Field: toField("", f.Field), Message: f.Message})
	}
	return warnings
}

func modelServingSchedulerWarnings(s ClusterState) []Warning {
	return schedulerWarnings(s, "metadata.annotations", func(_, field string) string { return field })
}

var warnSchedulerSpelling = newRule(Rule{
	ID: "scheduler-spelling", Effect: Warns, Field: "spec.schedulerName",
	Requirement: "Pods stay Pending unless a scheduler has exactly this name",
	Example:     "schedulerName: Volcano",
	Fix:         "use the name that the message suggests",
})

// meantSchedulers maps common lowercase spellings of Volcano and the default scheduler to their actual scheduler names.
var meantSchedulers = map[string]string{
	names.SchedulerVolcano:      names.SchedulerVolcano,
	"volcano-scheduler":         names.SchedulerVolcano,
	corev1.DefaultSchedulerName: corev1.DefaultSchedulerName,
	"default":                   corev1.DefaultSchedulerName,
	"kube-scheduler":            corev1.DefaultSchedulerName,
}

func schedulerNameWarnings(name string, spec *field.Path) []Warning {
	meant, known := meantSchedulers[strings.ToLower(strings.TrimSpace(name))]
	if !known || meant == name {
		return nil
	}
	return []Warning{warnSchedulerSpelling.warn(spec.Child("schedulerName"), "replace %q with %q", clip(name), meant)}
}

var warnVGPUScheduler = newRule(Rule{
	ID: "vgpu-scheduler", Effect: Warns, Field: "spec.schedulerName",
	Requirement: "a Pod that requests volcano.sh/vgpu-* resources cannot start unless Volcano schedules it",
	Example:     "volcano.sh/vgpu-number: 1 in a VLLMService without a schedulerName",
	Fix:         "set schedulerName to volcano, or request whole GPUs",
})

// vgpuWarnings warns if a Pod requests vGPUs but does not use Volcano's scheduler. Volcano's device plugin only prepares the GPU that
// the scheduler has recorded in the Pod's annotations.
func vgpuWarnings(model metav1.Object, state ClusterState, servers ...server) []Warning {
	for _, s := range servers {
		// Volcano can run under a similar name, and schedulerNameWarnings reports misspellings.
		if !volcano.RequestsVGPUs(s.pod) || strings.Contains(strings.ToLower(s.pod.SchedulerName), names.SchedulerVolcano) {
			continue
		}
		fix := warnVGPUScheduler.Fix
		switch {
		case kueue.QueueOf(model) != "" && (state.Kueue == nil || state.Kueue.Enabled):
			fix = "remove the label " + kueue.LabelQueue + " and " + fix // A model in a Kueue queue cannot use Volcano.
		case state.Volcano == Absent:
			fix = "install Volcano and " + fix
		}
		return []Warning{warnVGPUScheduler.warn(field.NewPath("spec", "schedulerName"), "%s", fix)}
	}
	return nil
}
