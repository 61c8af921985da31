package manifest

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

const draPage = "https://github.com/gangway-serving/gangway/blob/main/docs/gpus.md#dra"

// ClaimTemplateName returns the name of the ResourceClaimTemplate that the Pods use, or "" if they do not use DRA.
func (c *Choices) ClaimTemplateName() string {
	p := c.Layout.Pool
	if !p.UsesDRA() {
		return ""
	}
	// The hash covers every value in the template's spec. Do not change how it is computed, or repeating an unchanged
	// command would restart the model's Pods.
	hash := sha256.Sum256(fmt.Appendln(nil, p.Claim.Class, c.GPUsOfPod(), c.NeedsEqualGPUs(), p.Claim.Selector))
	return fmt.Sprintf("%s-gpus-%x", c.Name, hash[:4])
}

// NeedsEqualGPUs reports whether the ResourceClaim must require identical GPUs, because its selector alone would allow
// a Pod to get a mix of GPU products.
func (c *Choices) NeedsEqualGPUs() bool {
	return c.Layout.Pool.Claim.HasSeveralProducts && c.GPUsOfPod() > 1
}

// existingMechanism returns how the existing model gets its GPUs, or "" if there is no such model or it has no GPUs.
func (c *Choices) existingMechanism() sizing.Mechanism {
	if c.existing == nil {
		return ""
	}
	for i := range c.existing.Spec.Template.Roles {
		for _, container := range c.existing.Spec.Template.Roles[i].EntryTemplate.Spec.Containers {
			for name := range container.Resources.Limits {
				if sizing.VendorOf(name) != "" {
					return sizing.DevicePlugin
				}
			}
			if len(container.Resources.Claims) > 0 {
				return sizing.DRA
			}
		}
	}
	return ""
}

// suggestOtherMechanism replaces a sizing error with advice if an existing model would fit after a switch
// between the device plugin and DRA.
func (c *Choices) suggestOtherMechanism(err error, m *model.Model, cluster Cluster, desired Options) error {
	current := c.existingMechanism()
	if current == "" || desired.Hardware.Mechanism != "" {
		return err
	}
	flag := "--dra"
	desired.Hardware.Mechanism = sizing.DRA
	if current == sizing.DRA {
		desired.Hardware.Mechanism, flag = sizing.DevicePlugin, "--dra=false"
	}
	if other, otherErr := Choose(m, cluster, desired); otherErr != nil || other.Layout.Pool.IsAssumed {
		return err
	}
	return fmt.Errorf("ms/%s gets its GPUs through %s, but the GPUs for this command are available only through %s: add %s and --overwrite to move the model",
		c.Name, current, desired.Hardware.Mechanism, flag)
}

// pluginProblem describes the first node whose device plugin reports unhealthy GPUs, with a fix, or returns "". The kubelet counts
// unhealthy GPUs in the node's capacity but not as allocatable. It does the same for five minutes after the plugin has stopped.
func (c *Choices) pluginProblem(cluster Cluster) string {
	for i := range cluster.Nodes {
		node := &cluster.Nodes[i]
		if c.Hardware.Mechanism == sizing.DRA || !c.Hardware.Allows(node) {
			continue
		}
		for _, name := range slices.Sorted(maps.Keys(node.Status.Capacity)) {
			all, healthy := node.Status.Capacity[name], node.Status.Allocatable[name]
			vendor := sizing.VendorOf(name)
			if vendor != "" && vendor == cmp.Or(c.Hardware.Resource, vendor) && healthy.Cmp(all) < 0 && !dra.Replaces(cluster.Devices, node.Name, name) {
				return fmt.Sprintf("only %s of the %s %s on %s are healthy: check the device plugin's Pod on that node, and repair or replace the GPUs",
					&healthy, &all, name, node.Name)
			}
		}
	}
	return ""
}

// deviceProblem explains why GPUs in ResourceSlices cannot be used and how to fix that, or returns "". isFatal is true
// if Pods with a ResourceClaim would not start on nodes that are added later either.
func (c *Choices) deviceProblem(cluster Cluster) (problem string, isFatal bool) {
	if c.Hardware.Mechanism == sizing.DevicePlugin {
		return "", false
	}
	for i := range cluster.Nodes {
		if !c.Hardware.Allows(&cluster.Nodes[i]) {
			continue
		}
		onNode := cluster.Devices.OnNode(cluster.Nodes[i].Name)
		// With passthrough enabled, NVIDIA's driver lists each GPU a second time as a vfio device.
		hasOthers := slices.ContainsFunc(onNode, func(d *dra.Device) bool { return sizing.ClassOf(d) != "" })
		for _, d := range onNode {
			switch class := sizing.ClassOf(d); {
			case class != "" && cluster.lacksClass(class):
				return missingClass(class), true
			case problem != "":
			case class != "" && !d.IsTolerated(nil):
				problem = fmt.Sprintf("devices such as %s on %s are tainted: wait until the taint is removed, or check kubectl get devicetaintrules", d.Name, d.Node)
			case d.Driver == dra.Driver && d.Type() == dra.TypeVFIO && !hasOthers:
				problem = fmt.Sprintf("the GPUs of %s are vfio devices, which only virtual machines can use: bind them to NVIDIA's driver, or use other nodes", d.Node)
			case d.Driver != dra.Driver && d.IsGPU():
				problem = fmt.Sprintf("%s offers its GPUs through the DRA driver %s, but serve supports only %s: adapt the manifest at %s",
					d.Node, d.Driver, dra.Driver, draPage)
			}
		}
	}
	return problem, false
}

