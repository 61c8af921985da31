package life_test

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
	"k8s.io/utils/ptr"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// This file simulates machines that fail, and the Kubernetes controllers for nodes, taints and orphaned Pods.

const (
	// nodeCount is the number of nodes in a life without a team. A team's script sets its own nodes.
	nodeCount = 5
	// A node that stops reporting is marked unreachable after monitorTime, and its Pods are deleted after a further
	// tolerationTime.
	monitorTime, tolerationTime = 50 * time.Second, 5 * time.Minute
	// orphanTime is how long Pods remain after their Node is deleted.
	orphanTime               = time.Minute
	noticeTime, shutdownTime = 2 * time.Minute, 30 * time.Second
)

// noticeTaints holds the taint with which each tool announces that a node will be terminated.
var noticeTaints = map[string]string{
	"karpenter": "karpenter.sh/disrupted", "aws": "aws-node-termination-handler/spot-itn", "gke": "cloud.google.com/impending-node-termination",
}

// machine is the true state of a node, whether or not Kubernetes knows about it. The zero value is a healthy machine.
type machine struct {
	hasBrokenGPU, isCordoned, isTainted bool
	// sparesServers is true if the broken GPU does not affect Ready entry Pods. Starting engines and worker Pods still
	// crash.
	sparesServers bool
	// isContested is true once something has waited for the surge, GPUs or quota that a replica on this tainted node
	// occupies.
	isContested bool
	// isOff is true if the machine has lost power. It is false for a machine that has only lost its connection to the
	// API server.
	isOff bool
	// Each of these times is zero until its event happens: a termination notice, the start of a shutdown, the kubelet's
	// last report, Kubernetes marking the node unreachable, and the deletion of the Node.
	noticedAt, shutdownAt, silentAt, unreachableAt, deletedAt time.Time
}

func (m *machine) isSilent() bool      { return !m.silentAt.IsZero() }
func (m *machine) isUnreachable() bool { return !m.unreachableAt.IsZero() }
func (m *machine) shutsDown() bool     { return !m.shutdownAt.IsZero() }

func (c *cluster) machine(node string) *machine {
	if c.machines[node] == nil {
		c.machines[node] = &machine{}
	}
	return c.machines[node]
}

func (c *cluster) machineOf(p *corev1.Pod) *machine { return c.machine(p.Spec.NodeName) }

func (c *cluster) countMachines(holds func(*machine) bool) (n int) {
	for _, m := range c.machines {
		if holds(m) {
			n++
		}
	}
	return n
}

func (c *cluster) hasNodeTroubles() bool {
	return c.countMachines(func(m *machine) bool { return *m != machine{} }) > 0
}

func (c *cluster) hasLostNetwork() bool {
	lost := c.countMachines(func(m *machine) bool { return m.isUnreachable() && m.deletedAt.IsZero() })
	return lost >= 3 && 2*lost > len(all[*corev1.Node](c.store))
}

// hasLasted reports whether at least d has passed since an event. It returns false if since is zero, which means that
// the event has not happened.
func (c *cluster) hasLasted(since time.Time, d time.Duration) bool {
	return !since.IsZero() && c.Since(since) >= d
}

func nodeName(i int) string { return fmt.Sprint("node-", i) }

func newNode(name string) *corev1.Node {
	allocatable := amount(gpu, 10000)
	for _, plenty := range []corev1.ResourceName{corev1.ResourcePods, corev1.ResourceCPU, corev1.ResourceMemory, corev1.ResourceEphemeralStorage} {
		allocatable[plenty] = resource.MustParse("100T")
	}
	return &corev1.Node{
		Name: name, Labels: map[string]string{corev1.LabelHostname: name},
		Status: corev1.NodeStatus{Allocatable: allocatable, Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}},
	}
}

func (c *cluster) addNodes() {
	for i := range nodeCount {
		c.put(newNode(nodeName(i)))
	}
}

func (c *cluster) changeNode(name string, change func(*corev1.Node)) {
	node := clone(named[*corev1.Node](c.store, name))
	change(node)
	c.put(node)
}

