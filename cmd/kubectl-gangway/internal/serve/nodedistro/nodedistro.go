// Package nodedistro says how the systems of nodes differ for a model: in their folders, disks and container runtimes. The facts
// are from the documentation of their makers, and have not been run.
package nodedistro

import (
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

const (
	// UsualFolder can be created on all known systems.
	UsualFolder = "/var/lib/models"
	// gkeLocalSSD is where GKE mounts local SSDs that have the ephemeral storage. /var is then on the far smaller boot disk.
	gkeLocalSSD = "/mnt/stateful_partition/kube-ephemeral-ssd"
	// cosDisks is where Container-Optimized OS expects further disks. The folder itself is in memory.
	cosDisks = "/mnt/disks"
)

// PoolLabels name the pool of a node, whose nodes have the same disk and driver.
var PoolLabels = []string{
	"cloud.google.com/gke-nodepool", "eks.amazonaws.com/nodegroup", "alpha.eksctl.io/nodegroup-name", "karpenter.sh/nodepool", "kubernetes.azure.com/agentpool",
}

// System is what runs on a node. It is zero for an ordinary Linux.
type System struct {
	Name string
	// NeedsRuntimeClass says that NVIDIA's container runtime is not the default, unless an administrator has made it so.
	NeedsRuntimeClass bool
	// writable has the folders below which files can be kept although the root is read-only. It is empty if the root is writable.
	writable []string
	// executable has the writable folders from which code can be loaded. It is empty if code can be loaded from all.
	executable []string
	// inMemory is empty, or a folder that is in memory except where a disk is mounted.
	inMemory string
}

// Of returns the system of a node.
func Of(node *corev1.Node) System {
	info := node.Status.NodeInfo
	switch {
	case node.Labels["cloud.google.com/gke-os-distribution"] == "cos", strings.HasPrefix(info.OSImage, "Container-Optimized OS"):
		return System{
			Name: "Container-Optimized OS", writable: []string{"/var", "/home", "/mnt/stateful_partition", cosDisks},
			executable: []string{gkeLocalSSD, cosDisks}, inMemory: cosDisks,
		}
	case strings.HasPrefix(info.OSImage, "Talos"), hasTalosExtension(node):
		return System{Name: "Talos", NeedsRuntimeClass: true, writable: []string{"/var"}}
	case node.Labels[corev1.LabelInstanceTypeStable] == "k3s", strings.Contains(info.KubeletVersion, "+k3s"):
		return System{Name: "k3s", NeedsRuntimeClass: true}
	}
	return System{}
}

// CanKeep reports whether a folder is in a writable part of the system.
func (s System) CanKeep(folder string) bool {
	return len(s.writable) == 0 || slices.ContainsFunc(s.writable, func(tree string) bool { return isIn(tree, folder) })
}

// CanExecute reports whether an engine can load the code that it compiles into a folder.
func (s System) CanExecute(folder string) bool {
	return len(s.executable) == 0 || slices.ContainsFunc(s.executable, func(tree string) bool { return isIn(tree, folder) })
}

// MayBeInMemory reports whether a folder is in the node's memory unless a disk is mounted there.
func (s System) MayBeInMemory(folder string) bool {
	return s.inMemory != "" && isIn(s.inMemory, folder)
}

// Folder returns a folder for weights on the disk that has a node's ephemeral storage.
func Folder(node *corev1.Node) string {
	if hasLocalSSD(node) {
		return gkeLocalSSD + "/models"
	}
	return UsualFolder
}

// MissesLocalSSD reports whether a folder is on the boot disk of a node whose ephemeral storage is elsewhere.
func MissesLocalSSD(node *corev1.Node, folder string) bool {
	return hasLocalSSD(node) && !isIn(gkeLocalSSD, folder) && !isIn(cosDisks, folder)
}

func hasTalosExtension(node *corev1.Node) bool {
	for key := range node.Labels {
		if strings.HasPrefix(key, "extensions.talos.dev/") {
			return true
		}
	}
	return false
}

func hasLocalSSD(node *corev1.Node) bool {
	return node.Labels["cloud.google.com/gke-ephemeral-storage-local-ssd"] == "true"
}

func isIn(tree, folder string) bool { return strings.HasPrefix(path.Clean(folder)+"/", tree+"/") }
