// Package capacitycheck works out what the Pods of a model from kubectl gangway serve would have to wait for in a full
// cluster.
//
// A wait that does no harm results in a note. A change that would replace running Pods and could not finish is
// rejected, unless the user accepts downtime. With a surge, such a change would never take effect, and without a surge
// it would leave the model down.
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

// Change describes a model that is about to be created or updated, and the capacity that it needs.
type Change struct {
	Model   *workloadv1alpha1.ModelServing
	Demands footprint.Demands
	// Neighbours are the models in the same namespace that are attached to a Gateway.
	Neighbours []route.Input
	// QuotaForSurge describes the quota that is missing for the Pods that Surge returns. It is empty if no quota is
	// missing.
	QuotaForSurge string
	// QuotaForReplica explains why Kueue could never admit even one new replica, although it has admitted the old
	// replicas. It is empty if there is no such problem.
	QuotaForReplica string
	AllowsDowntime  bool
	// IsNoted is true if the user has already been told that the cluster has too few nodes.
	IsNoted bool
}

// Refusal is the error for a change that is rejected for lack of capacity or quota. It says what the change needs, and
// how the user can proceed.
type Refusal string

func (r Refusal) Error() string { return string(r) }

// OfNewModel returns the capacity demands of a model that does not exist yet. It treats all Pods as identical, because
// serve generates a single role whose workers match its entry Pod.
func OfNewModel(ms *workloadv1alpha1.ModelServing) footprint.Demands {
	pod := footprint.NewPodOf(ms, map[string]string{podmeta.LabelModelServing: ms.Name}, ms.Spec.Template.Roles[0].EntryTemplate.Spec)
	return footprint.Demands{AtEnd: footprint.Demand{Pods: slices.Repeat([]*corev1.Pod{pod}, footprint.CountPods(ms))}}
}

// Surge returns the Pods that the rollout starts before it stops any old Pods. It returns nil if the rollout stops Pods
// first, or if downtime is allowed.
func (c Change) Surge() []*corev1.Pod {
	if len(c.Demands.AtFirst.Gone) > 0 || c.AllowsDowntime {
		return nil
	}
	return c.Demands.AtFirst.Pods
}

// Analyze checks a change against the cluster's free capacity and quotas. It returns notes about what the Pods must
// wait for, or a Refusal if the change must not be applied.
func Analyze(c Change, view capacity.View) (notes []string, refusal error) {
	atEnd, atFirst := c.Demands.AtEnd, c.Demands.AtFirst
	if len(atEnd.Pods) == 0 {
		return nil, nil
	}
	if c.QuotaForReplica != "" && !c.AllowsDowntime {
		return nil, c.refuse("for its quota: "+c.QuotaForReplica, "to stop the old Pods anyway", []string{"ask for a higher quota"})
	}
	// Model swapping frees GPUs for only one replica, so check the capacity for one replica only.
	if namespacecheck.UsesSwapping(c.Model) {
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
	return c.analyzeSurge(view, first.HasRoom)
}

// analyzeSurge checks the rollout's surge when the nodes are not known to lack capacity. It rejects the change if a
// quota is too small for the surge, and returns a note if the nodes' free capacity is unknown.
func (c Change) analyzeSurge(view capacity.View, fits bool) (notes []string, refusal error) {
	switch surge := c.Surge(); {
	case c.QuotaForSurge != "":
		cause := fmt.Sprintf("for its quota: in addition to the old Pods, its rollout needs %s; %s", view.Need(surge), c.QuotaForSurge)
		return nil, c.refuse(cause, "to stop an old replica first", []string{"ask for a higher quota"})
	case len(surge) > 0 && !fits:
		return []string{"in addition to the old Pods, the rollout needs " + view.Need(surge) + ", and the nodes' free capacity is unknown; " +
			"if the rollout stalls, run the command again with --allow-downtime"}, nil
	}
	return nil, nil
}

// explainer returns a function that estimates whether a demand fits into the cluster. The estimate is empty if nothing
// is known. It ignores Pods that will free their resources anyway, because they are terminating or can be swapped out.
// It also ignores the nodes that serve has not selected, to avoid recommending GPUs that are too small.
func (c Change) explainer(view capacity.View) func(footprint.Demand) capacity.Account {
	view = view.Without(func(pod *corev1.Pod) bool { return pod.DeletionTimestamp != nil || c.yieldsGPUs(pod) })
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

// selected returns the nodes that match the Pods' node selector and affinity, or all nodes if none matches.
func (c Change) selected(nodes []capacity.Node) []capacity.Node {
	affinity := nodeaffinity.GetRequiredNodeAffinity(c.Demands.AtEnd.Pods[0])
	selected := slices.DeleteFunc(slices.Clone(nodes), func(node capacity.Node) bool {
		matches, _ := affinity.Match(node.Node) // The terms are valid, because admission has checked them.
		return !matches
	})
	if len(selected) == 0 {
		return nodes
	}
	return selected
}

// yieldsGPUs reports whether a Pod would yield its GPUs to this model through model swapping. Both models must use
// swapping, and be in the same namespace.
func (c Change) yieldsGPUs(pod *corev1.Pod) bool {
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

// describe returns the end of a sentence that begins with "the model must wait". It says what is lacking, what the Pods
// need, and why they do not fit.
func describe(view capacity.View, a capacity.Account, d footprint.Demand, needs string) string {
	return fmt.Sprintf("for %s: %s %s; %s", a.Lack, needs, view.Need(d.Pods), strings.Join(a.Why, "; "))
}

func note(cause string, a capacity.Account) []string {
	if len(a.Exceeded) == 0 {
		a.Ways = append(a.Ways, "choose other nodes with --node-selector")
	}
	return []string{"the model must wait " + cause + "; you can " + capacity.Advice(a.Ways)}
}

func (c Change) refuse(cause, effect string, remedies []string) error {
	if kueue.QueueOf(c.Model) != "" {
		effect += " (if the Pods' resources or nodes change, a waiting Job can then take the model's quota)"
	}
	remedies = slices.Insert(remedies, 0, "add --allow-downtime "+effect)
	return Refusal(fmt.Sprintf("ms/%s was not changed, because the update would wait %s; %s", c.Model.Name, cause, capacity.Advice(remedies)))
}
