package status

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/scheduler"
	volcanoscheduler "github.com/gangway-serving/gangway/internal/scheduler/volcano"
	"github.com/gangway-serving/gangway/plan/state"
)

func (r *report) scheduler() scheduler.Scheduler {
	return volcanoscheduler.Of(state.GangSupport{Scheduler: r.Scheduler})
}

// queueRefuses reports a group that needs nodes while its queue takes no Pods.
func (r *report) queueRefuses(g *Group) *problem {
	refusal := r.scheduler().Refusal()
	if refusal == nil {
		return nil
	}
	if scheduled, _ := r.gangScheduled(g); scheduled >= g.ActivePods && isComplete(g) {
		return nil
	}
	return &problem{reason: refusal.Reason, message: refusal.Message}
}

// schedulingSupported sets or removes the condition SchedulingSupported.
func (r *report) schedulingSupported() {
	const t = workloadv1alpha1.ConditionSchedulingSupported
	var ignored []string
	for _, f := range r.scheduler().Ignored(r.ModelServing) {
		if f.Certain {
			ignored = append(ignored, f.String())
		}
	}
	if len(ignored) == 0 {
		meta.RemoveStatusCondition(&r.st.Conditions, t)
		return
	}
	r.set(condition(t, false, workloadv1alpha1.ReasonFeatureIgnored, strings.Join(ignored, ". ")))
}

// waitingPods returns the Pods without which a gang does not reach its minimum or, if it has, those of the first role
// replica that waits for nodes.
func waitingPods(api scheduler.API, g *Group) []*corev1.Pod {
	var required, first []*corev1.Pod
	counted := map[string]int{}
	for _, r := range g.Replicas {
		if r.Complete && len(withoutNode(r)) == 0 {
			counted[r.Role]++
		}
	}
	for _, r := range g.Replicas {
		switch pods := withoutNode(r); {
		case len(pods) == 0:
		case counted[r.Role] < api.MinReplicas(g.PodGroup, r.Role, len(r.Pods)):
			counted[r.Role]++
			required = append(required, pods...)
		case first == nil:
			first = pods
		}
	}
	if required == nil {
		return first
	}
	return required
}

func withoutNode(r *state.Replica) (pods []*corev1.Pod) {
	for _, p := range r.Pods {
		if p.Spec.NodeName == "" && !p.IsTerminating() {
			pods = append(pods, p.Pod)
		}
	}
	return pods
}

func withObstacles(message string, obstacles []string) string {
	return strings.Join(append([]string{message}, obstacles...), "; ")
}
