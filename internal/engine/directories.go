package engine

import (
	"cmp"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
)

const tmpPath = "/tmp"

// IsPath reports whether a model is given as a file system path, rather than as a model ID or a URL.
func IsPath(model string) bool {
	return strings.HasPrefix(model, "/") || strings.HasPrefix(model, ".") || strings.HasPrefix(model, "~")
}

// CacheVolume returns the name of the volume in which the engine stores its downloads and compiled kernels.
func (e *Engine) CacheVolume() string { return e.Name + "-cache" }

// Directories adds writable directories for an engine's downloads and compiled kernels, if the container would
// otherwise have none. The Pod templates of VLLMServices depend on it, so a change requires a new version of the
// defaults in plan/vllm.
type Directories struct {
	Engine *Engine
	Pod    *corev1.PodSpec
	// Container is the container that runs the engine. It does not have to be in Pod yet.
	Container *corev1.Container
	// Model is the model that the engine loads, as a path, a model ID or a URL.
	Model string
	// KeepsDownloads requests the cache volume even if the engine could write without it, so that a download survives a
	// container restart. If the user has defined a volume with the CacheVolume name, it is then always mounted.
	KeepsDownloads bool
}

// Add appends the volumes, mounts and environment variables that the Pod and the container are missing.
func (d Directories) Add() {
	if d.hasReadOnlyRoot() && !d.mounts(tmpPath) {
		MountEmptyDir(d.Pod, d.Container, d.Engine.Name+"-tmp", tmpPath, corev1.EmptyDirVolumeSource{})
	}
	if d.runsAsUnknownUser() {
		d.addEnv("USER", d.Engine.Name) // PyTorch fails if the user ID has no name.
	}
	if !d.needsCacheVolume() {
		return
	}
	cachePath := "/var/cache/" + d.Engine.Name
	if !d.mounts(cachePath) {
		MountEmptyDir(d.Pod, d.Container, d.Engine.CacheVolume(), cachePath, corev1.EmptyDirVolumeSource{})
	}
	// HF_HOME and VLLM_CACHE_ROOT default to directories under XDG_CACHE_HOME. Setting them directly would override
	// values from envFrom and the image.
	d.addEnv("XDG_CACHE_HOME", cachePath)
	if d.needsWritableHome() {
		d.addEnv("HOME", cachePath) // SGLang, Triton and FlashInfer write their compiled kernels to the home directory.
	}
}

func (d Directories) hasReadOnlyRoot() bool {
	security := d.Container.SecurityContext
	return security != nil && ptr.Deref(security.ReadOnlyRootFilesystem, false)
}

// runsAsUnknownUser reports whether the container runs as a user that has no account in the image. That is assumed for
// a non-root user in an official image, because those images are built for root.
func (d Directories) runsAsUnknownUser() bool {
	ofContainer := ptr.Deref(d.Container.SecurityContext, corev1.SecurityContext{}).RunAsUser
	ofPod := ptr.Deref(d.Pod.SecurityContext, corev1.PodSecurityContext{}).RunAsUser
	user := ptr.Deref(cmp.Or(ofContainer, ofPod), 0)
	return user != 0 && d.Engine.isOfficialImage(d.Container.Image)
}

// needsWritableHome reports whether HOME must point to the cache volume because the image's home directory is not
// writable. It is true only for official images. Other images may keep their packages in the home directory, and would
// not find them if HOME changed.
func (d Directories) needsWritableHome() bool {
	return d.Engine.isOfficialImage(d.Container.Image) && (d.runsAsUnknownUser() || d.hasReadOnlyRoot())
}

func (d Directories) needsCacheVolume() bool {
	switch {
	case d.KeepsDownloads && hasVolume(d.Pod, d.Engine.CacheVolume()):
		return true
	case d.hasOwnCache():
		return false
	case d.needsWritableHome():
		return true
	case d.hasEnv("XDG_CACHE_HOME"):
		return false
	}
	return d.KeepsDownloads && !IsPath(d.Model) || d.hasReadOnlyRoot()
}

// hasOwnCache reports whether the model may already be in the engine's default cache directory, because the image
// contains it or the user has set up that directory.
func (d Directories) hasOwnCache() bool {
	movesHubCache := d.hasEnv("HF_HOME") || d.hasEnv("HF_HUB_CACHE") || d.hasEnv("XDG_CACHE_HOME")
	usesDefaultHubCache := !IsPath(d.Model) && !movesHubCache
	isModelInImage := usesDefaultHubCache && mayBeOffline(d.Container)
	hasOwnHome := d.hasEnv("HOME") || d.mounts("/root")
	mountsCache := slices.ContainsFunc(d.Container.VolumeMounts, func(m corev1.VolumeMount) bool { return strings.Contains(m.MountPath, "/.cache") })
	return isModelInImage || hasOwnHome || mountsCache
}

func (d Directories) addEnv(name, value string) {
	if !d.hasEnv(name) {
		d.Container.Env = append(d.Container.Env, corev1.EnvVar{Name: name, Value: value})
	}
}

func (d Directories) hasEnv(name string) bool { return hasEnv(d.Container, name) }

func (d Directories) mounts(at string) bool {
	return slices.ContainsFunc(d.Container.VolumeMounts, func(m corev1.VolumeMount) bool { return path.Clean(m.MountPath) == at })
}

// MountEmptyDir adds an emptyDir volume to the Pod and mounts it in the container. If the user has already defined a
// volume with that name, that volume is mounted instead.
func MountEmptyDir(pod *corev1.PodSpec, c *corev1.Container, name, at string, dir corev1.EmptyDirVolumeSource) {
	// A volume with a size is added even if its name is taken. The API server then rejects the duplicate, which is better
	// than silently ignoring the size.
	if !hasVolume(pod, name) || dir.SizeLimit != nil {
		pod.Volumes = append(pod.Volumes, corev1.Volume{Name: name, EmptyDir: &dir})
	}
	c.VolumeMounts = append(c.VolumeMounts, corev1.VolumeMount{Name: name, MountPath: at})
}

func hasVolume(pod *corev1.PodSpec, name string) bool {
	return slices.ContainsFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == name })
}

func hasEnv(c *corev1.Container, name string) bool {
	return slices.ContainsFunc(c.Env, func(v corev1.EnvVar) bool { return v.Name == name })
}
