// Package managermemory estimates whether Gangway's manager has enough memory to handle the Pods of all models, so that
// an oversized model is rejected instead of exhausting that memory.
package managermemory

import (
	"cmp"
	"fmt"
	"math"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// These estimates of the manager's memory use, in bytes, include headroom for the garbage collector. BenchmarkCost in
// cmd/gangway measures the actual use.
const (
	base   = 64 << 20
	perPod = 24 << 10
	// perTemplateByte is the memory needed per byte of a Pod template, for its decoded copies in a plan and in the
	// cache.
	perTemplateByte = 6
)

// Limit is the manager's memory limit in bytes, or 0 for no limit.
type Limit int64

// Need returns how many bytes of the manager's memory the given number of Pods of a spec require.
func Need(spec *workloadv1alpha1.ModelServingSpec, pods int64) int64 { return pods * needPerPod(spec) }

func needPerPod(spec *workloadv1alpha1.ModelServingSpec) int64 {
	return perPod + perTemplateByte*largestTemplate(spec)
}

func (l Limit) usable() int64 { return max(int64(l)-base, int64(l)/4) }

// Check returns an error that suggests a fix if the given number of Pods of a spec would exceed the limit. others is
// the number of bytes that the other models use.
func (l Limit) Check(spec *workloadv1alpha1.ModelServingSpec, pods, others int64) error {
	fit, beside := max(l.usable()-others, 0)/needPerPod(spec), ""
	if l <= 0 || pods <= fit {
		return nil
	}
	if others > 0 {
		beside = " in addition to those of the other models"
	}
	return fmt.Errorf("the model would have %d Pods, but with %d MiB of memory Gangway's manager can handle only %d%s; "+
		"use fewer Pods, or raise the manager's resources.limits.memory (and GOMEMLIMIT, if it is set) to %dMi or more",
		pods, l>>20, fit, beside, (base+others+Need(spec, pods))>>20+1)
}

// CheckStored is like Check, but for a stored model that may already have Pods. A model passes if it needs at most 1.5
// times as many Pods as it has. A model that has already been started may also use the garbage collector's headroom, so
// that it can regain the Pods that it lost in a rollout, in a failure or by scaling to zero. The all function lists the
// models, and is called only if they are needed.
func (l Limit) CheckStored(ms *workloadv1alpha1.ModelServing, pods, existing int64, all func() []workloadv1alpha1.ModelServing) error {
	if l <= 0 || pods <= existing*3/2 {
		return nil
	}
	models := all()
	others := l.Others(ms, models) + l.beingCreated(ms, models)
	if isStarted(ms) && l.Check(&ms.Spec, pods/2, others/2) == nil {
		return nil
	}
	return l.Check(&ms.Spec, pods, others)
}

// Others returns the bytes needed for the Pods of all models except ms. Replicas without Pods do not count. Otherwise a
// team could keep all other teams from growing by requesting more replicas than its quota allows.
func (l Limit) Others(ms *workloadv1alpha1.ModelServing, all []workloadv1alpha1.ModelServing) (bytes int64) {
	for i := range all {
		if other := &all[i]; !isSame(other, ms) {
			bytes += l.used(other)
		}
	}
	return bytes
}

// beingCreated returns the memory in bytes for the Pods that are being created for other models, and that those models'
// status does not count yet. Without this, models that are applied together would each count the same memory as free.
// Of two new models, the older one has priority.
func (l Limit) beingCreated(ms *workloadv1alpha1.ModelServing, all []workloadv1alpha1.ModelServing) (bytes int64) {
	for i := range all {
		other := &all[i]
		goesFirst := isStarted(other) || isOlder(other, ms)
		if isSame(other, ms) || !goesFirst || !isCreatingPods(other) {
			continue
		}
		pods := modelinfo.TotalPods(&other.Spec, ptr.Deref(other.Spec.Replicas, 1))
		// Skip a model that would not fit even on its own, because it will be rejected.
		if wanted := Need(&other.Spec, min(pods, math.MaxInt32)); wanted <= l.usable() {
			bytes += max(wanted-l.used(other), 0)
		}
	}
	return bytes
}

func (l Limit) used(ms *workloadv1alpha1.ModelServing) int64 {
	return min(Need(&ms.Spec, min(existingPods(ms), math.MaxInt32)), l.usable())
}

// existingPods estimates a model's number of Pods from its status. It prefers the role replica counts, because
// status.replicas counts a ServingGroup as soon as its first Pod exists.
func existingPods(ms *workloadv1alpha1.ModelServing) int64 {
	if len(ms.Status.Roles) == 0 {
		return modelinfo.TotalPods(&ms.Spec, ms.Status.Replicas)
	}
	var pods int64
	for _, observed := range ms.Status.Roles {
		for i := range ms.Spec.Template.Roles {
			if role := &ms.Spec.Template.Roles[i]; role.Name == observed.Name {
				pods += int64(observed.Replicas) * (1 + int64(role.WorkerReplicas))
			}
		}
	}
	return max(pods, int64(ms.Status.Replicas))
}

func isSame(a, b *workloadv1alpha1.ModelServing) bool {
	return a.Namespace == b.Namespace && a.Name == b.Name
}

func isOlder(a, b *workloadv1alpha1.ModelServing) bool {
	return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.UID, b.UID)) < 0
}

func isStarted(ms *workloadv1alpha1.ModelServing) bool { return ms.Status.CurrentRevision != "" }

// isCreatingPods reports whether a model's missing Pods are expected to be created, with no known obstacle. An obstacle
// such as a quota, a policy or a closed queue changes the reason of the Ready condition, but only after the controller
// has seen the spec.
func isCreatingPods(ms *workloadv1alpha1.ModelServing) bool {
	if ms.DeletionTimestamp != nil || meta.IsStatusConditionTrue(ms.Status.Conditions, workloadv1alpha1.ConditionAsleep) {
		return false
	}
	ready := meta.FindStatusCondition(ms.Status.Conditions, workloadv1alpha1.ConditionReady)
	isSpecNew := ready == nil || ms.Status.ObservedGeneration < ms.Generation
	return isSpecNew || ready.Reason == workloadv1alpha1.ReasonGroupsCreating
}

func largestTemplate(spec *workloadv1alpha1.ModelServingSpec) int64 {
	largest := 0
	for i := range spec.Template.Roles {
		role := &spec.Template.Roles[i]
		largest = max(largest, templateSize(&role.EntryTemplate), templateSize(role.WorkerTemplate))
	}
	return int64(largest)
}

func templateSize(t *workloadv1alpha1.PodTemplateSpec) int {
	if t == nil {
		return 0
	}
	bytes := t.Spec.Size()
	if t.Metadata != nil {
		for _, m := range []map[string]string{t.Metadata.Labels, t.Metadata.Annotations} {
			for key, value := range m {
				bytes += len(key) + len(value)
			}
		}
	}
	return bytes
}
