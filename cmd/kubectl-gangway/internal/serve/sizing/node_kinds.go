package sizing

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpulabels"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/kueueflavors"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
)

const (
	// leastCapability is the oldest NVIDIA compute capability that the engines' images are built for.
	leastCapability = 7.5
	// modernCapability is the first compute capability that supports bfloat16, in which nearly all models are trained.
	modernCapability = 8.0
	// largestOutdated is the largest memory size of any GPU that is older than modernCapability.
	largestOutdated = 48 * GiB
)

// nodeKind is a group of nodes that have the same GPUs, according to their labels or ResourceSlices.
type nodeKind struct {
	resource corev1.ResourceName
	gpu      gpulabels.GPU
	// example is the node with the smallest GPUs, and like selects the nodes with similar GPUs. Both are nil for DRA, and for nodes
	// whose labels do not specify the GPU memory.
	example *corev1.Node
	like    gpulabels.Term
	nodes   []*corev1.Node
	// devices maps each node's name to its DRA devices.
	devices map[string][]*dra.Device
	// sharesMemory is true if some of the devices can be claimed without reserving their memory.
	sharesMemory bool
	// assumedFor lists the Kueue flavors for which an autoscaler would add nodes of this kind. It is set only if the
	// kind has no nodes yet.
	assumedFor []*kueueflavors.Flavor
	// deviceType identifies the DRA devices. It is zero if the GPUs come from a device plugin.
	deviceType
}

// nodeFinder finds the nodes that a model can use.
type nodeFinder struct {
	Hardware
	nodes []corev1.Node
	needs model.Needs
}

func newNodeFinder(m *model.Model, nodes []corev1.Node, h Hardware) nodeFinder {
	return nodeFinder{Hardware: h, nodes: nodes, needs: NeedsOf(m)}
}

// NeedsOf returns the oldest NVIDIA GPU generation on which a model starts, which is never older than the engines'
// images support.
func NeedsOf(m *model.Model) model.Needs {
	if m.Needs.Capability > leastCapability {
		return m.Needs
	}
	return model.Needs{Capability: leastCapability, For: "any model"}
}

