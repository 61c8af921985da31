package preview

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/kube/inventory"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/names"
)

// demand is what a change asks of the nodes at one moment: room for new Pods, after some Pods have gone.
type demand struct {
	pods []*corev1.Pod
	gone []client.ObjectKey
}

// demands are those at the end of a change, and while a rollout has further replicas.
type demands struct{ atEnd, duringSurge demand }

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
	return &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Labels: labels}, Spec: spec}
}

// demandsOfForecast returns what the change of a ModelServing asks of the nodes.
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
			pod.Spec.NodeName = ""
			d.atEnd.pods, byKind[kindOf(simulated.Name)] = append(d.atEnd.pods, pod), pod
		}
	}
	for _, name := range slices.Concat(f.Deleted, f.Recreated) {
		d.atEnd.gone = append(d.atEnd.gone, key(name))
	}
	for _, step := range f.Steps {
		for _, w := range step.Writes {
			switch pod := byKind[kindOf(w.Name)]; {
			case w.Kind != "Pod":
			case w.Verb == action.Create && pod != nil:
				d.duringSurge.pods = append(d.duringSurge.pods, pod)
			case w.Verb == action.Delete:
				d.duringSurge.gone = append(d.duringSurge.gone, key(w.Name))
			}
		}
		if len(d.duringSurge.pods) > 0 {
			break
		}
	}
	createsBeforeItDeletes := len(d.duringSurge.gone) < len(d.atEnd.gone)
	if !createsBeforeItDeletes {
		d.duringSurge = demand{}
	}
	return d
}

// demands returns what the Deployment controller asks of the nodes. existing are the Pods of the VLLMService.
func (d *Deployment) demands(namespace string, existing []*corev1.Pod) (out demands) {
	if d.template == nil {
		return out
	}
	pod := []*corev1.Pod{newPod(namespace, d.template.Labels, d.template.Spec)}
	out.atEnd.pods = slices.Repeat(pod, d.Created+d.Recreated)
	if d.Recreated == 0 {
		return out
	}
	for _, old := range existing {
		out.atEnd.gone = append(out.atEnd.gone, client.ObjectKeyFromObject(old))
	}
	if d.Surge > 0 {
		stopped := min(d.unavailable+d.Deleted, len(existing))
		out.duringSurge = demand{slices.Repeat(pod, d.Created+min(d.Surge+d.unavailable, d.Recreated)), out.atEnd.gone[:stopped]}
	}
	return out
}

// addRoom says for each object with new Pods whether those have room now. It reads the nodes only if there is such an object.
func (o *options) addRoom(ctx context.Context, cluster client.Reader, objects []Object) error {
	first := slices.IndexFunc(objects, func(o Object) bool { return len(o.demands.atEnd.pods) > 0 })
	if first < 0 {
		return nil
	}
	found, err := inventory.Read(ctx, cluster, objects[first].Namespace)
	runsPods := func(node capacity.Node) bool { return node.Allocatable[corev1.ResourcePods] > 0 }
	switch {
	case err != nil:
		return err
	case found.Cluster == nil:
		o.note("you may not list nodes, so the plan does not say whether the new Pods have room")
		return nil
	case !slices.ContainsFunc(found.Cluster.Nodes, runsPods): // This API server only checks manifests.
		return nil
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
	if len(d.duringSurge.pods) > 0 {
		surge := d.duringSurge.explain(view)
		if surge.Lack != "" {
			surge.Ways = slices.Insert(surge.Ways, 0, "set maxSurge to 0 and maxUnavailable to 1")
			return noRoom("none now for the further replicas of the rollout: "+capacity.Need(d.duringSurge.pods), surge), true
		}
	}
	return []string{strings.Join(alone.Why, "; ")}, true
}
