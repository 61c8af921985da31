// Package nodedistro describes how node operating systems and Kubernetes distributions differ in ways that affect a
// model: writable directories, disks and container runtimes. The facts come from the vendors' documentation, and have
// not been tested on real nodes.
package nodedistro

import (
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

const (
	// UsualFolder is the default host directory for weights. It can be created on all known systems.
	UsualFolder = "/var/lib/models"
	// gkeLocalSSD is where GKE mounts the local SSDs that back ephemeral storage. On such nodes, /var is on the much
	// smaller boot disk.
	gkeLocalSSD = "/mnt/stateful_partition/kube-ephemeral-ssd"
	// cosDisks is where Container-Optimized OS expects additional disks to be mounted. The directory itself is backed
	// by memory.
	cosDisks = "/mnt/disks"
)

// PoolLabels are the label keys that identify a node's node pool. The nodes of a pool have the same disk and GPU
// driver.
var PoolLabels = []string{
	"cloud.google.com/gke-nodepool", "eks.amazonaws.com/nodegroup", "alpha.eksctl.io/nodegroup-name", "karpenter.sh/nodepool", "kubernetes.azure.com/agentpool",
}

// System describes a node's operating system or Kubernetes distribution. It is zero for an ordinary Linux node.
type System struct {
	Name string
	// NeedsRuntimeClass is true if NVIDIA's container runtime is not the default on this system, unless an
	// administrator has changed that.
	NeedsRuntimeClass bool
	// writable lists the directory trees that can store files although the root file system is read-only. It is empty
	// if the root is writable.
	writable []string
	// executable lists the writable directory trees from which code can be loaded. It is empty if there is no such
	// restriction.
	executable []string
	// inMemory is a directory tree that is backed by memory except where a disk is mounted, or "" if there is none.
	inMemory string
}

// Of identifies a node's operating system or distribution from its labels and status.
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

// CanKeep reports whether a host directory is in a writable part of the node's file system.
func (s System) CanKeep(folder string) bool {
	return len(s.writable) == 0 || slices.ContainsFunc(s.writable, func(tree string) bool { return isIn(tree, folder) })
}

// CanExecute reports whether an engine can load compiled code that it has stored in the given host directory.
func (s System) CanExecute(folder string) bool {
	return len(s.executable) == 0 || slices.ContainsFunc(s.executable, func(tree string) bool { return isIn(tree, folder) })
}

// MayBeInMemory reports whether a host directory is backed by the node's memory unless a disk is mounted there.
func (s System) MayBeInMemory(folder string) bool {
	return s.inMemory != "" && isIn(s.inMemory, folder)
}

// Folder returns a host directory for weights on the disk that backs the node's ephemeral storage.
func Folder(node *corev1.Node) string {
	if hasLocalSSD(node) {
		return gkeLocalSSD + "/models"
	}
	return UsualFolder
}

// MissesLocalSSD reports whether a host directory is on the boot disk of a GKE node that has local SSDs for ephemeral
// storage.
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
