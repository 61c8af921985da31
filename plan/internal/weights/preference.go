package weights

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
)

// The status records which nodes have the weights under hostPath, so that nodes do not need a label. If the record is
// wrong, a Pod only has to download the files.

const (
	// maxKnownNodes limits the node list in a status record, to bound the size of the status. If the model runs on more
	// nodes, all of them are still listed.
	maxKnownNodes = 100
	// maxPreferredNodes limits how many nodes a Pod's affinity prefers, to bound the size of the Pod.
	maxPreferredNodes = 32
)

// noteNodes updates the list of nodes that have a record's files under hostPath. It adds the nodes on which Pods use
// the files, and drops the oldest unused nodes if the list is too long.
func noteNodes(record *workloadv1alpha1.WeightsStatus, namespace string, pods []*corev1.Pod) {
	if record.HostPath == "" || record.Commit == "" {
		return
	}
	files := filesOf(record, namespace, record.Commit)
	modelPath, folder := corev1.EnvVar{Name: weightsmount.EnvModelPath, Value: files.ModelPath()}, files.NodeFolder()
	isFolder := func(v corev1.Volume) bool { return v.HostPath != nil && v.HostPath.Path == folder }
	inUse := map[string]bool{}
	for _, pod := range pods {
		fetch := initcontainer.Of(&pod.Spec)
		hasModel := fetch != nil && initcontainer.HasFiles(pod) && slices.Contains(fetch.Env, modelPath)
		if hasModel && initcontainer.HasAdditional(&pod.Spec, files) && slices.ContainsFunc(pod.Spec.Volumes, isFolder) {
			inUse[pod.Spec.NodeName] = true
		}
	}
	var known []string
	spare := max(maxKnownNodes-len(inUse), maxPreferredNodes)
	for _, node := range record.Nodes {
		switch {
		case inUse[node]:
			delete(inUse, node)
		case spare == 0:
			continue
		default:
			spare--
		}
		known = append(known, node)
	}
	record.Nodes = slices.Concat(slices.Sorted(maps.Keys(inUse)), known)
}

// PreferredNodes returns up to maxPreferredNodes nodes that already have the weights that source describes. Nodes
// without a Pod of the model come first, because their GPUs are more likely to be free.
func PreferredNodes(records []workloadv1alpha1.WeightsStatus, source *workloadv1alpha1.WeightsSpec, isBusy func(node string) bool) []string {
	i := slices.IndexFunc(records, func(r workloadv1alpha1.WeightsStatus) bool { return isRecordOf(&r, source) })
	if i < 0 {
		return nil
	}
	var idle, busy []string
	for _, node := range records[i].Nodes {
		if isBusy(node) {
			busy = append(busy, node)
		} else {
			idle = append(idle, node)
		}
	}
	nodes := slices.Concat(idle, busy)
	return nodes[:min(len(nodes), maxPreferredNodes)]
}
