package evidence

import (
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/pod/podstate"
)

// maxNodes limits how many nodes are read for a large model, because each takes one API request.
const maxNodes = 32

// withNodesOf returns the nodes in the known map, which are the few that the planner needs, plus up to maxNodes nodes
// on which the given Pods run. The nodes of Pods that are not Ready are read first. Most users are not allowed to read
// nodes. That is not an error, and the diagnosis then relies on what the Pods show.
func withNodesOf(ctx context.Context, c client.Reader, pods []*corev1.Pod, known map[string]*corev1.Node) (map[string]*corev1.Node, error) {
	var wanted []string
	for _, pod := range slices.Concat(slices.DeleteFunc(slices.Clone(pods), podstate.IsReady), pods) {
		if name := pod.Spec.NodeName; name != "" && known[name] == nil && len(wanted) < maxNodes && !slices.Contains(wanted, name) {
			wanted = append(wanted, name)
		}
	}
	nodes := maps.Collect(maps.All(known))
	for _, name := range wanted {
		node := &corev1.Node{}
		err := c.Get(ctx, client.ObjectKey{Name: name}, node)
		switch {
		case err == nil:
			nodes[name] = node
		case apierrors.IsForbidden(err):
			return nodes, nil
		case !apierrors.IsNotFound(err):
			return nil, fmt.Errorf("get Node %q: %w", name, err)
		}
	}
	return nodes, nil
}