func (c *cluster) addTaint(name, key string, effect corev1.TaintEffect) {
	taint := corev1.Taint{Key: key, Effect: effect, TimeAdded: new(metav1.NewTime(c.now))}
	if !slices.ContainsFunc(named[*corev1.Node](c.store, name).Spec.Taints, func(t corev1.Taint) bool { return t.MatchTaint(&taint) }) {
		c.changeNode(name, func(node *corev1.Node) { node.Spec.Taints = append(node.Spec.Taints, taint) })
	}
}

func (c *cluster) setNotReady(name string, status corev1.ConditionStatus, reason, message string) {
	c.changeNode(name, func(node *corev1.Node) {
		node.Status.Conditions[0] = corev1.NodeCondition{Type: corev1.NodeReady, Status: status, Reason: reason, Message: message, LastTransitionTime: metav1.NewTime(c.now)}
	})
}

func (w *world) podsOn(node string) []*corev1.Pod {
	return only(w.pods(), func(p *corev1.Pod) bool { return p.Spec.NodeName == node })
}

// openNodes returns the nodes that the scheduler may use. The scheduler does not know about a broken GPU, or about a
// machine that has only just failed.
func (c *cluster) openNodes() []*corev1.Node {
	return slices.DeleteFunc(all[*corev1.Node](c.store), func(node *corev1.Node) bool { return node.Spec.Unschedulable || len(node.Spec.Taints) > 0 })
}

// chooseNode picks the node that best matches p's preferred node affinity. Among equally good nodes, it picks one with
// a broken GPU, because such a GPU is always free.
func (w *world) chooseNode(p *corev1.Pod) string {
	crowd := func(node *corev1.Node) int {
		switch {
		case w.machine(node.Name).hasBrokenGPU:
			return -1
		case w.spreads:
			return len(w.podsOn(node.Name))
		}
		return 0
	}
	return slices.MinFunc(w.openNodes(), func(a, b *corev1.Node) int {
		return cmp.Or(cmp.Compare(preference(p, b), preference(p, a)), crowd(a)-crowd(b))
	}).Name
}

func preference(p *corev1.Pod, node *corev1.Node) int64 {
	affinity := ptr.Deref(ptr.Deref(p.Spec.Affinity, corev1.Affinity{}).NodeAffinity, corev1.NodeAffinity{})
	return must(nodeaffinity.NewPreferredSchedulingTerms(affinity.PreferredDuringSchedulingIgnoredDuringExecution)).Score(node)
}

// runNodes advances all node failures by one round, including Kubernetes' reactions to them.
func (w *world) runNodes() {
	if !w.hasNodeTroubles() {
		return
	}
	for _, node := range slices.Sorted(maps.Keys(w.machines)) {
		w.runMachine(node)
	}
	// Kubernetes stops its evictions when most nodes of a small cluster are unreachable.
	for _, node := range all[*corev1.Node](w.store) {
		if w.machine(node.Name).isUnreachable() && !w.hasLostNetwork() {
			w.addTaint(node.Name, corev1.TaintNodeUnreachable, corev1.TaintEffectNoExecute)
		}
		w.endTolerations(node)
	}
	w.reportDeployment()
}

func (w *world) runMachine(node string) {
	switch m := w.machine(node); {
	case w.hasLasted(m.deletedAt, orphanTime):
		for _, p := range w.podsOn(node) {
			w.noteFailure([]*corev1.Pod{p})
			w.remove(p)
		}
	case m.isUnreachable():
		if !m.noticedAt.IsZero() && m.deletedAt.IsZero() {
			m.deletedAt = w.now
			w.remove(newNode(node))
		}
	case w.hasLasted(m.silentAt, monitorTime):
		w.markUnreachable(node)
	case m.isSilent():
	case w.hasLasted(m.shutdownAt, shutdownTime):
		w.endPodsForShutdown(node)
		w.switchOff(node)
	case w.hasLasted(m.noticedAt, noticeTime):
		w.switchOff(node)
	case !m.noticedAt.IsZero():
		w.evictFrom(node)
	}
}

func (w *world) switchOff(node string) {
	w.machine(node).isOff, w.machine(node).silentAt = true, w.now
	w.noteFailure(w.podsOn(node))
}

