package preview

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/kube/inventory"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// demand is what a change asks of the nodes at one moment: room for new Pods, after some Pods have gone.
type demand struct {
	pods []*corev1.Pod
	gone []client.ObjectKey
}

// demands are what a change asks of the nodes at its end, and in the first step of a rollout, while old Pods still run.
type demands struct {
	atEnd, atFirst demand
	// withoutSurge returns atFirst as it would be with maxSurge 0 and maxUnavailable 1. It can take a second forecast.
	withoutSurge func() demand
}

func (d demand) plus(other demand) demand {
	return demand{slices.Concat(d.pods, other.pods), slices.Concat(d.gone, other.gone)}
}

func (d demand) explain(v capacity.View) capacity.Account {
	gone := sets.New(d.gone...)
	v.Cluster = v.Cluster.Without(func(pod *corev1.Pod) bool { return gone.Has(client.ObjectKeyFromObject(pod)) })
	return v.Explain(d.pods)
}

// newPod returns a Pod that is yet to be created.
func newPod(namespace string, labels map[string]string, spec corev1.PodSpec) *corev1.Pod {
	spec.NodeName = ""
	return &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Labels: labels}, Spec: spec}
}

// demandsOfModelServing returns what a change asks of the nodes. f is the forecast for its input.
func demandsOfModelServing(in forecast.Input, f *forecast.Forecast) demands {
	d := demandsOfForecast(f)
	d.withoutSurge = func() demand {
		in.Snapshot.ModelServing = in.Snapshot.ModelServing.DeepCopy()
		removeSurge(&in.Snapshot.ModelServing.Spec)
		other, err := forecast.Run(in)
		if err != nil {
			return demand{} // Such a rollout would never end, so it is not advised.
		}
		after := demandsOfForecast(&other)
		if len(after.atFirst.pods) == 0 {
			return after.atEnd
		}
		return after.atFirst
	}
	return d
}

// removeSurge sets maxSurge to 0 and maxUnavailable to 1 wherever a spec has a maxSurge.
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

func demandsOfForecast(f *forecast.Forecast) (d demands) {
	ms := f.End.ModelServing
	key := func(name string) client.ObjectKey { return client.ObjectKey{Namespace: ms.Namespace, Name: name} }
	// The Pods of a surge no longer exist at the end, but new Pods of the same kind do.
	kindOf := func(name string) string {
		_, role, _, index, _ := names.ParsePod(ms.Name, name)
		return fmt.Sprint(role, index > 0)
	}
	byKind := map[string]*corev1.Pod{}
	isNew := sets.New(slices.Concat(f.Created, f.Recreated)...)
	for _, simulated := range f.End.Pods {
		if isNew.Has(simulated.Name) {
			pod := newPod(ms.Namespace, simulated.Labels, simulated.Spec)
			d.atEnd.pods, byKind[kindOf(simulated.Name)] = append(d.atEnd.pods, pod), pod
		}
	}
	if len(d.atEnd.pods) > 0 {
		d.atEnd.pods = append(d.atEnd.pods, waiting(f.End.Pods, isNew)...)
	}
	for _, name := range slices.Concat(f.Deleted, f.Recreated) {
		d.atEnd.gone = append(d.atEnd.gone, key(name))
	}
	for _, step := range f.Steps {
		for _, w := range step.Writes {
			switch pod := byKind[kindOf(w.Name)]; {
			case w.Kind != "Pod":
			case w.Verb == action.Create && pod != nil:
				d.atFirst.pods = append(d.atFirst.pods, pod)
			case w.Verb == action.Delete:
				d.atFirst.gone = append(d.atFirst.gone, key(w.Name))
			}
		}
		if len(d.atFirst.pods) > 0 {
			break
		}
	}
	createsBeforeItDeletes := len(d.atFirst.gone) < len(d.atEnd.gone)
	if !createsBeforeItDeletes {
		d.atFirst = demand{}
	}
	return d
}

// waiting returns the Pods that exist already and have no node. Room for the new Pods alone would go to them.
func waiting(pods []*corev1.Pod, isNew sets.Set[string]) []*corev1.Pod {
	return slices.DeleteFunc(slices.Clone(pods), func(pod *corev1.Pod) bool {
		return pod.Spec.NodeName != "" || pod.DeletionTimestamp != nil || isNew.Has(pod.Name)
	})
}

