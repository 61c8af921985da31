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

// Gangway's init containers copy the engine's CPU and memory, so they satisfy the same namespace limits for these two
// resources. For any other resource, a setting that one namespace requires is harmful in another: an ephemeral storage
// limit lets the kubelet evict the Pod, and some device plugins reject GPUs in an init container. These resources are
// therefore set only after the API server has rejected the Pod, or to override a LimitRange's default (see devices.go).

const storage = corev1.ResourceEphemeralStorage

// defaultStorageLimit matches the API server's error for an ephemeral storage request that exceeds a LimitRange's
// default limit. It captures that limit.
var defaultStorageLimit = regexp.MustCompile(`must be less than or equal to ephemeral-storage limit of ([\d.]+[a-zA-Z]*)`)

// requestWithoutLimit is the API server's error for a device for which a LimitRange has defaulted the request but not
// the limit. The error does not name the device.
const requestWithoutLimit = "Limit must be set for non overcommitable resources"

// IsAdded reports whether an init container was added by Gangway, and not by the user.
func IsAdded(c corev1.Container) bool {
	return c.Name == Container || c.Name == CachesContainer || c.Name == AdaptersContainer || c.Name == LinksContainer
}

// UntilAdmitted calls create with the Pod. If the API server rejects the Pod, UntilAdmitted adjusts the resources of
// Gangway's init containers and retries, for as long as an adjustment changes the outcome. It leaves the last effective
// version in pod, and returns the last error.
func UntilAdmitted(pod *corev1.Pod, create func(*corev1.Pod) error) error {
	err := create(pod)
	for isRejection(err) && slices.ContainsFunc(pod.Spec.InitContainers, IsAdded) {
		next := pod.DeepCopy()
		if !adjustResources(&next.Spec, err.Error()) {
			break
		}
		nextErr := create(next)
		if nextErr != nil && nextErr.Error() == err.Error() {
			break // The same error means that the rejection is not about these containers.
		}
		*pod, err = *next, nextErr
	}
	if err != nil && lacksSpaceForFiles(&pod.Spec, err.Error()) {
		return fmt.Errorf("%w; each Pod downloads the weights to its ephemeral storage: raise the limit, or set weights.claimName", err)
	}
	return err
}

// adjustResources changes the ephemeral storage or the devices of Gangway's init containers to address the API server's
// rejection message. It returns false if there is nothing left to adjust.
func adjustResources(pod *corev1.PodSpec, rejection string) (hasChanged bool) {
	server := engine.Read(pod).Container()
	for i := range pod.InitContainers {
		c := &pod.InitContainers[i]
		if !IsAdded(*c) {
			continue
		}
		if strings.Contains(rejection, string(storage)) {
			hasChanged = adjustStorage(c, pod, server, rejection) || hasChanged
		}
		for name := range server.Resources.Limits {
			if isDevice(name) && (strings.Contains(rejection, string(name)) || strings.Contains(rejection, requestWithoutLimit)) {
				hasChanged = adjustDeviceLimit(c, server, name, rejection) || hasChanged
			}
		}
	}
	return hasChanged
}

// adjustDeviceLimit changes an init container's limit for a device, and reports whether it did. It first tries 0,
// because a LimitRange assigns its maximum to a container without a limit. If a minimum or a ratio rules out 0, it uses
// the engine's limit. The engine later reuses these devices.
func adjustDeviceLimit(c, server *corev1.Container, name corev1.ResourceName, rejection string) bool {
	own, isStated := c.Resources.Limits[name]
	switch {
	case !isStated:
		c.Resources.Limits = with(c.Resources.Limits, name, resource.MustParse("0"))
	case own.IsZero() && !own.Equal(server.Resources.Limits[name]) && !capacity.IsQuotaRefusal(rejection):
		c.Resources.Limits[name] = server.Resources.Limits[name]
	default:
		return false
	}
	return true
}

func adjustStorage(c *corev1.Container, pod *corev1.PodSpec, server *corev1.Container, rejection string) bool {
	request, requestsSpace := c.Resources.Requests[storage]
	limit, isLimited := c.Resources.Limits[storage]
	switch {
	case !requestsSpace && !isLimited:
		return copyStorage(c, server)
	case !isLimited:
		return raiseDefaultLimit(c, len(pod.Containers), rejection)
	}
	// Adding space for the weights has raised the limit above a LimitRange's maximum. The files may still fit within
	// the engine's own limit.
	ofEngine, files := server.Resources.Limits[storage], request.Value()-storageOfOthers(pod).request
	if limit.Cmp(ofEngine) <= 0 || files >= ofEngine.Value() || !strings.Contains(rejection, "maximum") {
		return false
	}
	c.Resources.Limits[storage] = ofEngine
	if request.Cmp(ofEngine) > 0 {
		c.Resources.Requests[storage] = ofEngine
	}
	return true
}

// copyStorage copies the engine's ephemeral storage request and limit to c, and reports whether the engine has either.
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

// raiseDefaultLimit gives the download container an ephemeral storage limit, and reports whether it did. The limit is
// the space for the weights plus the LimitRange's default limit for each container. That default is taken from the
// rejection message.
func raiseDefaultLimit(c *corev1.Container, containers int, rejection string) bool {
	match := defaultStorageLimit.FindStringSubmatch(rejection)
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

// RemoveConcessions undoes the resource adjustments that UntilAdmitted and DeclineDevices may have made, by removing
// everything except CPU and memory from Gangway's init containers. It edits the Pod in place, so pass a copy.
func RemoveConcessions(pod *corev1.PodSpec) {
	for i := range pod.InitContainers {
		if c := &pod.InitContainers[i]; IsAdded(*c) {
			c.Resources = corev1.ResourceRequirements{Requests: cpuAndMemory(c.Resources.Requests), Limits: cpuAndMemory(c.Resources.Limits)}
		}
	}
}

func lacksSpaceForFiles(pod *corev1.PodSpec, rejection string) bool {
	fetch := Of(pod)
	requestsSpace := fetch != nil && fetch.Resources.Requests.StorageEphemeral().Value() > storageOfOthers(pod).request
	return requestsSpace && strings.Contains(rejection, string(storage))
}
