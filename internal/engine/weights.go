package engine

import (
	"slices"

	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
)

// Weights identifies the model that the server loads, or returns "" if that is unknown. It is the path or the ID of the model, with
// the value of --revision. The folder of spec.weights has their commit in its path.
func (s *Server) Weights() string {
	model := s.WrittenModel()
	if model == "" || !IsReadable(model) || s.call.hasBranches {
		// A wrapper or a file names the model, and spec.weights are there to be used.
		model = s.call.arguments.Variable(weightsmount.EnvModelPath)
	}
	if revision, isSet := s.call.arguments.Value("--revision"); isSet && model != "" {
		model += "@" + revision
	}
	if !IsReadable(model) {
		return ""
	}
	return model
}

// WrittenModel returns the model of the command line, or "" if that has none.
func (s *Server) WrittenModel() string {
	if i := s.PositionalModel(); i >= 0 {
		return s.call.arguments.Words[i]
	}
	if s.call.form == hidden && s.ModelPath != "" && slices.Contains(s.call.arguments.Words, s.ModelPath) {
		return s.ModelPath
	}
	if s.Engine == nil {
		// For an unknown program, a short flag can mean anything, as python's -m does.
		model, _ := s.call.arguments.Value(slices.DeleteFunc(ModelFlags(), isShortFlag)...)
		return model
	}
	model, _ := s.Value(s.Engine.ModelFlag...)
	return model
}

func isShortFlag(name string) bool { return !commandline.IsFlag(name[1:]) }

// PositionalModel returns the index of the model among the Arguments, or -1 if it is not one of its own.
func (s *Server) PositionalModel() int {
	if s.call.isModule || s.call.form == hidden || s.Engine.subcommand == "" {
		return -1
	}
	words, isLate := s.call.arguments.Words, s.Engine.isLateModel
	for i, word := range words {
		if !commandline.IsFlag(word) && (i == 0 || isLate != nil && isLate(words[:i], word)) {
			return i
		}
	}
	return -1
}
