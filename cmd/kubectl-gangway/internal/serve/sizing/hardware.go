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

// The resources of whole GPUs. They also stand for their vendors.
const (
	NVIDIA corev1.ResourceName = "nvidia.com/gpu"
	AMD    corev1.ResourceName = "amd.com/gpu"
)

// GiB is the unit of memory. It is also what the makers of GPUs call a GB.
const GiB = 1 << 30

const mib = 1 << 20

// Hardware is what the user says about the nodes.
type Hardware struct {
	// Resource limits the choice to one vendor.
	Resource corev1.ResourceName
	// GPUMemory is that of one GPU, in bytes. It holds for nodes that state none, and excludes the nodes that state less.
	GPUMemory    float64
	NodeSelector map[string]string
	// Mechanism limits the choice to GPUs that are offered in one way.
	Mechanism Mechanism
	// Devices lists what the cluster offers through DRA.
	Devices *dra.Catalog
	// Tolerated are keys of taints.
	Tolerated []string
	// HasOwnShare says that a flag of the engine has the model's part of a GPU's whole memory.
	HasOwnShare bool
	// Obstacles has the obstacle first that is hardest to remove.
	Obstacles []Obstacle
	// Queue limits the choice to the nodes of a Kueue queue. It is nil without a queue, or if the queue cannot be read.
	Queue *kueueflavors.Queue
	// Assigned are the flavors that the Pods can get. They are known once the model is sized.
	Assigned []kueueflavors.Assignment
	// Earlier is set to repeat the sizing of an existing model.
	Earlier Earlier

	// basis says which of the Queue's quotas a replica must fit into.
	basis kueueflavors.Basis
}

// Earlier describes the conditions under which an existing model was sized.
type Earlier struct {
	// MiB is the memory that the GPUs reported at that time, or 0. GPUs that now report a similar amount are used only if their type
	// equals Type.
	MiB  int
	Type string
	// IsOldRelease selects the rules of Gangway 0.8.0, which selected GPUs by their exact memory, and ignored MIG mode, shared devices
	// and shared counters.
	IsOldRelease bool
}

// Obstacle reports whether a Pod with a resource would fail on a node for another cause than its GPUs.
type Obstacle func(corev1.ResourceName, *corev1.Node) bool

// VendorOf returns NVIDIA or AMD for a resource that counts their GPUs or parts of them, and "" for other resources.
func VendorOf(resource corev1.ResourceName) corev1.ResourceName {
	domain, name, _ := strings.Cut(string(resource), "/")
	vendor := corev1.ResourceName(domain + "/gpu")
	if vendor != NVIDIA && vendor != AMD || !dra.IsGPUResource(resource) || strings.HasPrefix(name, "vgpu") {
		return ""
	}
	return vendor
}

// Allows reports whether the user's selector and tolerations, and the Assigned flavors, let a Pod use a node.
func (h Hardware) Allows(node *corev1.Node) bool {
	if len(h.Assigned) > 0 {
		return slices.ContainsFunc(h.Assigned, func(a kueueflavors.Assignment) bool { return h.reaches(a, node) })
	}
	return h.selects(node) && h.untolerated(node) == ""
}

// FindsGPUs reports whether a node that the user has selected offers GPUs.
func (h Hardware) FindsGPUs(nodes []corev1.Node) bool { return len(h.offers(nodes)) > 0 }

// FindsObstacle reports whether a node that the user has selected offers GPUs, and has an obstacle.
func (h Hardware) FindsObstacle(nodes []corev1.Node) bool {
	return slices.ContainsFunc(h.offers(nodes), func(o offer) bool { return h.avoids(o.resource, o.node) })
}

func (h Hardware) avoids(resource corev1.ResourceName, node *corev1.Node) bool {
	return slices.ContainsFunc(h.Obstacles, func(stops Obstacle) bool { return stops(resource, node) })
}

func (h Hardware) selects(node *corev1.Node) bool {
	return labels.SelectorFromSet(h.NodeSelector).Matches(labels.Set(node.Labels))
}

// untolerated returns the key of a taint that reserves a node for others.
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

// isOpen reports whether a node takes new Pods: it is Ready, and neither cordoned nor about to be removed.
func isOpen(node *corev1.Node) bool {
	isClosing := func(taint corev1.Taint) bool {
		// The taint for a node that is not Ready only follows its condition.
		return capacity.IsTransientTaint(taint.Key) && taint.Key != corev1.TaintNodeNotReady && taint.Effect != corev1.TaintEffectPreferNoSchedule
	}
	return (&capacity.Node{Node: node}).IsUsable() && !slices.ContainsFunc(node.Spec.Taints, isClosing)
}

// MaxMemoryGiB is the largest size that ParseMemory accepts.
const MaxMemoryGiB = 4096

// ParseMemory reads a size of at least 1 GiB, such as 80, 80GB, 80Gi, 81559Mi or 1Ti. All units are binary.
func ParseMemory(text string) (bytes float64, isValid bool) {
	digits := strings.TrimRight(text, "TGMiBtgmb ")
	units := map[string]float64{"": GiB, "g": GiB, "m": mib, "t": 1024 * GiB}
	n, err := strconv.ParseFloat(digits, 64)
	bytes = n * units[strings.Trim(strings.ToLower(text[len(digits):]), "ib ")]
	return bytes, err == nil && bytes >= GiB && bytes <= MaxMemoryGiB*GiB
}
