package report

import (
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/status"
)

// AddStuckPods sets or removes the PodsStuck condition, which lists Pods that are stuck terminating. No group's status
// shows these Pods, and the model can be Ready while they still occupy GPUs.
func AddStuckPods(o *arbiter.Outcome, out *status.Output) {
	const t, most = workloadv1alpha1.ConditionPodsStuck, 5
	pods := o.Stuck.Pods
	if len(pods) == 0 {
		meta.RemoveStatusCondition(&out.Status.Conditions, t)
		return
	}
	var causes []string
	for _, p := range pods {
		causes = append(causes, fmt.Sprintf("Pod %q is stuck in Terminating: the kubelet of node %q has not stopped it", p.Name, p.Spec.NodeName))
	}
	causes = words.Limit(causes, most, words.Plural(len(causes)-most, "%d more Pod is stuck", "%d more Pods are stuck"))
	c := metav1.Condition{
		Type: t, Status: metav1.ConditionTrue, Reason: workloadv1alpha1.ReasonPodTerminating,
		Message:            status.TruncateMessage(strings.Join(causes, "; ") + "; their replacements use different names"),
		ObservedGeneration: o.Generation, LastTransitionTime: metav1.NewTime(o.Clock.Now.Truncate(time.Second)),
	}
	// The messages are compared only to avoid emitting the same Event twice.
	if old := meta.FindStatusCondition(o.Status.Conditions, t); old == nil || old.Message != c.Message {
		out.Events = append(out.Events, action.Event{Type: corev1.EventTypeWarning, Reason: t, Message: c.Message})
	}
	meta.SetStatusCondition(&out.Status.Conditions, c)
}
