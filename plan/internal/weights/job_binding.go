package weights

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
)

// Most PersistentVolumeClaims get their volume in the zone or on the node of their first Pod, which is the download
// Job's Pod. A node selector alone does not keep that Pod off nodes without GPUs, so the Job for such a claim lists the
// nodes that could run the engine. If there are none, as before an autoscaler has added a node, the Job requests the
// engine's GPUs until the claim is bound.

// nodesForEngine returns the host names of the nodes that have capacity for the engine now. If there are none, it returns the nodes
// that would be large enough if they were empty.
func nodesForEngine(in *Input) []string {
	if len(in.Nodes) == 0 {
		return nil
	}
	cluster, withKnownPods := &capacity.Cluster{DRA: in.DRA}, map[*corev1.Node]bool{}
	for _, node := range in.Nodes {
		if node.Labels[corev1.LabelHostname] != "" {
			cluster.Nodes, withKnownPods[node.Node] = append(cluster.Nodes, capacity.NewNode(node.Node, node.Pods)), node.KnowsPods
		}
	}
	chosen, free := capacity.PossibleNodes(cluster, &corev1.Pod{Namespace: in.Owner.GetNamespace(), Spec: in.Pod.Spec})
	if free = slices.DeleteFunc(free, func(node *corev1.Node) bool { return !withKnownPods[node] }); len(free) > 0 {
		chosen = free
	}
	hosts := sets.New[string]()
	for _, node := range chosen {
		hosts.Insert(node.Labels[corev1.LabelHostname])
	}
	return sets.List(hosts)
}

// bindForEngine restricts a Job's Pod to the nodes where the engine can run, regardless of the node settings in
// weights.jobPod. It lists those nodes by name. If there are no such nodes, or if mayTolerate is false, it requests the
// engine's GPUs instead. A false mayTolerate means that only Pods that request GPUs may tolerate GPU taints.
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
		// All of these hosts match the engine's own required affinity, so this term can replace it.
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

// hasOutlivedBinding reports whether a Job's PersistentVolumeClaim is now bound, and the settings that the Job got in
// order to bind it have become harmful. They are harmful if the Job requests GPUs, or if its Pod cannot be scheduled
// where the volume is.
func hasOutlivedBinding(in *Input) bool {
	if in.Job.Annotations[annotationBinds] == "" || weightsjob.IsUnbound(in.Claim) {
		return false
	}
	c := &in.Job.Spec.Template.Spec.Containers[0]
	return len(engine.Devices(c))+len(c.Resources.Claims) > 0 || in.JobPod != nil && schedulingProblem(in.JobPod) != ""
}
