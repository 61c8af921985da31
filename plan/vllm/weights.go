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
	"github.com/gangway-serving/gangway/plan/internal/weights"
)

// annotationWeights repeats the commit on the Deployment, because a status can be lost. Its form is SOURCE-HASH/COMMIT.
const annotationWeights = "gangway.dev/weights"

// withWeights decides on the download. Once that is complete, all other decisions see a spec that mounts the weights
// and has their folder as its modelPath.
func withWeights(s Snapshot, faults []action.Fault, now time.Time) Snapshot {
	v, owner := s.VLLMService, s.Route.Owner
	in := weights.Input{
		Observed: s.Weights, Owner: v, OwnerRef: *metav1.NewControllerRef(v, schema.FromAPIVersionAndKind(owner.APIVersion, owner.Kind)),
		Records: v.Status.Weights, Conditions: v.Status.Conditions, FailedWrites: faults, Now: now,
	}
	if v.Spec.Weights != nil {
		s.VLLMService = v.DeepCopy()
		in.Spec = s.VLLMService.Spec.Weights
		in.Spec.Model = cmp.Or(in.Spec.Model, v.Spec.ModelPath)
		in.Spec.Additional = weights.Source(in.Spec).Additional // Another order must not change the Pods.
		in.Pod = &corev1.PodTemplateSpec{Spec: podSpec(v, latestDefaults)}
		in.Pod.Labels, in.Pod.Annotations = v.Spec.Labels, v.Spec.PodAnnotations
		in.KnownCommit, in.Pods = deployedCommit(s), s.Pods
	}
	if in.KnownCommit != "" {
		in.KnownBytes, in.KnownChoice = weights.RecordedBytes(s.Deployment), weightsmount.RecordedChoice(s.Deployment)
		in.IsKnownForPod = in.KnownChoice == weightsmount.Choice{} && keepsReleasedPods(s, in.KnownCommit)
	}
	s.download = weights.Decide(in)
	if s.download.Commit != "" {
		mountWeights(s.VLLMService, &s.download)
	}
	if s.awaitsWeights() && s.ownsDeployment() {
		s.Route.AwaitsWeights = true
		s.Route.Backend.Port = cmp.Or(portOfPod(&s.Deployment.Spec.Template.Spec), s.Route.Backend.Port)
	}
	return s
}

// keepsReleasedPods reports whether the Deployment has a template of Gangway 0.4.0 that the user has not changed since.
func keepsReleasedPods(s Snapshot, commit string) bool {
	s.VLLMService = s.VLLMService.DeepCopy()
	mountWeights(s.VLLMService, &weights.Output{Commit: commit})
	return defaultsFor(s) < defaultsEngine
}

// awaitsWeights reports whether the spec can have no Pods yet.
func (s Snapshot) awaitsWeights() bool {
	if s.download.Condition == nil {
		return false
	}
	// The files of a known commit, or their claim, may have been deleted. Pods that serve are not replaced then.
	risksServers := s.Deployment != nil && s.download.Condition.Status != metav1.ConditionTrue
	return s.download.Commit == "" || risksServers
}

func mountWeights(v *v1alpha1.VLLMService, decided *weights.Output) {
	s := &v.Spec
	files := weightsmount.Files{Spec: s.Weights, Namespace: v.Namespace, Commit: decided.Commit, Format: decided.Choice.Found, Additional: decided.Choice.Additional}
	// spec.storage may name the same claim, so Mount must see its volume. addVolumes adds that one to the spec later.
	storage := storageVolumes(s)
	pod := corev1.PodSpec{
		Volumes: slices.Concat(storage, s.Volumes), InitContainers: s.InitContainers, SecurityContext: s.PodSecurityContext,
		Containers: []corev1.Container{{
			Image: s.Image, Env: s.Env, EnvFrom: s.EnvFrom, Resources: defaultResources(*s.Resources.DeepCopy()),
			VolumeMounts: s.VolumeMounts, SecurityContext: s.SecurityContext,
		}},
	}
	initcontainer.AddWeights(&pod, files, s.Image)
	if s.Weights.ClaimName == "" && s.Weights.HostPath == "" {
		initcontainer.RequestDiskSpace(&pod, decided.Bytes)
	}
	s.Volumes, s.InitContainers = pod.Volumes[len(storage):], pod.InitContainers
	s.Env, s.VolumeMounts = pod.Containers[0].Env, pod.Containers[0].VolumeMounts
	s.ModelPath = files.ModelPath()
}

// deployedCommit returns the commit of the Deployment, if that has the weights of the spec.
func deployedCommit(s Snapshot) string {
	if !s.ownsDeployment() {
		return ""
	}
	source, commit, _ := strings.Cut(s.Deployment.Annotations[annotationWeights], "/")
	spec := s.VLLMService.Spec.Weights
	if source != weights.SourceHash(spec) || !download.IsCommit(commit) || !weightsmount.RecordedChoice(s.Deployment).Additional.Cover(spec) {
		return ""
	}
	return commit
}

// slowDownload is the rate in bytes per second for which the progress deadline of a Deployment allows. Its controller
// takes a Pod that downloads for one that makes no progress.
const slowDownload = 10e6

// recordWeights adds what follows from the download to a Deployment that has all else.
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

// checkWeights returns what the condition Ready says about the weights.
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
