package vllm

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/plan/internal/compilecache"
)

// Deployments from before Gangway 0.10.0 have no record. The migration records the template that such a Deployment has,
// if that template stands for the present spec. Usually the status proves that. Otherwise the template is compared with
// the spec, because the model may have been edited, scaled or restored from a backup while no manager was running.

// annotationVersion numbers the defaults in a template from before Gangway 0.10.0, as status.podDefaults does.
const annotationVersion = "gangway.dev/pod-defaults"

// These are the first versions with each change that the comparison has to allow for.
const (
	versionShutdownTimeout = 1
	versionExitLog         = 3
	versionWeightsHelpers  = 5
	versionHelperImages    = 7
	versionFastStartup     = 9
)

// annotationMigratedAt holds the generation of a Deployment in which only its record was added. That write raises the
// generation, but the model must not become unready until the Deployment controller has observed it.
const annotationMigratedAt = "gangway.dev/migrated-at-generation"

// migrateDeployment returns the record for a Deployment without one, or nil if its template is not for the present spec.
func migrateDeployment(s Snapshot) *record {
	v, d := s.VLLMService, s.Deployment
	r := assumeRecord(v, d, &d.Spec.Template, deployedVersion(s))
	if r == nil || wasApplied(v) || v.Status.PodDefaults.TemplateHash == r.hash() || r.matchesSource(deployedVersion(s)) {
		return r
	}
	return nil
}

func deployedVersion(s Snapshot) int {
	if status := s.VLLMService.Status.PodDefaults; status != (v1alpha1.PodDefaultsStatus{}) {
		return min(versionOf(s.Deployment), int(status.Version)) // A return to version 0 did not update the annotation.
	}
	return versionOf(s.Deployment)
}

// migrateReplicaSet is like migrateDeployment, for the ReplicaSet of a rollout that began before the upgrade.
func migrateReplicaSet(v *v1alpha1.VLLMService, set *appsv1.ReplicaSet, template *corev1.PodTemplateSpec) *record {
	r := assumeRecord(v, set, template, versionOf(set))
	if r == nil || !r.matchesSource(versionOf(set)) {
		return nil
	}
	return r
}

func versionOf(o metav1.Object) int {
	version, _ := strconv.Atoi(o.GetAnnotations()[annotationVersion]) // Version 0 has no annotation.
	return version
}

// assumeRecord pairs the template of a Deployment or a ReplicaSet with the present spec. It returns nil if the template
// has other weights, or no server.
func assumeRecord(v *v1alpha1.VLLMService, o metav1.Object, template *corev1.PodTemplateSpec, version int) *record {
	commit := recordedCommit(o, v.Spec.Weights)
	if v.Spec.Weights != nil && commit == "" || serverOf(&template.Spec) == nil {
		return nil
	}
	r := &record{Source: sourceWithWeights(v, commit, weightsmount.RecordedChoice(o)), Template: *template.DeepCopy()}
	r.Source.WaitsForRequests = slices.Contains([]int{4, 6, 8, 10}, version)
	own := strings.Split(o.GetAnnotations()[annotationPodAnnotations], ",")
	maps.DeleteFunc(r.Template.Annotations, func(key, _ string) bool { return !slices.Contains(own, key) })
	return r
}

// wasApplied reports whether a manager from before the migration has seen the present spec in the Deployment. Unlike a
// comparison, this also holds for a template that an admission policy has changed.
func wasApplied(v *v1alpha1.VLLMService) bool {
	c := meta.FindStatusCondition(v.Status.Conditions, v1alpha1.ConditionDeploymentReady)
	if v.Status.PodDefaults == (v1alpha1.PodDefaultsStatus{}) || c == nil || c.ObservedGeneration != v.Generation {
		return false
	}
	switch c.Reason {
	case v1alpha1.ReasonRolledOut, v1alpha1.ReasonReplicaFailure, v1alpha1.ReasonProgressDeadlineExceeded:
		return true
	case v1alpha1.ReasonDeploymentProgressing:
		// With any other message, the Deployment's update may have failed.
		return strings.Contains(c.Message, "the rollout of Deployment")
	}
	return false
}

// podDefaultsStatus returns the new status.podDefaults. It vouches for a migration that is not stored yet, because the
// write can fail, and the new conditions then prove nothing. Afterwards it is cleared, so that wasApplied does not accept
// a template that replaces the recorded one, as after kubectl rollout undo.
func podDefaultsStatus(s Snapshot) v1alpha1.PodDefaultsStatus {
	switch {
	case s.deployed == nil:
		return s.VLLMService.Status.PodDefaults
	case s.deployed.annotation == "":
		return v1alpha1.PodDefaultsStatus{Version: int32(deployedVersion(s)), TemplateHash: s.deployed.hash()}
	}
	return v1alpha1.PodDefaultsStatus{}
}

func (r *record) hash() string {
	data, _ := json.Marshal(r) // API types can always be encoded.
	return fmt.Sprintf("%.8x", sha256.Sum256(data))
}

