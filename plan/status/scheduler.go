package status

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/plan/state"
)

func (r *report) schedulers() schedulers.Set {
	return schedulers.Of(gang.Support{Scheduler: r.Scheduler})
}

// scheduler returns the one that the spec names.
func (r *report) scheduler() gang.Scheduler {
	return r.schedulers().Named(r.ModelServing.Spec.SchedulerName)
}

// gangOf returns the main gang of a group with its scheduler; nil for none.
func (r *report) gangOf(g *Group) (gang.Object, gang.Scheduler) {
	main := r.schedulers().Main(g.Name, g.PodGroup)
	if main == nil {
		return nil, nil
	}
	return main, r.schedulers().Named(schedulers.APIOf(main).SchedulerName())
}

func (r *report) hasGang(g *Group) bool { return r.schedulers().Main(g.Name, g.PodGroup) != nil }

// whyNoGangs returns nil if the groups of the spec have gangs.
func (r *report) whyNoGangs() *gang.Refusal {
	installed := r.schedulers()
	installed.Scheduler = schedulers.Of(gang.Support{PodGroups: r.GangInstalled}).Scheduler
	return installed.Named(r.ModelServing.Spec.SchedulerName).WhyNoGangs(r.ModelServing)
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
func waitingPods(api gang.API, main gang.Object, g *Group) []*corev1.Pod {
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
		case counted[r.Role] < api.MinReplicas(main, r.Role, len(r.Pods)):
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
