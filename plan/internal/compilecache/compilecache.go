// Package compilecache extends the caches that weightsmount gives an engine, and gives each node its own folder for what engines
// compile to a claim.
//
// Triton and DeepGEMM replace files that another process may have open. On a network file system, a process on another
// node then gets "stale file handle" and crashes. So nodes share their kernels by copying them before an engine starts.
//
// Pods outlive an upgrade of Gangway, so nothing that this package gives them may change. A golden file pins it.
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
	// runAndSucceed runs its first argument as a script. An engine without a cache only starts later, so no failure of the script
	// may keep it from starting, not even a Python that is too old to read it.
	runAndSucceed = `import sys, traceback
try:
    exec(sys.argv.pop(1), {"__name__": "__main__"})
except Exception:
    traceback.print_exc()`
)

// SeparateNodes moves the caches that weightsmount has given a Pod to the folder of its node, if they are on a claim.
func SeparateNodes(pod *corev1.PodSpec, model string, scripts initcontainer.Scripts) {
	server := engine.Read(pod)
	for i := range pod.Containers {
		c := &pod.Containers[i]
		mount := slices.IndexFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return m.MountPath == weightsmount.CachesPath })
		if mount < 0 || sourceOf(pod, c.VolumeMounts[mount]).PersistentVolumeClaim == nil {
			continue
		}
		folder := weightsmount.CacheFolder(pod, c, model)
		// Another image may have another user, to whose folders the engine could not write. The node then compiles for itself.
		canCopy := c.Name == server.Container().Name && compiles(server) && scripts.ImageFor(c) == c.Image
		if moveToNode(c, folder) && canCopy {
			pod.InitContainers = slices.Concat(pod.InitContainers, []corev1.Container{seeder(c, c.VolumeMounts[mount], folder, scripts)})
		}
	}
}

// moveToNode reports whether the container had any cache in the folder. The user may have put them all elsewhere.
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

// compiles is true for vLLM and SGLang, and for their workers. Any other image may have no Python.
// Workers are not recognized by their DRA claims, because that would change and restart the Pods of existing models.
func compiles(server *engine.Server) bool {
	return slices.ContainsFunc([]*engine.Engine{engine.VLLM, engine.SGLang}, func(e *engine.Engine) bool {
		return server.Engine == e || len(engine.Devices(server.Container())) > 0 && e.IsMentionedBy(server.Container())
	})
}

func seeder(server *corev1.Container, caches corev1.VolumeMount, folder string, scripts initcontainer.Scripts) corev1.Container {
	c := initcontainer.ContainerBefore(server, initcontainer.CachesContainer)
	c.Command = []string{"python3", "-c", runAndSucceed}
	if scripts.UseShell {
		c.Command = []string{"sh", "-c", `python3 -c "$0" "$@" || true`}
	}
	c.Command = append(c.Command, seed, folder, "$("+envNode+")")
	c.Env, c.VolumeMounts = []corev1.EnvVar{nodeVariable()}, []corev1.VolumeMount{caches}
	return c
}
