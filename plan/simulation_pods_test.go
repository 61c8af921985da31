package plan_test

import (
	"slices"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	"github.com/gangway-serving/gangway/internal/pod/nodestate"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

func (sim *simulation) podStep(f []string) {
	if f[0] == "occupy" {
		if sim.stores[pods].objects[f[1]] == nil {
			sim.createObject(&corev1.Pod{Name: f[1]})
		}
		return
	}
	pod := sim.pod(f[1])
	if pod == nil {
		return
	}
	if f[0] == "free" {
		if !controlledBy(pod, sim.modelServing().UID) {
			sim.stores[pods].remove(pod.Name)
		}
		return
	}
	if !controlledBy(pod, sim.modelServing().UID) {
		return
	}
	if f[0] == "cost" {
		updateObject(sim, pod, func(p *corev1.Pod) { metav1.SetMetaDataAnnotation(&p.ObjectMeta, corev1.PodDeletionCost, f[2]) })
		return
	}
	if f[0] == "evict" {
		sim.admitEviction(pod)
		return
	}
	if f[0] == "sicken" {
		sim.sickPods[pod.UID], f[0] = true, "unready"
	}
	if f[0] == "label" {
		sim.editLabel(pod, f[2], f[3])
		return
	}
	if f[0] == "annotate" {
		updateObject(sim, pod, func(p *corev1.Pod) { metav1.SetMetaDataAnnotation(&p.ObjectMeta, f[2], f[3]) })
		return
	}
	sim.changePod(f[0], pod)
}

// changePod applies one lifecycle event to a Pod on behalf of the scheduler, the kubelet or another client. verb is the
// name of the script step, such as "ready" or "delete".
func (sim *simulation) changePod(verb string, pod *corev1.Pod) {
	terminating, failed := pod.DeletionTimestamp != nil, pod.Status.Phase == corev1.PodFailed
	running := pod.Status.Phase == corev1.PodRunning
	change := func(f func(*gangwaytesting.PodWrapper)) { sim.changeStatus(pod, f) }
	t := func() time.Time { return sim.timestamp().Time }
	if verb != "start" && verb != "ready" && verb != "terminated" {
		sim.markFailed(pod)
	}
	if starts := verb == "ready" || verb == "restart" || verb == "crashloop"; starts && (runsOtherImage(pod) || hasBrokenImage(pod)) {
		if runsOtherImage(pod) && !terminating && sim.reachable(pod) {
			sim.restartWithNewImage(pod)
		}
		return
	}
	switch verb {
	case "start":
		switch {
		case pod.Spec.NodeName != "" || isGated(pod):
		case sim.gpus > 0:
			sim.schedule(groupOf(pod))
		case sim.isGangComplete(pod):
			sim.bind(pod)
		}
	case "ready":
		if running && !terminating && !isReady(pod) && sim.reachable(pod) && !sim.sickPods[pod.UID] {
			change(func(p *gangwaytesting.PodWrapper) { p.Ready(t()) })
			sim.hasBeenReady[pod.UID] = true
		}
	case "unready":
		if running && !terminating && isReady(pod) {
			// If the Pod has restarted before, the planner cannot distinguish this probe failure from a recent restart.
			sim.recordFailure(pod, slices.ContainsFunc(pod.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool { return c.RestartCount > 0 }))
			change(func(p *gangwaytesting.PodWrapper) { p.NotReady(t()) })
			sim.probeFailures[pod.UID] = t()
		}
	case "restart":
		if running && !terminating {
			sim.recordFailure(pod, sim.hasBeenReady[pod.UID])
			change(func(p *gangwaytesting.PodWrapper) { p.Restarted(t()) })
		}
	case "crashloop":
		if running && !terminating {
			sim.recordFailure(pod, sim.hasBeenReady[pod.UID])
			change(func(p *gangwaytesting.PodWrapper) {
				p.Restarted(t())
				p.Waiting("CrashLoopBackOff", "back-off 5m0s restarting failed container")
			})
		}
	case "fail":
		if !terminating && !failed && pod.Spec.NodeName != "" {
			sim.recordFailure(pod, true)
			change(func(p *gangwaytesting.PodWrapper) { p.Failed(t(), "Evicted", "The node was low on resource: memory.") })
		}
	case "hang":
		sim.hungPods[pod.UID] = true
	case "unhang":
		delete(sim.hungPods, pod.UID)
	case "terminated":
		if terminating && !sim.hungPods[pod.UID] && sim.reachable(pod) {
			sim.stores[pods].remove(pod.Name)
		}
	case "delete":
		sim.recordFailure(pod, true)
		sim.delete(pods, pod, false)
	default:
		panic("no such step: " + verb)
	}
}

// changeStatus applies change to a Pod, and advances the clock by one second.
func (sim *simulation) changeStatus(pod *corev1.Pod, change func(*gangwaytesting.PodWrapper)) {
	sim.now = sim.now.Add(time.Second)
	updateObject(sim, pod, func(p *corev1.Pod) {
		wrapped := &gangwaytesting.PodWrapper{Pod: *p}
		change(wrapped)
		*p = wrapped.Pod
	})
}

// isGangComplete reports whether a gang has enough Pods for Volcano to schedule it.
func (sim *simulation) isGangComplete(pod *corev1.Pod) bool {
	group := originalLabel(pod, names.LabelGroup)
	pg, ok := sim.stores[podGroups].objects[group].(*schedulingv1beta1.PodGroup)
	if !ok || !sim.gangWanted() {
		return true
	}
	n := int32(0)
	for _, p := range sim.ownedPods() {
		if originalLabel(p, names.LabelGroup) == group && p.DeletionTimestamp == nil {
			n++
		}
	}
	return n >= pg.Spec.MinMember
}

// selectNode returns the node for the named Pod. A Pod always gets the same node, as long as that node exists, is
// untainted and is schedulable. If no node qualifies, selectNode returns "node-none".
func (sim *simulation) selectNode(pod string) string {
	for i := range nodeCount {
		name := "node-" + strconv.Itoa((len(pod)+int(pod[len(pod)-1])+int(pod[2])+i)%nodeCount)
		if sim.nodes[name] != nil && len(sim.nodes[name].Spec.Taints) == 0 && !sim.nodes[name].Spec.Unschedulable {
			return name
		}
	}
	return "node-none"
}

func (sim *simulation) reachable(pod *corev1.Pod) bool {
	n := sim.nodes[pod.Spec.NodeName]
	return pod.Spec.NodeName == "node-none" || (n != nil && !nodestate.IsUnreachable(n))
}
