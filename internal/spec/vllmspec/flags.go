package vllmspec

import (
	"iter"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
)

// Flag is an occurrence of a flag in extraArgs.
type Flag struct {
	Index int
	// Name has hyphens in place of underscores; vLLM accepts both.
	Name string
	// Value follows "=", or is the next argument. It has no meaning for a flag that takes none.
	Value string
	// Args are the one or two arguments as the user wrote them.
	Args []string
}

// Flags yields the flags of extraArgs in order.
func Flags(s *v1alpha1.VLLMServiceSpec) iter.Seq[Flag] {
	return func(yield func(Flag) bool) {
		for i, arg := range s.ExtraArgs {
			if !strings.HasPrefix(arg, "-") {
				continue
			}
			name, value, inline := strings.Cut(arg, "=")
			flag := Flag{Index: i, Name: name, Value: value, Args: s.ExtraArgs[i : i+1]}
			if strings.HasPrefix(name, "--") {
				flag.Name = strings.ReplaceAll(name, "_", "-")
			}
			if !inline && i+1 < len(s.ExtraArgs) {
				flag.Value, flag.Args = s.ExtraArgs[i+1], s.ExtraArgs[i:i+2]
			}
			if !yield(flag) {
				return
			}
		}
	}
}

// LastFlag returns the last flag whose name matches, which is the one that vLLM uses.
func LastFlag(s *v1alpha1.VLLMServiceSpec, matches func(name string) bool) (last Flag, found bool) {
	for flag := range Flags(s) {
		if matches(flag.Name) {
			last, found = flag, true
		}
	}
	return last, found
}

// extraArg returns the last value of a flag with one of the names.
func extraArg(s *v1alpha1.VLLMServiceSpec, names ...string) (value string, found bool) {
	flag, found := LastFlag(s, func(name string) bool { return slices.Contains(names, name) })
	return flag.Value, found
}
