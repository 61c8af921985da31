package capacity

import (
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
)

// uncounted lists constraints that a scheduler considers and the estimate ignores, each with a function that reports
// whether a Pod has the constraint.
var uncounted = []struct {
	name     string
	concerns func(*corev1.Pod) bool
}{
	{"inter-Pod affinity", func(pod *corev1.Pod) bool {
		a := pod.Spec.Affinity
		return a != nil && (a.PodAffinity != nil && len(a.PodAffinity.RequiredDuringSchedulingIgnoredDuringExecution) > 0 ||
			a.PodAntiAffinity != nil && len(a.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution) > 0)
	}},
	{"topologySpreadConstraints", func(pod *corev1.Pod) bool {
		return slices.ContainsFunc(pod.Spec.TopologySpreadConstraints, func(c corev1.TopologySpreadConstraint) bool {
			return c.WhenUnsatisfiable == corev1.DoNotSchedule
		})
	}},
	{"volumes", func(pod *corev1.Pod) bool {
		return slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.PersistentVolumeClaim != nil || v.Ephemeral != nil })
	}},
	{"host ports", func(pod *corev1.Pod) bool {
		return slices.ContainsFunc(pod.Spec.Containers, func(c corev1.Container) bool {
			return slices.ContainsFunc(c.Ports, func(p corev1.ContainerPort) bool { return p.HostPort != 0 || pod.Spec.HostNetwork })
		})
	}},
	{"schedulingGates", hasUnknownGate},
	{"RuntimeClass overhead and constraints", func(pod *corev1.Pod) bool { return pod.Spec.RuntimeClassName != nil && !isCreated(pod) }},
}

func (c *Cluster) notCounted(pods []*corev1.Pod, q fitQuery) []string {
	names := c.devicesNotCounted(q)
	for _, u := range uncounted {
		if slices.ContainsFunc(pods, u.concerns) {
			names = append(names, u.name)
		}
	}
	for _, name := range c.DRA.sumOfRequests(pods).names() {
		if c.isLeftToScheduler(name) {
			names = append(names, string(name))
		}
	}
	return append(names, c.Limits.notCounted(pods)...)
}

// partOfGPU matches the resources with which Volcano and HAMi divide the memory and the cores of a shared GPU.
var partOfGPU = regexp.MustCompile(`^volcano\.sh/vgpu-(memory|memory-percentage|cores)$|^nvidia\.com/(gpumem|gpumem-percentage|gpucores|priority)$`)

// isLeftToScheduler reports whether the estimate must ignore a resource, because a Pod can get it even though it is not
// in any node's allocatable resources.
func (c *Cluster) isLeftToScheduler(name corev1.ResourceName) bool {
	if class := c.DRA.Devices().ClassFor(name); class != nil {
		return c.DRA.offers.of(&resourcev1.DeviceSubRequest{DeviceClassName: class.Name}).uncounted != ""
	}
	if c.fromClaims[name] || strings.HasPrefix(string(name), resourcev1.ResourceDeviceClassPrefix) {
		return true
	}
	return partOfGPU.MatchString(string(name)) && !slices.ContainsFunc(c.Nodes, func(n Node) bool { return n.Allocatable[name] > 0 })
}
