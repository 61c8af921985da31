// Package gpulabels reads what the labels of a node say about its GPUs. They come from the operators of NVIDIA and AMD, and
// from GKE, EKS and AKS.
package gpulabels

import (
	"cmp"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// GPU is what a Pod gets for one unit of a resource. What the labels do not state is zero.
type GPU struct {
	Product string
	// Slice says which part of a GPU the unit is, such as "MIG slice 1g.10gb". A slice has its own memory.
	Slice string
	// Sharing says how several units use the same GPU or slice, and Shares how many do.
	Sharing Sharing
	Shares  int
	// MiB is the memory of the GPU or slice, however it is shared.
	MiB int
	// Capability is NVIDIA's compute capability, such as 9.0 for an H100.
	Capability float64
}

// Sharing is how several Pods use one GPU. It is empty if a Pod has its GPU alone.
type Sharing string

const (
	// TimeSlicing lets each Pod take any part of the memory.
	TimeSlicing Sharing = "time-sliced share"
	// MPS limits each Pod to an equal part of the memory.
	MPS Sharing = "MPS share"
)

// IsPart reports whether a unit is less than a GPU.
func (g GPU) IsPart() bool { return g.Slice != "" || g.Sharing != "" }

const (
	nvidiaMajor = "nvidia.com/gpu.compute.major"
	nvidiaMinor = "nvidia.com/gpu.compute.minor"
	gkeProduct  = "cloud.google.com/gke-accelerator"
	gkeSlice    = "cloud.google.com/gke-gpu-partition-size"
	gkeShares   = "cloud.google.com/gke-max-shared-clients-per-gpu"
	gkeSharing  = "cloud.google.com/gke-gpu-sharing-strategy"
	// Karpenter and the Auto Mode of EKS end these with name, memory and count.
	karpenterPrefix = "karpenter.k8s.aws/instance-gpu-"
	autoModePrefix  = "eks.amazonaws.com/instance-gpu-"
	// The two labels for partitions are of different releases of AMD's labeller.
	amdSlice        = "amd.com/gpu.compute-memory-partition"
	earlierAMDSlice = "amd.com/compute-memory-partition"
)

// Read takes the labels of a node, or the nodeSelector of a Pod.
func Read(resource corev1.ResourceName, labels map[string]string) GPU {
	product, isShared := strings.CutSuffix(productOf(resource, labels), "-SHARED")
	// With the MIG strategy "single", the slices are called nvidia.com/gpu, and only the product has their profile.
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

// OfNode is Read with what the number of units tells: a node that offers more of them than its machine has GPUs divides
// these, and without the vendor's labels nothing says how.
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

// The domains of the resources.
const (
	nvidia = "nvidia.com"
	amd    = "amd.com"
)

func domainOf(resource corev1.ResourceName) string {
	domain, _, _ := strings.Cut(string(resource), "/")
	return domain
}

// nameInLabels removes the .shared that NVIDIA's device plugin can append to a resource. Its labels keep the first name.
func nameInLabels(resource corev1.ResourceName) string {
	return strings.TrimSuffix(string(resource), ".shared")
}

// number returns 0 for a value that is no positive number.
func number(value string) int {
	n, err := strconv.ParseUint(value, 10, 24)
	if err != nil {
		return 0
	}
	return int(n)
}

// vendorLabels name the product, by the domain of the resource. They come first, since a node can have GPUs of two vendors.
var vendorLabels = map[string][]string{
	nvidia:           {"nvidia.com/gpu.product", "gpu.nvidia.com/model", "aliyun.accelerator/nvidia_name"},
	amd:              {"amd.com/gpu.product-name", "beta.amd.com/gpu.product-name"},
	"gpu.intel.com":  {"gpu.intel.com/product"},
	"google.com":     {"cloud.google.com/gke-tpu-accelerator"},
	"aws.amazon.com": {"karpenter.k8s.aws/instance-accelerator-name"},
}

// cloudLabels name the product on the nodes of GKE, EKS and AKS.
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

// partitionOf returns the Slice of one of AMD's GPUs. In the mode spx, a GPU is whole.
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
