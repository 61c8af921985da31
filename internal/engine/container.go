package engine

import (
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
)

// FindContainer returns the index of the container that runs the engine, or -1 if no single container can be
// identified. It tries the container's name, command, image and devices, in that order. If mustRunEngine is true, a
// container that is the only candidate is chosen without any such evidence.
func (e *Engine) FindContainer(containers []corev1.Container, mustRunEngine bool) int {
	signs := []func(*corev1.Container) bool{
		func(c *corev1.Container) bool { return c.Name == e.Name },
		e.isCalledBy,
		e.isImageOf,
		requestsDevices,
		func(*corev1.Container) bool { return mustRunEngine },
	}
	for _, hasSign := range signs {
		var found []int
		for i := range containers {
			if c := &containers[i]; hasSign(c) && e.OtherServer(c) == "" {
				found = append(found, i)
			}
		}
		if len(found) == 1 {
			return found[0]
		}
	}
	return -1
}

// likeliestContainer returns the index of the container that most likely runs the engine, for a Pod whose engine is not
// named by a plugin. Unlike FindContainer, it always chooses a container.
func likeliestContainer(containers []corev1.Container) int {
	if len(containers) <= 1 {
		return 0
	}
	// A sidecar can have the engine's image or name. However, it would not request devices in a Pod whose engine
	// requests none.
	likeliest := 0
	for i := range containers {
		if likelihood(&containers[i]) > likelihood(&containers[likeliest]) {
			likeliest = i
		}
	}
	for i := range containers {
		e := engineOf(&containers[i])
		isAsLikely := requestsDevices(&containers[i]) || !requestsDevices(&containers[likeliest])
		if e != nil && isAsLikely && e.FindContainer(containers, false) == i {
			return i
		}
	}
	return likeliest
}

// LikeliestPod returns the Pod that most likely runs an engine rather than a router. Ties go to the first Pod.
func LikeliestPod(pods []*corev1.PodSpec) *corev1.PodSpec {
	return slices.MaxFunc(pods, func(a, b *corev1.PodSpec) int {
		return likelihood(Read(a).Container()) - likelihood(Read(b).Container())
	})
}

// MayLoadWeights reports whether a Pod shows any sign of using the model's weights: it runs an engine, requests
// devices, or refers to the weights directory.
func MayLoadWeights(pod *corev1.PodSpec) bool {
	isFromModelPath := func(v corev1.EnvVar) bool { return strings.Contains(v.Value, weightsmount.EnvModelPath) }
	return slices.ContainsFunc(slices.Concat(pod.Containers, pod.InitContainers), func(c corev1.Container) bool {
		return likelihood(&c) > 0 || engineOf(&c) != nil || slices.ContainsFunc(c.Env, isFromModelPath)
	})
}

// likelihood scores how likely a container is to run an engine, even an unknown engine, rather than a router or a
// sidecar. Requesting devices such as GPUs scores highest, followed by referring to the weights directory.
func likelihood(c *corev1.Container) int {
	switch {
	case requestsDevices(c):
		return 2
	case mentions(c, []string{weightsmount.EnvModelPath}):
		return 1
	default:
		return 0
	}
}

// engineOf returns the engine that a container runs, or nil. The container's command takes precedence over its image
// and its name.
func engineOf(c *corev1.Container) *Engine {
	commands := commandline.All(c)
	if called := firstEngine(func(e *Engine) bool { return e.isAmong(commands) }); called != nil || runsRouter(c) {
		return called
	}
	if e := firstEngine(func(e *Engine) bool { return e.isImageOf(c) }); e != nil {
		return e
	}
	return Named(c.Name)
}

func (e *Engine) isCalledBy(c *corev1.Container) bool { return e.isAmong(commandline.All(c)) }

func (e *Engine) isAmong(commands []commandline.Command) bool {
	return slices.ContainsFunc(commands, func(command commandline.Command) bool { return e.argumentsStart(command.Words) > 0 })
}

func (e *Engine) isImageOf(c *corev1.Container) bool {
	return len(c.Command) == 0 && e.isInNameOf(c.Image)
}

// IsMentionedBy reports whether the engine's name appears anywhere in a container's image, command or args.
func (e *Engine) IsMentionedBy(c *corev1.Container) bool {
	return containsAny(c.Image, e.imageNames) || mentions(c, e.imageNames)
}

// OtherServer names what a container runs instead of this engine, or returns "". It recognizes the other engines that
// have a Pod plugin, and the engines' routers, whose images have similar or identical names.
func (e *Engine) OtherServer(c *corev1.Container) string {
	commands := commandline.All(c)
	if e.isAmong(commands) {
		return ""
	}
	if runsRouter(c) {
		return "a router"
	}
	for _, other := range engines {
		hasItsImage := other.isInNameOf(c.Image) && !e.isInNameOf(c.Image)
		if other != e && other.settings != nil && (hasItsImage || other.isAmong(commands)) {
			return other.Name
		}
	}
	return ""
}

func runsRouter(c *corev1.Container) bool {
	return slices.ContainsFunc(engines, func(e *Engine) bool { return containsAny(c.Image, e.routerNames) || mentions(c, e.routerNames) })
}

// mentions reports whether the container's command or args contain any of the given substrings.
func mentions(c *corev1.Container, texts []string) bool {
	hasText := func(word string) bool { return containsAny(word, texts) }
	return slices.ContainsFunc(c.Command, hasText) || slices.ContainsFunc(c.Args, hasText)
}

func requestsDevices(c *corev1.Container) bool { return len(Devices(c))+len(c.Resources.Claims) > 0 }

// Devices returns the names of the extended resources in a container's limits, such as nvidia.com/gpu.
func Devices(c *corev1.Container) []corev1.ResourceName {
	all := slices.Sorted(maps.Keys(c.Resources.Limits))
	return slices.DeleteFunc(all, func(name corev1.ResourceName) bool { return !strings.Contains(string(name), "/") })
}
