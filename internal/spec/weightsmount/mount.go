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

// ModelPath returns the directory in which containers find the weights.
func ModelPath(spec *workloadv1alpha1.WeightsSpec, commit string) string {
	return path.Join(ClaimPath, download.Path(spec.Model, commit, spec.Include))
}

// Mount adds the weights volume to a Pod, along with the related mounts and environment variables. It does not override
// variables or mounts that the Pod already has.
func Mount(pod *corev1.PodSpec, weights Files) {
	volume := weights.AddVolume(pod)
	AddVolume(pod, corev1.Volume{Name: ScratchVolume, EmptyDir: &corev1.EmptyDirVolumeSource{}})
	files := corev1.VolumeMount{Name: volume.Name, MountPath: ClaimPath, ReadOnly: true}
	caches := corev1.VolumeMount{Name: volume.Name, MountPath: CachesPath, SubPath: download.CacheFolder}
	if claim := volume.PersistentVolumeClaim; claim != nil && claim.ReadOnly {
		caches.Name = ScratchVolume
	}
	modelPath := corev1.EnvVar{Name: EnvModelPath, Value: weights.ModelPath()}

	// Init containers do not get HF_HUB_OFFLINE, because they often fetch something else from the Hugging Face Hub,
	// such as an adapter.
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
			// Transformers copies a model's code here at each startup. If Pods shared the directory, one could import a
			// half-written file.
			{Name: "HF_MODULES_CACHE", Value: ScratchPath + "/modules"},
		}
		PrependEnv(c, slices.Concat(env, CachesIn(CacheFolder(pod, c, weights.Spec.Model)))...)
	}
}

// CachesIn returns the environment variables that make an engine keep its compiled code in the given directory.
func CachesIn(folder string) []corev1.EnvVar {
	return []corev1.EnvVar{
		{Name: "VLLM_CACHE_ROOT", Value: folder + "/vllm"},
		// SGLANG_CACHE_DIR is not used, because that directory also holds files that two servers must not share.
		{Name: "SGLANG_DG_CACHE_DIR", Value: folder + "/deep_gemm"},
		{Name: "TORCHINDUCTOR_CACHE_DIR", Value: folder + "/inductor"},
		{Name: "TRITON_CACHE_DIR", Value: folder + "/triton"},
	}
}

// CacheFolder returns the directory for a container's compiled code. Its name includes the user ID, if one is set,
// because a user cannot write to directories that another user has created.
func CacheFolder(pod *corev1.PodSpec, c *corev1.Container, model string) string {
	folder := CachesPath + "/" + strings.ReplaceAll(model, "/", "--")
	ofContainer := ptr.Deref(c.SecurityContext, corev1.SecurityContext{}).RunAsUser
	ofPod := ptr.Deref(pod.SecurityContext, corev1.PodSecurityContext{}).RunAsUser
	if user := cmp.Or(ofContainer, ofPod); user != nil {
		return fmt.Sprintf("%s--%d", folder, *user)
	}
	return folder
}

// AddVolume adds a volume to a Pod, unless the Pod already has a volume with that name.
func AddVolume(pod *corev1.PodSpec, volume corev1.Volume) {
	if !slices.ContainsFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == volume.Name }) {
		pod.Volumes = append(pod.Volumes, volume)
	}
}

// AddMounts adds volume mounts to a container, skipping any whose path is already mounted.
func AddMounts(c *corev1.Container, mounts ...corev1.VolumeMount) {
	for _, mount := range mounts {
		if !slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return path.Clean(m.MountPath) == mount.MountPath }) {
			c.VolumeMounts = append(c.VolumeMounts, mount)
		}
	}
}

// PrependEnv inserts variables at the start of a container's environment, skipping any that are already set. They go
// first because the kubelet expands $(NAME) only in the variables that follow NAME.
func PrependEnv(c *corev1.Container, variables ...corev1.EnvVar) {
	missing := slices.DeleteFunc(variables, func(v corev1.EnvVar) bool {
		return slices.ContainsFunc(c.Env, func(own corev1.EnvVar) bool { return own.Name == v.Name })
	})
	c.Env = slices.Concat(missing, c.Env)
}
