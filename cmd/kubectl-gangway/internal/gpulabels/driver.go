package gpulabels

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// DriverLabels are the node labels whose values begin with the major version of the NVIDIA driver. GPU Feature
// Discovery sets the first two. The others come from Talos, and have values such as 580.105.08-v1.18.1.
var DriverLabels = []string{
	"nvidia.com/cuda.driver-version.major", "nvidia.com/cuda.driver.major",
	talosToolkit + "-production", talosToolkit + "-lts", talosToolkit,
}

const (
	talosToolkit        = "extensions.talos.dev/nvidia-container-toolkit"
	gkeDriverAnnotation = "cloud.google.com/cuda.driver-version.major"
)

// Driver returns the major version of the NVIDIA driver on a node, or 0 if the node's labels and annotations do not
// state it.
func Driver(node *corev1.Node) int {
	for _, key := range DriverLabels {
		major, _, _ := strings.Cut(node.Labels[key], ".")
		if version := number(major); version > 0 {
			return version
		}
	}
	return number(node.Annotations[gkeDriverAnnotation])
}
