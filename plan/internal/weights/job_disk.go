package weights

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"

	"github.com/gangway-serving/gangway/internal/engine/images"
	"github.com/gangway-serving/gangway/internal/pod/nodestate"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
)

// A download Job needs no GPU, so the scheduler may put it on a system node, where the engine's image would fill the
// disk. The Job therefore excludes such nodes by name. If no other node is left, as when the GPU node pool is scaled to
// zero, the Job runs where the engine would.
//
// Requesting ephemeral storage is not an alternative. LimitRanges and quotas reject such a request, and it also applies
// on a node that already has the image.

// annotationAvoidsDisks marks a Job that avoids the nodes whose disks are too small for its image.
const annotationAvoidsDisks = "gangway.dev/weights-avoids-small-disks"

// avoidSmallDisks keeps a Job's Pod off the nodes whose disks are too small for its image. It changes nothing if the
// image's size is unknown, or if the Pod's volume, node name or user-specified node selector leaves no alternative.
func avoidSmallDisks(pod *corev1.PodSpec, in *Input, mayTolerate bool) {
	small := smallHosts(in)
	if len(small) == 0 || pod.NodeName != "" {
		return
	}
	affinity := nodeaffinity.GetRequiredNodeAffinity(&corev1.Pod{Spec: *pod})
	var selectsSmall, selectsLarge bool
	for _, node := range in.Nodes {
		isSelected, _ := affinity.Match(node.Node) // An invalid selector selects nothing.
		if isSelected && isOpenTo(node.Node, pod.Tolerations) {
			_, isSmall := slices.BinarySearch(small, node.Labels[corev1.LabelHostname])
			selectsSmall, selectsLarge = selectsSmall || isSmall, selectsLarge || !isSmall
		}
	}
	hasOwnNodes := in.Spec.JobPod != nil && len(in.Spec.JobPod.NodeSelector) > 0
	switch {
	case !selectsSmall:
	case selectsLarge:
		excludeHosts(pod.Affinity, small)
	case !hasOwnNodes:
		bindForEngine(pod, in, mayTolerate)
	}
}

func isOpenTo(node *corev1.Node, tolerations []corev1.Toleration) bool {
	repels := func(taint corev1.Taint) bool {
		return taint.Effect != corev1.TaintEffectPreferNoSchedule && !nodestate.IsTolerated(&taint, tolerations...)
	}
	return !node.Spec.Unschedulable && !slices.ContainsFunc(node.Spec.Taints, repels)
}

// smallHosts returns the sorted host names of the nodes whose disks are too small for the Job's image. It returns nil
// for a Job that must run where its volume is, because that Job has no choice of nodes.
func smallHosts(in *Input) (hosts []string) {
	if !in.onlyResolves() && !weightsjob.IsShared(in.Claim) {
		return nil
	}
	needed := float64(images.Find(jobImage(in)).DiskBytes)
	for _, node := range in.Nodes {
		host, diskBytes := node.Labels[corev1.LabelHostname], images.DiskCapacity(node.Node)
		if host != "" && diskBytes > 0 && diskBytes < needed {
			hosts = append(hosts, host)
		}
	}
	slices.Sort(hosts)
	return hosts
}

// excludeHosts adds a rule against the hosts to every required node affinity term, because a node needs to match only
// one of the terms.
func excludeHosts(affinity *corev1.Affinity, hosts []string) {
	affinity.NodeAffinity = cmp.Or(affinity.NodeAffinity, &corev1.NodeAffinity{})
	required := cmp.Or(affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution, &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{}}})
	for i := range required.NodeSelectorTerms {
		term := &required.NodeSelectorTerms[i]
		term.MatchExpressions = append(term.MatchExpressions, corev1.NodeSelectorRequirement{Key: corev1.LabelHostname, Operator: corev1.NodeSelectorOpNotIn, Values: hosts})
	}
	affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution = required
}
