package census

import (
	"fmt"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/unreadable"
)

// gaps returns a sentence for each thing that the user's permissions hide.
func gaps(in Input) (gaps []string) {
	switch {
	case in.Cluster == nil:
		gaps = append(gaps, "it is unknown how many GPUs exist and are free, because you may not list nodes")
	case !in.AllPods:
		gaps = append(gaps, "it is unknown how many GPUs are free, because Pods that you may not list can hold them")
	}
	switch {
	case in.Namespace != "":
		gaps = append(gaps, fmt.Sprintf("only namespace %s is counted, because you may not list the Pods of all namespaces", in.Namespace))
	case !in.AllPods:
		return append(gaps, "no Pod is counted, because you may not list Pods; --namespace selects another namespace")
	}
	if len(in.MissingOfModels) > 0 {
		gaps = append(gaps, "more models may be idle or wait for their turn, because you may not list "+strings.Join(unreadable.Kinds(in.MissingOfModels), ", "))
	}
	return gaps
}

// withoutGPUs says no more than the user can know.
func withoutGPUs(in Input) string {
	switch {
	case in.Cluster != nil:
		return "No node offers a GPU. A node that has some needs the device plugin of their vendor, as NVIDIA's GPU Operator installs it. " +
			"A small model runs without a GPU: kubectl gangway serve MODEL --cpu"
	case in.AllPods:
		return "No Pod holds a GPU."
	case in.Namespace != "":
		return fmt.Sprintf("No Pod of namespace %s holds a GPU.", in.Namespace)
	}
	return `Nothing is known of the GPUs. The ClusterRole "view" allows listing Pods.`
}
