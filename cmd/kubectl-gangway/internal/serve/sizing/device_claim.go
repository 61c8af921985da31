package sizing

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpulabels"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/nodedistro"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
)

// DeviceClaim selects a Pool's GPUs through Dynamic Resource Allocation (DRA). It is zero if the GPUs come from a
// device plugin.
type DeviceClaim struct {
	// Class is the name of a DeviceClass.
	Class string
	// Selector is the CEL expression that selects the devices. Its lines contain only printable ASCII characters.
	Selector string
	// HasSeveralProducts is true if Selector matches more than one GPU product.
	HasSeveralProducts bool
}

const (
	attributes = `device.attributes["` + dra.Driver + `"]`
	capacities = `device.capacity["` + dra.Driver + `"]`
	and        = " &&\n"
)

// UsesDRA reports whether the Pods request their GPUs with a resource claim.
func (p Pool) UsesDRA() bool { return p.Claim.Class != "" }

// MatchingNodes returns the nodes of the pool. If the pool uses DRA, they are copies that list their devices as allocatable GPUs.
func (p Pool) MatchingNodes() (nodes []corev1.Node) {
	for _, k := range p.kinds {
		for _, node := range k.nodes {
			nodes = append(nodes, *node)
		}
	}
	return nodes
}

// Devices returns the pool's DRA devices on the named node, starting with the kind that has the least memory.
func (p Pool) Devices(node string) (all []*dra.Device) {
	for _, k := range p.kinds {
		all = append(all, k.devices[node]...)
	}
	return all
}

// DevicesInUse returns how many of a node's GPUs and MIG slices can be allocated at the same time, given that the
// pool's Pods claim as many devices as they can.
func (p Pool) DevicesInUse(node string) int {
	h := p.hardware
	all := slices.DeleteFunc(sortedByMemory(h.Devices.OnNode(node)), func(d *dra.Device) bool { return ClassOf(d) == "" })
	own := h.Devices.Pack(p.Devices(node), nil)
	return len(own) + len(h.Devices.Pack(all, own))
}

// deviceClaim returns a DRA claim that selects a pool's devices, and a node affinity term that excludes unsuitable
// nodes whose devices also match the claim.
func (f nodeFinder) deviceClaim(p Pool) (DeviceClaim, gpulabels.Term) {
	c := DeviceClaim{Class: p.Claim.Class, HasSeveralProducts: slices.ContainsFunc(p.kinds, func(k *nodeKind) bool { return k.product != p.kinds[0].product })}
	inClass, _ := f.Devices.Select(c.Class, nil) // The class may be unknown if the nodes do not exist yet.
	if p.IsAssumed {
		c.Selector = strings.Join(f.assumedConditions(p, inClass), and)
		return c, nil
	}
	var alternatives []string
	for _, k := range p.kinds {
		alternatives = append(alternatives, strings.Join(k.conditions(inClass, p.LeastMiB), and))
	}
	c.Selector = alternatives[0]
	if len(alternatives) > 1 {
		c.Selector = "((" + strings.Join(alternatives, ") ||\n(") + "))"
	}
	matched := f.matchedOffers(p)
	c.Selector = strings.Join(append([]string{c.Selector}, f.exclusions(p, matched, inClass)...), and)
	oldDriver, term := f.withoutObstacles(p, matched)
	if oldDriver > 0 {
		hasDriver := existenceCheck(inClass, attributes, "driverVersion", func(d *dra.Device) bool { return d.DriverVersion() == "" })
		c.Selector += fmt.Sprintf("%s%s%s.driverVersion.major() > %d", and, hasDriver, attributes, oldDriver)
	}
	return c, term
}

// conditions returns the CEL conditions that select this kind of GPU. Text from ResourceSlices is quoted
// with %+q, whose escapes mean the same in CEL.
func (k *nodeKind) conditions(inClass []*dra.Device, leastMiB int) []string {
	hasProduct := existenceCheck(inClass, attributes, "productName", func(d *dra.Device) bool { return d.Product() == "" })
	all := []string{fmt.Sprintf("%s%s.productName == %+q", hasProduct, attributes, k.product)}
	if k.profile != "" {
		hasProfile := existenceCheck(inClass, attributes, "profile", func(d *dra.Device) bool { return d.Profile() == "" })
		all = append(all, fmt.Sprintf("%s%s.profile == %+q", hasProfile, attributes, k.profile))
	}
	if k.gpu.MiB > 0 {
		all = append(all, memoryCondition(inClass, leastMiB))
	}
	return all
}

// IsNamedIn reports whether a CEL selector that the serve command generated refers to the pool's GPU product and MIG
// profile.
func (p Pool) IsNamedIn(selector string) bool {
	conditions := (&nodeKind{deviceType: p.kinds[0].deviceType}).conditions(nil, 0)
	return !slices.ContainsFunc(conditions, func(text string) bool { return !strings.Contains(selector, text) })
}

