// Package maxsequences reads from the spec of a model how many sequences its servers and replicas will run at once.
package maxsequences

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// Sizes are those that the flags of a model state.
type Sizes struct {
	// ByRole has the size of a server of each role whose flags state one. The only role of a VLLMService has no name.
	ByRole map[string]demand.Size
	// Ports has the number of such servers in a replica of each role whose data-parallel ranks have several ports.
	Ports map[string]int
	// routed is the role that gets the requests, and replicas is how many of them a replica of the model has.
	routed   string
	replicas int
}

// Of returns those of a ModelServing or VLLMService. Anything else, also nil, has none.
func Of(model metav1.Object) Sizes {
	s := Sizes{ByRole: map[string]demand.Size{}, Ports: map[string]int{}, replicas: 1}
	switch m := model.(type) {
	case *aiinfrav1alpha1.VLLMService:
		s.add("", engine.Read(&vllm.Deployment(m).Spec.Template.Spec))
	case *workloadv1alpha1.ModelServing:
		s.routed = engine.RequestRole(m)
		described := engine.ModelOf(engineplugin.Expand(m))
		for i := range described.Roles {
			role := &described.Roles[i]
			s.add(role.Name, described.Entry(role))
			if role.Name == s.routed {
				s.replicas = int(ptr.Deref(role.Replicas, 1))
			}
		}
	}
	return s
}

func (s Sizes) add(role string, server *engine.Server) {
	if ports := server.ReplicaPorts(); ports > 1 {
		s.Ports[role] = ports
	}
	if size := server.Size(); size.IsKnown() {
		s.ByRole[role] = size
	}
}

// Server returns the size of the servers that get the requests.
func (s Sizes) Server() demand.Size { return s.ByRole[s.routed] }

// Replica returns the size of a replica of a role, or for "" of the model. requestsPerServer is that of its queue, or 0.
func (s Sizes) Replica(role string, requestsPerServer int) demand.Size {
	if role != "" && role != s.routed {
		size := s.ByRole[role]
		size.Slots *= max(1, s.Ports[role])
		return size
	}
	size := engine.SizeInQueue(s.Server(), requestsPerServer)
	size.Slots *= max(1, s.Ports[s.routed])
	if role == "" {
		size.Slots *= s.replicas
	}
	return size
}
