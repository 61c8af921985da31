package fleet

import (
	"context"

	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/names"
)

// ServerSize returns the size of a server behind the target of a policy, which is KIND/NAMESPACE/NAME. It is zero until a
// flag or a data plane tells.
func (v *View) ServerSize(ctx context.Context, target string) (demand.Size, error) {
	x := v.index.Load()
	if x == nil || x.queued[target] == "" {
		return demand.Size{}, nil
	}
	key := x.queued[target]
	planes, err := v.Of(ctx, x.models[key].gateways...)
	return x.models[key].serverSize(demand.Sum(reports(planes), key).Sizes), err
}

// routedRole returns the name of the role that gets the requests. The Pods of a VLLMService have none.
func (m *model) routedRole() string {
	if m.serving == nil {
		return ""
	}
	return engine.RequestRole(m.serving)
}

// serverSize returns that of the servers that get the requests. reported is demand.Load.Sizes.
func (m *model) serverSize(reported [demand.Roles]demand.Size) demand.Size {
	size := demand.BetterSize(m.statedSize(m.routedRole()), reported[demand.Main])
	return engine.SizeInQueue(size, m.fixedSlots)
}

// statedSize returns what the flags of a role's Pods say. A canary that does not start must not change it, so Pods that are
// not Ready count only if none is.
func (m *model) statedSize(role string) demand.Size {
	var ready, others []demand.Size
	for _, pod := range m.pods {
		switch {
		case role != "" && pod.Labels[names.LabelRole] != role:
		case isReady(pod):
			ready = append(ready, engine.SizeOf(&pod.Spec))
		default:
			others = append(others, engine.SizeOf(&pod.Spec))
		}
	}
	if len(ready) == 0 {
		return demand.MeanSize(others)
	}
	return demand.MeanSize(ready)
}

// replicaSizes returns demand.Total.ReplicaSizes.
func (m *model) replicaSizes(reported [demand.Roles]demand.Size) map[string]demand.Size {
	server := m.serverSize(reported)
	if m.serving == nil {
		return map[string]demand.Size{"": server}
	}
	sizes, routed := map[string]demand.Size{}, m.routedRole()
	for i := range m.serving.Spec.Template.Roles {
		role := &m.serving.Spec.Template.Roles[i]
		switch role.Name {
		case routed:
			sizes[role.Name], sizes[""] = server, groupSize(server, role)
		case prefilldecode.Of(m.serving).PrefillRole:
			sizes[role.Name] = demand.BetterSize(m.statedSize(role.Name), reported[demand.Prefill])
		default: // No data plane talks to its servers.
			sizes[role.Name] = demand.BetterSize(m.statedSize(role.Name), demand.Guess)
		}
	}
	return sizes
}

// groupSize returns the size of a ServingGroup, which has a server for each replica of the routed role.
func groupSize(server demand.Size, routed *workloadv1alpha1.Role) demand.Size {
	server.Slots *= int(ptr.Deref(routed.Replicas, 1))
	return server
}
