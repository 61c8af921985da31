package census

import (
	"cmp"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// Type tells GPUs apart that cannot stand in for each other.
type Type struct {
	Resource corev1.ResourceName `json:"resource"`
	// Product is from a label of the node. It is empty if the node has none, or cannot be read.
	Product string `json:"product,omitempty"`
	// Part says what one unit of the resource is, such as "MIG slice 1g.10gb". It is empty for a whole GPU.
	Part string `json:"part,omitempty"`
}

// String returns, for example, "NVIDIA-L4 (nvidia.com/gpu, time-sliced share, 1 of 4)".
func (t Type) String() string {
	switch {
	case t.Product == "" && t.Part == "":
		return string(t.Resource)
	case t.Product == "":
		return string(t.Resource) + " (" + t.Part + ")"
	case t.Part == "":
		return t.Product + " (" + string(t.Resource) + ")"
	}
	return t.Product + " (" + string(t.Resource) + ", " + t.Part + ")"
}

func (t Type) compare(other Type) int {
	return cmp.Or(cmp.Compare(t.Resource, other.Resource), cmp.Compare(t.Product, other.Product), cmp.Compare(t.Part, other.Part))
}

// vendorLabels name the product, by the domain of the resource. They come first, since a node can have GPUs of two vendors.
var vendorLabels = map[string][]string{
	"nvidia.com":     {"nvidia.com/gpu.product", "gpu.nvidia.com/model", "aliyun.accelerator/nvidia_name"},
	"amd.com":        {"amd.com/gpu.product-name", "beta.amd.com/gpu.product-name"},
	"gpu.intel.com":  {"gpu.intel.com/product"},
	"google.com":     {"cloud.google.com/gke-tpu-accelerator"},
	"aws.amazon.com": {"karpenter.k8s.aws/instance-accelerator-name"},
}

// cloudLabels name the product on the nodes of GKE, EKS and AKS.
var cloudLabels = []string{
	"cloud.google.com/gke-accelerator", "eks.amazonaws.com/instance-gpu-name", "karpenter.k8s.aws/instance-gpu-name",
	"k8s.amazonaws.com/accelerator", "karpenter.azure.com/sku-gpu-name",
}

// typeOf takes the labels of a node.
func typeOf(resource corev1.ResourceName, labels map[string]string) Type {
	product, isShared := strings.CutSuffix(productOf(resource, labels), "-SHARED")
	// With the MIG strategy "single", the slices are called nvidia.com/gpu, and only the product has their profile.
	product, profile, _ := strings.Cut(product, "-MIG-")
	// NVIDIA's device plugin can append .shared to a resource. Its labels keep the first name.
	name, isRenamed := strings.CutSuffix(string(resource), ".shared")
	_, profileInName, _ := strings.Cut(name, "/mig-")

	var parts []string
	profile = cmp.Or(profileInName, profile, labels["cloud.google.com/gke-gpu-partition-size"])
	if profile != "" {
		parts = append(parts, "MIG slice "+profile)
	}
	shares, _ := strconv.Atoi(cmp.Or(labels[name+".replicas"], labels["cloud.google.com/gke-max-shared-clients-per-gpu"]))
	share := "time-sliced share"
	if cmp.Or(labels[name+".sharing-strategy"], labels["cloud.google.com/gke-gpu-sharing-strategy"]) == "mps" {
		share = "MPS share"
	}
	switch {
	case shares > 1:
		parts = append(parts, share+", 1 of "+strconv.Itoa(shares))
	case isShared || isRenamed:
		parts = append(parts, share)
	case strings.Contains(name, "/vgpu"):
		parts = append(parts, "share")
	}
	return Type{Resource: resource, Product: product, Part: strings.Join(parts, ", ")}
}

// productOf takes the labels of a node, or the nodeSelector of a Pod.
func productOf(resource corev1.ResourceName, labels map[string]string) string {
	domain, _, _ := strings.Cut(string(resource), "/")
	for _, keys := range [][]string{vendorLabels[domain], cloudLabels} {
		for _, key := range keys {
			if product := labels[key]; product != "" {
				return product
			}
		}
	}
	return ""
}
