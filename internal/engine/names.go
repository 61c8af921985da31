package engine

import (
	"regexp"
	"slices"
	"strings"
)

// These flags have the same names in vLLM and SGLang.
const (
	ServedNameFlag     = "--served-model-name"
	EnableAdaptersFlag = "--enable-lora"
)

// Names describes the model names that clients can request from a server.
type Names struct {
	// Base lists the names of the base model, and Adapters lists the names of its LoRA adapters, as far as the flags
	// show them.
	Base, Adapters []string
	Others         OtherNames
}

// OtherNames describes whether a server may accept model names that its flags do not list. The higher the value, the
// more certain it is that the server rejects them.
type OtherNames int

const (
	// OthersAccepted means that any name is assumed to work, because the engine ignores the model name in requests or
	// the program is unknown.
	OthersAccepted OtherNames = iota
	// OthersHidden means that a wrapper, a config file or a sidecar could give the server any additional name.
	OthersHidden
	// OthersLoaded means that the server can load additional LoRA adapters at runtime.
	OthersLoaded
	// OthersUnlikely means that only a variable from envFrom could let the server load additional adapters. That is
	// unlikely, because envFrom usually holds only credentials.
	OthersUnlikely
	// OthersRefused means that the server rejects every name that its flags do not list.
	OthersRefused
)

// Lists reports whether the server's flags list name, as either a base model or an adapter.
func (n Names) Lists(name string) bool {
	return slices.Contains(n.Base, name) || slices.Contains(n.Adapters, name)
}

// Refuses reports whether the server is known to reject requests for a model name.
func (n Names) Refuses(name string) bool { return n.Others == OthersRefused && !n.Lists(name) }

// MayLack reports whether the server might not serve a model name. That is true in two cases:
//
//   - The server is known to reject the name.
//   - The server checks names and does not list this name, but one of the given revisions does. That is reason enough
//     to prefer the other revision.
//
// If the server's own base name is unknown, it is assumed to have the same base name as the other revisions.
func (n Names) MayLack(name string, revisions ...Names) bool {
	comesFirst := func(other Names) bool {
		return slices.Contains(other.Adapters, name) || len(n.Base) > 0 && slices.Contains(other.Base, name)
	}
	return n.Refuses(name) || n.Others != OthersAccepted && !n.Lists(name) && slices.ContainsFunc(revisions, comesFirst)
}

// Lacks is a stricter form of MayLack. Its result is certain enough to be reported as an error. A server that loads
// adapters at runtime could have any adapter, but is unlikely to have an adapter that is named like another revision's
// base model.
func (n Names) Lacks(name string, revisions ...Names) bool {
	isOfModel := slices.ContainsFunc(revisions, func(other Names) bool { return slices.Contains(other.Base, name) })
	return n.MayLack(name, revisions...) && (n.Others > OthersLoaded || n.Others == OthersLoaded && isOfModel)
}

// NamesAt returns the model names that requests to one of the Pod's ports can use. A sidecar on that port may accept
// additional names.
func (s *Server) NamesAt(port int32) Names {
	names := s.Names()
	if s.IsPortOfSidecar(port) {
		names.Others = min(names.Others, OthersHidden)
	}
	return names
}

// Names returns the model names that the engine itself serves, ignoring sidecars. A wrapper's arguments count, because
// a wrapper usually passes them on to the engine.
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

// baseNames returns the names under which the base model is served, or nil if any of them is unknown. Without
// --served-model-name, the name is the model's path or ID.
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

// adapterInJSON matches the name of a LoRA adapter in the JSON arguments of vLLM or SGLang. Quotes are optional,
// because parsing a script removes them.
var adapterInJSON = regexp.MustCompile(`\b(?:lora_)?name[\\"]*\s*:\s*[\\"]*([^\s\\",}]+)`)

// Adapters returns the names of the LoRA adapters that the arguments specify, as NAME=PATH or in JSON. areAll is false
// if some names could not be read.
func (s *Server) Adapters() (names []string, areAll bool) {
	areAll = true
	for flag := range s.call.arguments.Flags() {
		if s.Engine == nil || !matchesFlag(flag.Name, s.Engine.adapterFlag) {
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
