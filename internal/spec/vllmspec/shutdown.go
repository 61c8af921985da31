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
	// vLLM accepts any prefix that no other flag has.
	flag, found := ExtraArgs(s).Last(func(name string) bool {
		return strings.HasPrefix(name, "--shu") && strings.HasPrefix(engine.VLLMShutdownFlag, name)
	})
	for _, env := range s.Env {
		if env.ValueFrom == nil && flag.Value == engine.Reference(env.Name) {
			return Argument{flag.Index, env.Value}, found
		}
	}
	return Argument{flag.Index, flag.Value}, found
}

// Seconds parses the value.
func (a Argument) Seconds() (seconds int64, valid bool) {
	seconds, valid = commandline.Integer(a.Value)
	return seconds, valid && seconds >= 0
}

// HasVariable reports whether only the kubelet knows the value.
func (a Argument) HasVariable() bool { return strings.Contains(a.Value, "$(") }
