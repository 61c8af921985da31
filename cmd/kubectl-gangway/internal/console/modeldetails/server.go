package modeldetails

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/secretmask"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
)

// Server describes the program that runs in a role's entry Pods, in a role's worker Pods, or in the Pods of a
// VLLMService.
type Server struct {
	// Role is the name of the role. It is empty for a VLLMService.
	Role     string
	IsWorker bool
	// Pods is the number of Pods that run this server in one ServingGroup, or in the VLLMService.
	Pods int
	// Engine is empty if Gangway does not recognize the program. Weights is empty if the command line does not name the
	// weights, or if Model.Weights describes them.
	Engine, Image, Weights string
	// GPUs lists the GPUs that each Pod requests, such as "8 nvidia.com/gpu".
	GPUs []string
	// Arguments contains one entry per flag, with the flag's values. If IsCommand is true, no engine was found in the
	// command, and Arguments contains the whole command.
	Arguments [][]string
	IsCommand bool
}

var engineNames = map[*engine.Engine]string{engine.VLLM: "vLLM", engine.SGLang: "SGLang", engine.LlamaCpp: "llama.cpp"}

func serverOf(s *engine.Server, pods int) Server {
	pod := &s.Template().Spec
	filter := secretmask.Of(pod)
	out := Server{
		Role: s.Role, IsWorker: s.IsWorker, Pods: pods, Image: s.Container().Image, GPUs: gpusOf(pod),
		Arguments: byFlag(filter.Words(argumentsOf(s))), IsCommand: !s.IsDirect() && !s.IsInScript(),
	}
	if s.Engine != nil {
		out.Engine = cmp.Or(engineNames[s.Engine], s.Engine.Name)
	}
	out.Weights = filter.Text(weightsOfServer(s))
	return out
}

// weightsOfServer returns the model that the server's command line names, along with its revision or the volume that
// stores it.
func weightsOfServer(s *engine.Server) string {
	written, identity := s.WrittenModel(), s.Weights()
	switch {
	case written == commandline.Unreadable:
		return ""
	case identity == "" || strings.HasPrefix(identity, written):
		return cmp.Or(identity, written)
	default:
		return written + ", from " + strings.Replace(identity, ":", " ", 1)
	}
}

// argumentsOf returns the server's arguments. It prefers them as written in the Pod spec, because a reference such as
// $(WORKER_INDEX) is more informative than a placeholder for an unknown value.
func argumentsOf(s *engine.Server) []string {
	written, read := slices.Concat(s.Container().Command, s.Container().Args), s.Arguments().Words
	switch {
	case s.IsInScript():
		return read
	case s.IsDirect():
		return written[max(0, len(written)-len(read)):]
	default:
		return written
	}
}

func byFlag(words []string) (flags [][]string) {
	for _, word := range words {
		_, err := strconv.ParseFloat(word, 64)
		isNumber := err == nil
		if len(flags) == 0 || commandline.IsFlag(word) && !isNumber {
			flags = append(flags, nil)
		}
		flags[len(flags)-1] = append(flags[len(flags)-1], word)
	}
	return flags
}

func gpusOf(pod *corev1.PodSpec) (gpus []string) {
	requests := capacity.Requests(&corev1.Pod{Spec: *pod})
	for _, name := range slices.Sorted(maps.Keys(requests)) {
		if capacity.IsGPU(name) {
			gpus = append(gpus, fmt.Sprint(requests[name], " ", name))
		}
	}
	for _, claim := range pod.ResourceClaims {
		gpus = append(gpus, "the devices of claim "+ptr.Deref(cmp.Or(claim.ResourceClaimName, claim.ResourceClaimTemplateName), claim.Name))
	}
	return gpus
}
