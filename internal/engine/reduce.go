package engine

import (
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// Reduce returns a minimal PodSpec that is cheap to cache. Its server has the same Size, Ranks, ReplicaPorts,
// RequestPort and Weights as the original, and rejects the same model names. The result has at least one container.
func Reduce(pod *corev1.PodSpec) corev1.PodSpec {
	s := Read(pod)
	reduced := corev1.PodSpec{InitContainers: onlyPorts(pod.InitContainers)}
	names := s.Names()
	own := corev1.Container{Args: s.reducedArguments(names)}
	if s.Engine == nil {
		// Without a known engine, nothing would identify this container, so it must be the only one.
		for _, c := range onlyPorts(pod.Containers) {
			own.Ports = append(own.Ports, c.Ports...)
		}
		reduced.Containers = []corev1.Container{own}
		return reduced
	}
	if names.Others == OthersLoaded || names.Others == OthersUnlikely {
		own.Env = []corev1.EnvVar{{Name: s.Engine.adapterVariables[0], Value: "1"}}
	}
	if s.Ranks().AreOnWorkers() {
		own.Env = append(own.Env, corev1.EnvVar{Name: podmeta.EnvGroupSize, Value: strconv.Itoa(s.call.groupSize())})
	}
	own.Name, own.Ports = s.Engine.Name, numbersAndNames(s.Container().Ports)
	reduced.Containers = slices.Concat(onlyPorts(pod.Containers[:s.Index]), []corev1.Container{own}, onlyPorts(pod.Containers[s.Index+1:]))
	return reduced
}

func (s *Server) reducedArguments(names Names) (args []string) {
	ranks := s.Ranks()
	if ranks != (Ranks{}) {
		args = s.Engine.reducedRanks(ranks)
	}
	if size := s.Size(); size.IsKnown() {
		if size.Origin == demand.VLLMFlag && s.Engine == VLLM {
			size.Slots = (size.Slots + ranks.PerPort() - 1) / ranks.PerPort() // vLLM's flag applies to each rank.
		}
		args = append(args, string(size.Origin), strconv.Itoa(size.Slots))
	}
	if weights := s.Weights(); weights != "" {
		args = append(args, "--model", weights)
	}
	if port := s.ListenPort(); port > 0 {
		args = append(args, PortFlag, strconv.Itoa(int(port)))
	}
	if s.ListensLocally() {
		args = append(args, HostFlag, "localhost")
	}
	if s.Engine == VLLM {
		if names.Others == OthersHidden {
			args = append(args, "--middleware", "unknown") // This flag represents whatever may hide additional names.
		}
		if len(names.Base) > 0 {
			args = append(append(args, ServedNameFlag), names.Base...)
		}
		if len(names.Adapters) > 0 {
			args = append(args, s.Engine.adapterFlag[0])
		}
		for _, adapter := range names.Adapters {
			args = append(args, adapter+"=")
		}
	}
	return args
}

func onlyPorts(containers []corev1.Container) (kept []corev1.Container) {
	for i := range containers {
		if len(containers[i].Ports) > 0 {
			kept = append(kept, corev1.Container{Ports: numbersAndNames(containers[i].Ports)})
		}
	}
	return kept
}

func numbersAndNames(ports []corev1.ContainerPort) (kept []corev1.ContainerPort) {
	for _, p := range ports {
		kept = append(kept, corev1.ContainerPort{Name: p.Name, ContainerPort: p.ContainerPort})
	}
	return kept
}
