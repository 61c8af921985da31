// Package footprint computes which Pods a change to a model adds and removes, so that package capacity can tell whether
// the change fits on the nodes.
package footprint

import (
	"cmp"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/names"
)

// Demand is the capacity that a change needs at one point in time: space for the new Pods in Pods, after the Pods in
// Gone have been removed.
type Demand struct {
	Pods []*corev1.Pod
	Gone []client.ObjectKey
}

// Demands holds the capacity that a change needs once it is complete (AtEnd), and in the first step of its rollout,
// while the old Pods are still running (AtFirst). AtFirst is empty unless the rollout creates Pods before it has
// deleted all the old Pods.
type Demands struct {
	AtEnd, AtFirst Demand
	// WithoutSurge returns what AtFirst would be with maxSurge 0 and maxUnavailable 1. It is a function because it may
	// have to run a second forecast.
	WithoutSurge func() Demand
}

// Plus returns the combination of both demands.
func (d Demand) Plus(other Demand) Demand {
	return Demand{slices.Concat(d.Pods, other.Pods), slices.Concat(d.Gone, other.Gone)}
}

// Explain reports whether the demand's Pods fit after the Pods in d.Gone are removed. If the nodes are unknown, it
// reports only shortfalls in quotas and queues.
func (d Demand) Explain(v capacity.View) capacity.Account {
	gone := sets.New(d.Gone...)
	v = v.Without(func(pod *corev1.Pod) bool { return gone.Has(client.ObjectKeyFromObject(pod)) })
	if !KnowsNodes(v) {
		return v.ExplainLimits(d.Pods)
	}
	return v.Explain(d.Pods)
}

// NewPod returns an unscheduled Pod that stands for a Pod that has yet to be created.
func NewPod(namespace string, labels map[string]string, spec corev1.PodSpec) *corev1.Pod {
	spec.NodeName = ""
	return &corev1.Pod{Namespace: namespace, Labels: labels, Spec: spec}
}

// NewPodOf is like NewPod, but also sets the scheduler and the queue that the ModelServing's Pods use.
func NewPodOf(ms *workloadv1alpha1.ModelServing, labels map[string]string, spec corev1.PodSpec) *corev1.Pod {
	pod := NewPod(ms.Namespace, capacity.WithKueueLabels(labels, ms), spec)
	pod.Spec.SchedulerName = cmp.Or(ms.Spec.SchedulerName, spec.SchedulerName)
	pod.Annotations = map[string]string{names.AnnotationQueue: ms.Annotations[names.AnnotationQueue]}
	return pod
}

// mostPods caps the Pod count at more than any cluster can run. It bounds memory use if the number of replicas is
// mistyped.
const mostPods = 100_000

// CountPods returns the number of Pods that a ModelServing needs capacity for, up to mostPods.
func CountPods(ms *workloadv1alpha1.ModelServing) int {
	return int(min(modelinfo.TotalPods(&ms.Spec, ptr.Deref(ms.Spec.Replicas, 1)), mostPods))
}

// OfModelServing returns the capacity that a change to a ModelServing needs. f must be the forecast that was computed
// from in.
func OfModelServing(in forecast.Input, f *forecast.Forecast) Demands {
	d := ofForecast(f)
	d.WithoutSurge = func() Demand {
		in.Snapshot.ModelServing = in.Snapshot.ModelServing.DeepCopy()
		removeSurge(&in.Snapshot.ModelServing.Spec)
		other, err := forecast.Run(in)
		if err != nil {
			return Demand{} // Such a rollout would never finish, so it is not suggested.
		}
		after := ofForecast(&other)
		if len(after.AtFirst.Pods) == 0 {
			return after.AtEnd
		}
		return after.AtFirst
	}
	return d
}

// removeSurge sets maxSurge to 0 and maxUnavailable to 1 wherever the spec sets maxSurge.
func removeSurge(spec *workloadv1alpha1.ModelServingSpec) {
	zero, one := intstr.FromInt32(0), intstr.FromInt32(1)
	if s := spec.RolloutStrategy; s != nil && s.RollingUpdateConfiguration != nil && s.RollingUpdateConfiguration.MaxSurge != nil {
		s.RollingUpdateConfiguration.MaxSurge, s.RollingUpdateConfiguration.MaxUnavailable = &zero, &one
	}
	for i := range spec.Template.Roles {
		if role := &spec.Template.Roles[i]; role.MaxSurge != nil {
			role.MaxSurge, role.MaxUnavailable = &zero, &one
		}
	}
}

func ofForecast(f *forecast.Forecast) (d Demands) {
	ms := f.End.ModelServing
	key := func(name string) client.ObjectKey { return client.ObjectKey{Namespace: ms.Namespace, Name: name} }
	// Surge Pods no longer exist at the end of the rollout. Each is represented by a new Pod that still exists then and
	// has the same role and type (entry or worker).
	kindOf := func(name string) string {
		_, role, _, index, _ := names.ParsePod(ms.Name, name)
		return fmt.Sprint(role, index > 0)
	}
	byKind := map[string]*corev1.Pod{}
	isNew := sets.New(slices.Concat(f.Created, f.Recreated)...)
	for _, simulated := range f.End.Pods {
		if isNew.Has(simulated.Name) {
			pod := NewPodOf(ms, simulated.Labels, simulated.Spec)
			d.AtEnd.Pods, byKind[kindOf(simulated.Name)] = append(d.AtEnd.Pods, pod), pod
		}
	}
	if len(d.AtEnd.Pods) > 0 {
		d.AtEnd.Pods = append(d.AtEnd.Pods, Waiting(f.End.Pods, isNew)...)
	}
	for _, name := range slices.Concat(f.Deleted, f.Recreated) {
		d.AtEnd.Gone = append(d.AtEnd.Gone, key(name))
	}
	for _, step := range f.Steps {
		for _, w := range step.Writes {
			switch pod := byKind[kindOf(w.Name)]; {
			case w.Kind != "Pod":
			case w.Verb == action.Create && pod != nil:
				d.AtFirst.Pods = append(d.AtFirst.Pods, pod)
			case w.Verb == action.Delete:
				d.AtFirst.Gone = append(d.AtFirst.Gone, key(w.Name))
			}
		}
		if len(d.AtFirst.Pods) > 0 {
			break
		}
	}
	createsBeforeItDeletes := len(d.AtFirst.Gone) < len(d.AtEnd.Gone)
	if !createsBeforeItDeletes {
		d.AtFirst = Demand{}
	}
	return d
}

// Waiting returns the existing Pods that are not scheduled yet. A demand must include them, because they compete with
// the new Pods for free capacity.
func Waiting(pods []*corev1.Pod, isNew sets.Set[string]) []*corev1.Pod {
	return slices.DeleteFunc(slices.Clone(pods), func(pod *corev1.Pod) bool {
		return pod.Spec.NodeName != "" || pod.DeletionTimestamp != nil || isNew.Has(pod.Name)
	})
}

// KnowsNodes reports whether the capacity of the nodes is known. It returns false if the user is not allowed to list
// nodes, or if there are nodes but none has reported allocatable resources.
func KnowsNodes(v capacity.View) bool {
	isReported := func(node capacity.Node) bool { return len(node.Allocatable) > 0 }
	return v.Cluster != nil && (len(v.Cluster.Nodes) == 0 || slices.ContainsFunc(v.Cluster.Nodes, isReported))
}
