// Package gangwaytesting provides builders for Gangway's objects, and the helpers that most tests share, such as
// polling and golden files. Helpers that need a Kubernetes client belong in package kubetest.
package gangwaytesting

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// DefaultNamespace is the namespace of built objects unless a test sets another.
const DefaultNamespace = "default"

// ModelServingWrapper builds a ModelServing with chained setters. Create one with MakeModelServing, and call Obj to get
// the result.
type ModelServingWrapper struct {
	workloadv1alpha1.ModelServing
}

// MakeModelServing starts building a ModelServing that has no roles and has the defaults that the API server sets. Its
// UID is "<name>-uid", and its generation is 1.
func MakeModelServing(name string) *ModelServingWrapper {
	return &ModelServingWrapper{workloadv1alpha1.ModelServing{
		APIVersion: workloadv1alpha1.GroupVersion.String(),
		Kind:       "ModelServing",
		Name:       name,
		Namespace:  DefaultNamespace,
		UID:        types.UID(name + "-uid"),
		Generation: 1,
		Spec: workloadv1alpha1.ModelServingSpec{
			Replicas:             ptr.To[int32](1),
			SchedulerName:        "volcano",
			RecoveryPolicy:       workloadv1alpha1.RecoverRole,
			RevisionHistoryLimit: ptr.To[int32](10),
			Template: workloadv1alpha1.ServingGroup{
				RestartGracePeriodSeconds: ptr.To[int64](0),
				ProgressDeadlineSeconds:   ptr.To[int32](1800),
			},
		},
	}}
}

// Obj returns the wrapped ModelServing, without copying it.
func (w *ModelServingWrapper) Obj() *workloadv1alpha1.ModelServing { return &w.ModelServing }

// Clone returns a deep copy of the builder.
func (w *ModelServingWrapper) Clone() *ModelServingWrapper {
	return &ModelServingWrapper{*w.DeepCopy()}
}

// Namespace sets the namespace.
func (w *ModelServingWrapper) Namespace(ns string) *ModelServingWrapper {
	w.ObjectMeta.Namespace = ns
	return w
}

// UID sets the UID. Pass "" for an object that has not been created yet.
func (w *ModelServingWrapper) UID(uid string) *ModelServingWrapper {
	w.ObjectMeta.UID = types.UID(uid)
	return w
}

// Generation sets the generation.
func (w *ModelServingWrapper) Generation(g int64) *ModelServingWrapper {
	w.ObjectMeta.Generation = g
	return w
}

// Created sets the creation time.
func (w *ModelServingWrapper) Created(t time.Time) *ModelServingWrapper {
	w.CreationTimestamp = metav1.NewTime(t)
	return w
}

// Deleting sets a deletion time and a finalizer that blocks the deletion.
func (w *ModelServingWrapper) Deleting(t time.Time) *ModelServingWrapper {
	w.DeletionTimestamp = new(metav1.NewTime(t))
	w.Finalizers = append(w.Finalizers, metav1.FinalizerDeleteDependents)
	return w
}

// Label adds a label.
func (w *ModelServingWrapper) Label(k, v string) *ModelServingWrapper {
	metav1.SetMetaDataLabel(&w.ObjectMeta, k, v)
	return w
}

// Annotation adds an annotation.
func (w *ModelServingWrapper) Annotation(k, v string) *ModelServingWrapper {
	metav1.SetMetaDataAnnotation(&w.ObjectMeta, k, v)
	return w
}

// Queue sets the Volcano queue.
func (w *ModelServingWrapper) Queue(q string) *ModelServingWrapper {
	return w.Annotation("scheduling.volcano.sh/queue-name", q)
}

// Replicas sets the number of ServingGroups.
func (w *ModelServingWrapper) Replicas(n int32) *ModelServingWrapper {
	w.Spec.Replicas = new(n)
	return w
}

// SchedulerName sets spec.schedulerName.
func (w *ModelServingWrapper) SchedulerName(s string) *ModelServingWrapper {
	w.Spec.SchedulerName = s
	return w
}

// RecoveryPolicy sets the recovery policy.
func (w *ModelServingWrapper) RecoveryPolicy(p workloadv1alpha1.RecoveryPolicy) *ModelServingWrapper {
	w.Spec.RecoveryPolicy = p
	return w
}

// GraceSeconds sets spec.template.restartGracePeriodSeconds.
func (w *ModelServingWrapper) GraceSeconds(s int64) *ModelServingWrapper {
	w.Spec.Template.RestartGracePeriodSeconds = new(s)
	return w
}

// ProgressDeadlineSeconds sets the progress deadline.
func (w *ModelServingWrapper) ProgressDeadlineSeconds(s int32) *ModelServingWrapper {
	w.Spec.Template.ProgressDeadlineSeconds = new(s)
	return w
}

// RevisionHistoryLimit sets the number of old revisions to keep.
func (w *ModelServingWrapper) RevisionHistoryLimit(n int32) *ModelServingWrapper {
	w.Spec.RevisionHistoryLimit = new(n)
	return w
}

