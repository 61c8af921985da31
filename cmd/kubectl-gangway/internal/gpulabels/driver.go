package gpulabels

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// DriverLabels have a value that begins with the major version of NVIDIA's driver. The first two are from GPU feature
// discovery, and the others have values such as 580.105.08-v1.18.1.
var DriverLabels = []string{
	"nvidia.com/cuda.driver-version.major", "nvidia.com/cuda.driver.major",
	talosToolkit + "-production", talosToolkit + "-lts", talosToolkit,
}

const (
	talosToolkit        = "extensions.talos.dev/nvidia-container-toolkit"
	gkeDriverAnnotation = "cloud.google.com/cuda.driver-version.major"
)

// Driver returns the major version of NVIDIA's driver on a node, or 0 if the node does not state it.
func Driver(node *corev1.Node) int {
	for _, key := range DriverLabels {
		major, _, _ := strings.Cut(node.Labels[key], ".")
		if version := number(major); version > 0 {
			return version
		}
	}
	return number(node.Annotations[gkeDriverAnnotation])
}
