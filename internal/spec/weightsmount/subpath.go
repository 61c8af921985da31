package weightsmount

import (
	"fmt"
	"path"
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// AvoidSubPaths gives each subdirectory that a container mounts from the weights' hostPath its own hostPath volume.
//
// The kubelet resolves a subPath in its own mount namespace, whereas the container runtime resolves a hostPath on the host. Where
// the kubelet runs in a container, as on Talos, a subPath is therefore a different directory, which is empty and belongs to root.
func AvoidSubPaths(pod *corev1.PodSpec) {
	i := slices.IndexFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == ClaimVolume && v.HostPath != nil })
	if i < 0 {
		return
	}
	root, volumes := pod.Volumes[i].HostPath.Path, map[string]string{}
	for _, c := range pod.Containers {
		for j := range c.VolumeMounts {
			mount := &c.VolumeMounts[j]
			if mount.Name != ClaimVolume || mount.SubPath == "" {
				continue
			}
			if volumes[mount.SubPath] == "" {
				volumes[mount.SubPath] = fmt.Sprintf("%s-subpath-%d", ClaimVolume, len(volumes))
				// The download creates the directory. With DirectoryOrCreate, the kubelet would create it first, writable only by root.
				source := &corev1.HostPathVolumeSource{Path: path.Join(root, mount.SubPath), Type: new(corev1.HostPathUnset)}
				AddVolume(pod, corev1.Volume{Name: volumes[mount.SubPath], HostPath: source})
			}
			mount.Name, mount.SubPath = volumes[mount.SubPath], ""
		}
	}
}
