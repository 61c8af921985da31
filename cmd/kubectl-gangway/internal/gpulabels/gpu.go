// Package gpulabels derives the type and memory of a node's GPUs from the node's labels, and builds node selectors from
// those labels. It understands the labels of the NVIDIA and AMD GPU operators, and of GKE, EKS and AKS.
package gpulabels

import (
	"cmp"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// GPU describes what a Pod gets when it requests one unit of a GPU resource. A field is zero if the labels do not state
// its value.
type GPU struct {
	Product string
	// Slice names the partition of a GPU that the Pod gets, such as "MIG slice 1g.10gb". A slice has its own memory.
	Slice string
	// Sharing is the method by which several Pods share the GPU or slice, and Shares is the number of shares that it is
	// divided into.
	Sharing Sharing
	Shares  int
	// MiB is the total memory of the GPU or slice, even if it is shared.
	MiB int
	// Capability is NVIDIA's compute capability, such as 9.0 for an H100.
	Capability float64
}

// Sharing is a method by which several Pods share one GPU. It is empty if a Pod has exclusive use of its GPU.
type Sharing string

const (
	// TimeSlicing lets each Pod allocate any amount of the GPU's memory.
	TimeSlicing Sharing = "time-sliced share"
	// MPS, NVIDIA's Multi-Process Service, limits each Pod to an equal part of the GPU's memory.
	MPS Sharing = "MPS share"
)

// IsPart reports whether g is a slice or a share of a GPU, rather than a whole GPU.
func (g GPU) IsPart() bool { return g.Slice != "" || g.Sharing != "" }

const (
	nvidiaMajor = "nvidia.com/gpu.compute.major"
	nvidiaMinor = "nvidia.com/gpu.compute.minor"
	gkeProduct  = "cloud.google.com/gke-accelerator"
	gkeSlice    = "cloud.google.com/gke-gpu-partition-size"
	gkeShares   = "cloud.google.com/gke-max-shared-clients-per-gpu"
	gkeSharing  = "cloud.google.com/gke-gpu-sharing-strategy"
	// Karpenter and EKS Auto Mode set labels that consist of these prefixes followed by "name", "memory" or "count".
	karpenterPrefix = "karpenter.k8s.aws/instance-gpu-"
	autoModePrefix  = "eks.amazonaws.com/instance-gpu-"
	// Different releases of AMD's node labeller use different labels for the partition mode.
	amdSlice        = "amd.com/gpu.compute-memory-partition"
	earlierAMDSlice = "amd.com/compute-memory-partition"
)

// Read returns the GPU that labels describe for a resource. The labels can be a node's labels or a Pod's nodeSelector.
func Read(resource corev1.ResourceName, labels map[string]string) GPU {
	product, isShared := strings.CutSuffix(productOf(resource, labels), "-SHARED")
	// With the MIG strategy "single", slices are advertised as nvidia.com/gpu, and the MIG profile appears only in the
	// product name.
	product, profile, _ := strings.Cut(product, "-MIG-")
	name := nameInLabels(resource)
	_, profileInName, _ := strings.Cut(name, "/mig-")
	profile = cmp.Or(profileInName, profile, labels[gkeSlice])

	g := GPU{Product: product, Slice: partitionOf(resource, labels), MiB: memoryOf(resource, labels, profile)}
	if profile != "" {
		g.Slice = "MIG slice " + profile
	}
	if shares := number(cmp.Or(labels[gkeShares], labels[name+".replicas"])); shares > 1 {
		g.Shares = shares
	}
	if g.Shares > 0 || isShared || name != string(resource) {
		g.Sharing = TimeSlicing
		if cmp.Or(labels[gkeSharing], labels[name+".sharing-strategy"]) == "mps" {
			g.Sharing = MPS
		}
	}
	if domainOf(resource) == nvidia {
		stated := float64(10*number(labels[nvidiaMajor])+number(labels[nvidiaMinor])) / 10
		g.Capability = cmp.Or(stated, capabilityOf(product))
	}
	return g
}

// OfNode returns the GPU that a node offers for a resource. Unlike Read, it also detects GPU sharing that the labels do
// not mention. If a node advertises more units of the resource than its instance type has GPUs, it must be dividing the
// GPUs. Without the vendor's labels the sharing method is unknown, so OfNode reports time-slicing.
func OfNode(resource corev1.ResourceName, node *corev1.Node) GPU {
	labels := node.Labels
	g, units := Read(resource, labels), node.Status.Allocatable[resource]
	gpus := cmp.Or(number(labels[karpenterPrefix+"count"]), number(labels[autoModePrefix+"count"]), azureSizes[labels[corev1.LabelInstanceTypeStable]].gpus)
	if !g.IsPart() && gpus > 0 && int(units.Value()) > gpus {
		g.Sharing, g.MiB = TimeSlicing, leastOf(vendorSources(resource), labels)
	}
	return g
}

// MIGConfig is the label that names the configuration that NVIDIA's MIG manager applies to a node.
const MIGConfig = "nvidia.com/mig.config"

// IsInMIGMode reports whether the MIG manager has enabled MIG on all GPUs of a node. Such a node can still offer whole GPUs, which CUDA
// cannot use: the device plugin does so with the MIG strategy "none", and the DRA driver until it restarts.
func IsInMIGMode(node *corev1.Node) bool {
	config := node.Labels[MIGConfig]
	return strings.HasPrefix(config, "all-") && config != "all-disabled" && node.Labels[MIGConfig+".state"] != "failed"
}

// These are the domains of the vendors' resource names, as in nvidia.com/gpu.
const (
	nvidia = "nvidia.com"
	amd    = "amd.com"
)

func domainOf(resource corev1.ResourceName) string {
	domain, _, _ := strings.Cut(string(resource), "/")
	return domain
}

// nameInLabels returns a resource's name as it appears in node labels. NVIDIA's device plugin can append ".shared" to
// the resource name, but the labels keep the original name.
func nameInLabels(resource corev1.ResourceName) string {
	return strings.TrimSuffix(string(resource), ".shared")
}

// number parses a label value as a positive integer. It returns 0 if the value is invalid.
func number(value string) int {
	n, err := strconv.ParseUint(value, 10, 24)
	if err != nil {
		return 0
	}
	return int(n)
}

// vendorLabels maps the domain of a resource to the vendor's labels that name the product. They take precedence over
// cloudLabels, because a node can have GPUs from two vendors.
var vendorLabels = map[string][]string{
	nvidia:           {"nvidia.com/gpu.product", "gpu.nvidia.com/model", "aliyun.accelerator/nvidia_name"},
	amd:              {"amd.com/gpu.product-name", "beta.amd.com/gpu.product-name"},
	"gpu.intel.com":  {"gpu.intel.com/product"},
	"google.com":     {"cloud.google.com/gke-tpu-accelerator"},
	"aws.amazon.com": {"karpenter.k8s.aws/instance-accelerator-name"},
}

// cloudLabels are the labels that name the GPU product on GKE, EKS and AKS nodes.
var cloudLabels = []string{
	gkeProduct, autoModePrefix + "name", karpenterPrefix + "name", "k8s.amazonaws.com/accelerator", "karpenter.azure.com/sku-gpu-name",
}

func productOf(resource corev1.ResourceName, labels map[string]string) string {
	for _, keys := range [][]string{vendorLabels[domainOf(resource)], cloudLabels} {
		for _, key := range keys {
			if product := labels[key]; product != "" {
				return product
			}
		}
	}
	return azureSizes[labels[corev1.LabelInstanceTypeStable]].product
}

// partitionOf returns the GPU.Slice value for a partitioned AMD GPU. It returns "" for other vendors and for a whole
// GPU, which includes the partition mode spx.
func partitionOf(resource corev1.ResourceName, labels map[string]string) string {
	mode, isAMD := strings.CutPrefix(string(resource), amd+"/")
	if !strings.Contains(mode, "_nps") {
		mode = cmp.Or(labels[amdSlice], labels[earlierAMDSlice])
	}
	if !isAMD || mode == "" || strings.HasPrefix(mode, "spx") {
		return ""
	}
	return "partition " + mode
}
