// Package compilecache configures where engines cache compiled code, so that they start faster. It extends the caches
// that package weightsmount sets up, and gives each node its own directory if the caches are on a
// PersistentVolumeClaim.
//
// Triton and DeepGEMM replace files that another process may have open. On a network file system, a process on another
// node then gets "stale file handle" and crashes. Nodes therefore share their kernels by copying them before an engine
// starts.
package compilecache

import (
	_ "embed" // For the script.
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
)

//go:embed seed.py
var seed string

const (
	envNode = "GANGWAY_NODE_NAME"
	// runAndSucceed is a Python program that runs its first argument as a script, and ignores any error. An engine
	// without a cache merely starts more slowly, so no failure of the script may prevent its startup, not even a Python
	// version that is too old to parse the script.
	runAndSucceed = `import sys, traceback
try:
    exec(sys.argv.pop(1), {"__name__": "__main__"})
except Exception:
    traceback.print_exc()`
)

// SeparateNodes moves the compile caches that package weightsmount has given a Pod into a directory for the Pod's node,
// if the caches are on a PersistentVolumeClaim. downloadImage is weights.image.
func SeparateNodes(pod *corev1.PodSpec, model, downloadImage string) {
	server := engine.Read(pod)
	for i := range pod.Containers {
		c := &pod.Containers[i]
		mount := slices.IndexFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return m.MountPath == weightsmount.CachesPath })
		if mount < 0 || sourceOf(pod, c.VolumeMounts[mount]).PersistentVolumeClaim == nil {
			continue
		}
		folder := weightsmount.CacheFolder(pod, c, model)
		// An init container with another image may run as another user, and create directories that the engine cannot
		// write to. In that case, nothing is copied and the node compiles its own kernels.
		canCopy := c.Name == server.Container().Name && compiles(server) && initcontainer.ScriptImage(c, downloadImage) == c.Image
		if moveToNode(c, folder) && canCopy {
			pod.InitContainers = slices.Concat(pod.InitContainers, []corev1.Container{seeder(c, c.VolumeMounts[mount], folder)})
		}
	}
}

// moveToNode points a container's cache variables from folder to the node's own subdirectory. It reports whether it
// changed any, because the user may have put all caches elsewhere.
func moveToNode(c *corev1.Container, folder string) (hasMoved bool) {
	env := append([]corev1.EnvVar{nodeVariable()}, c.Env...)
	for i := range env {
		if name, isCache := strings.CutPrefix(env[i].Value, folder+"/"); isCache {
			env[i].Value, hasMoved = path.Join(folder, "nodes/$("+envNode+")", name), true
		}
	}
	if hasMoved {
		c.Env = env
	}
	return hasMoved
}

func nodeVariable() corev1.EnvVar {
	return corev1.EnvVar{Name: envNode, ValueFrom: &corev1.EnvVarSource{
		FieldRef: &corev1.ObjectFieldSelector{APIVersion: "v1", FieldPath: "spec.nodeName"},
	}}
}

// compiles reports whether a server is vLLM or SGLang, or one of their workers. Any other image might not contain
// Python.
func compiles(server *engine.Server) bool {
	return slices.ContainsFunc([]*engine.Engine{engine.VLLM, engine.SGLang}, func(e *engine.Engine) bool {
		return server.Engine == e || len(engine.Devices(server.Container())) > 0 && e.IsMentionedBy(server.Container())
	})
}

func seeder(server *corev1.Container, caches corev1.VolumeMount, folder string) corev1.Container {
	c := initcontainer.ContainerBefore(server, initcontainer.CachesContainer)
	c.Command = []string{"python3", "-c", runAndSucceed, seed, folder, "$(" + envNode + ")"}
	c.Env, c.VolumeMounts = []corev1.EnvVar{nodeVariable()}, []corev1.VolumeMount{caches}
	return c
}
