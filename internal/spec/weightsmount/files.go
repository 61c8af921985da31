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

// Files are the weights of a model at one commit, in one of three places: on a claim, in a folder of the node, or in the
// Pod. Containers see the same folders in all three. Only the volume differs, and who downloads to it.
type Files struct {
	Spec *workloadv1alpha1.WeightsSpec
	// Namespace is that of the model.
	Namespace string
	// Commit can be any revision for a Job, which resolves it.
	Commit string
	Format download.Format
	// Additional can lack a repository for a Job, which then resolves the revision in Spec.
	Additional Commits
}

// Request returns what a download of the files asks for.
func (f Files) Request() download.Request {
	request := download.Request{Model: f.Spec.Model, Revision: f.Commit, Include: f.Spec.Include, Format: f.Format}
	for _, a := range f.Spec.Additional {
		revision := cmp.Or(f.Additional.Of(a.Model), a.Revision)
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

// ModelPath returns the folder in which containers find the files.
func (f Files) ModelPath() string { return path.Join(ClaimPath, f.Request().Path()) }

// NodeFolder returns all that a Pod sees of its node under hostPath. It does not resolve "..", which the API server refuses.
func (f Files) NodeFolder() string {
	return strings.TrimRight(f.Spec.HostPath, "/") + "/" + f.Namespace
}

// AddVolume gives a Pod the volume of the files, and returns it.
func (f Files) AddVolume(pod *corev1.PodSpec) corev1.Volume {
	volume := corev1.Volume{Name: ClaimVolume}
	switch {
	case f.Spec.ClaimName != "":
		// The kubelet may never start a Pod that names one claim twice.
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
