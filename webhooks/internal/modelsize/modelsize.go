// Package modelsize reads from the spec of a model how many sequences its servers and replicas will run at once.
package modelsize

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// Sizes are those that the flags of a model state.
type Sizes struct {
	// ByRole has the size of a server of each role whose flags state one. The only role of a VLLMService has no name.
	ByRole map[string]demand.Size
	// routed is the role that gets the requests, and servers is how many of them a replica of the model has.
	routed  string
	servers int
}

// Of returns those of a ModelServing or VLLMService. Anything else, also nil, has none.
func Of(model metav1.Object) Sizes {
	s := Sizes{ByRole: map[string]demand.Size{}, servers: 1}
	switch m := model.(type) {
	case *aiinfrav1alpha1.VLLMService:
		s.add("", engine.Read(&vllm.Deployment(m).Spec.Template.Spec).Size())
	case *workloadv1alpha1.ModelServing:
		s.routed = engine.RequestRole(m)
		for i := range m.Spec.Template.Roles {
			role := &m.Spec.Template.Roles[i]
			s.add(role.Name, engine.Read(&role.EntryTemplate.Spec).Size())
			if role.Name == s.routed {
				s.servers = int(ptr.Deref(role.Replicas, 1))
			}
		}
	}
	return s
}

func (s Sizes) add(role string, size demand.Size) {
	if size.IsKnown() {
		s.ByRole[role] = size
	}
}

// Server returns the size of the servers that get the requests.
func (s Sizes) Server() demand.Size { return s.ByRole[s.routed] }

// Replica returns the size of a replica of a role, or for "" of the model. requestsPerServer is that of its queue, or 0.
func (s Sizes) Replica(role string, requestsPerServer int) demand.Size {
	if role != "" && role != s.routed {
		return s.ByRole[role]
	}
	size := engine.SizeInQueue(s.Server(), requestsPerServer)
	if role == "" {
		size.Slots *= s.servers
	}
	return size
}