// kinds groups the GPU nodes that the user's flags allow into kinds, in ascending order of GPU memory. If it skipped
// nodes that the user could make usable, for example with a flag, hint explains how.
func (f nodeFinder) kinds() (kinds []*nodeKind, hint error) {
	byKey := map[string][]*nodeKind{}
	offers := f.Earlier.restore(f.offers(f.nodes))
	slices.SortStableFunc(offers, func(a, b offer) int { return cmp.Compare(a.gpu.MiB, b.gpu.MiB) })
	for _, o := range offers {
		k := kindOf(o)
		switch isOffered, taint := f.offeredByQueue(o); {
		case !isOffered, k.gpu.MiB > 0 && float64(k.gpu.MiB)*mib < gpulabels.MinReportedMemoryFraction*f.GPUMemory, f.avoids(o.resource, o.node):
		case taint != "":
			hint = fmt.Errorf("the GPU nodes have taints, such as %s on %s: add --tolerate=%[1]s if you are allowed to use these nodes", taint, o.node.Name)
		case o.isInMIGMode:
			hint = cmp.Or(hint, fmt.Errorf("node %s offers whole GPUs that are in MIG mode, which an engine cannot use: %s", o.node.Name, MIGModeFix))
		case k.gpu.MiB == 0 && f.GPUMemory == 0:
			source := "labels"
			if k.class != "" {
				source = "ResourceSlices"
			}
			hint = cmp.Or(hint, fmt.Errorf("the %s of %s do not specify its GPU memory: specify the memory per GPU, as in --gpu-memory=80Gi", source, o.node.Name))
		default:
			key := k.key()
			i := slices.IndexFunc(byKey[key], func(known *nodeKind) bool { return known.includes(k) })
			if i < 0 {
				i, byKey[key] = len(byKey[key]), append(byKey[key], k)
			}
			byKey[key][i].add(o)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(byKey)) {
		kinds = append(kinds, byKey[key]...)
	}
	slices.SortStableFunc(kinds, func(a, b *nodeKind) int { return cmp.Compare(a.gpu.MiB, b.gpu.MiB) })
	return kinds, hint
}

// MIGModeFix is the advice for a node that offers whole GPUs in MIG mode.
const MIGModeFix = "disable MIG on the node, or make it offer its MIG slices by setting a MIG strategy for the device plugin or restarting the DRA driver"

func kindOf(o offer) *nodeKind {
	k := &nodeKind{resource: o.resource, gpu: o.gpu, deviceType: o.deviceType, devices: map[string][]*dra.Device{}}
	if k.gpu.MiB > 0 && k.class == "" {
		k.selectLike(o.node)
	}
	return k
}

func (k *nodeKind) add(o offer) {
	k.nodes, k.devices[o.node.Name] = append(k.nodes, o.node), o.devices
	if o.isShared && slices.ContainsFunc(o.devices, func(d *dra.Device) bool { return !d.ReservesMemory() }) {
		k.sharesMemory = true
	}
}

func (k *nodeKind) selectLike(node *corev1.Node) {
	k.example, k.like = node, gpulabels.Like(k.resource, node, 0)
}

// includes reports whether other belongs to kind k, because its GPUs are the same or slightly larger. Both kinds must
// have the same key.
func (k *nodeKind) includes(other *nodeKind) bool {
	if k.example == nil {
		return hasSameMemory(k.gpu, other.gpu)
	}
	return equality.Semantic.DeepEqual(k.like, other.like) || hasSameMemory(k.gpu, other.gpu) && k.like.Admits(other.example)
}

// key returns a string that is equal for node kinds that differ only in GPU memory. Keys for device plugins sort first,
// so a device plugin wins a tie with DRA.
func (k *nodeKind) key() string {
	if k.class != "" {
		return fmt.Sprintf("~%q %q %q %t", k.class, k.product, k.profile, k.isShared)
	}
	like, amounts := slices.Clone(k.like), gpulabels.MemoryLabels(k.resource)
	for i := range like {
		if slices.Contains(amounts, like[i].Key) {
			like[i].Values = nil
		}
	}
	return fmt.Sprint(k.resource, like, k.gpu.Slice, k.gpu.Sharing, k.gpu.Shares, k.gpu.Capability, k.gpu.MiB > 0)
}

// memoryOf returns the memory of one GPU that is available to an engine, as reported by the nodes or else specified by
// the user. Under MPS, that is one Pod's portion, unless the user has set the engine's memory fraction.
func (f nodeFinder) memoryOf(k *nodeKind) float64 {
	memory := cmp.Or(float64(k.gpu.MiB)*mib, f.GPUMemory)
	if k.gpu.Sharing == gpulabels.MPS && !f.HasOwnShare {
		return memory / float64(max(1, k.gpu.Shares))
	}
	return memory
}

// lacksKernels reports whether a GPU is too old for the model's kernels. It returns false if the GPU's compute
// capability is unknown.
func (f nodeFinder) lacksKernels(gpu gpulabels.GPU) bool {
	return gpu.Capability > 0 && gpu.Capability < f.needs.Capability
}

// mayLackKernels reports whether an NVIDIA GPU with an unknown compute capability might be too old for the model.
func (f nodeFinder) mayLackKernels(resource corev1.ResourceName, gpu gpulabels.GPU) bool {
	certain := leastCapability
	if cmp.Or(float64(gpu.MiB)*mib, f.GPUMemory) > largestOutdated {
		certain = modernCapability
	}
	return f.needs.Capability > certain && VendorOf(resource) == NVIDIA && gpu.Capability == 0
}

func isOutdated(gpu gpulabels.GPU) bool {
	return gpu.Capability > 0 && gpu.Capability < modernCapability
}

// canSubstitute reports whether a Pod that was sized for kind k would run equally well on the other GPU, provided that
// it has enough memory.
func (f nodeFinder) canSubstitute(other gpulabels.GPU, k *nodeKind) bool {
	for _, hasFlaw := range []func(gpulabels.GPU) bool{
		f.lacksKernels, isOutdated,
		func(gpu gpulabels.GPU) bool { return f.mayLackKernels(k.resource, gpu) },
		func(gpu gpulabels.GPU) bool { return gpu.Slice != "" },
	} {
		if hasFlaw(other) && !hasFlaw(k.gpu) {
			return false
		}
	}
	return other.Sharing == k.gpu.Sharing && other.Shares == k.gpu.Shares
}

// gpusOf returns how many of a node's GPUs or slices can each hold an engine. A time-sliced GPU counts once, because
// its time slices share the same memory.
func (k *nodeKind) gpusOf(node *corev1.Node) int {
	units := node.Status.Allocatable[k.resource]
	gpus := int(min(units.Value(), 1024))
	if k.gpu.Sharing == gpulabels.TimeSlicing {
		return max(1, gpus/cmp.Or(k.gpu.Shares, gpus))
	}
	return gpus
}
