package vllmspec

import (
	"strings"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
)

const (
	// endpointSeconds is the time that a Gateway needs to remove the endpoint of a terminating Pod.
	endpointSeconds = 5
	// longDrainSeconds is for a vLLM version that is not known to wait for its open requests. It also applies without a
	// gatewayRef, so that adding one does not restart Pods.
	longDrainSeconds = 30
)

// DrainSeconds returns how long a terminating Pod sleeps before SIGTERM, which is gatewayRef.drainSeconds or its default.
func DrainSeconds(s *v1alpha1.VLLMServiceSpec) int32 {
	if ref := s.GatewayRef; ref != nil && ref.DrainSeconds != nil {
		return *ref.DrainSeconds
	}
	_, inExtraArgs := ShutdownArgument(s)
	if s.ShutdownTimeoutSeconds != nil || inExtraArgs || engine.VLLMShutdownSupport(s.Image) == engine.Supported {
		return endpointSeconds
	}
	return longDrainSeconds
}

// Argument is an occurrence of --shutdown-timeout in extraArgs.
type Argument struct {
	Index int
	// Value is the flag's value. A reference to a variable is resolved if env sets that variable to a literal.
	Value string
}

// ShutdownArgument returns the last --shutdown-timeout in extraArgs, which is the one that vLLM uses.
func ShutdownArgument(s *v1alpha1.VLLMServiceSpec) (arg Argument, found bool) {
	flag, found := ExtraArgs(s).Last(IsShutdownFlag)
	for _, env := range s.Env {
		if env.ValueFrom == nil && flag.Value == engine.Reference(env.Name) {
			return Argument{flag.Index, env.Value}, found
		}
	}
	return Argument{flag.Index, flag.Value}, found
}

// IsShutdownFlag reports whether name is --shutdown-timeout or an abbreviation of it. vLLM accepts any unambiguous
// prefix of a flag.
func IsShutdownFlag(name string) bool {
	_, isPrefix := strings.CutPrefix(engine.VLLMShutdownFlag, name)
	return isPrefix && strings.HasPrefix(name, "--shu")
}

// Seconds parses the timeout. valid is false unless the value is a non-negative integer.
func (a Argument) Seconds() (seconds int64, valid bool) {
	seconds, valid = commandline.Integer(a.Value)
	return seconds, valid && seconds >= 0
}

// HasVariable reports whether the value contains a $(NAME) reference, which only the kubelet can resolve.
func (a Argument) HasVariable() bool { return strings.Contains(a.Value, "$(") }
