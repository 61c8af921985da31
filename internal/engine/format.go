package engine

import (
	"slices"

	"github.com/gangway-serving/gangway/internal/weights/download"
)

// WeightsFormat returns the copy of the weights that the server wants, if a repository has Mistral's beside the usual one.
func (s *Server) WeightsFormat() download.Format {
	load, _ := s.Value("--load-format")
	config, _ := s.Value("--config-format")
	tokenizer, _ := s.Value("--tokenizer-mode")
	switch {
	case load == "mistral", config == "mistral":
		return download.Mistral
	case s.Engine != VLLM, slices.Contains([]string{load, config, tokenizer}, "hf"):
		return download.HuggingFace
	}
	// Mistral's tokenizer works with either copy.
	return download.Auto
}
