package weights

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
)

// mergeJobPod applies the user's weights.jobPod settings to the Job's Pod template. from is the engine's Pod spec.
func mergeJobPod(template *corev1.PodTemplateSpec, own *workloadv1alpha1.WeightsJobPod, from *corev1.PodSpec) {
	pod := &template.Spec
	maps.Copy(template.Labels, own.Labels)
	maps.Copy(template.Annotations, own.Annotations)
	if own.Resources != nil {
		mergeResources(&pod.Containers[0].Resources, own.Resources)
	}
	if len(own.NodeSelector) > 0 {
		pod.NodeName, pod.NodeSelector, pod.Affinity.NodeAffinity = "", own.NodeSelector, nil
	}
	if len(own.Tolerations) > 0 {
		pod.Tolerations = own.Tolerations
	}
	for _, c := range own.InitContainers {
		if len(c.Resources.Requests)+len(c.Resources.Limits) == 0 {
			// A quota may require resources on every container. Copying the main container's resources does not
			// increase what the Pod reserves.
			c.Resources = *pod.Containers[0].Resources.DeepCopy()
		}
		for i := range c.VolumeMounts {
			addVolumeOfEngine(pod, &c.VolumeMounts[i], from)
		}
		pod.InitContainers = append(pod.InitContainers, c)
	}
}

// mergeResources applies the user's resources to the Job's defaults. For each resource that the user sets, it drops
// both the default request and the default limit, because a request could otherwise exceed its limit.
func mergeResources(into, own *corev1.ResourceRequirements) {
	for _, list := range []corev1.ResourceList{own.Requests, own.Limits} {
		for name := range list {
			delete(into.Requests, name)
			delete(into.Limits, name)
		}
	}
	maps.Copy(into.Requests, own.Requests)
	maps.Copy(into.Limits, own.Limits)
}

// addVolumeOfEngine copies the volume that an init container mounts from the engine's Pod to the Job's Pod. The
// download container mounts the volume at the same path as the engine does, so an init container can prepare
// certificates or a token for the download.
func addVolumeOfEngine(pod *corev1.PodSpec, mount *corev1.VolumeMount, from *corev1.PodSpec) {
	if !shareVolume(pod, mount, from) {
		return
	}
	for _, m := range engine.Read(from).Container().VolumeMounts {
		if m.Name == mount.Name {
			weightsmount.AddMounts(&pod.Containers[0], m)
		}
	}
}

// shareVolume copies the volume that mount refers to from the engine's Pod to the Job's Pod. It returns false if there
// is no such volume, or if the Job's Pod already has a volume for the same PersistentVolumeClaim. In the second case,
// it changes mount to refer to that existing volume.
func shareVolume(pod *corev1.PodSpec, mount *corev1.VolumeMount, from *corev1.PodSpec) bool {
	i := slices.IndexFunc(from.Volumes, func(v corev1.Volume) bool { return v.Name == mount.Name })
	if i < 0 {
		return false
	}
	if claim := from.Volumes[i].PersistentVolumeClaim; claim != nil {
		// The kubelet may never start a Pod that has two volumes for the same PersistentVolumeClaim.
		isSame := func(v corev1.Volume) bool {
			return v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == claim.ClaimName
		}
		if same := slices.IndexFunc(pod.Volumes, isSame); same >= 0 {
			mount.Name = pod.Volumes[same].Name
			return false
		}
	}
	weightsmount.AddVolume(pod, from.Volumes[i])
	return true
}
