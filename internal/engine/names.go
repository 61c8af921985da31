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
	// Base are the names of the model itself, and Adapters the names of its LoRA adapters, as far as the flags show them.
	Base, Adapters []string
	Others         OtherNames
}

// OtherNames is what is known of the names that the flags of a server do not list. A higher value leaves less open.
type OtherNames int

const (
	// OthersAccepted is for an engine that ignores the name in a request, and for an unknown program.
	OthersAccepted OtherNames = iota
	// OthersHidden says that a wrapper, a file or a sidecar can give the server any further name.
	OthersHidden
	// OthersLoaded says that the server loads further adapters while it runs.
	OthersLoaded
	// OthersUnlikely says that only envFrom could let it load adapters. envFrom usually holds only credentials.
	OthersUnlikely
	// OthersRefused says that the server has no further name.
	OthersRefused
)

// Lists reports whether the flags of the server have a name.
func (n Names) Lists(name string) bool {
	return slices.Contains(n.Base, name) || slices.Contains(n.Adapters, name)
}

// Refuses reports whether the server is known to refuse a name.
func (n Names) Refuses(name string) bool { return n.Others == OthersRefused && !n.Lists(name) }

// MayLack reports whether the server refuses a name, or only may have a name that another revision of its model lists. That
// is reason enough to prefer the other revision. A server whose own name is hidden probably has the name of the others.
func (n Names) MayLack(name string, revisions ...Names) bool {
	comesFirst := func(other Names) bool {
		return slices.Contains(other.Adapters, name) || len(n.Base) > 0 && slices.Contains(other.Base, name)
	}
	return n.Refuses(name) || n.Others != OthersAccepted && !n.Lists(name) && slices.ContainsFunc(revisions, comesFirst)
}

// Lacks is MayLack with enough certainty to report a fault. A server that loads adapters can have any adapter, but hardly the
// name that another revision gives the model itself.
func (n Names) Lacks(name string, revisions ...Names) bool {
	isOfModel := slices.ContainsFunc(revisions, func(other Names) bool { return slices.Contains(other.Base, name) })
	return n.MayLack(name, revisions...) && (n.Others > OthersLoaded || n.Others == OthersLoaded && isOfModel)
}

// NamesAt returns the names for requests to a port of the Pod. A sidecar on that port may accept further names.
func (s *Server) NamesAt(port int32) Names {
	names := s.Names()
	if s.IsPortOfSidecar(port) {
		names.Others = min(names.Others, OthersHidden)
	}
	return names
}

// Names returns the names of the engine itself. The arguments of a wrapper count, because it usually passes them on.
func (s *Server) Names() (names Names) {
	showsAll := false
	if s.Engine != nil && !s.call.hasBranches() {
		names.Base = s.baseNames()
		names.Adapters, showsAll = s.Adapters()
	}
	switch {
	case s.Engine == nil || s.Engine.checksNames == nil:
		names.Others = OthersAccepted
	case !showsAll, len(names.Base) == 0, s.call.form == hidden, s.HasConfigFile(), !s.Engine.checksNames(s):
		names.Others = OthersHidden
	case slices.ContainsFunc(s.Engine.adapterVariables, s.mayTurnOn):
		names.Others = OthersLoaded
	case len(s.Container().EnvFrom) > 0 && s.Arguments().Has(EnableAdaptersFlag):
		names.Others = OthersUnlikely
	default:
		names.Others = OthersRefused
	}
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
	case s.call.form != hidden && !s.call.isAssumed && !s.HasConfigFile():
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
