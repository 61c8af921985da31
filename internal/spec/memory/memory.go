// Package memory estimates whether the manager has enough memory for a model.
package memory

import (
	"fmt"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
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

// Check returns an error with the way out if so many Pods of a spec need more.
func (l Limit) Check(spec *workloadv1alpha1.ModelServingSpec, pods int64) error {
	if l <= 0 {
		return nil
	}
	each := perPod + perTemplateByte*largestTemplate(spec)
	fit := max(int64(l)-base, int64(l)/4) / each
	if pods <= fit {
		return nil
	}
	return fmt.Errorf("the model would have %d Pods, and the %d MiB of Gangway's manager hold %d; "+
		"use fewer, or raise resources.limits.memory of the manager (and GOMEMLIMIT, if it is set) to %dMi or more",
		pods, l>>20, fit, (base+pods*each)>>20+1)
}

// CheckStored is like Check for a model of which some Pods may exist. One that runs at about its size passes. One that has
// been started may use the room of the garbage collector, so that it gets back what a rollout, a failure or sleep has taken.
func (l Limit) CheckStored(ms *workloadv1alpha1.ModelServing, pods, existing int64) error {
	if pods <= existing*3/2 || ms.Status.CurrentRevision != "" && l.Check(&ms.Spec, pods/2) == nil {
		return nil
	}
	return l.Check(&ms.Spec, pods)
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
	size := t.Spec.Size()
	if t.Metadata != nil {
		for _, m := range []map[string]string{t.Metadata.Labels, t.Metadata.Annotations} {
			for key, value := range m {
				size += len(key) + len(value)
			}
		}
	}
	return size
}