// hidesDevices reports whether the user may not list ResourceSlices.
func (c Cluster) hidesDevices() bool {
	return c.Devices != nil && c.Devices.IsDenied && len(c.Devices.Devices) == 0
}

// lacksClass reports whether a DeviceClass is known not to exist.
func (c Cluster) lacksClass(name string) bool {
	return c.Devices.Class(name) == nil && (c.Devices == nil || !c.Devices.IsDenied)
}

func missingClass(name string) string {
	return fmt.Sprintf("the DeviceClass %s does not exist, so Pods cannot claim GPUs through DRA: "+
		"ask an administrator to install NVIDIA's DRA driver with GPU allocation enabled, which creates the class", name)
}

// explainFailure extends a sizing error with the reason why some GPUs cannot be used.
func (c *Choices) explainFailure(err error, cluster Cluster) error {
	problem, _ := c.deviceProblem(cluster)
	problem = cmp.Or(problem, c.pluginProblem(cluster))
	switch hasNoGPUs := errors.Is(err, sizing.ErrNoGPUs); {
	case hasNoGPUs && cluster.hidesDevices():
		return fmt.Errorf("%w; you do not have permission to list ResourceSlices, so if the cluster uses DRA, add --dra and the memory per GPU, as in --gpu-memory=80Gi", err)
	case problem == "" && hasNoGPUs && c.existingMechanism() == sizing.DRA:
		return fmt.Errorf("%w; if the model's nodes still exist, check their DRA driver", err)
	case problem == "":
		return err
	case hasNoGPUs:
		return errors.New(problem)
	}
	return fmt.Errorf("%w; also, %s", err, problem)
}

// checkAssumedDevices handles a pool whose nodes do not exist yet. It returns an error if the Pods could not claim GPUs
// on new nodes either, and adds a note about any lesser problem with the existing GPUs.
func (c *Choices) checkAssumedDevices(p sizing.Pool, cluster Cluster) error {
	problem, isFatal := c.deviceProblem(cluster)
	problem = cmp.Or(problem, c.pluginProblem(cluster))
	switch {
	case !p.IsAssumed:
	case isFatal:
		return errors.New(problem)
	case p.UsesDRA() && cluster.lacksClass(p.Claim.Class):
		return errors.New(missingClass(p.Claim.Class))
	case problem != "":
		c.Notes = append(c.Notes, problem)
	}
	return nil
}

// noteHiddenDevices adds a note if the user may not list ResourceSlices. It does so only if something suggests that the
// cluster uses DRA, because many users of clusters without DRA lack that permission too.
func (c *Choices) noteHiddenDevices(p sizing.Pool, cluster Cluster) {
	const denied = "you do not have permission to list ResourceSlices, so "
	switch {
	case !cluster.hidesDevices():
	case p.UsesDRA():
		c.note(denied + "serve cannot check which GPUs the cluster offers through DRA")
	case c.Hardware.Mechanism == "" && (p.IsAssumed || cluster.Devices.Class(dra.ClassGPU) != nil):
		c.note(denied + "GPUs that the cluster offers through DRA were not considered; to use them, add --dra and --gpu-memory")
	}
}

// needsExtendedResource reports whether only DRA devices can satisfy the Pods' request for an extended resource.
func (c *Choices) needsExtendedResource(p sizing.Pool, cluster Cluster) bool {
	hardware := c.Hardware
	hardware.Mechanism = sizing.DRA
	return p.IsAssumed && !p.UsesDRA() && !c.Hardware.FindsGPUs(cluster.Nodes) && hardware.FindsGPUs(cluster.Nodes)
}

// noteExtendedResource warns that the Pods may not get their GPUs. Call it only if needsExtendedResource is true.
func (c *Choices) noteExtendedResource(resource corev1.ResourceName, cluster Cluster) {
	const fix = "; to use a resource claim instead, add --dra"
	switch {
	case cluster.Devices.ClassFor(resource) == nil:
		c.note("the Pods request %s, but the nodes offer their GPUs only through DRA, and no DeviceClass has that extendedResourceName"+fix, resource)
	case c.Scheduler == podmeta.SchedulerVolcano:
		c.note("the Pods request %s, but the nodes offer their GPUs only through DRA, and Volcano 1.14 cannot schedule such Pods"+fix, resource)
	default:
		c.note("the Pods request %s, which DRA provides only if Kubernetes honors a DeviceClass's extendedResourceName, as it does from 1.36"+fix, resource)
	}
}

// noteDRA adds notes about what could keep the Pods from getting their GPUs through DRA. It must run after
// chooseScheduler, because the notes depend on the scheduler.
func (c *Choices) noteDRA(cluster Cluster) {
	switch p := c.Layout.Pool; {
	case c.needsExtendedResource(p, cluster):
		c.noteExtendedResource(p.Resource, cluster)
	case p.UsesDRA() && c.QueueName != "":
		c.note("Kueue admits the Pods only if its deviceClassMappings map the DeviceClass %s to a resource of the ClusterQueue", p.Claim.Class)
	}
}