// matchesSource reports whether the template, which has the given version of the defaults, differs from a newly
// generated template only in defaults.
func (r *record) matchesSource(version int) bool {
	src := r.Source
	src.Spec = withEarlierDefaults(src.Spec, version)
	generated := src.template(0)
	have, want := r.Template.Spec.DeepCopy(), &generated.Spec
	switch w := src.Spec.Weights; {
	case w != nil && version < versionWeightsHelpers:
		addWeightsHelpers(have, w)
	case w != nil && version < versionFastStartup:
		weightsmount.AvoidSubPaths(have)
		compilecache.Extend(have, w.Model)
	}
	removeLaterAdditions(want, have, &src.Spec)
	removeDetails(have, version)
	removeDetails(want, version)
	return maps.Equal(r.Template.Labels, generated.Labels) && maps.Equal(r.Template.Annotations, generated.Annotations) && equalPods(*have, *want)
}

// withEarlierDefaults returns a spec that states the defaults whose values have changed since a version.
func withEarlierDefaults(spec v1alpha1.VLLMServiceSpec, version int) v1alpha1.VLLMServiceSpec {
	if version < versionShutdownTimeout {
		spec.ShutdownTimeoutSeconds = cmp.Or(spec.ShutdownTimeoutSeconds, new(int32(0)))
	}
	if version < versionFastStartup {
		probe := ptr.Deref(spec.StartupProbe, v1alpha1.Probe{})
		probe.PeriodSeconds = cmp.Or(probe.PeriodSeconds, new(int32(10)))
		spec.StartupProbe = &probe
	}
	return spec
}

// removeLaterAdditions removes from a generated Pod the flags, variables and volumes that neither the earlier Pod nor
// the spec has.
func removeLaterAdditions(generated, earlier *corev1.PodSpec, spec *v1alpha1.VLLMServiceSpec) {
	c, before := serverOf(generated), serverOf(earlier)
	c.Args = slices.DeleteFunc(c.Args, func(arg string) bool {
		return slices.Contains(engine.VLLMCachedTokens.Words(), arg) && !slices.Contains(slices.Concat(before.Args, spec.ExtraArgs), arg)
	})
	variables := slices.Concat(before.Env, spec.Env)
	c.Env = slices.DeleteFunc(c.Env, func(added corev1.EnvVar) bool {
		return !slices.ContainsFunc(variables, func(v corev1.EnvVar) bool { return v.Name == added.Name })
	})
	volumes := slices.Concat(earlier.Volumes, spec.Volumes, storageVolumes(spec))
	if spec.ShmSize != nil {
		volumes = append(volumes, corev1.Volume{Name: engine.SharedMemoryVolume})
	}
	generated.Volumes = slices.DeleteFunc(generated.Volumes, func(added corev1.Volume) bool {
		return !slices.ContainsFunc(volumes, func(v corev1.Volume) bool { return v.Name == added.Name })
	})
	mounts := slices.Concat(before.VolumeMounts, spec.VolumeMounts)
	c.VolumeMounts = slices.DeleteFunc(c.VolumeMounts, func(added corev1.VolumeMount) bool {
		return !slices.ContainsFunc(mounts, func(m corev1.VolumeMount) bool { return m.MountPath == added.MountPath })
	})
}

// removeDetails removes what differs between releases for the same spec: the way in which the model is passed, the
// contents of Gangway's init containers, and the source of termination messages.
func removeDetails(pod *corev1.PodSpec, version int) {
	c := serverOf(pod)
	if len(c.Args) > 0 && c.Args[0] == "--model" {
		c.Args = c.Args[1:]
	}
	c.TerminationMessagePolicy = ""
	if version < versionHelperImages {
		pod.InitContainers = slices.DeleteFunc(pod.InitContainers, initcontainer.IsAdded)
	}
	for i := range pod.InitContainers {
		switch c := &pod.InitContainers[i]; {
		case initcontainer.IsAdded(*c):
			*c = corev1.Container{Name: c.Name, Image: c.Image}
		case version < versionExitLog:
			c.TerminationMessagePolicy = ""
		}
	}
}

// finishMigration sets annotationMigratedAt if an update adds a record without changing the Deployment's spec. Once the
// template changes, it removes the annotations that described the migrated template.
func finishMigration(updated, stored *appsv1.Deployment) {
	if equality.Semantic.DeepEqual(updated.Spec, stored.Spec) {
		addsRecord := metav1.HasAnnotation(updated.ObjectMeta, annotationRecord) && !metav1.HasAnnotation(stored.ObjectMeta, annotationRecord)
		if addsRecord && !isStatusStale(stored) {
			metav1.SetMetaDataAnnotation(&updated.ObjectMeta, annotationMigratedAt, strconv.FormatInt(stored.Generation+1, 10))
		}
		return
	}
	delete(updated.Annotations, annotationMigratedAt)
	if !equality.Semantic.DeepEqual(updated.Spec.Template, stored.Spec.Template) {
		for _, key := range []string{annotationVersion, "gangway.dev/left-pod-defaults", "gangway.dev/left-pod", "gangway.dev/left-download"} {
			delete(updated.Annotations, key)
		}
	}
}

// isMigratedAt reports whether the given generation of a Deployment only adds its record.
func isMigratedAt(d *appsv1.Deployment, generation int64) bool {
	return d.Annotations[annotationMigratedAt] == strconv.FormatInt(generation, 10)
}
