package weights

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
)

// Most claims get their volume in the zone or on the node of their first Pod, which is the Job's. A selector alone does
// not keep that from a node without GPUs, so the Job of such a claim names the nodes that could run the engine. If there
// is none, as before an autoscaler has added one, it requests the engine's GPUs until the claim is bound.

// nodesForEngine returns the host names of the nodes that have capacity for the engine now. If there are none, it returns the nodes
// that would be large enough if they were empty.
func nodesForEngine(in *Input) []string {
	if len(in.Nodes()) == 0 {
		return nil
	}
	cluster, withKnownPods := &capacity.Cluster{DRA: in.PerNode.DRA}, map[*corev1.Node]bool{}
	for _, node := range in.Nodes() {
		if node.Labels[corev1.LabelHostname] != "" {
			cluster.Nodes, withKnownPods[node.Node] = append(cluster.Nodes, capacity.NewNode(node.Node, node.Pods)), node.KnowsPods
		}
	}
	chosen, free := capacity.PossibleNodes(cluster, &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: in.Owner.GetNamespace()}, Spec: in.Pod.Spec})
	if free = slices.DeleteFunc(free, func(node *corev1.Node) bool { return !withKnownPods[node] }); len(free) > 0 {
		chosen = free
	}
	hosts := sets.New[string]()
	for _, node := range chosen {
		hosts.Insert(node.Labels[corev1.LabelHostname])
	}
	return sets.List(hosts)
}

// bindForEngine keeps the Pod of a Job to where the engine can run, whatever weights.jobPod says about nodes. It
// requests the engine's GPUs if it may not tolerate their taints without that.
func bindForEngine(pod *corev1.PodSpec, in *Input, mayTolerate bool) {
	from := in.Pod.Spec.DeepCopy()
	server := engine.Read(from).Container()
	pod.NodeSelector, pod.Affinity.NodeAffinity = from.NodeSelector, nodeAffinityOf(from)
	for _, t := range slices.Concat(from.Tolerations, deviceTolerations(server)) {
		if !slices.ContainsFunc(pod.Tolerations, func(own corev1.Toleration) bool { return own.MatchToleration(&t) }) {
			pod.Tolerations = append(pod.Tolerations, t)
		}
	}
	if hosts := nodesForEngine(in); len(hosts) > 0 && mayTolerate {
		// They all match the engine's own required affinity.
		term := corev1.NodeSelectorTerm{MatchExpressions: []corev1.NodeSelectorRequirement{
			{Key: corev1.LabelHostname, Operator: corev1.NodeSelectorOpIn, Values: hosts},
		}}
		pod.Affinity.NodeAffinity = &corev1.NodeAffinity{
			RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{term}},
		}
		return
	}
	resources := &pod.Containers[0].Resources
	for _, device := range engine.Devices(server) {
		resources.Limits[device] = server.Resources.Limits[device]
	}
	resources.Claims = server.Resources.Claims
	if len(resources.Claims) > 0 {
		pod.ResourceClaims = from.ResourceClaims
	}
}

// hasOutlivedBinding reports whether the claim is bound, and what the Job has for that now does harm: it holds GPUs, or
// the volume is not where it may run.
func hasOutlivedBinding(in *Input) bool {
	if in.Job.Annotations[annotationBinds] == "" || weightsjob.IsUnbound(in.Claim) {
		return false
	}
	c := &in.Job.Spec.Template.Spec.Containers[0]
	return len(engine.Devices(c))+len(c.Resources.Claims) > 0 || in.JobPod != nil && schedulingProblem(in.JobPod) != ""
}
