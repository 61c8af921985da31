package manifest

import (
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpulabels"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
)

// target is a node on which the Pods can get GPUs. With DRA, devices lists the node's devices that match the Pods' claim.
type target struct {
	node    *corev1.Node
	devices []*dra.Device
}

// targets returns the nodes that match the manifest's selectors. The selectors can match more GPUs than the model was sized for, or
// fewer if they were copied from an existing model.
func (c *Choices) targets(cluster Cluster) (all []target) {
	p := c.Layout.Pool
	selector := resourcev1.DeviceSelector{CEL: &resourcev1.CELDeviceSelector{Expression: p.Claim.Selector}}
	selected, err := cluster.Devices.Select(p.Claim.Class, []resourcev1.DeviceSelector{selector})
	byNode := map[string][]*dra.Device{}
	for _, d := range selected {
		byNode[d.Node] = append(byNode[d.Node], d)
	}
	selects, terms := labels.SelectorFromSet(c.NodeSelector()), c.NodeAffinity()
	for i := range cluster.Nodes {
		t := target{node: &cluster.Nodes[i], devices: byNode[cluster.Nodes[i].Name]}
		if errors.Is(err, dra.ErrNoClass) { // The user may not read the DeviceClass, so use the pool's devices.
			t.devices = p.Devices(t.node.Name)
		}
		units := t.node.Status.Allocatable[p.Resource]
		hasGPUs := len(t.devices) > 0 || !p.UsesDRA() && units.Sign() > 0
		isAdmitted := len(terms) == 0 || slices.ContainsFunc(terms, func(term gpulabels.Term) bool { return term.Admits(t.node) })
		if hasGPUs && isAdmitted && selects.Matches(labels.Set(t.node.Labels)) && c.Hardware.Allows(t.node) {
			all = append(all, t)
		}
	}
	return all
}

// noteRisks adds one note for each reason why a Pod might get a GPU that is shared or unusable.
func (c *Choices) noteRisks(cluster Cluster) {
	if c.CPU {
		return
	}
	targets := c.targets(cluster)
	for _, check := range []func(target, Cluster) string{c.offeredTwice, c.inMIGMode, c.sharedDevice} {
		for _, t := range targets {
			if note := check(t, cluster); note != "" {
				c.Notes = append(c.Notes, note)
				break
			}
		}
	}
}

func (c *Choices) offeredTwice(t target, cluster Cluster) string {
	p := c.Layout.Pool
	resource, unused := p.Resource, "GPU allocation in the DRA driver"
	if p.UsesDRA() {
		resource, unused = dra.PluginResource(t.node, dra.Driver), "the device plugin"
	}
	if resource == "" || !dra.Replaces(cluster.Devices, t.node.Name, resource) {
		return ""
	}
	return fmt.Sprintf("node %s offers its GPUs through both the device plugin (%s) and DRA, and neither knows what the other has allocated, "+
		"so two Pods can get the same GPU; ask an administrator to disable %s on that node, or choose other nodes with --node-selector",
		t.node.Name, resource, unused)
}

func (c *Choices) inMIGMode(t target, _ Cluster) string {
	isInMIGMode := slices.ContainsFunc(t.devices, func(d *dra.Device) bool { return c.Hardware.IsDeviceInMIGMode(d, t.node) })
	if p := c.Layout.Pool; !isInMIGMode && (p.UsesDRA() || !sizing.IsInMIGMode(p.Resource, t.node)) {
		return ""
	}
	return fmt.Sprintf("the model will not start on node %s, which offers whole GPUs that are in MIG mode; %s", t.node.Name, sizing.MIGModeFix)
}

func (c *Choices) sharedDevice(t target, _ Cluster) string {
	const shared = "several claims can share a GPU on node %s (allowMultipleAllocations)"
	switch {
	case slices.ContainsFunc(t.devices, func(d *dra.Device) bool { return !d.ReservesMemory() }):
		return fmt.Sprintf(shared+", which does not partition its memory, so the model starts only if other Pods, including its own replicas, "+
			"leave enough memory free; choose other nodes with --node-selector, or give each model a part of the memory, as in: -- %s=0.3",
			t.node.Name, c.memoryShareFlag())
	case slices.ContainsFunc(t.devices, (*dra.Device).IsShared):
		return fmt.Sprintf(shared+", but each Pod's claim reserves all of the GPU's memory, so the model needs a GPU that no other claim uses", t.node.Name)
	}
	return ""
}