// MinRoleReplicas sets the number of replicas of one role that the gang requires.
func (w *ModelServingWrapper) MinRoleReplicas(role string, n int32) *ModelServingWrapper {
	if w.Spec.Template.GangPolicy == nil {
		w.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{}
	}
	if w.Spec.Template.GangPolicy.MinRoleReplicas == nil {
		w.Spec.Template.GangPolicy.MinRoleReplicas = map[string]int32{}
	}
	w.Spec.Template.GangPolicy.MinRoleReplicas[role] = n
	return w
}

// Topology sets the network topology policies for ServingGroups and for roles. Either policy may be nil.
func (w *ModelServingWrapper) Topology(group, role *workloadv1alpha1.NetworkTopologySpec) *ModelServingWrapper {
	w.Spec.Template.NetworkTopology = &workloadv1alpha1.NetworkTopology{GroupPolicy: group, RolePolicy: role}
	return w
}

// Role adds a role, or replaces the role of the same name.
func (w *ModelServingWrapper) Role(r workloadv1alpha1.Role) *ModelServingWrapper {
	for i := range w.Spec.Template.Roles {
		if w.Spec.Template.Roles[i].Name == r.Name {
			w.Spec.Template.Roles[i] = r
			return w
		}
	}
	w.Spec.Template.Roles = append(w.Spec.Template.Roles, r)
	return w
}

func (w *ModelServingWrapper) strategy() *workloadv1alpha1.RolloutStrategy {
	if w.Spec.RolloutStrategy == nil {
		w.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{
			Type: workloadv1alpha1.ServingGroupRollingUpdate,
		}
	}
	return w.Spec.RolloutStrategy
}

func (w *ModelServingWrapper) rolling() *workloadv1alpha1.RollingUpdateConfiguration {
	s := w.strategy()
	if s.RollingUpdateConfiguration == nil {
		s.RollingUpdateConfiguration = &workloadv1alpha1.RollingUpdateConfiguration{
			MaxUnavailable: new(intstr.FromInt32(1)),
		}
	}
	return s.RollingUpdateConfiguration
}

// Rollout sets the type of the rollout strategy.
func (w *ModelServingWrapper) Rollout(t workloadv1alpha1.RolloutStrategyType) *ModelServingWrapper {
	w.strategy().Type = t
	return w
}

// EvictionStrategy sets spec.rolloutStrategy.evictionStrategy to a raw JSON value.
func (w *ModelServingWrapper) EvictionStrategy(value string) *ModelServingWrapper {
	w.strategy().EvictionStrategy = &apiextensionsv1.JSON{Raw: []byte(value)}
	return w
}

// Paused pauses or resumes the rollout.
func (w *ModelServingWrapper) Paused(p bool) *ModelServingWrapper {
	w.strategy().Paused = p
	return w
}

// Partition sets the partition of the ServingGroups, for example "2" or "50%".
func (w *ModelServingWrapper) Partition(v string) *ModelServingWrapper {
	w.rolling().Partition = new(intstr.Parse(v))
	return w
}

// MaxUnavailable sets maxUnavailable of the ServingGroups, for example "2" or "50%".
func (w *ModelServingWrapper) MaxUnavailable(v string) *ModelServingWrapper {
	w.rolling().MaxUnavailable = new(intstr.Parse(v))
	return w
}

// MaxSurge sets maxSurge of the ServingGroups, for example "2" or "50%".
func (w *ModelServingWrapper) MaxSurge(v string) *ModelServingWrapper {
	w.rolling().MaxSurge = new(intstr.Parse(v))
	return w
}

// GatewayRef attaches the ModelServing to a Gateway's listener under the given host.
func (w *ModelServingWrapper) GatewayRef(gateway, sectionName, host string) *ModelServingWrapper {
	w.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{Name: gateway, SectionName: sectionName, Host: host}
	return w
}

// Condition adds a condition to the status.
func (w *ModelServingWrapper) Condition(c metav1.Condition) *ModelServingWrapper {
	w.Status.Conditions = append(w.Status.Conditions, c)
	return w
}

// Sample returns the ModelServing of config/samples/modelserving-pd.yaml: roles prefill and decode with
// four replicas of two Pods each. The gang requires two replicas of each role.
func Sample() *ModelServingWrapper {
	return MakeModelServing("sample").
		GraceSeconds(60).
		MinRoleReplicas("prefill", 2).MinRoleReplicas("decode", 2).
		Role(MakeRole("prefill").Replicas(4).Workers(1).Port(8000).Obj()).
		Role(MakeRole("decode").Replicas(4).Workers(1).Port(8000).Obj())
}

// DefaultImage is the image of built containers unless a test sets another.
const DefaultImage = "registry.example/llm:1"

// PodTemplate returns a Pod template with one container named "server".
func PodTemplate(image string) workloadv1alpha1.PodTemplateSpec {
	return workloadv1alpha1.PodTemplateSpec{Spec: corev1.PodSpec{
		Containers: []corev1.Container{{Name: "server", Image: image}},
	}}
}
