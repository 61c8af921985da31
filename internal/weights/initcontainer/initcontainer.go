// Package initcontainer has the init container that downloads the weights of a Pod without a claim: what it is, and what its
// status says. It runs the script of the Job, for a commit that the Job has resolved.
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

// The template of a Deployment has this container, so nothing but its command may change with an upgrade of Gangway. A
// golden file pins it.

// Names of the init containers that Gangway adds to a Pod with weights.
const (
	// Container downloads the weights.
	Container         = "gangway-weights"
	CachesContainer   = "gangway-caches"
	AdaptersContainer = "gangway-adapters"
	LinksContainer    = "gangway-links"
)

// AddWeights gives a Pod the weights, wherever they are. engineImage is the image of the download for a Pod that runs no
// engine itself, such as a router that needs the tokenizer.
func AddWeights(pod *corev1.PodSpec, files weightsmount.Files, engineImage string) {
	if files.Spec.ClaimName == "" {
		c := NewDownload(Container, pod, files.Spec.SecretName)
		c.Command = download.Command(weightsmount.ClaimPath, files.Request())
		useImageOfDownload(&c, pod, files, engineImage)
		// The download comes first, because the other init containers get MODEL_PATH too.
		pod.InitContainers = slices.Concat([]corev1.Container{c}, pod.InitContainers)
	}
	if len(files.Spec.Additional) > 0 {
		giveHubCache(pod, files, engineImage)
	}
	weightsmount.Mount(pod, files)
}

// useImageOfDownload replaces the image that an init container has from the Pod's server with an image that has Python.
func useImageOfDownload(c *corev1.Container, pod *corev1.PodSpec, files weightsmount.Files, engineImage string) {
	if engine.Read(pod).Engine != nil {
		engineImage = c.Image
	}
	if image := cmp.Or(files.Spec.Image, engineImage, c.Image); image != c.Image {
		c.Image, c.ImagePullPolicy = image, ""
	}
}

// ContainerBefore returns an init container without a command, which has the image and the user of a server.
func ContainerBefore(server *corev1.Container, name string) corev1.Container {
	own := server.DeepCopy()
	return corev1.Container{
		Name: name, Image: own.Image, ImagePullPolicy: own.ImagePullPolicy,
		// The engine's CPU and memory cost nothing here, since the engine does not run yet. They keep the Pod's class of service, and
		// pass the same quotas and LimitRanges.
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

// WithoutScript returns a Pod without the command of its download, for comparisons that must survive an upgrade of Gangway.
// Nothing is lost, because MODEL_PATH and LinksContainer also say which files the command fetches.
func WithoutScript(pod corev1.PodSpec) corev1.PodSpec {
	if Of(&pod) != nil {
		pod.InitContainers = slices.Clone(pod.InitContainers)
		Of(&pod).Command = nil
	}
	return pod
}
