package vllm

import (
	"cmp"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/vllmspec"
)

const (
	volumeModel = "model"
	volumeTmp   = "vllm-tmp"
	tmpPath     = "/tmp"
	cachePath   = "/var/cache/vllm"
)

// addVolumes adds Gangway's volumes, mounts and variables after those of the user, which thus keep their indexes in the
// errors of the API server.
func addVolumes(s *v1alpha1.VLLMServiceSpec, version defaultsVersion) {
	if storage := s.Storage; storage.PVCName != "" {
		readOnly := ptr.Deref(storage.ReadOnly, true)
		s.Volumes = append(s.Volumes, storageVolumes(s)...)
		s.VolumeMounts = append(s.VolumeMounts, corev1.VolumeMount{
			Name: volumeModel, MountPath: storage.MountPath, SubPath: storage.SubPath, ReadOnly: readOnly,
		})
	}
	getsDefaultShm := version >= defaultsStart && !engine.HasSharedMemory(s.HostIPC, s.VolumeMounts)
	if s.ShmSize != nil || getsDefaultShm {
		addEmptyDir(s, engine.SharedMemoryVolume, engine.SharedMemoryPath, engine.SharedMemory(s.ShmSize))
	}
	if version >= defaultsStart {
		addWritableDirectories(s)
	}
}

// storageVolumes returns the volume of spec.storage, or none.
func storageVolumes(s *v1alpha1.VLLMServiceSpec) []corev1.Volume {
	if s.Storage.PVCName == "" {
		return nil
	}
	claim := &corev1.PersistentVolumeClaimVolumeSource{ClaimName: s.Storage.PVCName, ReadOnly: ptr.Deref(s.Storage.ReadOnly, true)}
	return []corev1.Volume{{Name: volumeModel, VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: claim}}}
}

// addWritableDirectories gives vLLM places to download and compile to, where the image has none that it can write.
func addWritableDirectories(s *v1alpha1.VLLMServiceSpec) {
	if hasReadOnlyRoot(s) && !mounts(s, tmpPath) {
		addEmptyDir(s, volumeTmp, tmpPath, corev1.EmptyDirVolumeSource{})
	}
	if runsAsUnknownUser(s) {
		addEnv(s, "USER", "vllm") // PyTorch fails for a user without a name.
	}
	if !needsCacheVolume(s) {
		return
	}
	if !mounts(s, cachePath) {
		addEmptyDir(s, vllmspec.CacheVolume, cachePath, corev1.EmptyDirVolumeSource{})
	}
	// HF_HOME and VLLM_CACHE_ROOT default to folders below XDG_CACHE_HOME. Setting them would override envFrom and the image.
	addEnv(s, "XDG_CACHE_HOME", cachePath)
	if needsWritableHome(s) {
		addEnv(s, "HOME", cachePath) // Triton and FlashInfer write their compiled kernels to the home directory.
	}
}

func hasReadOnlyRoot(s *v1alpha1.VLLMServiceSpec) bool {
	return s.SecurityContext != nil && ptr.Deref(s.SecurityContext.ReadOnlyRootFilesystem, false)
}

// runsAsUnknownUser reports whether the image has no account for the user. The official images are made for root.
func runsAsUnknownUser(s *v1alpha1.VLLMServiceSpec) bool {
	ofContainer := ptr.Deref(s.SecurityContext, corev1.SecurityContext{}).RunAsUser
	ofPod := ptr.Deref(s.PodSecurityContext, corev1.PodSecurityContext{}).RunAsUser
	user := ptr.Deref(cmp.Or(ofContainer, ofPod), 0)
	return user != 0 && engine.IsOfficialVLLMImage(s.Image)
}

// needsWritableHome is true only for official images. Other images may keep their packages in the home directory, and
// would not find them in another one.
func needsWritableHome(s *v1alpha1.VLLMServiceSpec) bool {
	return engine.IsOfficialVLLMImage(s.Image) && (runsAsUnknownUser(s) || hasReadOnlyRoot(s))
}

func needsCacheVolume(s *v1alpha1.VLLMServiceSpec) bool {
	switch {
	case hasVolume(s, vllmspec.CacheVolume):
		return true
	case hasOwnCache(s):
		return false
	case needsWritableHome(s):
		return true
	case hasEnv(s, "XDG_CACHE_HOME"):
		return false
	}
	downloadsModel := !vllmspec.IsPath(s.ModelPath)
	return downloadsModel || hasReadOnlyRoot(s)
}

// hasOwnCache reports whether the model may already be in the place where vLLM looks by default.
func hasOwnCache(s *v1alpha1.VLLMServiceSpec) bool {
	movesHubCache := hasEnv(s, "HF_HOME") || hasEnv(s, "HF_HUB_CACHE") || hasEnv(s, "XDG_CACHE_HOME")
	usesDefaultHubCache := !vllmspec.IsPath(s.ModelPath) && !movesHubCache
	isModelInImage := usesDefaultHubCache && hasEnv(s, "HF_HUB_OFFLINE")
	hasOwnHome := hasEnv(s, "HOME") || mounts(s, "/root")
	mountsCache := slices.ContainsFunc(s.VolumeMounts, func(m corev1.VolumeMount) bool { return strings.Contains(m.MountPath, "/.cache") })
	return isModelInImage || hasOwnHome || mountsCache
}

// addEmptyDir mounts an emptyDir, or the volume of the user that has its name.
func addEmptyDir(s *v1alpha1.VLLMServiceSpec, name, at string, dir corev1.EmptyDirVolumeSource) {
	// A volume with a size is added even if its name is taken. The API server then rejects the duplicate, which is better
	// than silently ignoring the size.
	if !hasVolume(s, name) || dir.SizeLimit != nil {
		s.Volumes = append(s.Volumes, corev1.Volume{Name: name, VolumeSource: corev1.VolumeSource{EmptyDir: &dir}})
	}
	s.VolumeMounts = append(s.VolumeMounts, corev1.VolumeMount{Name: name, MountPath: at})
}

func addEnv(s *v1alpha1.VLLMServiceSpec, name, value string) {
	if !hasEnv(s, name) {
		s.Env = append(s.Env, corev1.EnvVar{Name: name, Value: value})
	}
}

func hasEnv(s *v1alpha1.VLLMServiceSpec, name string) bool {
	return slices.ContainsFunc(s.Env, func(e corev1.EnvVar) bool { return e.Name == name })
}

func hasVolume(s *v1alpha1.VLLMServiceSpec, name string) bool {
	return slices.ContainsFunc(s.Volumes, func(v corev1.Volume) bool { return v.Name == name })
}

func mounts(s *v1alpha1.VLLMServiceSpec, at string) bool {
	return slices.ContainsFunc(s.VolumeMounts, func(m corev1.VolumeMount) bool { return path.Clean(m.MountPath) == at })
}
