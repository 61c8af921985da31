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

// Server is what the entry Pods or the workers of a role run, or the Pods of a VLLMService.
type Server struct {
	// Role is empty for a VLLMService.
	Role     string
	IsWorker bool
	// Pods is their number in one ServingGroup, or in the VLLMService.
	Pods int
	// Engine is empty for a program that Gangway does not know, and Weights if the command line does not name them.
	Engine, Image, Weights string
	// GPUs are those of one Pod, such as "8 nvidia.com/gpu".
	GPUs []string
	// Arguments has each flag with its values. With IsCommand, they are the whole command, because no engine was found in it.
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

// weightsOfServer returns the model of the command line with its revision, or with the volume that has it.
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

// argumentsOf prefers the words as they are written, because $(WORKER_INDEX) says more than that its value is unknown.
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
