package serve

import (
	"maps"
	"strings"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// keepEarlierChoices lets a command that has created a model with an earlier release still find it unchanged. Without --overwrite,
// such a model keeps what serve now chooses differently, and a note says so. kubectl's record tells which release has written it.
func (r *runner) keepEarlierChoices(d *decision, before, after *workloadv1alpha1.ModelServing) {
	record := before.Annotations[corev1.LastAppliedConfigAnnotation]
	if r.overwrite || record == "" || strings.Contains(record, `"leaveFailingNodes"`) || len(before.Spec.Template.Roles) != 1 {
		return
	}
	earlier, pod := &before.Spec.Template.Roles[0].EntryTemplate.Spec, &after.Spec.Template.Roles[0].EntryTemplate.Spec
	after.Spec.MinReadySeconds, after.Spec.Template.LeaveFailingNodes = before.Spec.MinReadySeconds, before.Spec.Template.LeaveFailingNodes
	if !strings.Contains(record, `"recoveryPolicy"`) { // Gangway 0.5.0 also selected nodes by fewer labels.
		after.Spec.RecoveryPolicy, pod.Affinity, pod.NodeSelector = before.Spec.RecoveryPolicy, earlier.Affinity, map[string]string{}
		maps.Copy(pod.NodeSelector, earlier.NodeSelector)
		maps.Copy(pod.NodeSelector, r.wish.Hardware.NodeSelector)
	}
	d.Notes = append(d.Notes, "the model keeps the settings that an earlier serve has chosen, such as its recovery; --overwrite chooses them again")
}
