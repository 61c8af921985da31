package engine

import (
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine/commandline"
)

// Flags of vLLM and SGLang.
const (
	ServedNameFlag     = "--served-model-name"
	EnableAdaptersFlag = "--enable-lora"
)

// Names are those by which clients can ask a server for a model.
type Names struct {
	// Base are those of the model itself, and Adapters those of its LoRA adapters.
	Base, Adapters []string
	// IsComplete says that the server is known to refuse all others.
	IsComplete bool
	// LoadsAdapters says that it would, if it could not load more adapters while it runs.
	LoadsAdapters bool
}

// Refuses reports whether the server is known to refuse a name.
func (n Names) Refuses(name string) bool { return n.IsComplete && !n.Lists(name) }

// Lacks is Refuses for a server beside other revisions of its model. One that loads adapters can have any name, but not that
// which another revision gives the model itself.
func (n Names) Lacks(name string, revisions ...Names) bool {
	isOfModel := func(other Names) bool { return slices.Contains(other.Base, name) }
	return n.Refuses(name) || n.LoadsAdapters && !n.Lists(name) && slices.ContainsFunc(revisions, isOfModel)
}

// Lists reports whether the flags of the server have a name.
func (n Names) Lists(name string) bool {
	return slices.Contains(n.Base, name) || slices.Contains(n.Adapters, name)
}

// Equal reports whether the same is known of two servers.
func (n Names) Equal(other Names) bool {
	return n.IsComplete == other.IsComplete && n.LoadsAdapters == other.LoadsAdapters &&
		slices.Equal(n.Base, other.Base) && slices.Equal(n.Adapters, other.Adapters)
}

// NamesAt returns the names for requests to a port of the Pod. None is known behind a sidecar, which may change them.
func (s *Server) NamesAt(port int32) Names {
	if s.IsPortOfSidecar(port) {
		return Names{}
	}
	return s.Names()
}

// Names returns those of the engine itself.
func (s *Server) Names() Names {
	if s.call.form == hidden || s.call.hasBranches() {
		return Names{}
	}
	adapters, areAll := s.Adapters()
	names := Names{Base: s.baseNames(), Adapters: adapters}
	checksNames := len(names.Base) > 0 && areAll && !s.HasConfigFile() && s.Engine.checksNames != nil && s.Engine.checksNames(s)
	hasUnknownVariables := len(s.Container().EnvFrom) > 0 && s.Arguments().Has(EnableAdaptersFlag)
	names.LoadsAdapters = checksNames && (hasUnknownVariables || slices.ContainsFunc(s.Engine.adapterVariables, s.mayTurnOn))
	names.IsComplete = checksNames && !names.LoadsAdapters
	return names
}

// mayTurnOn is TurnsOn with the variables that the model gives a template.
func (s *Server) mayTurnOn(variable string) bool {
	return isOn(s.Arguments().Variable(variable)) || TurnsOn(s.Container(), variable)
}

// TurnsOn reports whether a container may turn on what a variable of an engine stands for.
func TurnsOn(c *corev1.Container, variable string) bool {
	hasVariable := mentions(c, []string{variable}) || slices.ContainsFunc(c.Env, func(v corev1.EnvVar) bool { return v.Name == variable })
	return hasVariable && isOn(commandline.Text(c).Variable(variable))
}

func isOn(value string) bool {
	value = strings.TrimSpace(value)
	return value != "" && value != "0" && !strings.EqualFold(value, "false")
}

// baseNames returns nil if one of them is unknown. Without the flag, the name of a model is its path.
func (s *Server) baseNames() (names []string) {
	switch flag, isWritten := s.call.last(ServedNameFlag); {
	case isWritten:
		names = s.call.arguments.List(flag)
	case !s.call.isAssumed && !s.HasConfigFile():
		names = []string{s.WrittenModel()}
	}
	if s.IsInScript() {
		if end := slices.IndexFunc(names, isRedirection); end >= 0 {
			names = names[:end]
		}
	}
	if slices.ContainsFunc(names, func(name string) bool { return name == "" || !IsReadable(name) }) {
		return nil
	}
	return names
}

func isRedirection(word string) bool { return strings.ContainsAny(word, "<>") }

// adapterInJSON matches the name of an adapter in the JSON of either engine. The words of a script have lost their quotes.
var adapterInJSON = regexp.MustCompile(`\b(?:lora_)?name[\\"]*\s*:\s*[\\"]*([^\s\\",}]+)`)

// Adapters returns the names of the LoRA adapters that the arguments have, as NAME=PATH or in JSON, and whether it could read all.
func (s *Server) Adapters() (names []string, areAll bool) {
	areAll = true
	for flag := range s.call.arguments.Flags() {
		if s.Engine == nil || !standsFor(flag.Name, s.Engine.adapterFlag) {
			continue
		}
		values := s.call.arguments.List(flag)
		text, before := strings.Join(values, " "), len(names)
		for _, match := range adapterInJSON.FindAllStringSubmatch(text, -1) {
			names = append(names, match[1])
		}
		objects := strings.Count(text, "{")
		areAll = areAll && len(names)-before == objects
		for _, value := range values {
			switch name, _, hasName := strings.Cut(value, "="); {
			case hasName && !strings.Contains(value, "{"):
				names = append(names, name)
			case objects == 0 && !isRedirection(value):
				areAll = false
			}
		}
	}
	readable := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return !IsReadable(name) })
	return readable, areAll && len(readable) == len(names)
}
