package engine

import (
	"path"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/engine/commandline"
)

// This file provides the checks with which the admission webhooks tell whether an engine's command can start.

// IsCertain reports whether the Arguments reach the engine unchanged, without passing through a script, a wrapper or
// the entrypoint of an unknown image.
func (s *Server) IsCertain() bool {
	if !s.IsDirect() || s.call.isAssumed {
		return false
	}
	words := slices.Concat(s.Command(), s.Container().Args)
	if len(words) > len(waitForEntry) && slices.Equal(words[:len(waitForEntry)], waitForEntry) {
		words = words[len(waitForEntry):]
	}
	return s.Engine.IsProgram(words[0]) || path.Base(words[0]) == "env"
}

// IsProgram reports whether a word names the engine's executable, or a Python interpreter that could run the engine's
// module.
func (e *Engine) IsProgram(word string) bool {
	name := path.Base(word)
	return name == e.Name || strings.TrimRight(name, "0123456789.") == "python"
}

// RepeatsEntrypoint reports whether the container's args begin with a program or the engine's subcommand, even though
// the image's entrypoint already starts the engine. The engine would treat that word as its model.
func (s *Server) RepeatsEntrypoint() bool {
	c, e := s.Container(), s.Engine
	if e == nil || e.isEntrypointOf == nil || !e.isEntrypointOf(c.Image) || len(c.Command) > 0 || len(c.Args) < 2 {
		return false
	}
	return c.Args[0] == e.subcommand || !commandline.IsFlag(c.Args[0]) && (s.IsInScript() || e.argumentsStart(c.Args) > 0)
}

// LacksEntrypoint reports whether the container has no command and uses an official image whose entrypoint is not known
// to start the engine.
func (s *Server) LacksEntrypoint() bool {
	return s.call.isAssumed && s.Engine.isOfficialImage(s.Container().Image)
}

// LacksModel reports whether it is certain that the engine's command line does not specify a model.
func (s *Server) LacksModel() bool {
	return s.ShowsAllFlags() && s.WrittenModel() == ""
}

// LacksSubcommand reports whether the container runs an engine's executable without the subcommand that starts a
// server, such as "vllm" without "serve".
func (s *Server) LacksSubcommand() bool {
	words := slices.Concat(s.Container().Command, s.Container().Args)
	isBare := len(words) == 1 || len(words) > 1 && commandline.IsFlag(words[1])
	return isBare && s.call.form == hidden && slices.ContainsFunc(engines, func(e *Engine) bool {
		return e.subcommand != "" && (words[0] == e.Name || strings.HasSuffix(words[0], "/bin/"+e.Name))
	})
}

// Written returns the engine's arguments as they appear in the container's command and args, before the kubelet expands
// variables. The result is empty unless IsDirect is true.
func (s *Server) Written() commandline.Command {
	if !s.IsDirect() {
		return commandline.Command{}
	}
	words := slices.Concat(s.Command(), s.Container().Args)
	return commandline.Command{Words: words[len(words)-len(s.call.arguments.Words):]}
}

// NumberFlags returns the flags among the Arguments whose value must be an integer.
func (s *Server) NumberFlags() (flags []commandline.Flag) {
	if s.Engine == nil {
		return nil
	}
	for _, names := range slices.Concat([][]string{{PortFlag}, s.Engine.NodesFlag, s.Engine.RankFlag}, s.Engine.numberFlags) {
		if flag, found := s.call.last(names...); found {
			flags = append(flags, flag)
		}
	}
	return flags
}

// JoinFlag returns the flag that sets the address at which the Pods of a multi-node role replica connect to each other.
func (s *Server) JoinFlag() (_ commandline.Flag, found bool) { return s.Last(s.Engine.joinFlag...) }

// IsNoValue reports whether the word at index in the Arguments cannot be a value of a preceding flag.
func (s *Server) IsNoValue(index int) bool {
	words := s.call.arguments.Words[:index]
	for i, word := range slices.Backward(words) {
		if commandline.IsFlag(word) {
			return !vllmTakesValue(word) || i < index-1 && !vllmNameList.MatchString(word)
		}
	}
	return true
}
