// Package vllmspec reads from a VLLMService what vLLM needs to start, for the planner and for admission.
package vllmspec

import (
	"strings"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
)

// CacheVolume is the name of the volume that vLLM downloads and compiles to.
const CacheVolume = "vllm-cache"

// IsPath returns false for a model ID and for a URL.
func IsPath(model string) bool {
	return strings.HasPrefix(model, "/") || strings.HasPrefix(model, ".") || strings.HasPrefix(model, "~")
}

// ExtraArgs returns them as the user wrote them.
func ExtraArgs(s *v1alpha1.VLLMServiceSpec) commandline.Command {
	return commandline.Command{Words: s.ExtraArgs}
}

// TakesPositionalModel reports whether the model can be the first argument. "vllm serve" has deprecated --model, but the
// api_server module, the entrypoint of other images, ignores a first argument and serves its default model.
func TakesPositionalModel(s *v1alpha1.VLLMServiceSpec) bool {
	return engine.RunsVLLMServe(s.Image, s.Command) && !ExtraArgs(s).Has(engine.VLLM.ModelFlag...) && !commandline.IsFlag(s.ModelPath)
}
