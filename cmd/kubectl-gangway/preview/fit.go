package preview

import (
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/footprint"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/state"
)

// demands returns the node capacity that the Deployment's new Pods need, in the first step of the rollout and at its
// end. existing lists the VLLMService's current Pods.
func (d *Deployment) demands(namespace string, existing []*corev1.Pod) (out footprint.Demands) {
	if d.Created+d.Recreated == 0 {
		return out
	}
	existing = slices.DeleteFunc(slices.Clone(existing), func(pod *corev1.Pod) bool { return (&state.Pod{Pod: pod}).IsFinished() })
	pod := []*corev1.Pod{footprint.NewPod(namespace, d.after.Template.Labels, d.after.Template.Spec)}
	if d.after.Paused && len(existing) > 0 { // A paused Deployment creates Pods from its old template.
		pod[0] = footprint.NewPod(namespace, existing[0].Labels, existing[0].Spec)
	}
	pod[0].Annotations = d.after.Template.Annotations // The annotations can name a queue.
	out.AtEnd.Pods = slices.Repeat(pod, d.Created+d.Recreated)
	if d.Recreated == 0 {
		out.AtEnd.Pods = append(out.AtEnd.Pods, footprint.Waiting(existing, nil)...)
		return out
	}
	for _, old := range existing {
		out.AtEnd.Gone = append(out.AtEnd.Gone, client.ObjectKeyFromObject(old))
	}
	firstStep := func(surge, unavailable int) footprint.Demand {
		stopped := min(unavailable+d.Deleted, len(existing))
		return footprint.Demand{Pods: slices.Repeat(pod, d.Created+min(surge+unavailable, d.Recreated)), Gone: out.AtEnd.Gone[:stopped]}
	}
	out.AtFirst, out.WithoutSurge = firstStep(d.Surge, d.unavailable), func() footprint.Demand { return firstStep(0, 1) }
	return out
}

// addCapacityReports sets Room on each object that needs new Pods, to describe whether they currently fit on the nodes.
// It reads the nodes only if there is such an object.
func (o *options) addCapacityReports(ctx context.Context, cluster client.Reader, claims inputClaims, objects []Object) error {
	first := slices.IndexFunc(objects, func(o Object) bool { return len(o.demands.AtEnd.Pods) > 0 })
	if first < 0 {
		return nil
	}
	namespace := objects[first].Namespace
	found, err := o.readInventory(ctx, cluster, namespace)
	switch {
	case err != nil:
		return err
	case found.Cluster == nil:
		o.note("you do not have permission to list nodes, so the plan does not show whether the new Pods fit")
	}
	view := found.WithClaims(claims.templates, claims.claims)
	var earlier footprint.Demand
	for i := range objects {
		if d := objects[i].demands; len(d.AtEnd.Pods) > 0 {
			// Without cluster-wide permissions, an inventory contains the Pods and quotas of only one namespace.
			if !found.AllPods && objects[i].Namespace != namespace {
				namespace = objects[i].Namespace
				if found, err = o.readInventory(ctx, cluster, namespace); err != nil {
					return err
				}
				view = found.WithClaims(claims.templates, claims.claims)
			}
			var fits bool
			objects[i].Room, fits = describeCapacity(view, d, earlier, objects[i].needsNewQuota)
			if fits {
				earlier = earlier.Plus(d.AtEnd)
			} else if objects[i].usesSwapping {
				objects[i].Room = append(objects[i].Room, "not counted: idle models that would yield their GPUs to this model's first replica when it receives a request")
			}
		}
	}
	return nil
}

func (o *options) readInventory(ctx context.Context, cluster client.Reader, namespace string) (nodeinventory.Inventory, error) {
	if o.inventory != nil {
		return *o.inventory, nil
	}
	return nodeinventory.Read(ctx, cluster, namespace)
}

func usesSwapping(model client.Object) bool {
	return modelinfo.UsesSwapping(modelinfo.Of(model).ScaleToZero())
}

// describeCapacity returns lines that describe whether an object's new Pods fit on the nodes. fits is true if they fit
// once the rollout is complete, even if its first step does not. earlier is the demand of the preceding objects in the
// input.
func describeCapacity(view capacity.View, d footprint.Demands, earlier footprint.Demand, needsNewQuota bool) (lines []string, fits bool) {
	insufficient := func(headline string, a capacity.Account) []string {
		lines := append([]string{headline}, a.Why...)
		if len(a.Ways) > 0 {
			lines = append(lines, "you can "+capacity.Advice(a.Ways))
		}
		return lines
	}
	alone := d.AtEnd.Explain(view)
	if alone.Lack != "" {
		return insufficient("currently insufficient for "+view.Need(d.AtEnd.Pods), alone), false
	}
	if len(earlier.Pods) > 0 {
		together := d.AtEnd.Plus(earlier).Explain(view)
		if together.Lack != "" {
			return insufficient("currently insufficient after adding the new Pods of the models above", together), false
		}
	}
	if len(d.AtFirst.Pods) > 0 {
		first := d.AtFirst.Explain(view)
		if first.Lack != "" {
			if other := d.WithoutSurge(); len(other.Pods) > 0 && other.Explain(view).Lack == "" {
				first.Ways = slices.Insert(first.Ways, 0, kueue.StopFirstAdvice(needsNewQuota))
			}
			return insufficient("currently insufficient for the first step of the rollout: "+view.Need(d.AtFirst.Pods), first), true
		}
	}
	if !footprint.KnowsNodes(view) {
		return nil, true
	}
	return []string{strings.Join(alone.Why, "; ")}, true
}
