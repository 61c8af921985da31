// Package capacitycheck says what the Pods of a model from serve must wait for in a full cluster.
//
// A wait that harms nobody gets a note. A change that would replace running Pods and then not finish is refused, unless the
// user accepts a downtime: with a surge it would never take effect, and without one it would leave the model down.
package capacitycheck

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/footprint"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/namespacecheck"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/plan/route"
)

// Change is a model that is about to be written.
type Change struct {
	Model   *workloadv1alpha1.ModelServing
	Demands footprint.Demands
	// Neighbours are the models of its namespace.
	Neighbours []route.Input
	// QuotaForSurge says what a quota lacks for the Pods of Surge, or is empty.
	QuotaForSurge string
	// QuotaForReplica says why Kueue could never admit one new replica, although it has admitted the old ones, or is empty.
	QuotaForReplica string
	AllowsDowntime  bool
	// IsNoted says that the user knows already that the nodes are too few.
	IsNoted bool
}

// Refusal says what a change needs, and how to get on.
type Refusal string

func (r Refusal) Error() string { return string(r) }

// OfNewModel returns the demands of a model that does not exist yet. serve writes one role, whose workers are like its entry.
func OfNewModel(ms *workloadv1alpha1.ModelServing) footprint.Demands {
	pod := footprint.NewPodOf(ms, map[string]string{podmeta.LabelModelServing: ms.Name}, ms.Spec.Template.Roles[0].EntryTemplate.Spec)
	return footprint.Demands{AtEnd: footprint.Demand{Pods: slices.Repeat([]*corev1.Pod{pod}, footprint.CountPods(ms))}}
}

// Surge returns the Pods that the rollout starts before it stops any.
func (c Change) Surge() []*corev1.Pod {
	if len(c.Demands.AtFirst.Gone) > 0 || c.AllowsDowntime {
		return nil
	}
	return c.Demands.AtFirst.Pods
}

// Analyze returns notes, or a Refusal.
func Analyze(c Change, view capacity.View) (notes []string, refusal error) {
	atEnd, atFirst := c.Demands.AtEnd, c.Demands.AtFirst
	if len(atEnd.Pods) == 0 {
		return nil, nil
	}
	if c.QuotaForReplica != "" && !c.AllowsDowntime {
		return nil, c.refuse("for its quota: "+c.QuotaForReplica, "to stop the old Pods anyway", []string{"ask for a higher quota"})
	}
	if namespacecheck.UsesSwapping(c.Model) { // Other models are swapped out for only one replica.
		atEnd.Pods, atFirst = atEnd.Pods[:min(len(atEnd.Pods), int(modelinfo.PodsPerGroup(&c.Model.Spec)))], footprint.Demand{}
	}
	explain := c.explainer(view)
	end, first := explain(atEnd), explain(atFirst)
	mayRefuse := !c.AllowsDowntime && c.stopsRunningPods(view)
	switch {
	case end.Lack != "" && mayRefuse:
		return nil, c.refuse(describe(view, end, atEnd, "it needs"), "to stop the old Pods anyway", end.Ways)
	case end.Lack != "" && c.IsNoted && len(end.Exceeded) == 0:
		return nil, nil
	case end.Lack != "":
		return note(describe(view, end, atEnd, "it needs"), end), nil
	case first.Lack != "" && mayRefuse:
		return nil, c.refuse(describe(view, first, atFirst, "in addition to the old Pods, its rollout needs"), "to stop an old replica first", first.Ways)
	case first.Lack != "":
		return note(describe(view, first, atFirst, "its rollout first needs"), first), nil
	}
	return c.judgeSurge(view, first.HasRoom)
}

// judgeSurge is for a change for which the nodes lack nothing, as far as is known.
func (c Change) judgeSurge(view capacity.View, hasRoom bool) (notes []string, refusal error) {
	switch surge := c.Surge(); {
	case c.QuotaForSurge != "":
		cause := fmt.Sprintf("for its quota: in addition to the old Pods, its rollout needs %s; %s", view.Need(surge), c.QuotaForSurge)
		return nil, c.refuse(cause, "to stop an old replica first", []string{"ask for a higher quota"})
	case len(surge) > 0 && !hasRoom:
		return []string{"in addition to the old Pods, the rollout needs " + view.Need(surge) + ", and the nodes' free capacity is unknown; " +
			"if the rollout stalls, run the command again with --allow-downtime"}, nil
	}
	return nil, nil
}

// explainer returns the estimate for a demand, which is empty if nothing is known. It leaves out the Pods that go by
// themselves. It also leaves out the nodes that serve has not selected, or it would advise GPUs that are too small.
func (c Change) explainer(view capacity.View) func(footprint.Demand) capacity.Account {
	view = view.Without(func(pod *corev1.Pod) bool { return pod.DeletionTimestamp != nil || c.givesWay(pod) })
	if footprint.KnowsNodes(view) {
		view.Cluster.Nodes = c.selected(view.Cluster.Nodes)
	}
	return func(d footprint.Demand) capacity.Account {
		if len(d.Pods) == 0 {
			return capacity.Account{HasRoom: true}
		}
		return d.Explain(view)
	}
}

// selected returns the nodes that the model's Pods select, or all nodes if the Pods select none.
func (c Change) selected(nodes []capacity.Node) []capacity.Node {
	affinity := nodeaffinity.GetRequiredNodeAffinity(c.Demands.AtEnd.Pods[0])
	selected := slices.DeleteFunc(slices.Clone(nodes), func(node capacity.Node) bool {
		matches, _ := affinity.Match(node.Node) // Admission has checked the terms.
		return !matches
	})
	if len(selected) == 0 {
		return nodes
	}
	return selected
}

// givesWay reports whether a Pod belongs to a model that takes turns with this model.
func (c Change) givesWay(pod *corev1.Pod) bool {
	if pod.Namespace != c.Model.Namespace || !namespacecheck.UsesSwapping(c.Model) {
		return false
	}
	return slices.ContainsFunc(c.Neighbours, func(m route.Input) bool {
		id := modelinfo.NewID(m.Owner.Kind, m.Owner.Namespace, m.Owner.Name)
		return pod.Labels[id.PodLabel()] == id.Name && modelinfo.UsesSwapping(m.ScaleToZero)
	})
}

func (c Change) stopsRunningPods(view capacity.View) bool {
	for i := range view.Pods {
		if pod := &view.Pods[i]; capacity.IsHolding(pod) && slices.Contains(c.Demands.AtEnd.Gone, client.ObjectKeyFromObject(pod)) {
			return true
		}
	}
	return false
}

// describe completes "the model must wait".
func describe(view capacity.View, a capacity.Account, d footprint.Demand, needs string) string {
	return fmt.Sprintf("for %s: %s %s; %s", a.Lack, needs, view.Need(d.Pods), strings.Join(a.Why, "; "))
}

func note(cause string, a capacity.Account) []string {
	if len(a.Exceeded) == 0 {
		a.Ways = append(a.Ways, "choose other nodes with --node-selector")
	}
	return []string{"the model must wait " + cause + "; you can " + capacity.Advice(a.Ways)}
}

func (c Change) refuse(cause, effect string, ways []string) error {
	if kueue.QueueOf(c.Model) != "" {
		effect += " (if the Pods' resources or nodes change, a waiting Job can then take the model's quota)"
	}
	ways = slices.Insert(ways, 0, "add --allow-downtime "+effect)
	return Refusal(fmt.Sprintf("ms/%s was not changed, because the update would wait %s; %s", c.Model.Name, cause, capacity.Advice(ways)))
}
