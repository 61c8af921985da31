package weightsmount

import (
	"cmp"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

// Files describes a model's weights at one commit, stored on a PersistentVolumeClaim, in a directory on the node, or in
// the Pod. Containers see the same paths in all three cases. Only the volume differs, and which container downloads to
// it.
type Files struct {
	Spec *workloadv1alpha1.WeightsSpec
	// Namespace is the model's namespace.
	Namespace string
	// Commit is the commit of the weights. For a download Job, it can be any revision, which the Job resolves.
	Commit string
	Format download.Format
	// Additional holds the commits of the additional repositories. For a download Job, a repository can be missing, and
	// the Job then resolves the revision in Spec.
	Additional Commits
}

// Request returns the download request that fetches these files.
func (f Files) Request() download.Request {
	request := download.Request{Model: f.Spec.Model, Revision: f.Commit, Include: f.Spec.Include, Format: f.Format}
	for _, a := range f.Spec.Additional {
		revision := cmp.Or(f.Additional[a.Model], a.Revision)
		request.Additional = append(request.Additional, download.Repository{Model: a.Model, Revision: revision, Include: a.Include})
	}
	switch {
	case f.Spec.ClaimName != "":
		request.Task = download.ToPVC
	case f.Spec.HostPath != "":
		request.Task = download.ToNode
	default:
		request.Task = download.ToPod
	}
	return request
}

// ModelPath returns the directory in which containers find the files.
func (f Files) ModelPath() string { return path.Join(ClaimPath, f.Request().Path()) }

// NodeFolder returns the namespace's directory under hostPath, which is the only part of the node that a Pod mounts. It
// does not resolve "..", which the API server rejects.
func (f Files) NodeFolder() string {
	return strings.TrimRight(f.Spec.HostPath, "/") + "/" + f.Namespace
}

// AddVolume adds the volume for the files to a Pod, and returns it. If the Pod already has a volume for the same
// PersistentVolumeClaim, it returns that volume instead.
func (f Files) AddVolume(pod *corev1.PodSpec) corev1.Volume {
	volume := corev1.Volume{Name: ClaimVolume}
	switch {
	case f.Spec.ClaimName != "":
		// Reuse an existing volume, because the kubelet may never start a Pod that refers to the same PVC twice.
		i := slices.IndexFunc(pod.Volumes, func(v corev1.Volume) bool {
			return v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == f.Spec.ClaimName
		})
		if i >= 0 {
			return pod.Volumes[i]
		}
		volume.PersistentVolumeClaim = &corev1.PersistentVolumeClaimVolumeSource{ClaimName: f.Spec.ClaimName}
	case f.Spec.HostPath != "":
		volume.HostPath = &corev1.HostPathVolumeSource{Path: f.NodeFolder(), Type: new(corev1.HostPathDirectoryOrCreate)}
	default:
		volume.EmptyDir = &corev1.EmptyDirVolumeSource{}
	}
	pod.Volumes = append(pod.Volumes, volume)
	return volume
}
