package vllm

import (
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/vllmspec"
)

const (
	volumeModel = "model"
	volumeShm   = "dshm"
	volumeTmp   = "vllm-tmp"
	shmPath     = "/dev/shm"
	tmpPath     = "/tmp"
	cachePath   = "/var/cache/vllm"
)

// addVolumes adds Gangway's volumes, mounts and variables after those of the user, which thus keep their indexes in the
// errors of the API server.
func addVolumes(s *v1alpha1.VLLMServiceSpec, version defaultsVersion) {
	if storage := s.Storage; storage.PVCName != "" {
		readOnly := ptr.Deref(storage.ReadOnly, true)
		s.Volumes = append(s.Volumes, corev1.Volume{Name: volumeModel, VolumeSource: corev1.VolumeSource{
			PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: storage.PVCName, ReadOnly: readOnly},
		}})
		s.VolumeMounts = append(s.VolumeMounts, corev1.VolumeMount{
			Name: volumeModel, MountPath: storage.MountPath, SubPath: storage.SubPath, ReadOnly: readOnly,
		})
	}
	// The processes of vLLM exchange data there, and a container has only 64 MiB.
	if s.ShmSize != nil || version >= defaultsStart && !s.HostIPC && !mounts(s, shmPath) {
		addEmptyDir(s, volumeShm, shmPath, corev1.EmptyDirVolumeSource{Medium: corev1.StorageMediumMemory, SizeLimit: s.ShmSize})
	}
	if version >= defaultsStart {
		addWritableDirectories(s)
	}
}

func addWritableDirectories(s *v1alpha1.VLLMServiceSpec) {
	security := ptr.Deref(s.SecurityContext, corev1.SecurityContext{})
	readOnly := ptr.Deref(security.ReadOnlyRootFilesystem, false)
	// The official images are made for root. Others may keep their packages in the home of their user.
	otherUser := ptr.Deref(security.RunAsUser, 0) != 0 && vllmspec.IsOfficialImage(s.Image)
	homeless := otherUser || readOnly && vllmspec.IsOfficialImage(s.Image)
	if readOnly && !mounts(s, tmpPath) {
		addEmptyDir(s, volumeTmp, tmpPath, corev1.EmptyDirVolumeSource{})
	}
	if otherUser {
		addEnv(s, "USER", "vllm") // PyTorch fails for a user without a name.
	}
	needed := homeless || (!vllmspec.IsPath(s.ModelPath) || readOnly) && !hasEnv(s, "XDG_CACHE_HOME")
	if !hasVolume(s, vllmspec.CacheVolume) && (!needed || hasOwnCache(s)) {
		return
	}
	if !mounts(s, cachePath) {
		addEmptyDir(s, vllmspec.CacheVolume, cachePath, corev1.EmptyDirVolumeSource{})
	}
	// HF_HOME and VLLM_CACHE_ROOT default to folders in it. Setting them would override envFrom and the image.
	addEnv(s, "XDG_CACHE_HOME", cachePath)
	if homeless {
		addEnv(s, "HOME", cachePath) // Triton and FlashInfer compile to it.
	}
}

// hasOwnCache reports whether the model may already be in the place where vLLM looks by default.
func hasOwnCache(s *v1alpha1.VLLMServiceSpec) bool {
	elsewhere := vllmspec.IsPath(s.ModelPath) || hasEnv(s, "HF_HOME") || hasEnv(s, "HF_HUB_CACHE") || hasEnv(s, "XDG_CACHE_HOME")
	return hasEnv(s, "HOME") || hasEnv(s, "HF_HUB_OFFLINE") && !elsewhere || mounts(s, "/root") ||
		slices.ContainsFunc(s.VolumeMounts, func(m corev1.VolumeMount) bool { return strings.Contains(m.MountPath, "/.cache") })
}

// addEmptyDir mounts an emptyDir, or the volume of the user that has its name.
func addEmptyDir(s *v1alpha1.VLLMServiceSpec, name, at string, dir corev1.EmptyDirVolumeSource) {
	// With a size, the API server reports the duplicate, so that the size is not lost.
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
