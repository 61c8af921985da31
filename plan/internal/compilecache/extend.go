package compilecache

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine"
)

// Extend adds Python's bytecode and FlashInfer's kernels to the caches of a Pod's engine. Call it after the mounts are final.
//
// It changes only official images. Another image might set these variables itself, or give all files the same timestamp, in
// which case Python would not notice that cached bytecode is out of date.
func Extend(pod *corev1.PodSpec, model string) {
	server := engine.Read(pod)
	if !compiles(server) || !engine.IsOfficialImage(server.Container().Image) {
		return
	}
	c := &pod.Containers[slices.IndexFunc(pod.Containers, func(c corev1.Container) bool { return c.Name == server.Container().Name })]
	keepBytecode(pod, c, model)
	keepFlashInferKernels(pod, c, model)
}

func maySet(c *corev1.Container, names ...string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return engine.MaySet(c, name) })
}

func valueOf(c *corev1.Container, name string) string {
	if i := slices.IndexFunc(c.Env, func(v corev1.EnvVar) bool { return v.Name == name }); i >= 0 {
		return c.Env[i].Value
	}
	return ""
}

func sourceOf(pod *corev1.PodSpec, mount corev1.VolumeMount) corev1.VolumeSource {
	if i := slices.IndexFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == mount.Name }); i >= 0 {
		return pod.Volumes[i].VolumeSource
	}
	return corev1.VolumeSource{}
}
