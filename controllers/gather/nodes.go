package gather

import (
	"context"
	"fmt"
	"maps"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/pod/nodestate"
	"github.com/gangway-serving/gangway/plan/state"
)

// indexDisrupted is the name of the index of Nodes that have a termination notice, are shutting down or are
// unreachable. There are few such Nodes, so the index saves looking up the Node of each Pod.
const indexDisrupted = "gangway.mayGoAway"

func disruptedIndexValues(obj client.Object) []string {
	if nodestate.IsDisrupted(obj.(*corev1.Node)) {
		return []string{"true"}
	}
	return nil
}

// addDisruptedNodes adds the disrupted Nodes that run any of the snapshot's Pods. If one of those Nodes is unreachable,
// it adds all of the cluster's Nodes, so that the planner can tell whether the network may be the cause.
func (g *ModelServings) addDisruptedNodes(ctx context.Context, s *state.Snapshot) error {
	if len(s.Pods) == 0 {
		return nil
	}
	disrupted, err := listNodes(ctx, g.Cache, client.MatchingFields{indexDisrupted: "true"})
	if err != nil || len(disrupted) == 0 {
		return err
	}
	nodes, isAnyUnreachable := map[string]*corev1.Node{}, false
	for _, pod := range s.Pods {
		if node := disrupted[pod.Spec.NodeName]; node != nil {
			nodes[node.Name], isAnyUnreachable = node, isAnyUnreachable || nodestate.IsUnreachable(node)
		}
	}
	if isAnyUnreachable {
		nodes, err = listNodes(ctx, g.Cache)
		if err != nil {
			return err
		}
	}
	maps.Copy(nodes, s.Nodes)
	s.Nodes = nodes
	return nil
}

func listNodes(ctx context.Context, cache client.Reader, opts ...client.ListOption) (map[string]*corev1.Node, error) {
	var list corev1.NodeList
	if err := cache.List(ctx, &list, append(opts, client.UnsafeDisableDeepCopy)...); err != nil {
		return nil, fmt.Errorf("list the Nodes: %w", err)
	}
	nodes := make(map[string]*corev1.Node, len(list.Items))
	for i := range list.Items {
		nodes[list.Items[i].Name] = &list.Items[i]
	}
	return nodes, nil
}
