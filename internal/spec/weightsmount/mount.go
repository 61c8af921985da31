package weightsmount

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

// Pods outlive an upgrade of Gangway, so nothing that this file gives them may change. A golden file pins it.

// ModelPath returns the folder in which containers find the weights.
func ModelPath(spec *workloadv1alpha1.WeightsSpec, commit string) string {
	return path.Join(ClaimPath, download.Path(spec.Model, commit, spec.Include))
}

// Mount gives a Pod the volume of the weights. It keeps the variables and mounts that the Pod has.
func Mount(pod *corev1.PodSpec, weights Files) {
	volume := weights.AddVolume(pod)
	AddVolume(pod, corev1.Volume{Name: ScratchVolume, VolumeSource: corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}}})
	files := corev1.VolumeMount{Name: volume.Name, MountPath: ClaimPath, ReadOnly: true}
	caches := corev1.VolumeMount{Name: volume.Name, MountPath: CachesPath, SubPath: download.CacheFolder}
	if claim := volume.PersistentVolumeClaim; claim != nil && claim.ReadOnly {
		caches.Name = ScratchVolume
	}
	modelPath := corev1.EnvVar{Name: EnvModelPath, Value: weights.ModelPath()}

	// Init containers stay online, because they often fetch something else from the hub, such as an adapter.
	for i := range pod.InitContainers {
		AddMounts(&pod.InitContainers[i], files)
		PrependEnv(&pod.InitContainers[i], modelPath)
	}
	for i := range pod.Containers {
		c := &pod.Containers[i]
		AddMounts(c, files, caches, corev1.VolumeMount{Name: ScratchVolume, MountPath: ScratchPath})
		env := []corev1.EnvVar{
			modelPath,
			{Name: "HF_HUB_OFFLINE", Value: "1"},
			// Transformers copies a model's code here at each start. Pods that shared the folder could import half a file.
			{Name: "HF_MODULES_CACHE", Value: ScratchPath + "/modules"},
		}
		PrependEnv(c, slices.Concat(env, CachesIn(CacheFolder(pod, c, weights.Spec.Model)))...)
	}
}

// CachesIn returns the variables that make an engine keep its compiled code in a folder.
func CachesIn(folder string) []corev1.EnvVar {
	return []corev1.EnvVar{
		{Name: "VLLM_CACHE_ROOT", Value: folder + "/vllm"},
		// Not SGLANG_CACHE_DIR, which also has files that two servers must not share.
		{Name: "SGLANG_DG_CACHE_DIR", Value: folder + "/deep_gemm"},
		{Name: "TORCHINDUCTOR_CACHE_DIR", Value: folder + "/inductor"},
		{Name: "TRITON_CACHE_DIR", Value: folder + "/triton"},
	}
}

// CacheFolder returns the folder of what a container compiles. It has the user in its name, because one user cannot
// write to the folders that another has created.
func CacheFolder(pod *corev1.PodSpec, c *corev1.Container, model string) string {
	folder := CachesPath + "/" + strings.ReplaceAll(model, "/", "--")
	ofContainer := ptr.Deref(c.SecurityContext, corev1.SecurityContext{}).RunAsUser
	ofPod := ptr.Deref(pod.SecurityContext, corev1.PodSecurityContext{}).RunAsUser
	if user := cmp.Or(ofContainer, ofPod); user != nil {
		return fmt.Sprintf("%s--%d", folder, *user)
	}
	return folder
}

// AddVolume adds one whose name the Pod does not use yet.
func AddVolume(pod *corev1.PodSpec, volume corev1.Volume) {
	if !slices.ContainsFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == volume.Name }) {
		pod.Volumes = append(pod.Volumes, volume)
	}
}

// AddMounts adds those whose paths the container does not use yet.
func AddMounts(c *corev1.Container, mounts ...corev1.VolumeMount) {
	for _, mount := range mounts {
		if !slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return path.Clean(m.MountPath) == mount.MountPath }) {
			c.VolumeMounts = append(c.VolumeMounts, mount)
		}
	}
}

// PrependEnv puts variables first, because the kubelet expands $(NAME) only in those that follow NAME.
func PrependEnv(c *corev1.Container, variables ...corev1.EnvVar) {
	missing := slices.DeleteFunc(variables, func(v corev1.EnvVar) bool {
		return slices.ContainsFunc(c.Env, func(own corev1.EnvVar) bool { return own.Name == v.Name })
	})
	c.Env = slices.Concat(missing, c.Env)
}
