package manifest

import (
	"fmt"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpulabels"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/nodedistro"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
	"github.com/gangway-serving/gangway/internal/engine/images"
)

// candidateNode is a node that a Pod could run on, with the GPU resource and the engine image that the Pod would use
// there.
type candidateNode struct {
	*corev1.Node
	resource corev1.ResourceName
	image    images.Image
}

// nodeCheck checks a node for one kind of problem. It returns a note that describes the problem and its fix, or "".
type nodeCheck func(*Choices, candidateNode) string

var (
	// obstacles are checks for problems that keep a Pod from starting on a node although the node's GPUs are suitable.
	// Nodes with an obstacle are chosen only if no replica fits on the other nodes.
	obstacles = []nodeCheck{(*Choices).oldDriver, (*Choices).smallDisk, (*Choices).readOnlyFolder, (*Choices).unreachableMPS}
	// possibleObstacles are checks for problems that may keep a Pod from starting, but that the Node object cannot
	// confirm. They only produce notes, and do not affect the choice of nodes.
	possibleObstacles = []nodeCheck{(*Choices).driverCheck, (*Choices).smallFolder, (*Choices).missingRuntime}
)

func (c *Choices) newCandidateNode(resource corev1.ResourceName, node *corev1.Node) candidateNode {
	return candidateNode{Node: node, resource: resource, image: images.Find(c.imageFor(sizing.VendorOf(resource)))}
}

func (c *Choices) obstacles() (all []sizing.Obstacle) {
	for _, check := range obstacles {
		all = append(all, func(resource corev1.ResourceName, node *corev1.Node) bool {
			return check(c, c.newCandidateNode(resource, node)) != ""
		})
	}
	return all
}

// noteObstacles adds one note for each kind of certain or possible obstacle on the nodes that the Pods can be scheduled
// to.
func (c *Choices) noteObstacles(nodes []corev1.Node) {
	checks := slices.Concat(obstacles, possibleObstacles)
	if c.Layout.Pool.IsAssumed {
		// Nodes that are added later probably run the same OS and distribution as the existing nodes, but have
		// different disks and drivers.
		checks = []nodeCheck{(*Choices).readOnlyFolder, (*Choices).missingRuntime}
	}
	candidates := c.candidateNodes(nodes)
	for _, check := range checks {
		for _, s := range candidates {
			if note := check(c, s); note != "" {
				c.Notes = append(c.Notes, note)
				break
			}
		}
	}
}

// candidateNodes returns the nodes that a Pod can be scheduled to. For a node pool that is scaled to zero, the existing
// nodes serve as examples of the future nodes.
func (c *Choices) candidateNodes(nodes []corev1.Node) (candidates []candidateNode) {
	for i := range nodes {
		if c.Layout.Pool.IsAssumed || c.admits(&nodes[i]) {
			candidates = append(candidates, c.newCandidateNode(c.Layout.Pool.Resource, &nodes[i]))
		}
	}
	// The scheduler does not place a Pod on a node with less ephemeral storage than the Pod requests.
	if large := slices.DeleteFunc(slices.Clone(candidates), c.exceedsEphemeralStorage); len(large) > 0 {
		return large
	}
	return candidates
}

func (c *Choices) admits(node *corev1.Node) bool {
	if c.CPU {
		return c.Hardware.Allows(node)
	}
	gpus := node.Status.Allocatable[c.Layout.Pool.Resource]
	isSelected := slices.ContainsFunc(c.terms, func(t gpulabels.Term) bool { return t.Admits(node) })
	return c.Hardware.Allows(node) && isSelected && gpus.Value() >= int64(c.GPUsOfPod())
}

func (c *Choices) oldDriver(s candidateNode) string {
	driver := gpulabels.Driver(s.Node)
	usesCompatibility, _ := strconv.ParseBool(c.envValue(images.CompatibilityVariable))
	hasCompatibility := s.image.HasCompatibilityWith(driver) && !s.isGeForce()
	if c.CPU || driver == 0 || driver >= s.image.Driver || usesCompatibility && hasCompatibility {
		return ""
	}
	note := fmt.Sprintf("the model will probably not start: %s needs NVIDIA driver %d or later, but node %s has %d; upgrade the driver",
		s.image.Name, s.image.Driver, s.Name, driver)
	if c.mayFailDriverCheck(s, s.image) {
		note += fmt.Sprintf(", preferably to %d or later for a GeForce GPU", s.image.GeForceDriver)
	}
	if older := images.VLLMForCUDA12; driver >= older.Driver {
		flags := "--image=" + older.Name
		if !c.isVLLM() {
			flags = "--engine=vllm " + flags
		}
		if c.mayFailDriverCheck(s, older) {
			flags += " --env=" + images.SkipCheckVariable + "=1"
		}
		note += ", or use an earlier vLLM, which does not support the newest models, with " + flags
	}
	if hasCompatibility {
		note += "; on a data center GPU, --env=" + images.CompatibilityVariable + "=1 also works"
	}
	return note
}

// driverCheck warns that the NVIDIA Container Toolkit may reject the driver of a GeForce GPU. It does not affect the
// choice of nodes, because a Node object does not show the toolkit's mode.
func (c *Choices) driverCheck(s candidateNode) string {
	if c.CPU || c.oldDriver(s) != "" || !c.mayFailDriverCheck(s, s.image) {
		return ""
	}
	return fmt.Sprintf("on a GeForce GPU, the NVIDIA Container Toolkit before version 1.18 starts %s only with driver %d or later, but node %s has %d; "+
		"if the container does not start, upgrade the driver or the toolkit, or add --env=%s=1",
		s.image.Name, s.image.GeForceDriver, s.Name, gpulabels.Driver(s.Node), images.SkipCheckVariable)
}

// mayFailDriverCheck reports whether the NVIDIA Container Toolkit, in its legacy mode, would reject an image because
// the driver of the node's GeForce GPU is too old.
func (c *Choices) mayFailDriverCheck(s candidateNode, image images.Image) bool {
	driver := gpulabels.Driver(s.Node)
	skipsCheck, _ := strconv.ParseBool(c.envValue(images.SkipCheckVariable))
	return s.isGeForce() && driver > 0 && driver < image.GeForceDriver && !skipsCheck
}

func (n candidateNode) isGeForce() bool { return gpulabels.OfNode(n.resource, n.Node).IsGeForce() }

func (c *Choices) unreachableMPS(s candidateNode) string {
	if c.allowsHost || c.CPU || gpulabels.OfNode(s.resource, s.Node).Sharing != gpulabels.MPS {
		return ""
	}
	return fmt.Sprintf("the model will probably not start: node %s shares its GPUs through MPS, which requires hostIPC, "+
		"but Pod Security forbids hostIPC; use a namespace with the privileged level and omit --restricted, or use GPUs without MPS", s.Name)
}

func (c *Choices) missingRuntime(s candidateNode) string {
	system := nodedistro.Of(s.Node)
	// A DRA driver injects the devices through CDI, which needs no RuntimeClass.
	if !system.NeedsRuntimeClass || c.RuntimeClass != "" || c.Layout.Pool.UsesDRA() || sizing.VendorOf(s.resource) != sizing.NVIDIA {
		return ""
	}
	return fmt.Sprintf("on %s, Pods need a RuntimeClass to access GPUs unless the NVIDIA runtime is the default; add --runtime-class=nvidia", system.Name)
}
