package sizing

import (
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/kueueflavors"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
)

// NVIDIA and AMD are the resource names of whole GPUs. They also identify the vendors.
const (
	NVIDIA corev1.ResourceName = "nvidia.com/gpu"
	AMD    corev1.ResourceName = "amd.com/gpu"
)

// GiB is the number of bytes in a gibibyte, which GPU vendors call a GB.
const GiB = 1 << 30

const mib = 1 << 20

// Hardware describes which nodes and GPUs a model may use, mostly from the user's flags.
type Hardware struct {
	// Resource limits the choice to one GPU vendor if it is set.
	Resource corev1.ResourceName
	// GPUMemory is the memory per GPU that the user has specified, in bytes. It is assumed for nodes that do not report
	// their GPU memory, and it excludes nodes that report less.
	GPUMemory    float64
	NodeSelector map[string]string
	// Mechanism limits the choice to GPUs from either a device plugin or DRA if it is set.
	Mechanism Mechanism
	// Devices lists what the cluster offers through DRA.
	Devices *dra.Catalog
	// Tolerated lists the keys of the taints that the Pods tolerate.
	Tolerated []string
	// HasOwnShare is true if the user has set the engine's GPU memory utilization, as a fraction of the whole GPU's
	// memory.
	HasOwnShare bool
	// Obstacles detect nodes to avoid, such as nodes whose GPU driver is too old. They are ordered from the hardest
	// problem to fix to the easiest.
	Obstacles []Obstacle
	// Queue limits the choice to the nodes of a Kueue queue. It is nil without a queue, or if the queue cannot be read.
	Queue *kueueflavors.Queue
	// Assigned lists the Kueue flavors that the Pods can be assigned. It is known only after the model has been sized.
	Assigned []kueueflavors.Assignment
	// Earlier is set to reproduce the sizing of an existing model.
	Earlier Earlier

	// basis selects which of the Queue's quotas a replica must fit into: nominal, borrowed, or none.
	basis kueueflavors.Basis
}

// Earlier describes the conditions under which an existing model was sized.
type Earlier struct {
	// MiB is the memory that the GPUs reported when the model was sized, or 0. GPUs that now report a similar amount
	// are used only if their type equals the Type field.
	MiB  int
	Type string
}

// Obstacle reports whether a Pod that requests the given GPU resource would fail on a node for a reason other than the
// GPUs themselves.
type Obstacle func(corev1.ResourceName, *corev1.Node) bool

// VendorOf returns NVIDIA or AMD if a resource counts that vendor's GPUs or GPU slices, and "" for any other resource.
func VendorOf(resource corev1.ResourceName) corev1.ResourceName {
	domain, name, _ := strings.Cut(string(resource), "/")
	vendor := corev1.ResourceName(domain + "/gpu")
	if vendor != NVIDIA && vendor != AMD || !dra.IsGPUResource(resource) || strings.HasPrefix(name, "vgpu") {
		return ""
	}
	return vendor
}

// Allows reports whether a Pod can use a node, given the user's node selector and tolerations and the Assigned Kueue
// flavors.
func (h Hardware) Allows(node *corev1.Node) bool {
	if len(h.Assigned) > 0 {
		return slices.ContainsFunc(h.Assigned, func(a kueueflavors.Assignment) bool { return h.reaches(a, node) })
	}
	return h.selects(node) && h.untolerated(node) == ""
}

// FindsGPUs reports whether any node that matches the user's flags offers GPUs.
func (h Hardware) FindsGPUs(nodes []corev1.Node) bool { return len(h.offers(nodes)) > 0 }

// findsObstacle reports whether any GPU node that matches the user's flags is affected by one of the Obstacles.
func (h Hardware) findsObstacle(nodes []corev1.Node) bool {
	return slices.ContainsFunc(h.offers(nodes), func(o offer) bool { return h.avoids(o.resource, o.node) })
}

func (h Hardware) avoids(resource corev1.ResourceName, node *corev1.Node) bool {
	return slices.ContainsFunc(h.Obstacles, func(stops Obstacle) bool { return stops(resource, node) })
}

func (h Hardware) selects(node *corev1.Node) bool {
	return labels.SelectorFromSet(h.NodeSelector).Matches(labels.Set(node.Labels))
}

// untolerated returns the key of a taint that keeps the model's Pods off a node, or "". It ignores GPU taints,
// transient taints and PreferNoSchedule taints.
func (h Hardware) untolerated(node *corev1.Node) string {
	for _, taint := range node.Spec.Taints {
		passes := taint.Effect == corev1.TaintEffectPreferNoSchedule || capacity.IsTransientTaint(taint.Key)
		if !isForGPUs(taint) && !passes && !slices.Contains(h.Tolerated, taint.Key) {
			return taint.Key
		}
	}
	return ""
}

func isForGPUs(taint corev1.Taint) bool { return VendorOf(corev1.ResourceName(taint.Key)) != "" }

// acceptsPods reports whether a node accepts new Pods: it is Ready, and neither cordoned nor about to be removed.
func acceptsPods(node *corev1.Node) bool {
	isClosing := func(taint corev1.Taint) bool {
		// The not-ready taint is ignored, because it only mirrors the node's Ready condition.
		return capacity.IsTransientTaint(taint.Key) && taint.Key != corev1.TaintNodeNotReady && taint.Effect != corev1.TaintEffectPreferNoSchedule
	}
	return (&capacity.Node{Node: node}).IsUsable() && !slices.ContainsFunc(node.Spec.Taints, isClosing)
}

// MaxMemoryGiB is the largest GPU memory size that ParseMemory accepts.
const MaxMemoryGiB = 4096

// ParseMemory parses a memory size between 1 GiB and MaxMemoryGiB, such as 80, 80GB, 80Gi, 81559Mi or 1Ti. All units
// are binary, and the default unit is GiB.
func ParseMemory(text string) (bytes float64, isValid bool) {
	digits := strings.TrimRight(text, "TGMiBtgmb ")
	units := map[string]float64{"": GiB, "g": GiB, "m": mib, "t": 1024 * GiB}
	n, err := strconv.ParseFloat(digits, 64)
	bytes = n * units[strings.Trim(strings.ToLower(text[len(digits):]), "ib ")]
	return bytes, err == nil && bytes >= GiB && bytes <= MaxMemoryGiB*GiB
}