// matchedOffers returns all offers (sets of identical GPUs on one node) that match the pool's CEL conditions, including
// offers that do not belong to the pool.
func (f nodeFinder) matchedOffers(p Pool) []offer {
	return slices.DeleteFunc(f.deviceOffers(f.nodes), func(o offer) bool {
		return !slices.ContainsFunc(p.kinds, func(k *nodeKind) bool {
			return k.class == o.class && k.product == o.product && k.profile == o.profile && (k.gpu.MiB == 0 || p.LeastMiB <= o.gpu.MiB)
		})
	})
}

// exclusions returns CEL conditions that exclude the matched devices that are shared or in MIG mode. A node can have such devices next
// to suitable ones, so a node affinity is not enough.
func (f nodeFinder) exclusions(p Pool, matched []offer, inClass []*dra.Device) (all []string) {
	// The API server rejects this field unless the consumable capacity feature is enabled. A shared device is the only
	// evidence that it is enabled.
	if !p.kinds[0].isShared && slices.ContainsFunc(matched, func(o offer) bool { return o.isShared }) {
		all = append(all, "!device.allowMultipleAllocations")
	}
	var uuids []string
	for _, o := range matched {
		if !o.isInMIGMode || gpulabels.IsInMIGMode(o.real) { // If the whole node is in MIG mode, withoutObstacles excludes it.
			continue
		}
		for _, d := range o.devices {
			uuids = append(uuids, fmt.Sprintf("%+q", d.UUID()))
		}
	}
	if len(uuids) > 0 {
		slices.Sort(uuids)
		hasUUID := existenceCheck(inClass, attributes, "uuid", func(d *dra.Device) bool { return d.UUID() == "" })
		all = append(all, fmt.Sprintf("%s!(%s.uuid in [%s])", hasUUID, attributes, strings.Join(uuids, ", ")))
	}
	return all
}

// assumedConditions returns the CEL conditions for nodes that do not exist yet. They select GPUs by memory and compute
// capability, because the product is unknown.
func (f nodeFinder) assumedConditions(p Pool, inClass []*dra.Device) []string {
	all := []string{memoryCondition(inClass, p.LeastMiB)}
	if f.needs.Capability > leastCapability && !p.LacksKernels {
		hasCapability := existenceCheck(inClass, attributes, "cudaComputeCapability", func(d *dra.Device) bool { return d.ComputeCapability() == "" })
		all = append(all, fmt.Sprintf(`%s%s.cudaComputeCapability.compareTo(semver("%.1f.0")) >= 0`, hasCapability, attributes, f.needs.Capability))
	}
	return all
}

func memoryCondition(inClass []*dra.Device, leastMiB int) string {
	hasMemory := existenceCheck(inClass, capacities, "memory", func(d *dra.Device) bool { return d.Memory() == 0 })
	return fmt.Sprintf(`%s%s.memory.compareTo(quantity("%dMi")) >= 0`, hasMemory, capacities, leastMiB)
}

// existenceCheck returns a CEL prefix that checks whether a field exists, or "" if all devices have the field. Reading
// a missing field is an error, and the scheduler gives up on a Pod if its selector fails for any device.
func existenceCheck(inClass []*dra.Device, parent, field string, lacksField func(*dra.Device) bool) string {
	if !slices.ContainsFunc(inClass, lacksField) {
		return ""
	}
	return fmt.Sprintf("%q in %s%s", field, parent, and)
}

// withoutObstacles works out how to exclude each matched node that has an Obstacle, that also runs a device plugin, or
// that is in MIG mode. It prefers excluding by driver version to excluding by labels, because the claim's selector then
// also covers nodes that are added later. oldDriver is the newest major driver version to exclude, or 0. The returned
// node selector term excludes the remaining nodes by label.
func (f nodeFinder) withoutObstacles(p Pool, matched []offer) (oldDriver int, term gpulabels.Term) {
	pool := &nodeKind{}
	for _, k := range p.kinds {
		pool.nodes = append(pool.nodes, k.nodes...)
	}
	leastDriver := gpulabels.Driver(pool.nodes[0])
	for _, node := range pool.nodes {
		leastDriver = min(leastDriver, gpulabels.Driver(node))
	}
	for _, o := range matched {
		hasObstacle := f.avoids(o.resource, o.node)
		switch driver := gpulabels.Driver(o.node); {
		case o.isInMIGMode && gpulabels.IsInMIGMode(o.real) && term.Admits(o.real):
			term = pool.excluding(o.real, term, []string{gpulabels.MIGConfig})
		case !hasObstacle && !o.isOfferedTwice():
		case hasObstacle && driver > 0 && driver < leastDriver:
			oldDriver = max(oldDriver, driver)
		case term.Admits(o.real):
			term = pool.excluding(o.real, term, slices.Concat(nodedistro.PoolLabels, []string{corev1.LabelHostname}))
		}
	}
	return oldDriver, term
}
