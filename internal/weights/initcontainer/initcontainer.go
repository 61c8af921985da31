// Package initcontainer builds the init container that downloads a model's weights when the Pod has no
// PersistentVolumeClaim for them, and interprets that container's status. The container runs the same script as the
// download Job, for a commit that the Job has already resolved.
package initcontainer

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

// These are the names of the init containers that Gangway adds to a Pod that uses weights.
const (
	// Container is the name of the init container that downloads the weights.
	Container         = "gangway-weights"
	CachesContainer   = "gangway-caches"
	AdaptersContainer = "gangway-adapters"
	LinksContainer    = "gangway-links"
)

// AddWeights mounts the weights in a Pod, and adds an init container to download them unless they are on a
// PersistentVolumeClaim. engineImage is the image in which the download runs if the Pod has no engine of its own, such
// as a router that needs the tokenizer.
func AddWeights(pod *corev1.PodSpec, files weightsmount.Files, engineImage string) {
	if files.Spec.ClaimName == "" {
		c := NewDownload(Container, pod, files.Spec.SecretName)
		c.Command = download.Command(weightsmount.ClaimPath, files.Request())
		useImageOfDownload(&c, pod, files, engineImage)
		// The download runs first, because the other init containers also get MODEL_PATH and may read the files.
		pod.InitContainers = slices.Concat([]corev1.Container{c}, pod.InitContainers)
	}
	if len(files.Spec.Additional) > 0 {
		addHubCache(pod, files, engineImage)
	}
	weightsmount.Mount(pod, files)
}

// useImageOfDownload makes sure that an init container, which has inherited the server's image, runs in an image with
// Python. The first choice is weights.image. The second is engineImage, but only if the Pod does not run an engine.
func useImageOfDownload(c *corev1.Container, pod *corev1.PodSpec, files weightsmount.Files, engineImage string) {
	if engine.Read(pod).Engine != nil {
		engineImage = c.Image
	}
	if image := cmp.Or(files.Spec.Image, engineImage, c.Image); image != c.Image {
		c.Image, c.ImagePullPolicy = image, ""
	}
}

// ScriptImage returns the image for an init container that runs a Python script before the server starts. If the user
// has set weights.image, that is downloadImage, because the user's engine image may lack python3. An official engine
// image has python3.
func ScriptImage(server *corev1.Container, downloadImage string) string {
	if downloadImage == "" || engine.IsOfficialImage(server.Image) {
		return server.Image
	}
	return downloadImage
}

// ContainerBefore returns an init container, without a command, that has the image, security context, CPU and memory of
// the given server container.
func ContainerBefore(server *corev1.Container, name string) corev1.Container {
	own := server.DeepCopy()
	return corev1.Container{
		Name: name, Image: own.Image, ImagePullPolicy: own.ImagePullPolicy,
		// Copying the engine's CPU and memory costs nothing, because the engine is not running yet. It preserves the
		// Pod's QoS class, and satisfies the same quotas and LimitRanges.
		Resources:                corev1.ResourceRequirements{Requests: cpuAndMemory(own.Resources.Requests), Limits: cpuAndMemory(own.Resources.Limits)},
		SecurityContext:          own.SecurityContext,
		TerminationMessagePolicy: corev1.TerminationMessageFallbackToLogsOnError,
	}
}

func cpuAndMemory(all corev1.ResourceList) (kept corev1.ResourceList) {
	for _, name := range []corev1.ResourceName{corev1.ResourceCPU, corev1.ResourceMemory} {
		if quantity, isSet := all[name]; isSet {
			kept = with(kept, name, quantity)
		}
	}
	return kept
}

func with(list corev1.ResourceList, name corev1.ResourceName, quantity resource.Quantity) corev1.ResourceList {
	if list == nil {
		list = corev1.ResourceList{}
	}
	list[name] = quantity
	return list
}

// Of returns the init container that downloads a Pod's weights, or nil.
func Of(pod *corev1.PodSpec) *corev1.Container {
	i := slices.IndexFunc(pod.InitContainers, isDownload)
	if i < 0 {
		return nil
	}
	return &pod.InitContainers[i]
}
