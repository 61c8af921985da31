package vllmspec

import (
	"strings"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
)

// Argument is an occurrence of --shutdown-timeout in extraArgs.
type Argument struct {
	Index int
	// Value has the variables replaced that env sets to a literal.
	Value string
}

// ShutdownArgument returns the last occurrence, which is the one that vLLM uses. The Pod template depends on it, so it must not
// learn to read more.
func ShutdownArgument(s *v1alpha1.VLLMServiceSpec) (arg Argument, found bool) {
	flag, found := ExtraArgs(s).Last(IsShutdownFlag)
	for _, env := range s.Env {
		if env.ValueFrom == nil && flag.Value == engine.Reference(env.Name) {
			return Argument{flag.Index, env.Value}, found
		}
	}
	return Argument{flag.Index, flag.Value}, found
}

// IsShutdownFlag reports whether a name stands for --shutdown-timeout. vLLM accepts any prefix that no other flag has.
func IsShutdownFlag(name string) bool {
	_, isPrefix := strings.CutPrefix(engine.VLLMShutdownFlag, name)
	return isPrefix && strings.HasPrefix(name, "--shu")
}

// Seconds parses the value.
func (a Argument) Seconds() (seconds int64, valid bool) {
	seconds, valid = commandline.Integer(a.Value)
	return seconds, valid && seconds >= 0
}

// HasVariable reports whether only the kubelet knows the value.
func (a Argument) HasVariable() bool { return strings.Contains(a.Value, "$(") }
