// Package memory estimates whether the manager has enough memory for the models.
package memory

import (
	"cmp"
	"fmt"
	"math"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/size"
)

// These include room for the garbage collector. BenchmarkCost of cmd/gangway measures the use.
const (
	base   = 64 << 20
	perPod = 24 << 10
	// perTemplateByte is for the decoded copies of a template in a plan and in the cache.
	perTemplateByte = 6
)

// Limit is the memory of the manager in bytes; 0 for no limit.
type Limit int64

// Need returns the bytes that so many Pods of a spec take.
func Need(spec *workloadv1alpha1.ModelServingSpec, pods int64) int64 { return pods * each(spec) }

func each(spec *workloadv1alpha1.ModelServingSpec) int64 {
	return perPod + perTemplateByte*largestTemplate(spec)
}

func (l Limit) room() int64 { return max(int64(l)-base, int64(l)/4) }

// Check returns an error with the way out if so many Pods of a spec do not fit beside the bytes of the other models.
func (l Limit) Check(spec *workloadv1alpha1.ModelServingSpec, pods, others int64) error {
	fit, beside := max(l.room()-others, 0)/each(spec), ""
	if l <= 0 || pods <= fit {
		return nil
	}
	if others > 0 {
		beside = " beside those of the other models"
	}
	return fmt.Errorf("the model would have %d Pods, and the %d MiB of Gangway's manager hold %d%s; "+
		"use fewer, or raise resources.limits.memory of the manager (and GOMEMLIMIT, if it is set) to %dMi or more",
		pods, l>>20, fit, beside, (base+others+Need(spec, pods))>>20+1)
}

// CheckStored is like Check for a model of which some Pods may exist. One that runs at about its size passes. One that has
// been started may use the room of the garbage collector, so that it gets back what a rollout, a failure or sleep has taken.
// all lists the models, and is called only if they matter.
func (l Limit) CheckStored(ms *workloadv1alpha1.ModelServing, pods, existing int64, all func() []workloadv1alpha1.ModelServing) error {
	if l <= 0 || pods <= existing*3/2 {
		return nil
	}
	others := l.Others(ms, all())
	if isStarted(ms) && l.Check(&ms.Spec, pods/2, others/2) == nil {
		return nil
	}
	return l.Check(&ms.Spec, pods, others)
}

// Others returns the bytes of the models that have a claim to the memory before ms has: those that have been started, and
// those that were created first. A model that sleeps or was refused counts only with the groups that it has.
func (l Limit) Others(ms *workloadv1alpha1.ModelServing, all []workloadv1alpha1.ModelServing) (bytes int64) {
	for i := range all {
		other := &all[i]
		order := cmp.Or(other.CreationTimestamp.Compare(ms.CreationTimestamp.Time), cmp.Compare(other.UID, ms.UID))
		isItself, isLater := other.Namespace == ms.Namespace && other.Name == ms.Name, order > 0 && !ms.CreationTimestamp.IsZero()
		if isItself || isLater && !isStarted(other) {
			continue
		}
		need := func(groups int32) int64 {
			return Need(&other.Spec, min(size.TotalPods(&other.Spec, groups), math.MaxInt32))
		}
		if wanted := need(ptr.Deref(other.Spec.Replicas, 1)); wanted <= l.room() && !isHeld(other) {
			bytes += wanted
		} else {
			bytes += min(need(other.Status.Replicas), l.room())
		}
	}
	return bytes
}

func isStarted(ms *workloadv1alpha1.ModelServing) bool { return ms.Status.CurrentRevision != "" }

// isHeld reports whether a model gets no Pods at present.
func isHeld(ms *workloadv1alpha1.ModelServing) bool {
	ready := meta.FindStatusCondition(ms.Status.Conditions, workloadv1alpha1.ConditionReady)
	return ready != nil && ready.Reason == workloadv1alpha1.ReasonInvalidSpec || meta.IsStatusConditionTrue(ms.Status.Conditions, workloadv1alpha1.ConditionAsleep)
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
