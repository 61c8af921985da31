package vllm

import (
	"cmp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// A model's Kueue queue is part of its Pod template, so joining, changing or leaving a queue would replace all Pods. The template
// therefore keeps its queue until the Pods are replaced anyway: by an edit, a restart, or a scale-up from zero. It also changes its
// queue while all Pods are gated, because replacing those Pods costs nothing and their queue may never admit them.
//
// The rest of the planner sees the Deployment without Kueue's metadata (withoutQueue), and setQueue adds it to the result.

// withoutQueue replaces s.Deployment with a copy without Kueue's metadata, if it has any, and keeps the original in
// s.submitted.
func withoutQueue(s Snapshot) Snapshot {
	if !s.ownsDeployment() {
		return s
	}
	if isSubmitted(&s.Deployment.Spec.Template, s) {
		s.submitted, s.Deployment = s.Deployment, s.Deployment.DeepCopy()
		withdraw(&s.Deployment.Spec.Template, s)
	}
	return s
}

// isSubmitted reports whether a Pod template has Kueue's metadata. A gated template keeps its scheduling gate after
// Kueue is disabled, because disabling Kueue must not restart Pods.
func isSubmitted(t *corev1.PodTemplateSpec, s Snapshot) bool {
	return kueue.HasGate(&t.Spec) || s.Kueue.Enabled && kueue.IsRewritten(t)
}

func withdraw(t *corev1.PodTemplateSpec, s Snapshot) {
	kueue.Withdraw(t, &metav1.ObjectMeta{Labels: s.VLLMService.Spec.Labels, Annotations: s.VLLMService.Spec.PodAnnotations})
}

// storedDeployment returns the Deployment as it is stored in the cluster, including Kueue's metadata.
func (s Snapshot) storedDeployment() *appsv1.Deployment { return cmp.Or(s.submitted, s.Deployment) }

// wantedQueue returns the Kueue queue to which Gangway submits new templates, or "" if there is none.
func (s Snapshot) wantedQueue() string {
	if !s.Kueue.Enabled {
		return ""
	}
	queue, _ := kueue.SubmissionOf(s.VLLMService)
	return queue
}

func (s Snapshot) wantedPriorityClass() string {
	_, class := kueue.SubmissionOf(s.VLLMService)
	return class
}

// submit adds the wanted Kueue queue to a Deployment whose template does not have Kueue's metadata yet.
func submit(d *appsv1.Deployment, s Snapshot) {
	queue := s.wantedQueue()
	if queue == "" {
		return
	}
	kueue.Submit(&d.Spec.Template.ObjectMeta, &d.Spec.Template.Spec, queue, s.wantedPriorityClass())
	// In a namespace with a default queue, Kueue would move a Deployment without its own queue label to that queue. In
	// other namespaces, Gangway avoids the label, because Kueue never allows it to be removed.
	if s.Kueue.HasDefaultQueue || kueue.QueueOf(d) != "" {
		metav1.SetMetaDataLabel(&d.ObjectMeta, kueue.LabelQueue, queue)
	}
}

// setQueue adds Kueue's metadata to an updated Deployment, for either its present queue or the wanted queue.
func setQueue(updated *appsv1.Deployment, s Snapshot) {
	if own := kueue.QueueOf(s.Deployment); own != "" && s.wantedQueue() != "" {
		// The label may have come from spec.labels, and Kueue would reject its removal.
		metav1.SetMetaDataLabel(&updated.ObjectMeta, kueue.LabelQueue, own)
	}
	switch {
	case isQueueOutdated(s) && !isQueuePinned(s) && (replacesPods(updated, s) || areAllPodsGated(s)):
		submit(updated, s)
	case s.submitted != nil:
		kueue.Restore(&updated.Spec.Template, &s.submitted.Spec.Template)
		// Remove the scheduling gate from the Pod template even if the Deployment cannot leave its queue. Otherwise,
		// the gate would block its Pods forever once Kueue is uninstalled. While Kueue is installed, its webhook adds
		// the gate to each Pod.
		if s.wantedQueue() == "" && replacesPods(updated, s) {
			kueue.RemoveGate(&updated.Spec.Template.Spec)
		}
	}
}

// isQueueOutdated reports whether a new Deployment could be submitted to Kueue differently from the existing
// Deployment. It is always true for a model with a queue in a namespace that has a default queue.
func isQueueOutdated(s Snapshot) bool {
	template := &s.storedDeployment().Spec.Template
	if s.wantedQueue() == "" {
		return kueue.HasGate(&template.Spec)
	}
	return !kueue.IsSubmittedTo(template, s.wantedQueue(), s.wantedPriorityClass()) || s.Kueue.HasDefaultQueue
}

// isQueuePinned reports whether Kueue's webhook would reject the wanted queue. It allows the Deployment's own label to change only
// while no Pod is Ready, and never allows its removal.
func isQueuePinned(s Snapshot) bool {
	d := s.storedDeployment()
	own, wanted := kueue.QueueOf(d), s.wantedQueue()
	return kueue.IsRewritten(&d.Spec.Template) && own != "" && own != wanted && (wanted == "" || d.Status.ReadyReplicas > 0)
}

// replacesPods reports whether all Pods of the updated Deployment will be new, regardless of their queue.
func replacesPods(updated *appsv1.Deployment, s Snapshot) bool {
	scalesFromZero := ptr.Deref(s.Deployment.Spec.Replicas, 1) == 0 && *updated.Spec.Replicas > 0
	restart := updated.Spec.Template.Annotations[podmeta.AnnotationRestartedAt]
	isRestarting := slices.ContainsFunc(currentPods(s), func(pod *corev1.Pod) bool {
		return restart != "" && s.ownsPod(pod) && pod.Annotations[podmeta.AnnotationRestartedAt] != restart
	})
	return scalesFromZero || isRestarting || hasUnappliedEdit(updated, s)
}

// areAllPodsGated reports whether the Deployment has Pods and Kueue has admitted none of them.
func areAllPodsGated(s Snapshot) bool {
	pods := activePods(s)
	return len(pods) > 0 && !slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return !kueue.IsGated(pod) })
}

// hasUnappliedEdit reports whether the user has changed the Pod template, and the Deployment does not have that change
// yet. A difference between the templates is not enough, because an admission policy can make them differ permanently.
func hasUnappliedEdit(updated *appsv1.Deployment, s Snapshot) bool {
	return s.template.isEdited && !s.awaitsWeights() && !equality.Semantic.DeepEqual(updated.Spec.Template, s.Deployment.Spec.Template)
}
