// Package vllmspec reads from a VLLMService what vLLM needs to start, for the planner and for admission.
package vllmspec

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
)

// ExtraArgs returns them as the user wrote them.
func ExtraArgs(s *v1alpha1.VLLMServiceSpec) commandline.Command {
	return commandline.Command{Words: s.ExtraArgs}
}

// Server returns what vLLM reads of a container.
func Server(c corev1.Container) *engine.Server {
	return engine.VLLM.Read(&workloadv1alpha1.PodTemplateSpec{Spec: corev1.PodSpec{Containers: []corev1.Container{c}}}, 0, engine.RoleContext{})
}

// GetsCachedTokens reports whether Gangway can add engine.VLLMCachedTokens: vLLM starts with it, and the user has not decided.
func GetsCachedTokens(s *v1alpha1.VLLMServiceSpec) bool {
	written := Server(corev1.Container{Command: s.Command, Args: s.ExtraArgs})
	return engine.TakesVLLMCachedTokens(s.Image, s.Command) && !written.HasSetting(engine.VLLMCachedTokens) && !written.HasConfigFile()
}

// TakesPositionalModel reports whether the model can be the first argument. "vllm serve" has deprecated --model, but the
// api_server module, the entrypoint of other images, ignores a first argument and serves its default model.
func TakesPositionalModel(s *v1alpha1.VLLMServiceSpec) bool {
	return engine.RunsVLLMServe(s.Image, s.Command) && !ExtraArgs(s).Has(engine.VLLM.ModelFlag...) && !commandline.IsFlag(s.ModelPath)
}
