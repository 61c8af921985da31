package sizing

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpulabels"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/platform"
	"github.com/gangway-serving/gangway/internal/devices"
)

// Claim selects the GPUs of a Pool through DRA. It is zero for a device plugin.
type Claim struct {
	// Class is the name of a DeviceClass.
	Class string
	// Selector is a CEL expression. Its lines consist of printable ASCII characters.
	Selector string
	// HasSeveralProducts says that the Selector matches more than one type of GPU.
	HasSeveralProducts bool
}

const (
	attributes = `device.attributes["` + devices.Driver + `"]`
	capacities = `device.capacity["` + devices.Driver + `"]`
	and        = " &&\n"
)

// UsesDRA reports whether the Pods request their GPUs with a resource claim.
func (p Pool) UsesDRA() bool { return p.Claim.Class != "" }

// Members returns the nodes of the pool. If the pool uses DRA, they are copies that list their devices as allocatable GPUs.
func (p Pool) Members() (nodes []corev1.Node) {
	for _, k := range p.kinds {
		for _, node := range k.nodes {
			nodes = append(nodes, *node)
		}
	}
	return nodes
}

// claim selects the devices of the layout's pool. The term keeps the Pods off nodes that have such devices and an obstacle.
func (s survey) claim(m *model.Model, l Layout, wish Wish) (Claim, gpulabels.Term) {
	p := l.Pool
	c := Claim{Class: p.Claim.Class, HasSeveralProducts: slices.ContainsFunc(p.kinds, func(k *kind) bool { return k.product != p.kinds[0].product })}
	inClass, _ := s.Devices.Select(c.Class, nil) // For nodes that do not exist yet, the class may be unknown.
	if p.IsAssumed {
		c.Selector = strings.Join(s.assumedConditions(m, l, wish, inClass), and)
		return c, nil
	}
	var alternatives []string
	for _, k := range p.kinds {
		alternatives = append(alternatives, strings.Join(k.conditions(inClass), and))
	}
	c.Selector = alternatives[0]
	if len(alternatives) > 1 {
		c.Selector = "((" + strings.Join(alternatives, ") ||\n(") + "))"
	}
	oldDriver, term := s.withoutObstacles(p)
	if oldDriver > 0 {
		hasDriver := guard(inClass, attributes, "driverVersion", func(d *devices.Device) bool { return d.DriverVersion() == "" })
		c.Selector += fmt.Sprintf("%s%s%s.driverVersion.major() > %d", and, hasDriver, attributes, oldDriver)
	}
	return c, term
}

// conditions returns the CEL conditions that select this kind of GPU. Text from ResourceSlices is quoted
// with %+q, whose escapes mean the same in CEL.
func (k *kind) conditions(inClass []*devices.Device) []string {
	hasProduct := guard(inClass, attributes, "productName", func(d *devices.Device) bool { return d.Product() == "" })
	all := []string{fmt.Sprintf("%s%s.productName == %+q", hasProduct, attributes, k.product)}
	if k.profile != "" {
		hasProfile := guard(inClass, attributes, "profile", func(d *devices.Device) bool { return d.Profile() == "" })
		all = append(all, fmt.Sprintf("%s%s.profile == %+q", hasProfile, attributes, k.profile))
	}
	if k.gpu.MiB > 0 {
		all = append(all, memoryCondition(inClass, k.gpu.MiB))
	}
	return all
}

// assumedConditions selects GPUs by memory and compute capability, because their product is not known.
func (s survey) assumedConditions(m *model.Model, l Layout, wish Wish, inClass []*devices.Device) []string {
	least := int(statedShare * float64(l.Pool.GPU.MiB))
	if s.GPUMemory > 0 {
		least = s.leastStated(m, l, wish)
	}
	all := []string{memoryCondition(inClass, least)}
	if s.needs.Capability > leastCapability && !l.Pool.LacksKernels {
		hasCapability := guard(inClass, attributes, "cudaComputeCapability", func(d *devices.Device) bool { return d.ComputeCapability() == "" })
		all = append(all, fmt.Sprintf(`%s%s.cudaComputeCapability.compareTo(semver("%.1f.0")) >= 0`, hasCapability, attributes, s.needs.Capability))
	}
	return all
}

func memoryCondition(inClass []*devices.Device, leastMiB int) string {
	hasMemory := guard(inClass, capacities, "memory", func(d *devices.Device) bool { return d.Memory() == 0 })
	return fmt.Sprintf(`%s%s.memory.compareTo(quantity("%dMi")) >= 0`, hasMemory, capacities, leastMiB)
}

// guard returns a CEL prefix that checks whether a field exists, or "" if all devices have it. Reading a missing field is an
// error, and the scheduler gives up on a Pod when its selector fails for any device.
func guard(inClass []*devices.Device, parent, field string, lacksField func(*devices.Device) bool) string {
	if !slices.ContainsFunc(inClass, lacksField) {
		return ""
	}
	return fmt.Sprintf("%q in %s%s", field, parent, and)
}

// withoutObstacles excludes the nodes that have the pool's GPUs and an obstacle or a device plugin. It prefers the driver version to labels,
// because the selector then also covers nodes that are added later. oldDriver is the newest major version to exclude, or 0.
func (s survey) withoutObstacles(p Pool) (oldDriver int, term gpulabels.Term) {
	pool := &kind{}
	for _, k := range p.kinds {
		pool.nodes = append(pool.nodes, k.nodes...)
	}
	leastDriver := gpulabels.Driver(pool.nodes[0])
	for _, node := range pool.nodes {
		leastDriver = min(leastDriver, gpulabels.Driver(node))
	}
	for _, o := range s.deviceOffers(s.nodes) {
		isMatched := slices.ContainsFunc(p.kinds, func(k *kind) bool { return k.deviceType == o.deviceType && k.gpu.MiB <= o.gpu.MiB })
		hasObstacle := s.avoids(o.resource, o.node)
		switch driver := gpulabels.Driver(o.node); {
		case !isMatched || !hasObstacle && !o.hasDevicePlugin():
		case hasObstacle && driver > 0 && driver < leastDriver:
			oldDriver = max(oldDriver, driver)
		case term.Admits(o.real):
			term = pool.excluding(o.real, term, slices.Concat(platform.PoolLabels, []string{corev1.LabelHostname}))
		}
	}
	return oldDriver, term
}