// markUnreachable does what the node controller does when a node stops reporting. The Pods become not Ready, but their
// container statuses stay as the kubelet last reported them.
func (w *world) markUnreachable(node string) {
	w.machine(node).unreachableAt = w.now
	w.setNotReady(node, corev1.ConditionUnknown, "NodeStatusUnknown", "Kubelet stopped posting node status.")
	w.addTaint(node, corev1.TaintNodeUnreachable, corev1.TaintEffectNoSchedule)
	w.noteFailure(w.podsOn(node))
	for _, p := range only(w.podsOn(node), isReady) {
		w.changePod(p, func(p *gangwaytesting.PodWrapper) {
			w.setCondition(p.Obj(), corev1.PodReady, corev1.ConditionFalse, "")
		})
	}
}

func (w *world) endTolerations(node *corev1.Node) {
	hasRunOut := func(t corev1.Taint) bool {
		return t.Effect == corev1.TaintEffectNoExecute && w.hasLasted(t.TimeAdded.Time, tolerationTime)
	}
	if slices.ContainsFunc(node.Spec.Taints, hasRunOut) {
		for _, p := range only(w.podsOn(node.Name), isPlaced) {
			w.disrupt(p, "DeletionByTaintManager")
		}
	}
}

// endPodsForShutdown terminates the model's Pods on a node that shuts down. A Pod succeeds if its engine had no request
// to finish, and fails otherwise.
func (w *world) endPodsForShutdown(node string) {
	for _, p := range w.podsOn(node) {
		w.changePod(p, func(p *gangwaytesting.PodWrapper) {
			p.Failed(w.now, "Terminated", "Pod was terminated in response to imminent node shutdown.")
			w.setCondition(p.Obj(), corev1.DisruptionTarget, corev1.ConditionTrue, corev1.PodReasonTerminationByKubelet)
			exit := corev1.ContainerStateTerminated{ExitCode: 137, Reason: "Error", FinishedAt: metav1.NewTime(w.now)}
			if !w.hasOpenRequest(p.Obj()) {
				p.Status.Phase, exit.ExitCode, exit.Reason = corev1.PodSucceeded, 0, "Completed"
			}
			for i := range p.Status.ContainerStatuses {
				p.Status.ContainerStatuses[i].State = corev1.ContainerState{Terminated: &exit}
			}
		})
	}
}

// disrupt starts deleting p with a DisruptionTarget condition, as Kubernetes does for an eviction or on its own
// initiative.
func (w *world) disrupt(p *corev1.Pod, reason string) {
	w.noteFailure([]*corev1.Pod{p})
	w.changePod(p, func(p *gangwaytesting.PodWrapper) {
		w.setCondition(p.Obj(), corev1.DisruptionTarget, corev1.ConditionTrue, reason)
		seconds := ptr.Deref(p.Spec.TerminationGracePeriodSeconds, corev1.DefaultTerminationGracePeriodSeconds)
		p.DeletionTimestamp, p.DeletionGracePeriodSeconds = new(metav1.NewTime(w.now.Add(time.Duration(seconds)*time.Second))), &seconds
	})
}

func (c *cluster) setCondition(p *corev1.Pod, kind corev1.PodConditionType, status corev1.ConditionStatus, reason string) {
	p.Status.Conditions = slices.DeleteFunc(p.Status.Conditions, func(old corev1.PodCondition) bool { return old.Type == kind })
	p.Status.Conditions = append(p.Status.Conditions, corev1.PodCondition{Type: kind, Status: status, Reason: reason, LastTransitionTime: metav1.NewTime(c.now)})
}

// repairNodes makes all machines healthy again. The engines on a machine that was off restart.
func (w *world) repairNodes() {
	if w.failsEverywhere {
		w.failsEverywhere = false
		w.noteRollout() // A rollout that was waiting for its engines continues.
	}
	for _, node := range slices.Sorted(maps.Keys(w.machines)) {
		m := w.machine(node)
		if *m == (machine{}) {
			continue
		}
		w.tell("# %s works again, and has no taint.", node)
		for _, p := range only(w.podsOn(node), isPlaced) {
			if m.isOff && len(p.Status.ContainerStatuses) > 0 && p.Status.ContainerStatuses[0].State.Running != nil {
				w.restartEngine(p)
			}
		}
		*m = machine{}
		w.put(newNode(node))
		w.noteRollout() // A rollout that was waiting for the node continues.
	}
	w.reportDeployment()
}
