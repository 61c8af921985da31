package explain

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/pod/nodestate"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/internal/podstoschedule"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/rollout"
	"github.com/gangway-serving/gangway/plan/state"
)

// nodeFindings returns a finding for each of the Pods' nodes that is down, is about to be terminated, or has a problem
// with its devices.
func (x *explanation) nodeFindings(pods []*corev1.Pod) (findings []Finding) {
	byNode := map[string][]*corev1.Pod{}
	for _, pod := range sorted(pods) {
		if pod.Spec.NodeName != "" && !(&state.Pod{Pod: pod}).IsFinished() {
			byNode[pod.Spec.NodeName] = append(byNode[pod.Spec.NodeName], pod)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(byNode)) {
		node, own := x.node(name), byNode[name]
		f := cmp.Or(x.downNode(node, own), terminationNotice(node), x.unhealthyDevices(node, own), x.contestedGPUs(node, own))
		if f == nil {
			continue
		}
		var podNames []string
		for _, pod := range own {
			podNames = append(podNames, pod.Name)
		}
		f.Subject, f.Names = "Node", []string{name}
		f.Why = append(f.Why, "it hosts "+words.Plural(len(own), "Pod ", "Pods ")+list(podNames))
		if standby := x.standbyPods(own, pods); len(standby) > 0 && nodestate.IsDisrupted(node) {
			f.Why = append(f.Why, "a replacement is serving, so new requests no longer go to "+words.Plural(len(standby), "Pod ", "Pods ")+list(standby),
				"the standby replica keeps its GPUs, its quota and any stored responses until its capacity is needed")
			f.Advice = x.adviceForStandby(own, pods)
		}
		findings = append(findings, *f)
	}
	return findings
}

// adviceForStandby returns advice on how to free a terminating node that hosts standby Pods. It names only the Pods on
// that node, because deleting them makes the replacement take over the whole ServingGroup or role replica.
func (x *explanation) adviceForStandby(onNode, all []*corev1.Pod) string {
	var podNames []string
	for i, pod := range onNode {
		if len(x.standbyPods(onNode[i:i+1], all)) > 0 {
			podNames = append(podNames, pod.Name)
		}
	}
	return fmt.Sprintf("to free the node, run kubectl delete pod -n %s %s, which also discards the stored responses; to keep the node and use the old replica again, remove the taint",
		onNode[0].Namespace, strings.Join(podNames, " "))
}

// standbyPods returns the names of the standby Pods that belong to the same replaced ServingGroup or role replica as
// one of the Pods in onNode. A standby Pod still runs, but its replacement receives the new requests.
func (x *explanation) standbyPods(onNode, all []*corev1.Pod) (podNames []string) {
	for _, pod := range sorted(all) {
		sharesUnit := func(other *corev1.Pod) bool {
			replacesGroups := x.ms != nil && !rollout.IsRoleRollingUpdate(&x.ms.Spec)
			same := func(label string) bool { return other.Labels[label] == pod.Labels[label] }
			return same(names.LabelGroup) && (replacesGroups || same(names.LabelRoleID))
		}
		if pod.Annotations[podreport.AnnotationStandby] != "" && pod.DeletionTimestamp == nil && slices.ContainsFunc(onNode, sharesUnit) {
			podNames = append(podNames, pod.Name)
		}
	}
	return podNames
}

// node returns the Node with the given name. If the Node does not exist or the user may not read it, the result has
// only its name set.
func (x *explanation) node(name string) *corev1.Node {
	unknown := &corev1.Node{}
	unknown.Name = name
	return cmp.Or(x.nodes[name], unknown)
}

// downNode explains a node that is not Ready. It returns nil if there is no sign that the node is down.
func (x *explanation) downNode(node *corev1.Node, pods []*corev1.Pod) *Finding {
	describe := "kubectl describe node " + node.Name
	switch ready := nodestate.ReadyCondition(node); {
	case ready == nil && slices.ContainsFunc(pods, isMarkedForItsNode):
		return &Finding{
			State: "lost or not Ready", Why: []string{"Kubernetes marked a Pod as not Ready, although its containers were Ready when the kubelet last reported"},
			Advice: "ask an administrator to check the node: " + describe,
		}
	case ready == nil, ready.Status == corev1.ConditionTrue:
		return nil
	case nodestate.IsShuttingDown(node):
		return &Finding{State: "shutting down", Why: []string{"the machine is shutting down, so its kubelet is stopping all Pods"}, Advice: checkCapacityAdvice}
	case ready.Status == corev1.ConditionFalse:
		return &Finding{State: "not Ready", Why: []string{"its kubelet reports: " + cmp.Or(ready.Message, ready.Reason)}, Advice: "check the node: " + describe}
	default:
		return x.lostNode(node, ready)
	}
}

func (x *explanation) lostNode(node *corev1.Node, ready *corev1.NodeCondition) *Finding {
	f := &Finding{
		State: "lost", Why: []string{"it has been unreachable for " + duration.HumanDuration(x.Now.Sub(ready.LastTransitionTime.Time))},
		Advice: "if the machine is permanently off, release its Pods with kubectl delete node " + node.Name,
	}
	// This check needs all of the cluster's nodes, which only a ModelServing's snapshot contains.
	if x.ms != nil && nodestate.AreMostUnreachable(x.nodes) {
		f.Why = append(f.Why, "most nodes are unreachable, which suggests a network failure, so Gangway does not start replacement replicas")
		f.Advice = "check the network between the nodes and the API server; to list the affected nodes, run kubectl get nodes"
	}
	return f
}

// isMarkedForItsNode reports whether the node controller has marked a Pod as not Ready. The Ready condition then has no
// reason, whereas a kubelet would set one.
func isMarkedForItsNode(pod *corev1.Pod) bool {
	p := state.Pod{Pod: pod}
	ready, containers := p.Condition(corev1.PodReady), p.Condition(corev1.ContainersReady)
	isMarked := ready != nil && ready.Status == corev1.ConditionFalse && ready.Reason == ""
	return isMarked && containers != nil && containers.Status == corev1.ConditionTrue
}

const checkCapacityAdvice = "check that other nodes have capacity for the replacements: kubectl gangway gpus"

func terminationNotice(node *corev1.Node) *Finding {
	notice := nodestate.Notice(node)
	if notice == nil {
		return nil
	}
	return &Finding{State: "about to be terminated", Why: []string{"the taint " + notice.Key + " is a termination notice"}, Advice: checkCapacityAdvice}
}

// unhealthyDevices reports a node's unhealthy devices. Gangway does not act on them, because a device plugin or a DRA driver can mark
// all of a node's GPUs as unhealthy by mistake.
func (x *explanation) unhealthyDevices(node *corev1.Node, pods []*corev1.Pod) *Finding {
	var why []string
	for _, pod := range pods {
		why = append(why, capacity.UnhealthyDevices(x.dra(), node, pod)...)
	}
	if len(why) == 0 {
		return nil
	}
	slices.Sort(why)
	remedy := "until the node is repaired, keep new Pods off it with kubectl cordon " + node.Name
	if i := slices.IndexFunc(pods, x.failsToStart); i >= 0 {
		remedy = moveByHand(pods[i])
	}
	return &Finding{State: "unhealthy device", Why: slices.Compact(why), Advice: remedy + "; Gangway does not stop Pods because of this report"}
}

func (x *explanation) contestedGPUs(node *corev1.Node, pods []*corev1.Pod) *Finding {
	resource := capacity.ContestedResource(x.dra(), node, pods)
	if resource == "" || !slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return x.dra().Requests(pod).GPUs() > 0 }) {
		return nil
	}
	return &Finding{
		State: "GPUs offered twice", Advice: capacity.ContestedAdvice,
		Why: []string{fmt.Sprintf("the node's GPUs are given out both as %s and through DRA", resource), capacity.ContestedWhy},
	}
}

