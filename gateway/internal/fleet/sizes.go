package fleet

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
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

// statedPorts returns what the flags of a role's Pods say of each port that takes requests, and of how many role replicas these are.
// A canary that does not start must not change it, so Pods that are not Ready count only if none is.
func (m *model) statedPorts(role string) (ports []demand.Size, replicas int) {
	var ready, others []*corev1.Pod
	for _, pod := range m.pods {
		switch {
		case role != "" && pod.Labels[names.LabelRole] != role:
		case isReady(pod):
			ready = append(ready, pod)
		default:
			others = append(others, pod)
		}
	}
	if len(ready) == 0 {
		ready = others
	}
	byTemplate := map[modelbackends.Template]int{}
	for _, pod := range ready {
		template := modelbackends.TemplateOf(pod)
		if byTemplate[template] == 0 {
			byTemplate[template] = engine.Read(&pod.Spec).ReplicaPorts()
		}
		ports = append(ports, slices.Repeat([]demand.Size{engine.SizeOf(&pod.Spec)}, byTemplate[template])...)
	}
	return ports, len(ready)
}

// statedSize returns the mean of the statedPorts.
func (m *model) statedSize(role string) demand.Size {
	ports, _ := m.statedPorts(role)
	return demand.MeanSize(ports)
}

// ofReplica returns the size of a role replica whose ports have a size. During a rollout to another layout, it is the mean.
func (m *model) ofReplica(role string, port demand.Size) demand.Size {
	if ports, replicas := m.statedPorts(role); replicas > 0 {
		port.Slots = port.Slots * len(ports) / replicas
	} else if m.serving != nil {
		described := engine.ModelOf(engineplugin.Expand(m.serving))
		at := slices.IndexFunc(described.Roles, func(r workloadv1alpha1.Role) bool { return r.Name == role })
		port.Slots *= described.Entry(&described.Roles[at]).ReplicaPorts()
	}
	return port
}

// replicaSizes returns demand.Total.ReplicaSizes.
func (m *model) replicaSizes(reported [demand.Roles]demand.Size) map[string]demand.Size {
	server := m.serverSize(reported)
	if m.serving == nil {
		return map[string]demand.Size{"": m.ofReplica("", server)}
	}
	sizes, routed := map[string]demand.Size{}, m.routedRole()
	for i := range m.serving.Spec.Template.Roles {
		role := &m.serving.Spec.Template.Roles[i]
		switch role.Name {
		case routed:
			sizes[role.Name] = m.ofReplica(role.Name, server)
			sizes[""] = groupSize(sizes[role.Name], role)
		case prefilldecode.Of(m.serving).PrefillRole:
			sizes[role.Name] = m.ofReplica(role.Name, demand.BetterSize(m.statedSize(role.Name), reported[demand.Prefill]))
		default: // No data plane talks to its servers.
			sizes[role.Name] = m.ofReplica(role.Name, demand.BetterSize(m.statedSize(role.Name), demand.Guess))
		}
	}
	return sizes
}

// groupSize returns the size of a ServingGroup, from that of one replica of its routed role.
func groupSize(replica demand.Size, routed *workloadv1alpha1.Role) demand.Size {
	replica.Slots *= int(ptr.Deref(routed.Replicas, 1))
	return replica
}
