package initcontainer

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/engine"
)

// Gangway's init containers have the CPU and the memory of the engine, so they pass the same limits on these two resources.
// For any other resource, what one namespace demands does harm in another: a limit of ephemeral storage lets the kubelet
// evict the Pod, and some device plugins refuse GPUs in an init container. So these resources are set only after a rejection, or
// to override a LimitRange's default (devices.go).

const storage = corev1.ResourceEphemeralStorage

// defaultStorageLimit matches how the API server refuses a request above the limit that a LimitRange has filled in.
var defaultStorageLimit = regexp.MustCompile(`must be less than or equal to ephemeral-storage limit of ([\d.]+[a-zA-Z]*)`)

// requestWithoutLimit is how the API server refuses a device of which a LimitRange has filled in only the request. The refusal
// does not name the device.
const requestWithoutLimit = "Limit must be set for non overcommitable resources"

// IsAdded reports whether an init container is one of Gangway's.
func IsAdded(c corev1.Container) bool {
	return c.Name == Container || c.Name == CachesContainer || c.Name == AdaptersContainer || c.Name == LinksContainer
}

// UntilAdmitted calls create with a Pod, and again with each concession that Gangway's init containers can make to a refusal.
// It leaves the last form in pod, and returns the last error.
func UntilAdmitted(pod *corev1.Pod, create func(*corev1.Pod) error) error {
	err := create(pod)
	for isRefusal(err) && slices.ContainsFunc(pod.Spec.InitContainers, IsAdded) {
		next := pod.DeepCopy()
		if !concede(&next.Spec, err.Error()) {
			break
		}
		nextErr := create(next)
		if nextErr != nil && nextErr.Error() == err.Error() {
			break // The refusal is not about these containers.
		}
		*pod, err = *next, nextErr
	}
	if err != nil && lacksRoomForFiles(&pod.Spec, err.Error()) {
		return fmt.Errorf("%w; each Pod downloads the weights to its ephemeral storage: raise the limit, or set weights.claimName", err)
	}
	return err
}

// concede returns false once the containers have nothing left to concede to a refusal.
func concede(pod *corev1.PodSpec, refusal string) (hasChanged bool) {
	server := engine.Read(pod).Container()
	for i := range pod.InitContainers {
		c := &pod.InitContainers[i]
		if !IsAdded(*c) {
			continue
		}
		if strings.Contains(refusal, string(storage)) {
			hasChanged = concedeStorage(c, pod, server, refusal) || hasChanged
		}
		for name := range server.Resources.Limits {
			if isDevice(name) && (strings.Contains(refusal, string(name)) || strings.Contains(refusal, requestWithoutLimit)) {
				hasChanged = concedeDevice(c, server, name, refusal) || hasChanged
			}
		}
	}
	return hasChanged
}

// concedeDevice first sets the container's limit for a device to 0, since a LimitRange gives its maximum to a container without a
// limit. If a minimum or a ratio refuses 0, the container asks for the engine's number. The engine later reuses these devices.
func concedeDevice(c, server *corev1.Container, name corev1.ResourceName, refusal string) bool {
	own, isStated := c.Resources.Limits[name]
	switch {
	case !isStated:
		c.Resources.Limits = with(c.Resources.Limits, name, resource.MustParse("0"))
	case own.IsZero() && !own.Equal(server.Resources.Limits[name]) && !capacity.IsQuotaRefusal(refusal):
		c.Resources.Limits[name] = server.Resources.Limits[name]
	default:
		return false
	}
	return true
}

func concedeStorage(c *corev1.Container, pod *corev1.PodSpec, server *corev1.Container, refusal string) bool {
	request, asksForRoom := c.Resources.Requests[storage]
	limit, isLimited := c.Resources.Limits[storage]
	switch {
	case !asksForRoom && !isLimited:
		return copyStorage(c, server)
	case !isLimited:
		return raiseDefaultLimit(c, len(pod.Containers), refusal)
	}
	// The room for the files has raised the limit above the maximum of a LimitRange. The files may still fit into the limit of the
	// engine.
	ofEngine, files := server.Resources.Limits[storage], request.Value()-storageOfOthers(pod).request
	if limit.Cmp(ofEngine) <= 0 || files >= ofEngine.Value() || !strings.Contains(refusal, "maximum") {
		return false
	}
	c.Resources.Limits[storage] = ofEngine
	if request.Cmp(ofEngine) > 0 {
		c.Resources.Requests[storage] = ofEngine
	}
	return true
}

// copyStorage gives a container the engine's request and limit of ephemeral storage, and reports whether the engine has either.
func copyStorage(c, server *corev1.Container) bool {
	request, isRequested := server.Resources.Requests[storage]
	if isRequested {
		c.Resources.Requests = with(c.Resources.Requests, storage, request)
	}
	limit, isLimited := server.Resources.Limits[storage]
	if isLimited {
		c.Resources.Limits = with(c.Resources.Limits, storage, limit)
	}
	return isRequested || isLimited
}

// raiseDefaultLimit gives the download a limit with room for the files, and for the default limit of each container.
func raiseDefaultLimit(c *corev1.Container, containers int, refusal string) bool {
	match := defaultStorageLimit.FindStringSubmatch(refusal)
	if match == nil || c.Name != Container {
		return false
	}
	byDefault, err := resource.ParseQuantity(match[1])
	if err != nil {
		return false
	}
	limit := c.Resources.Requests.StorageEphemeral().Value() + int64(containers)*byDefault.Value()
	c.Resources.Limits = with(c.Resources.Limits, storage, *resource.NewQuantity(limit, resource.BinarySI))
	return true
}

// RemoveConcessions removes all that UntilAdmitted and DeclineDevices may have changed. It edits the Pod in place, so pass a copy.
func RemoveConcessions(pod *corev1.PodSpec) {
	for i := range pod.InitContainers {
		if c := &pod.InitContainers[i]; IsAdded(*c) {
			c.Resources = corev1.ResourceRequirements{Requests: cpuAndMemory(c.Resources.Requests), Limits: cpuAndMemory(c.Resources.Limits)}
		}
	}
}

func lacksRoomForFiles(pod *corev1.PodSpec, refusal string) bool {
	fetch := Of(pod)
	asksForRoom := fetch != nil && fetch.Resources.Requests.StorageEphemeral().Value() > storageOfOthers(pod).request
	return asksForRoom && strings.Contains(refusal, string(storage))
}
