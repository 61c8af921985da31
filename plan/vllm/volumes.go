package vllm

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
)

const volumeModel = "model"

// addVolumes adds Gangway's volumes, mounts and environment variables after the user's, so that the user's entries keep
// their indexes in the API server's error messages.
func addVolumes(s *v1alpha1.VLLMServiceSpec) {
	pod := &corev1.PodSpec{Volumes: s.Volumes, SecurityContext: s.PodSecurityContext}
	c := &corev1.Container{Image: s.Image, Env: s.Env, VolumeMounts: s.VolumeMounts, SecurityContext: s.SecurityContext}
	if storage := s.Storage; storage.PVCName != "" {
		readOnly := ptr.Deref(storage.ReadOnly, true)
		pod.Volumes = append(pod.Volumes, storageVolumes(s)...)
		c.VolumeMounts = append(c.VolumeMounts, corev1.VolumeMount{
			Name: volumeModel, MountPath: storage.MountPath, SubPath: storage.SubPath, ReadOnly: readOnly,
		})
	}
	if s.ShmSize != nil || !engine.HasSharedMemory(s.HostIPC, c.VolumeMounts) {
		engine.MountEmptyDir(pod, c, engine.SharedMemoryVolume, engine.SharedMemoryPath, engine.SharedMemory(s.ShmSize))
	}
	engine.Directories{Engine: engine.VLLM, Pod: pod, Container: c, Model: s.ModelPath, KeepsDownloads: true}.Add()
	s.Volumes, s.Env, s.VolumeMounts = pod.Volumes, c.Env, c.VolumeMounts
}

// storageVolumes returns the volume for spec.storage as a list, which is empty if no PVC is named.
func storageVolumes(s *v1alpha1.VLLMServiceSpec) []corev1.Volume {
	if s.Storage.PVCName == "" {
		return nil
	}
	claim := &corev1.PersistentVolumeClaimVolumeSource{ClaimName: s.Storage.PVCName, ReadOnly: ptr.Deref(s.Storage.ReadOnly, true)}
	return []corev1.Volume{{Name: volumeModel, PersistentVolumeClaim: claim}}
}
