// Package vllmspec derives vLLM's startup arguments from a VLLMService, for the planner and the admission webhooks.
package vllmspec

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
)

// ExtraArgs returns spec.extraArgs as a command line, exactly as the user wrote them.
func ExtraArgs(s *v1alpha1.VLLMServiceSpec) commandline.Command {
	return commandline.Command{Words: s.ExtraArgs}
}

// Server interprets a container's command line and environment as vLLM would.
func Server(c corev1.Container) *engine.Server {
	return engine.VLLM.Read(&workloadv1alpha1.PodTemplateSpec{Spec: corev1.PodSpec{Containers: []corev1.Container{c}}}, 0, engine.RoleContext{})
}

// GetsCachedTokens reports whether Gangway can add the flag engine.VLLMCachedTokens. The image and the command must be
// known to accept the flag, and the user must not have set the flag or passed a config file.
func GetsCachedTokens(s *v1alpha1.VLLMServiceSpec) bool {
	written := Server(corev1.Container{Command: s.Command, Args: s.ExtraArgs})
	return engine.TakesVLLMCachedTokens(s.Image, s.Command) && !written.HasSetting(engine.VLLMCachedTokens) && !written.HasConfigFile()
}

// TakesPositionalModel reports whether the model can be passed as the first positional argument. "vllm serve" has
// deprecated --model, but the api_server module, which is the entrypoint of other images, ignores a positional argument
// and serves its default model.
func TakesPositionalModel(s *v1alpha1.VLLMServiceSpec) bool {
	return engine.RunsVLLMServe(s.Image, s.Command) && !ExtraArgs(s).Has(engine.VLLM.ModelFlag...) && !commandline.IsFlag(s.ModelPath)
}