// demands returns what the Deployment controller asks of the nodes. existing are the Pods of the VLLMService.
func (d *Deployment) demands(namespace string, existing []*corev1.Pod) (out demands) {
	if d.Created+d.Recreated == 0 {
		return out
	}
	existing = slices.DeleteFunc(slices.Clone(existing), func(pod *corev1.Pod) bool { return (&state.Pod{Pod: pod}).IsFinished() })
	pod := []*corev1.Pod{newPod(namespace, d.after.Template.Labels, d.after.Template.Spec)}
	if d.after.Paused && len(existing) > 0 { // A paused Deployment adds Pods like those that it has.
		pod[0] = newPod(namespace, existing[0].Labels, existing[0].Spec)
	}
	out.atEnd.pods = slices.Repeat(pod, d.Created+d.Recreated)
	if d.Recreated == 0 {
		out.atEnd.pods = append(out.atEnd.pods, waiting(existing, nil)...)
		return out
	}
	for _, old := range existing {
		out.atEnd.gone = append(out.atEnd.gone, client.ObjectKeyFromObject(old))
	}
	firstStep := func(surge, unavailable int) demand {
		stopped := min(unavailable+d.Deleted, len(existing))
		return demand{slices.Repeat(pod, d.Created+min(surge+unavailable, d.Recreated)), out.atEnd.gone[:stopped]}
	}
	out.atFirst, out.withoutSurge = firstStep(d.Surge, d.unavailable), func() demand { return firstStep(0, 1) }
	return out
}

// addRoom says for each object with new Pods whether those have room now. It reads the nodes only if there is such an object.
func (o *options) addRoom(ctx context.Context, cluster client.Reader, objects []Object) error {
	first := slices.IndexFunc(objects, func(o Object) bool { return len(o.demands.atEnd.pods) > 0 })
	if first < 0 {
		return nil
	}
	found, err := inventory.Read(ctx, cluster, objects[first].Namespace)
	hasReported := func(node capacity.Node) bool { return len(node.Allocatable) > 0 }
	switch {
	case err != nil:
		return err
	case found.Cluster == nil:
		o.note("you may not list nodes, so the plan does not say whether the new Pods have room")
		return nil
	case len(found.Cluster.Nodes) > 0 && !slices.ContainsFunc(found.Cluster.Nodes, hasReported):
		return nil // No kubelet has said what its node offers, so nothing is known of room.
	}
	var earlier demand
	for i := range objects {
		if d := objects[i].demands; len(d.atEnd.pods) > 0 {
			var fits bool
			objects[i].Room, fits = describeRoom(found.View, d, earlier)
			if fits {
				earlier = earlier.plus(d.atEnd)
			}
		}
	}
	return nil
}

// describeRoom also reports whether the Pods fit at the end. earlier is what the objects before this one in the input need.
func describeRoom(view capacity.View, d demands, earlier demand) (lines []string, fits bool) {
	noRoom := func(headline string, a capacity.Account) []string {
		lines := append([]string{headline}, a.Why...)
		if len(a.Ways) > 0 {
			lines = append(lines, "you can "+capacity.Advice(a.Ways))
		}
		return lines
	}
	alone := d.atEnd.explain(view)
	if alone.Lack != "" {
		return noRoom("none now for "+capacity.Need(d.atEnd.pods), alone), false
	}
	if len(earlier.pods) > 0 {
		together := d.atEnd.plus(earlier).explain(view)
		if together.Lack != "" {
			return noRoom("none now beside the new Pods of the models above", together), false
		}
	}
	if len(d.atFirst.pods) > 0 {
		first := d.atFirst.explain(view)
		if first.Lack != "" {
			if other := d.withoutSurge(); len(other.pods) > 0 && other.explain(view).Lack == "" {
				first.Ways = slices.Insert(first.Ways, 0, "set maxSurge to 0 and maxUnavailable to 1")
			}
			return noRoom("none now for the first step of the rollout: "+capacity.Need(d.atFirst.pods), first), true
		}
	}
	return []string{strings.Join(alone.Why, "; ")}, true
}
