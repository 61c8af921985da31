package nvidia

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/capacity/dra/celselector"
)

// LabelProduct is the node label that names the GPU model in clusters that use NVIDIA's device plugin.
const LabelProduct = "nvidia.com/gpu.product"

const pluginResource = "nvidia.com/gpu"

// Objects holds the DRA objects of a simulated cluster.
type Objects struct {
	Slices    []resourcev1.ResourceSlice
	Classes   []resourcev1.DeviceClass
	Claims    []resourcev1.ResourceClaim
	Templates []resourcev1.ResourceClaimTemplate
}

// Read returns the objects in the form that package capacity uses, as an administrator who may read all of them would
// get them.
func (o *Objects) Read() capacity.DRAObjects {
	return capacity.DRAObjects{Catalog: dra.NewCatalog(o.Slices, o.Classes, celselector.Compile), Claims: o.Claims, Templates: o.Templates}
}

// Migrate rewrites nodes and Pods that use the device plugin, so that they use DRA for the same GPUs, and returns the
// DRA objects that they need. The Pods must have unique names.
func Migrate(nodes []corev1.Node, pods []corev1.Pod) *Objects {
	o, used := &Objects{Classes: Classes()}, map[string]int64{}
	for i := range nodes {
		node, product := &nodes[i], H100
		if name := node.Labels[LabelProduct]; name != "" {
			product.Name = strings.ReplaceAll(name, "-", " ")
		}
		if gpus := node.Status.Allocatable[pluginResource]; gpus.Value() > 0 {
			o.Slices = append(o.Slices, *Slice(node.Name, product, int(gpus.Value())))
		}
		node.Status.Allocatable, node.Status.Capacity = withoutGPUs(node.Status.Allocatable), withoutGPUs(node.Status.Capacity)
	}
	for i := range pods {
		pod := &pods[i]
		gpus := o.Request(pod.Namespace, &pod.Spec)
		if gpus == 0 || pod.Spec.NodeName == "" {
			continue
		}
		var names []string
		for range gpus {
			names = append(names, fmt.Sprint("gpu-", used[pod.Spec.NodeName]))
			used[pod.Spec.NodeName]++
		}
		claim := Allocated(pod.Namespace, pod.Name+"-"+RequestName, pod.Spec.NodeName, names, pod)
		claim.OwnerReferences = []metav1.OwnerReference{{APIVersion: "v1", Kind: "Pod", Name: pod.Name, UID: pod.UID, Controller: new(true)}}
		o.Claims = append(o.Claims, *claim)
		pod.Status.ResourceClaimStatuses = []corev1.PodResourceClaimStatus{{Name: RequestName, ResourceClaimName: &claim.Name}}
	}
	return o
}

// Request replaces the GPU limit of a Pod's first container, and any nodeSelector for a GPU product, with a
// ResourceClaimTemplate that it adds to o. It returns the number of GPUs.
func (o *Objects) Request(namespace string, pod *corev1.PodSpec) int64 {
	limit := pod.Containers[0].Resources.Limits[pluginResource]
	if limit.Value() == 0 {
		return 0
	}
	name, spec := fmt.Sprint("gpus-", limit.Value()), ClaimSpec(dra.ClassGPU, limit.Value())
	if product := pod.NodeSelector[LabelProduct]; product != "" {
		name, spec = name+"-"+strings.ToLower(product), ClaimSpec(dra.ClassGPU, limit.Value(), Has("productName", strings.ReplaceAll(product, "-", " ")))
		pod.NodeSelector = maps.Clone(pod.NodeSelector)
		delete(pod.NodeSelector, LabelProduct)
	}
	if !slices.ContainsFunc(o.Templates, func(t resourcev1.ResourceClaimTemplate) bool { return t.Namespace == namespace && t.Name == name }) {
		o.Templates = append(o.Templates, *Template(namespace, name, spec))
	}
	pod.Containers = slices.Clone(pod.Containers)
	r := &pod.Containers[0].Resources
	r.Limits, r.Requests, r.Claims = withoutGPUs(r.Limits), withoutGPUs(r.Requests), []corev1.ResourceClaim{{Name: RequestName}}
	pod.ResourceClaims = []corev1.PodResourceClaim{{Name: RequestName, ResourceClaimTemplateName: &name}}
	return limit.Value()
}

func withoutGPUs(list corev1.ResourceList) corev1.ResourceList {
	list = maps.Clone(list)
	delete(list, pluginResource)
	return list
}