// dra returns the cluster's DRA devices, or nil if they were not read.
func (x *explanation) dra() *capacity.DRA {
	if x.Capacity == nil {
		return nil
	}
	return x.Capacity.DRA
}

// waitFor returns the step that will resolve the Pods' problem without any action by the user. If one of their nodes is
// down, the step waits for that node, because no Pod can load or restart there.
func (x *explanation) waitFor(reason string, pods ...*corev1.Pod) []Step {
	for _, pod := range pods {
		if name := pod.Spec.NodeName; name != "" && x.downNode(x.node(name), []*corev1.Pod{pod}) != nil {
			return []Step{{WaitsFor: fmt.Sprintf("node %s to be Ready again, or for Pod %s to be replaced", name, pod.Name)}}
		}
	}
	waitsFor := problems[reason].waitsFor
	if reason == workloadv1alpha1.ReasonPodsNotReady {
		waitsFor = nextStartupStep(slices.DeleteFunc(slices.Clone(pods), podstate.IsReady))
	}
	if waitsFor == "" {
		return nil
	}
	return []Step{{WaitsFor: waitsFor}}
}

// nextStartupStep returns the earliest startup step that any of the given unready Pods is still waiting for.
func nextStartupStep(pods []*corev1.Pod) string {
	ready := problems[workloadv1alpha1.ReasonPodsNotReady].waitsFor
	switch {
	case len(pods) == 0:
		return ready
	case slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return len(podstoschedule.Gates(pod)) > 0 }):
		return "the scheduling gates to be removed"
	case slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return !podstate.HasNode(pod) }):
		return "the scheduler to place the Pods"
	case slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return !runsEngine(pod) }):
		return "the kubelet to start the containers"
	}
	return ready + "; large models can take a long time to load"
}

func podsOf(replicas ...*state.Replica) (pods []*corev1.Pod) {
	for _, r := range replicas {
		for _, p := range r.Pods {
			pods = append(pods, p.Pod)
		}
	}
	return pods
}
