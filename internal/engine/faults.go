package engine

import (
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/engine/commandline"
)

// This file has what admission needs to tell whether a command can start.

// IsCertain reports whether the Arguments reach the engine as they are: through no script, and no entrypoint of an unknown image.
func (s *Server) IsCertain() bool { return s.IsDirect() && !s.call.isAssumed }

// LacksModel reports whether it is certain that nothing names a model.
func (s *Server) LacksModel() bool {
	return s.ShowsAllFlags() && s.WrittenModel() == ""
}

// LacksSubcommand reports whether the container calls the engine's program without the word that starts a server.
func (s *Server) LacksSubcommand() bool {
	words := slices.Concat(s.Container().Command, s.Container().Args)
	isBare := len(words) == 1 || len(words) > 1 && commandline.IsFlag(words[1])
	return isBare && s.call.form == hidden && slices.ContainsFunc(engines, func(e *Engine) bool {
		return e.subcommand != "" && (words[0] == e.Name || strings.HasSuffix(words[0], "/bin/"+e.Name))
	})
}

// Written returns the Arguments of a direct call before the kubelet replaces their variables, and otherwise none.
func (s *Server) Written() commandline.Command {
	if !s.IsDirect() {
		return commandline.Command{}
	}
	words := slices.Concat(s.Command(), s.Container().Args)
	return commandline.Command{Words: words[len(words)-len(s.call.arguments.Words):]}
}

// NumberFlags returns the flags among the Arguments that take nothing but a whole number.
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

// JoinFlag returns the flag with the address at which the Pods of a role replica meet.
func (s *Server) JoinFlag() (_ commandline.Flag, found bool) { return s.Last(s.Engine.joinFlag...) }

// IsNoValue reports whether one of the Arguments cannot be a value of the flag before it.
func (s *Server) IsNoValue(index int) bool {
	words := s.call.arguments.Words[:index]
	for i, word := range slices.Backward(words) {
		if commandline.IsFlag(word) {
			return !vllmTakesValue(word) || i < index-1 && !vllmNameList.MatchString(word)
		}
	}
	return true
}
