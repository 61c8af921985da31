package allocation

import (
	"fmt"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/forbidden"
)

// gaps returns a note for each piece of information that the user's permissions hide, or that the counts do not take
// into account.
func gaps(in Input) (gaps []string) {
	switch {
	case in.Cluster == nil:
		gaps = append(gaps, "the numbers of total and free GPUs are unknown because you do not have permission to list nodes")
	case !in.AllPods:
		gaps = append(gaps, "the number of free GPUs is unknown because you do not have permission to list all Pods that might use them")
	}
	switch {
	case in.Namespace != "":
		gaps = append(gaps, fmt.Sprintf("only namespace %s is counted because you do not have permission to list Pods in all namespaces", in.Namespace))
	case !in.AllPods:
		return append(gaps, "Pods are not counted because you do not have permission to list them; use --namespace to select another namespace")
	}
	if in.Limits.UsesKueue() {
		gaps = append(gaps, "the numbers of free GPUs do not take Kueue's quotas into account; to see those, run kubectl describe clusterqueues")
	}
	if len(in.MissingOfModels) > 0 {
		gaps = append(gaps, "more models may be idle or waiting to be swapped in, because you do not have permission to list "+strings.Join(forbidden.Kinds(in.MissingOfModels), ", "))
	}
	return gaps
}

// withoutGPUs returns the message for a report without any GPUs. The message claims only what the user's permissions
// reveal.
func withoutGPUs(in Input) string {
	switch {
	case in.Cluster != nil:
		return "No nodes report GPUs. GPU nodes need the vendor's device plugin, such as the one that the NVIDIA GPU Operator installs, " +
			"or its DRA driver with Kubernetes 1.34 or later. To run a small model without a GPU, use kubectl gangway serve MODEL --cpu"
	case in.AllPods:
		return "No Pods are using GPUs."
	case in.Namespace != "":
		return fmt.Sprintf("No Pods in namespace %s are using GPUs.", in.Namespace)
	}
	return `No GPU information is available. The ClusterRole "view" grants permission to list Pods.`
}
