package explain

import (
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/plan/names"
)

// When Kueue admits a Pod, it adds the labels of a ResourceFlavor to the Pod's nodeSelector. The Workload keeps that flavor even if
// its nodes are gone, and users cannot change those labels in their model.

// nodeSelectorOf returns the nodeSelector in the template of a ModelServing's Pod.
func (x *explanation) nodeSelectorOf(pod *corev1.Pod) map[string]string {
	for _, role := range engineplugin.Expand(x.ms).Spec.Template.Roles {
		switch {
		case role.Name != pod.Labels[names.LabelRole]:
		case pod.Labels[names.LabelEntry] == "" && role.WorkerTemplate != nil:
			return role.WorkerTemplate.Spec.NodeSelector
		default:
			return role.EntryTemplate.Spec.NodeSelector
		}
	}
	return pod.Spec.NodeSelector
}

// withFlavor returns f with a different cause and advice if the Pods may be unschedulable because of the ResourceFlavor
// labels that Kueue added to their nodeSelector.
func (x *explanation) withFlavor(w pendingReplica, f Finding) Finding {
	pod := w.pods[0]
	added := labels.Set(maps.Clone(pod.Spec.NodeSelector))
	maps.DeleteFunc(added, func(key, _ string) bool { return labels.Set(w.ownSelector).Has(key) })
	if !kueuepod.IsManaged(pod) || len(added) == 0 || !x.mayBlameFlavor(w.pods, added) {
		return f
	}
	object := "pod " + pod.Name
	if workload := kueue.API.GangOf(pod); workload != "" {
		object = "workload " + workload
	}
	f.Why = append(slices.Clone(f.Why), "Kueue has assigned a ResourceFlavor that restricts the Pods to nodes with "+added.String())
	f.Advice = fmt.Sprintf("add, uncordon or free up nodes with %s; or move the Pods to another flavor: "+
		"set this flavor's quota to 0 in the ClusterQueue, and then run kubectl delete %s", added, object)
	return f
}

// mayBlameFlavor reports whether a ResourceFlavor's labels could be why the Pods are unschedulable: the nodes are
// unknown, no node has the labels, or the Pods could fit only without them.
func (x *explanation) mayBlameFlavor(pods []*corev1.Pod, added labels.Set) bool {
	if x.Capacity == nil || x.Capacity.Cluster == nil {
		return true
	}
	if !slices.ContainsFunc(x.Capacity.Cluster.Nodes, func(n capacity.Node) bool { return added.AsSelector().Matches(labels.Set(n.Labels)) }) {
		return true
	}
	unrestricted := make([]*corev1.Pod, len(pods))
	for i, pod := range pods {
		unrestricted[i] = pod.DeepCopy()
		maps.DeleteFunc(unrestricted[i].Spec.NodeSelector, func(key, _ string) bool { return added.Has(key) })
	}
	return !x.Capacity.MayHaveRoom(pods) && x.Capacity.MayHaveRoom(unrestricted)
}
