package compilecache

import (
	_ "embed" // For the script.
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
)

//go:embed link_bytecode.py
var linkBytecode string

const envBytecode = "PYTHONPYCACHEPREFIX"

// keepBytecode makes Python store its bytecode on the node. The official images contain no bytecode for their packages, so
// every new container would otherwise compile thousands of modules.
//
// A PersistentVolumeClaim does not get this cache, because reading that many small files over a network can take longer than compiling
// them.
func keepBytecode(pod *corev1.PodSpec, c *corev1.Container, model string) {
	i := slices.IndexFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return m.MountPath == weightsmount.CachesPath })
	if i < 0 || maySet(c, envBytecode, "PYTHONDONTWRITEBYTECODE") {
		return
	}
	// Gangway's own hostPath is private to the namespace, whereas a user's own volume might not be.
	caches := c.VolumeMounts[i]
	if !strings.HasPrefix(caches.Name, weightsmount.ClaimVolume) || sourceOf(pod, caches).HostPath == nil {
		return
	}
	folder := weightsmount.CacheFolder(pod, c, model) + "/bytecode"
	c.Env = append(slices.Clip(c.Env), corev1.EnvVar{Name: envBytecode, Value: folder})

	linker := initcontainer.ContainerBefore(c, initcontainer.CachesContainer)
	// Without -B, Python could create __pycache__ directories, and so change the modification times by which the script
	// recognizes the image.
	linker.Command = []string{"python3", "-B", "-c", runAndSucceed, linkBytecode, folder}
	linker.Env, linker.VolumeMounts = []corev1.EnvVar{initcontainer.NoGPUs}, []corev1.VolumeMount{caches}
	pod.InitContainers = slices.Concat(pod.InitContainers, []corev1.Container{linker})
}
