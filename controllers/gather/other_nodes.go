package gather

import (
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// nodesPerPage is the page size for listing Nodes, which bounds the memory used by complete Node objects. The first
// page usually contains a suitable Node.
const nodesPerPage = 50

// addOtherNodes searches for a Node to which each failing Pod could move, and adds the Nodes that it finds to the
// snapshot. It considers only the Pods that may soon be moved. It queries the API server, because moves are rare, and
// keeping the labels of all Nodes would make the cache large.
func (g *ModelServings) addOtherNodes(ctx context.Context, s *state.Snapshot) error {
	searchedInVain := sets.New[string]()
	for _, pod := range podsThatMayMove(s) {
		template := pod.Labels[names.LabelRoleTemplateHash] + "/" + pod.Labels[names.LabelEntry]
		if searchedInVain.Has(template) || capacity.OtherNode(nil, pod, maps.Values(s.Nodes)) != nil {
			continue
		}
		node, err := findOtherNode(ctx, g.Live, pod)
		if err != nil {
			return fmt.Errorf("list the Nodes to which Pod %q could move: %w", pod.Name, err)
		}
		if node == nil {
			searchedInVain.Insert(template)
			continue
		}
		if s.Nodes == nil {
			s.Nodes = map[string]*corev1.Node{}
		}
		s.Nodes[node.Name] = node
	}
	return nil
}

func podsThatMayMove(s *state.Snapshot) []*corev1.Pod {
	type replicaOnNode struct{ group, roleID, node string }
	failing := sets.New[replicaOnNode]()
	for _, r := range s.ModelServing.Status.FailedStarts {
		if !modelinfo.MayMoveSoon(&r) {
			continue
		}
		for _, n := range r.Nodes {
			failing.Insert(replicaOnNode{r.Group, r.RoleID, n.Node})
		}
	}
	if len(failing) == 0 {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(s.Pods), func(p *corev1.Pod) bool {
		return !failing.Has(replicaOnNode{p.Labels[names.LabelGroup], p.Labels[names.LabelRoleID], p.Spec.NodeName})
	})
}

func findOtherNode(ctx context.Context, live client.Reader, pod *corev1.Pod) (*corev1.Node, error) {
	var dra *capacity.DRA
	if podstate.UsesClaims(pod) {
		var err error
		if dra, err = nodeinventory.ReadDevices(ctx, live, pod.Namespace, *pod); err != nil {
			return nil, err
		}
	}
	for next := ""; ; {
		var page corev1.NodeList
		if err := live.List(ctx, &page, client.MatchingLabels(pod.Spec.NodeSelector), client.Limit(nodesPerPage), client.Continue(next)); err != nil {
			return nil, err
		}
		node := capacity.OtherNode(dra, pod, slices.Values(pointers(page.Items)))
		if node != nil || page.Continue == "" {
			return node.DeepCopy(), nil // A pointer into the page would keep all of its nodes in memory.
		}
		next = page.Continue
	}
}
