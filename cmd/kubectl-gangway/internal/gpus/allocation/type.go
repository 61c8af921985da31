package allocation

import (
	"cmp"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpulabels"
)

// Type identifies a kind of GPU. GPUs of different Types are not interchangeable.
type Type struct {
	Resource corev1.ResourceName `json:"resource"`
	// Product is the product name from a node label or a DRA device. It is empty if neither states a product, or if the
	// user may not read them.
	Product string `json:"product,omitempty"`
	// Part describes the slice or share that one unit of the resource provides, such as "MIG slice 1g.10gb". It is
	// empty for a whole GPU.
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

// typeOf returns the Type of a GPU resource on a node.
func typeOf(resource corev1.ResourceName, node *corev1.Node) Type {
	gpu := gpulabels.OfNode(resource, node)
	var parts []string
	if gpu.Slice != "" {
		parts = append(parts, gpu.Slice)
	}
	switch {
	case gpu.Shares > 0:
		parts = append(parts, string(gpu.Sharing)+", 1 of "+strconv.Itoa(gpu.Shares))
	case gpu.Sharing != "":
		parts = append(parts, string(gpu.Sharing))
	case strings.Contains(string(resource), "/vgpu"):
		parts = append(parts, "share")
	}
	return Type{Resource: resource, Product: gpu.Product, Part: strings.Join(parts, ", ")}
}
