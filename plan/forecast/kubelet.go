package forecast

import (
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/pod/nodestate"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/recovery"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/status"
)

// kubelet simulates the scheduler and the kubelets.
type kubelet struct {
	// initial maps names to the Pods that existed when the simulation began.
	initial map[string]*corev1.Pod
	// starting contains the names of the Pods that will start as soon as their gang has enough members.
	starting map[string]bool
	// terminating lists the names of the Pods that will disappear before the next plan.
	terminating []string
	failures    failures
}

func newKubelet(c *cluster) kubelet {
	k := kubelet{
		initial: make(map[string]*corev1.Pod, len(c.pods.list)), starting: map[string]bool{},
		failures: findFailures(c.pods.list, c.observed.Blockers),
	}
	deadline := time.Duration(ptr.Deref(c.modelServing.Spec.Template.ProgressDeadlineSeconds, 1800)) * time.Second
	for _, pod := range c.pods.list {
		k.initial[pod.Name] = pod
		p := state.Pod{Pod: pod, Ready: podstate.IsReady(pod)}
		if pod.DeletionTimestamp != nil {
			if _, stuck := recovery.Stuck(pod, c.observed.Nodes); !stuck && c.now.Before(pod.DeletionTimestamp.Add(facts.StopTime)) {
				k.terminating = append(k.terminating, pod.Name)
			}
			continue
		}
		if isRestarting(c.modelServing, pod, c.observed.Blockers) {
			k.starting[pod.Name] = true
		}
		if p.HasBeenReady() || !c.now.Before(pod.CreationTimestamp.Add(deadline)) {
			continue
		}
		if _, _, transient := status.DiagnosePods(c.observed.Blockers, pod); transient {
			k.starting[pod.Name] = true
		}
	}
	return k
}

// advancePods removes the terminating Pods, and starts the pending Pods whose gangs have enough members. It reports
// whether any Pod changed.
func (c *cluster) advancePods() bool {
	changed := len(c.kubelet.terminating) > 0
	for _, name := range c.kubelet.terminating {
		c.pods.remove(name)
	}
	c.kubelet.terminating = nil
	if len(c.kubelet.starting) == 0 {
		return changed
	}
	members := map[gang.Object]int{}
	for _, p := range c.pods.list {
		if p.DeletionTimestamp == nil {
			members[c.gangOf(p)]++
		}
	}
	refused := c.observed.Schedulers.ForSpec(c.modelServing).Refusal() != nil
	for name := range c.kubelet.starting {
		pod, ok := c.pods.get(name)
		if !ok {
			delete(c.kubelet.starting, name)
			continue
		}
		if refused && schedulers.AwaitsQuota(pod) {
			continue // The Pod's gang does not exist, because the scheduler that would create it is missing.
		}
		if pg := c.gangOf(pod); pg != nil {
			lacksMembers := members[pg] < schedulers.StateOf(pg).MinMembers
			getsNoNode := refused && pod.Spec.NodeName == ""
			if lacksMembers || getsNoNode {
				continue
			}
		}
		delete(c.kubelet.starting, name)
		c.pods.put(c.start(pod))
		changed = true
	}
	return changed
}

// gangOf returns the gang that a Pod belongs to, or nil if there is none.
func (c *cluster) gangOf(pod *corev1.Pod) gang.Object {
	for _, api := range schedulers.APIs {
		if pg, ok := c.gangs[api].get(api.GangOf(pod)); ok {
			return pg
		}
	}
	return nil
}

// undisruptedNode returns a node name for new Pods. It skips the names of real nodes that are being terminated or are
// lost, because Pods on those nodes would get replacement replicas.
func (c *cluster) undisruptedNode() string {
	for i := 0; ; i++ {
		name := "node-" + strconv.Itoa(i)
		if node := c.observed.Nodes[name]; node == nil || !nodestate.IsDisrupted(node) {
			return name
		}
	}
}

// start returns a copy of pod in its state after startup. The copy is Ready, unless it is predicted to fail like
// existing Pods with the same image or template.
func (c *cluster) start(pod *corev1.Pod) *corev1.Pod {
	started := *pod
	if started.Spec.NodeName == "" {
		started.Spec.NodeName = c.undisruptedNode()
	}
	at := c.timestamp()
	condition := func(t corev1.PodConditionType, status corev1.ConditionStatus, since metav1.Time) corev1.PodCondition {
		return corev1.PodCondition{Type: t, Status: status, LastTransitionTime: since}
	}
	if failed, ok := c.kubelet.failures.of(pod); ok {
		started.Status = failed
		started.Status.Phase = corev1.PodPending
		started.Status.Conditions = []corev1.PodCondition{
			condition(corev1.PodScheduled, corev1.ConditionTrue, at),
			condition(corev1.PodInitialized, corev1.ConditionTrue, at),
			condition(corev1.PodReady, corev1.ConditionFalse, at),
		}
		return &started
	}
	// Ready must change later than Initialized, because that is how the planner recognizes a Pod that has been Ready.
	ready := metav1.NewTime(at.Add(time.Second))
	containers := make([]corev1.ContainerStatus, len(pod.Spec.Containers))
	for i := range containers {
		containers[i] = corev1.ContainerStatus{
			Name: pod.Spec.Containers[i].Name, Image: pod.Spec.Containers[i].Image, Ready: true, RestartCount: restartCount(pod, pod.Spec.Containers[i].Name),
			State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: at}},
		}
	}
	started.Status = corev1.PodStatus{Phase: corev1.PodRunning, StartTime: &at, ContainerStatuses: containers, Conditions: []corev1.PodCondition{
		condition(corev1.PodScheduled, corev1.ConditionTrue, at),
		condition(corev1.PodInitialized, corev1.ConditionTrue, at),
		condition(corev1.ContainersReady, corev1.ConditionTrue, ready),
		condition(corev1.PodReady, corev1.ConditionTrue, ready),
	}}
	return &started
}
