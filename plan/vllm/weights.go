package vllm

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/download"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/compilecache"
	"github.com/gangway-serving/gangway/plan/internal/loranames"
	"github.com/gangway-serving/gangway/plan/internal/weights"
)

// annotationWeights records the weights' commit on the Deployment as well as in the status, because a status can be
// lost. Its format is SOURCE-HASH/COMMIT.
const annotationWeights = "gangway.dev/weights"

// withWeightsDefaults completes spec.weights in the snapshot's copy of the VLLMService.
func withWeightsDefaults(s Snapshot) Snapshot {
	if s.VLLMService.Spec.Weights == nil {
		return s
	}
	s.VLLMService = s.VLLMService.DeepCopy()
	spec := s.VLLMService.Spec.Weights
	spec.Model = cmp.Or(spec.Model, s.VLLMService.Spec.ModelPath)
	spec.Additional = weights.Source(spec).Additional // Normalize the list, because a change in its order must not change the Pods.
	return s
}

// withWeights plans the weights download.
func withWeights(s Snapshot, faults []action.Fault, now time.Time) Snapshot {
	v, owner := s.VLLMService, s.Route.Owner
	in := weights.Input{
		Observed: s.Weights, Owner: v, OwnerRef: *metav1.NewControllerRef(v, schema.FromAPIVersionAndKind(owner.APIVersion, owner.Kind)),
		Records: v.Status.Weights, Conditions: v.Status.Conditions, FailedWrites: faults, Now: now,
	}
	if v.Spec.Weights != nil {
		in.Spec = v.Spec.Weights
		in.Pod = &corev1.PodTemplateSpec{Spec: podSpec(v, false)}
		in.Pod.Labels, in.Pod.Annotations = v.Spec.Labels, v.Spec.PodAnnotations
		in.KnownCommit, in.Pods = deployedCommit(s), s.Pods
	}
	if in.KnownCommit != "" {
		in.KnownBytes, in.KnownChoice = weights.RecordedBytes(s.Deployment), weightsmount.RecordedChoice(s.Deployment)
		// Unchanged Pods keep their files, even if this release would choose another format for the same flags.
		in.IsKnownForPod = s.deployed.keptFor(sourceWithWeights(v, in.KnownCommit, in.KnownChoice)) != nil
	}
	s.download = weights.Decide(in)
	if s.awaitsWeights() && s.ownsDeployment() {
		s.Route.AwaitsWeights = true
		s.Route.Backend.Port = cmp.Or(portOfPod(&s.Deployment.Spec.Template.Spec), s.Route.Backend.Port)
	}
	return s
}

// awaitsWeights reports whether Pods cannot be created from the current spec yet, because its weights are not
// available.
func (s Snapshot) awaitsWeights() bool {
	if s.download.Condition == nil {
		return false
	}
	// The files of a known commit, or their PersistentVolumeClaim, may have been deleted. Serving Pods must not be
	// replaced in that case.
	risksServers := s.Deployment != nil && s.download.Condition.Status != metav1.ConditionTrue
	return s.download.Commit == "" || risksServers
}

// mountWeights changes a spec to mount the weights and to use their directory as modelPath.
func mountWeights(s *v1alpha1.VLLMServiceSpec, f *files, bytes int64) {
	mounted := weightsmount.Files{Spec: s.Weights, Namespace: f.Namespace, Commit: f.Commit, Format: f.Format, Additional: f.Additional}
	// spec.storage may name the same PersistentVolumeClaim, so the code that mounts the weights must see its volume.
	// addVolumes adds that volume to the spec later.
	storage := storageVolumes(s)
	pod := corev1.PodSpec{
		Volumes: slices.Concat(storage, s.Volumes), InitContainers: s.InitContainers, SecurityContext: s.PodSecurityContext,
		Containers: []corev1.Container{{
			Image: s.Image, Env: s.Env, EnvFrom: s.EnvFrom, Resources: defaultResources(*s.Resources.DeepCopy()),
			VolumeMounts: s.VolumeMounts, SecurityContext: s.SecurityContext,
		}},
	}
	initcontainer.AddWeights(&pod, mounted, s.Image)
	if s.Weights.ClaimName == "" && s.Weights.HostPath == "" {
		initcontainer.RequestDiskSpace(&pod, bytes)
	}
	s.Volumes, s.InitContainers = pod.Volumes[len(storage):], pod.InitContainers
	s.Env, s.VolumeMounts = pod.Containers[0].Env, pod.Containers[0].VolumeMounts
	s.ModelPath = mounted.ModelPath()
}

// addWeightsHelpers gives an otherwise finished Pod access to the Hugging Face Hub, compile caches, and support for
// LoRA adapters that name the model by its Hub name.
func addWeightsHelpers(pod *corev1.PodSpec, spec *workloadv1alpha1.WeightsSpec) {
	initcontainer.AddHubAccess(initcontainer.Of(pod), pod, spec.SecretName)
	compilecache.SeparateNodes(pod, spec.Model, spec.Image)
	loranames.AcceptBoth(pod, spec.Model, spec.Image)
	loranames.KeepHubName(pod, spec.Model)
	weightsmount.AvoidSubPaths(pod)
	compilecache.Extend(pod, spec.Model)
}

// deployedCommit returns the commit of the weights that the Deployment uses, if they are the weights that the spec asks
// for. Otherwise it returns "".
func deployedCommit(s Snapshot) string {
	if !s.ownsDeployment() {
		return ""
	}
	return recordedCommit(s.Deployment, s.VLLMService.Spec.Weights)
}

// recordedCommit returns the commit in the annotations of a Deployment or a ReplicaSet if it belongs to spec, and ""
// otherwise. spec can be nil.
func recordedCommit(o metav1.Object, spec *workloadv1alpha1.WeightsSpec) string {
	hash, commit, _ := strings.Cut(o.GetAnnotations()[annotationWeights], "/")
	if spec == nil || hash != weights.SourceHash(spec) || !download.IsCommit(commit) || !weightsmount.RecordedChoice(o).Additional.Cover(spec) {
		return ""
	}
	return commit
}

// slowDownload is the slowest download rate, in bytes per second, that a Deployment's progress deadline allows for. The
// Deployment controller treats a Pod that is downloading as making no progress.
const slowDownload = 10e6

// recordWeights completes an otherwise finished Deployment: it extends the progress deadline by the download time, and
// records the weights in annotations.
func recordWeights(d *appsv1.Deployment, s Snapshot) {
	deadline := int64(*d.Spec.ProgressDeadlineSeconds) + s.download.Bytes/slowDownload
	d.Spec.ProgressDeadlineSeconds = new(int32(min(deadline, math.MaxInt32)))
	weights.RecordBytes(&d.ObjectMeta, s.download.Bytes)
	s.download.Choice.Record(&d.ObjectMeta)
	delete(d.Annotations, annotationWeights)
	if spec := s.VLLMService.Spec.Weights; spec != nil {
		metav1.SetMetaDataAnnotation(&d.ObjectMeta, annotationWeights, weights.SourceHash(spec)+"/"+s.download.Commit)
	}
}

// checkWeights returns the weights' contribution to the Ready condition, which is False while the download is pending
// or has failed.
func checkWeights(s Snapshot) result {
	c := s.download.Condition
	switch {
	case c == nil || c.Status == metav1.ConditionTrue:
		return result{status: metav1.ConditionTrue}
	case s.download.Failed:
		return pending(workloadv1alpha1.ReasonWeightsFailed, c.Message)
	}
	return pending(workloadv1alpha1.ReasonWeightsPending, c.Message)
}
