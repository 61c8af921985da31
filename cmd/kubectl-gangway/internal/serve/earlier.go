package serve

import (
	"maps"
	"strings"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// keepEarlierChoices lets a command that has created a model with Gangway 0.5.0 still find it unchanged. That serve wrote no
// recoveryPolicy, and selected nodes by fewer labels. Without --overwrite, such a model keeps both, and a note says so.
func (r *runner) keepEarlierChoices(d *decision, before, after *workloadv1alpha1.ModelServing) {
	record := before.Annotations[corev1.LastAppliedConfigAnnotation]
	if r.overwrite || record == "" || strings.Contains(record, `"recoveryPolicy"`) || len(before.Spec.Template.Roles) != 1 {
		return
	}
	earlier, pod := &before.Spec.Template.Roles[0].EntryTemplate.Spec, &after.Spec.Template.Roles[0].EntryTemplate.Spec
	after.Spec.RecoveryPolicy, pod.Affinity, pod.NodeSelector = before.Spec.RecoveryPolicy, earlier.Affinity, map[string]string{}
	maps.Copy(pod.NodeSelector, earlier.NodeSelector)
	maps.Copy(pod.NodeSelector, r.wish.Hardware.NodeSelector)
	d.Notes = append(d.Notes, "the model keeps the nodes and the recovery that an earlier serve has chosen; --overwrite chooses them again")
}
