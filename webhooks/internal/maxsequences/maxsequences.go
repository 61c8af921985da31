// Package maxsequences reads from a model's spec how many sequences its servers and replicas can run at once. Admission
// compares these numbers with the model's request queue and autoscalers.
package maxsequences

import (
	"maps"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// Sizes holds the number of concurrent sequences that a model's servers can run, according to their engine flags.
type Sizes struct {
	// ByRole maps each role to the capacity of one of its servers, if the role's flags specify it. A VLLMService has a
	// single role with the name "".
	ByRole map[string]demand.Size
	// Ports maps each role whose data-parallel ranks listen on several ports to the number of servers in one role
	// replica.
	Ports map[string]int
	// routed is the role that receives the requests, and replicas is the number of its replicas in one replica of the
	// model.
	routed   string
	replicas int
}

// Of returns the Sizes of a ModelServing or VLLMService. For any other value, including nil, the result is empty.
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

// Equal reports whether two versions of a model have the same capacity per server, per role replica and per replica of
// the model.
func (s Sizes) Equal(other Sizes) bool {
	return maps.Equal(s.ByRole, other.ByRole) && maps.Equal(s.Ports, other.Ports) &&
		s.Server() == other.Server() && s.Replica("", 0) == other.Replica("", 0)
}

// Server returns the capacity of one server in the role that receives the requests.
func (s Sizes) Server() demand.Size { return s.ByRole[s.routed] }

// Replica returns the capacity of one replica of a role, or of the whole model if role is "". requestsPerServer is the
// setting of the model's request queue, or 0 if it is not set.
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
