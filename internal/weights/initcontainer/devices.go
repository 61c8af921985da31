package initcontainer

import (
	"cmp"
	"regexp"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
)

// A LimitRange assigns its default limit, or else its maximum, to each container that does not set a limit. That
// includes init containers, and a Pod reserves the devices of its largest init container for its whole lifetime. A
// maximum of 4 GPUs would therefore make a Pod whose engine needs 1 GPU occupy 4. The API server admits such a Pod, so
// the problem is visible only in the Pod that a dry run returns.

// DeclineDevices keeps admission from assigning devices, such as GPUs, to the containers that Gangway adds. It sets
// their device limits to 0, or to the namespace's minimum. It reports whether it changed the Pod.
//
// dryRun must store the API server's response in its argument. A rejected dry run, for example because of a full quota,
// does not show which devices the containers would get. In that case, DeclineDevices sets the limits for engineDevices.
func DeclineDevices(pod *corev1.Pod, engineDevices []corev1.ResourceName, dryRun func(*corev1.Pod) error) bool {
	admitted, next := pod.DeepCopy(), pod.DeepCopy()
	var given []corev1.ResourceName
	err := dryRun(admitted)
	switch {
	case err == nil:
		given = devicesOf(ownContainers(admitted))
	case isRejection(err):
		given = engineDevices
	}
	zeros := map[corev1.ResourceName][]*corev1.Container{}
	for _, c := range ownContainers(next) {
		for _, name := range given {
			if _, isStated := c.Resources.Limits[name]; !isStated {
				c.Resources.Limits = with(c.Resources.Limits, name, resource.MustParse("0"))
				zeros[name] = append(zeros[name], c)
			}
		}
	}
	for hasChanged := len(zeros) > 0; hasChanged; hasChanged = raiseToMinimum(zeros, err.Error()) {
		err = dryRun(next.DeepCopy())
		// The API server checks quotas last, so a Pod that only exceeds a quota has passed the LimitRanges.
		if err == nil || capacity.IsQuotaRefusal(err.Error()) {
			*pod = *next
			return true
		}
	}
	return false
}

func isRejection(err error) bool { return apierrors.IsForbidden(err) || apierrors.IsInvalid(err) }

// ownContainers returns the containers that Gangway has added to the Pod: its init containers, or the download
// container in a Job's Pod.
func ownContainers(pod *corev1.Pod) (own []*corev1.Container) {
	_, isJobPod := pod.Labels[weightsjob.Label]
	for _, containers := range [][]corev1.Container{pod.Spec.InitContainers, pod.Spec.Containers} {
		for i := range containers {
			if c := &containers[i]; IsAdded(*c) || isJobPod && c.Name == weightsjob.Container {
				own = append(own, c)
			}
		}
	}
	return own
}

func devicesOf(containers []*corev1.Container) (names []corev1.ResourceName) {
	for _, c := range containers {
		for name, limit := range c.Resources.Limits {
			if isDevice(name) && !limit.IsZero() {
				names = append(names, name)
			}
		}
	}
	return names
}

func isDevice(name corev1.ResourceName) bool {
	return name != corev1.ResourceCPU && name != corev1.ResourceMemory && name != storage
}

// rejectedZero matches the error with which a LimitRange rejects a limit of 0 because of a minimum or a ratio. It
// captures the resource and the minimum.
var rejectedZero = regexp.MustCompile(`minimum (\S+) usage per \w+ is (\d+[a-zA-Z]*)|([\w./-]+) max limit to request ratio`)

// raiseToMinimum raises the containers' device limits to the minimums that a LimitRange's rejection message states. If
// the rejection is about a limit-to-request ratio, it raises the limit to 1. It reports whether it raised any limit.
func raiseToMinimum(zeros map[corev1.ResourceName][]*corev1.Container, rejection string) (hasChanged bool) {
	for _, match := range rejectedZero.FindAllStringSubmatch(rejection, -1) {
		name := corev1.ResourceName(match[1] + match[3])
		minimum, err := resource.ParseQuantity(cmp.Or(match[2], "1"))
		for _, c := range zeros[name] {
			if err == nil && minimum.Cmp(c.Resources.Limits[name]) > 0 {
				c.Resources.Limits[name], hasChanged = minimum, true
			}
		}
	}
	return hasChanged
}
