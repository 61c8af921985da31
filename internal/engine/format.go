package engine

import (
	"slices"

	"github.com/gangway-serving/gangway/internal/weights/download"
)

// WeightsFormat returns the format of the weights that the server needs. It matters for repositories that contain a
// copy in Mistral's format next to the usual Hugging Face copy.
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
	// Mistral's tokenizer works with either format.
	return download.Auto
}
