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

// ServerSize returns how many sequences one server behind a policy's target runs at once. target is
// KIND/NAMESPACE/NAME. The size is zero until an engine flag or a proxy Pod's report provides it.
func (v *View) ServerSize(ctx context.Context, target string) (demand.Size, error) {
	x := v.index.Load()
	if x == nil || x.queued[target] == "" {
		return demand.Size{}, nil
	}
	key := x.queued[target]
	planes, err := v.Of(ctx, x.models[key].gateways...)
	return x.models[key].serverSize(demand.Sum(reports(planes), key).Sizes), err
}

// routedRole returns the name of the role that receives the model's requests. It returns "" for a VLLMService, whose
// Pods have no role.
func (m *model) routedRole() string {
	if m.serving == nil {
		return ""
	}
	return engine.RequestRole(m.serving)
}

// serverSize returns how many sequences one server of the routed role runs at once. reported is the proxy Pods'
// demand.Load.Sizes.
func (m *model) serverSize(reported [demand.Roles]demand.Size) demand.Size {
	size := demand.BetterSize(m.statedSize(m.routedRole()), reported[demand.Main])
	return engine.SizeInQueue(size, m.fixedSlots)
}

// statedPorts returns a size (a number of concurrent sequences) for each of a role's ports that accept requests, as
// stated by the Pod's flags. It also returns the number of role replicas that these ports belong to. Pods that are not
// Ready count only if no Pod is Ready, so that a canary that fails to start does not change the result.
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

// statedSize returns the mean of the per-port sizes that the flags of a role's Pods state.
func (m *model) statedSize(role string) demand.Size {
	ports, _ := m.statedPorts(role)
	return demand.MeanSize(ports)
}

// replicaSize returns how many sequences a role replica runs at once, given the size of one of its ports. During a
// rollout that changes the number of ports per replica, it returns the mean.
func (m *model) replicaSize(role string, port demand.Size) demand.Size {
	if ports, replicas := m.statedPorts(role); replicas > 0 {
		port.Slots = port.Slots * len(ports) / replicas
	} else if m.serving != nil {
		described := engine.ModelOf(engineplugin.Expand(m.serving))
		at := slices.IndexFunc(described.Roles, func(r workloadv1alpha1.Role) bool { return r.Name == role })
		port.Slots *= described.Entry(&described.Roles[at]).ReplicaPorts()
	}
	return port
}

// replicaSizes computes demand.Total.ReplicaSizes, which maps each role to the number of sequences that one of its
// replicas runs at once. The key "" holds that number for a whole replica of the model.
func (m *model) replicaSizes(reported [demand.Roles]demand.Size) map[string]demand.Size {
	server := m.serverSize(reported)
	if m.serving == nil {
		return map[string]demand.Size{"": m.replicaSize("", server)}
	}
	sizes, routed := map[string]demand.Size{}, m.routedRole()
	for i := range m.serving.Spec.Template.Roles {
		role := &m.serving.Spec.Template.Roles[i]
		switch role.Name {
		case routed:
			sizes[role.Name] = m.replicaSize(role.Name, server)
			sizes[""] = groupSize(sizes[role.Name], role)
		case prefilldecode.Of(m.serving).PrefillRole:
			sizes[role.Name] = m.replicaSize(role.Name, demand.BetterSize(m.statedSize(role.Name), reported[demand.Prefill]))
		default: // No proxy Pod connects to this role's servers, so there is no reported size.
			sizes[role.Name] = m.replicaSize(role.Name, demand.BetterSize(m.statedSize(role.Name), demand.Guess))
		}
	}
	return sizes
}

// groupSize returns how many sequences a ServingGroup runs at once, given the size of one replica of its routed role.
func groupSize(replica demand.Size, routed *workloadv1alpha1.Role) demand.Size {
	replica.Slots *= int(ptr.Deref(routed.Replicas, 1))
	return replica
}
