package engine

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// Size returns how many sequences the server runs at once. The control plane derives the defaults for queues and
// autoscalers from this number, and admission warns about settings that conflict with it.
//
// The flags that set the size are unambiguous, so they count in any container and behind any wrapper. The size is zero
// if the Pod does not set it, or sets different values, as the branches of a script can. The proxy Pods then ask the
// engine.
func (s *Server) Size() demand.Size {
	containers := slices.Clone(s.template.Spec.Containers)
	if len(containers) > 0 {
		containers[s.Index] = s.containerWithEnv()
	}
	return SizeOf(&corev1.PodSpec{Containers: containers})
}

// SizeOf returns how many sequences a Pod's server runs at once. It is much cheaper than Read, so it suits loops over
// Pods that need only the size.
func SizeOf(pod *corev1.PodSpec) demand.Size {
	var stated []demand.Size
	for i := range pod.Containers {
		for _, command := range commandline.All(&pod.Containers[i]) {
			if size := statedSize(command); size.Origin != "" {
				stated = append(stated, size)
			}
		}
	}
	stated = slices.Compact(stated)
	if len(stated) != 1 || stated[0].Slots == 0 {
		return demand.Size{}
	}
	stated[0].Slots = min(stated[0].Slots, demand.MaxSlots)
	return stated[0]
}

func statedSize(c commandline.Command) demand.Size {
	for _, e := range engines {
		if size := e.size(c); size.Origin != "" {
			return size
		}
	}
	return demand.Size{}
}

// SizeInQueue returns a server's effective concurrency limit behind the Gateway's queue, which is the lower of the
// server's own size and the queue's requestsPerServer. A requestsPerServer of 0 means that the queue does not set a
// limit.
func SizeInQueue(server demand.Size, requestsPerServer int) demand.Size {
	if requestsPerServer > 0 && (!server.IsKnown() || requestsPerServer < server.Slots) {
		return demand.Size{Slots: requestsPerServer, Origin: demand.QueueLimit}
	}
	return server
}
