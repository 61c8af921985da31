package weights

import (
	"cmp"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	resourcehelper "k8s.io/component-helpers/resource"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
)

// Most claims get their volume in the zone or on the node of their first Pod, which is the Job's. A selector alone does
// not keep that from a node without GPUs, so the Job of such a claim names the nodes that could run the engine. If there
// is none, as before an autoscaler has added one, it requests the engine's GPUs until the claim is bound.

// nodesForEngine returns the host names of the nodes that have room for the engine now, or else of those that are large enough.
func nodesForEngine(in *Input) []string {
	pod := &corev1.Pod{Spec: in.Pod.Spec}
	needs, affinity := requestsOf(pod), nodeaffinity.GetRequiredNodeAffinity(pod)
	tolerations := slices.Concat(pod.Spec.Tolerations, deviceTolerations(engine.Read(&pod.Spec).Container()))
	var large, free []string
	for _, node := range in.Nodes() {
		host := node.Labels[corev1.LabelHostname]
		isSelected, _ := affinity.Match(node.Node) // An invalid selector selects nothing.
		if host == "" || !isSelected || !isOpenTo(node.Node, tolerations) || !hasRoom(node.Node, needs, nil) {
			continue
		}
		large = append(large, host)
		if node.KnowsPods && hasRoom(node.Node, needs, node.Pods) {
			free = append(free, host)
		}
	}
	if len(free) > 0 {
		return slices.Sorted(slices.Values(free))
	}
	return slices.Sorted(slices.Values(large))
}

// requestsOf counts a limit without a request as the API server would.
func requestsOf(pod *corev1.Pod) corev1.ResourceList {
	requests := resourcehelper.PodLimits(pod, resourcehelper.PodResourcesOptions{})
	maps.Copy(requests, resourcehelper.PodRequests(pod, resourcehelper.PodResourcesOptions{}))
	return requests
}

func isOpenTo(node *corev1.Node, tolerations []corev1.Toleration) bool {
	repels := func(taint corev1.Taint) bool {
		return taint.Effect != corev1.TaintEffectPreferNoSchedule && !slices.ContainsFunc(tolerations, func(t corev1.Toleration) bool {
			hasValue := t.Operator == corev1.TolerationOpExists || t.Value == taint.Value
			return hasValue && cmp.Or(t.Key, taint.Key) == taint.Key && cmp.Or(t.Effect, taint.Effect) == taint.Effect
		})
	}
	return !node.Spec.Unschedulable && !slices.ContainsFunc(node.Spec.Taints, repels)
}

func hasRoom(node *corev1.Node, needs corev1.ResourceList, beside []corev1.Pod) bool {
	for name, need := range needs {
		left := node.Status.Allocatable[name].DeepCopy()
		for i := range beside {
			if pod := &beside[i]; pod.Status.Phase != corev1.PodSucceeded && pod.Status.Phase != corev1.PodFailed {
				left.Sub(requestsOf(pod)[name])
			}
		}
		if left.Cmp(need) < 0 {
			return false
		}
	}
	return true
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
	// Nodes do not state the devices that a ResourceClaim can get.
	if hosts := nodesForEngine(in); len(hosts) > 0 && len(server.Resources.Claims) == 0 && mayTolerate {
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
