package capacity

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/words"
)

// A node offers its GPUs through a device plugin or through DRA, and a Pod must request them through the same mechanism. This file
// ensures that the advice for a GPU shortage never suggests running both on one node, which would offer each GPU twice.

// gpuNodes lists the nodes with GPUs that the waiting Pods cannot use, although a user would expect them to be available.
type gpuNodes struct {
	// withDRA lists the nodes that offer their GPUs through DRA, while the Pods request them from a device plugin.
	withDRA []string
	// unhealthy lists the nodes with GPUs that their device plugin or DRA driver has taken out of service.
	unhealthy []string
	// withPlugin lists the nodes that offer their GPUs through a device plugin, as pluginResource, while the Pods claim them through DRA.
	withPlugin     []string
	pluginResource corev1.ResourceName
	// withoutDevices lists the nodes that the Pods may use. It is set only if none of those nodes offers enough of the
	// devices that the Pods claim.
	withoutDevices []string
	// mayUseDRA is true if some nodes might use DRA, but the caller lacks the permissions to find out.
	mayUseDRA bool
}

func (c *Cluster) gpuNodesOf(q fitQuery, s *Shortage) (found gpuNodes) {
	resource, catalog := s.Resource, c.DRA.Devices()
	if !IsGPU(resource) {
		return found
	}
	isOnlyForPlugin := dra.DriverFor(resource) != "" && catalog.ClassFor(resource) == nil
	found.mayUseDRA = isOnlyForPlugin && catalog != nil && catalog.IsDenied
	class, isClaimed := strings.CutPrefix(string(resource), classPrefix)
	class, _, _ = strings.Cut(class, ":")
	for i := range c.Nodes {
		node := &c.Nodes[i]
		mayUse := func(sh podShape) bool { return sh.requests[resource] > 0 && sh.barriers[i] == Barrier{} }
		hasTaints := func(sh podShape) bool { return mayUse(sh) && sh.devices.lacksTolerationOn(node.Name) }
		switch {
		case isOnlyForPlugin && node.Allocatable[resource] == 0 && dra.Replaces(catalog, node.Name, resource):
			// When a node's device plugin is removed, the node can also lose the labels that the Pods select.
			if s.Cause == NoResource || slices.ContainsFunc(q.shapes, mayUse) {
				found.withDRA = append(found.withDRA, node.Name)
			}
		case !slices.ContainsFunc(q.shapes, mayUse):
		case unhealthyUnits(node.Node, resource) > 0, slices.ContainsFunc(q.shapes, hasTaints):
			found.unhealthy = append(found.unhealthy, node.Name)
		case !isClaimed:
		case len(catalog.OnNode(node.Name)) == 0 && dra.PluginResource(node.Node, driverOf(class)) != "":
			found.withPlugin, found.pluginResource = append(found.withPlugin, node.Name), dra.PluginResource(node.Node, driverOf(class))
		case s.Cause == Excluded && len(s.matching) == 0:
			found.withoutDevices = append(found.withoutDevices, node.Name)
		}
	}
	return found
}

// driverOf returns the name of the DRA driver that provides a vendor's DeviceClass for GPUs. For example, the driver
// gpu.nvidia.com provides the class mig.nvidia.com.
func driverOf(class string) string {
	_, vendor, _ := strings.Cut(class, ".")
	return "gpu." + vendor
}

func (p podDevices) lacksTolerationOn(node string) bool {
	return slices.ContainsFunc(slices.Concat(p.counted, p.extended), func(r deviceRequest) bool {
		return slices.ContainsFunc(r.options, func(o option) bool { return o.withTaints.Has(node) })
	})
}

func (g gpuNodes) why(resource corev1.ResourceName) (sentences []string) {
	if len(g.unhealthy) > 0 {
		sentences = append(sentences, "GPUs are out of service on "+NodeList(g.unhealthy))
	}
	if len(g.withDRA) > 0 {
		sentences = append(sentences, fmt.Sprintf("the GPUs of %s are offered through DRA, so a request for %s cannot get them", NodeList(g.withDRA), resource))
	}
	if len(g.withPlugin) > 0 {
		sentences = append(sentences, fmt.Sprintf("the GPUs of %s are offered by a device plugin, so a claim cannot get them", NodeList(g.withPlugin)))
	}
	if len(g.withoutDevices) > 0 {
		sentences = append(sentences, "too few matching DRA devices are offered on "+NodeList(g.withoutDevices))
	}
	return sentences
}

// fixes returns suggestions that would let the Pods use the GPUs of the listed nodes.
func (g gpuNodes) fixes(resource corev1.ResourceName) (fixes []string) {
	if len(g.withDRA) > 0 {
		fixes = append(fixes, fmt.Sprintf("replace the limit on %s with a resource claim (for a model from kubectl gangway serve, add --dra --overwrite)", resource))
	}
	if len(g.withPlugin) > 0 {
		fixes = append(fixes, useLimit(g.pluginResource))
	}
	if len(g.withoutDevices) > 0 {
		fixes = append(fixes, "check the GPUs and the DRA driver on "+NodeList(g.withoutDevices))
	}
	return fixes
}

func useLimit(resource corev1.ResourceName) string {
	return fmt.Sprintf("replace the claim with a limit on %s (for a model from kubectl gangway serve, add --dra=false --overwrite)", resource)
}

// fixesForMissingDevice returns the suggested fixes for a device that no node offers. request describes what one Pod
// requests.
func (g gpuNodes) fixesForMissingDevice(request string) []string {
	const startPlugin = "start the device plugin on "
	addNodes := "add nodes with " + request
	switch {
	case len(g.withDRA) > 0 && len(g.unhealthy) > 0:
		return []string{startPlugin + NodeList(g.unhealthy)}
	case len(g.withDRA) > 0:
		return []string{addNodes}
	case g.mayUseDRA:
		return []string{addNodes, startPlugin + "the nodes that have the hardware, unless they use DRA"}
	}
	return []string{addNodes, startPlugin + "the nodes that have the hardware"}
}

// withPluginNodes adjusts the fixes of a problem that suggests installing a DRA driver for GPUs, if nodes already offer
// those GPUs through a device plugin. It then suggests a resource limit first, and warns against running both on one
// node.
func (c *Cluster) withPluginNodes(p *claimProblem, requests Amounts) *claimProblem {
	if !p.lacksGPUDriver {
		return p
	}
	for i := range c.Nodes {
		for _, name := range slices.Sorted(maps.Keys(c.Nodes[i].Allocatable)) {
			if driver := dra.DriverFor(name); driver != "" && requests[name] == 0 && (p.driver == "" || p.driver == driver) {
				corrected := *p
				corrected.fixes = slices.Concat([]string{
					useLimit(name),
					p.fixes[0] + ", but not on a node that runs the device plugin",
				}, p.fixes[1:])
				return &corrected
			}
		}
	}
	return p
}

// NodeList formats node names for a message, as in "nodes a and b".
func NodeList(names []string) string {
	return words.Plural(len(names), "node ", "nodes ") + listed(names)
}
