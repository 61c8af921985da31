package vllmspec

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
)

// ServerForNames returns a Server that has the model names that a VLLMService's next Pod would serve. Generated flags
// that do not affect the names are omitted.
func ServerForNames(s *aiinfrav1alpha1.VLLMServiceSpec) *engine.Server {
	return engine.Read(&corev1.PodSpec{Containers: []corev1.Container{{
		Name: engine.VLLM.Name, Image: s.Image, Command: s.Command, Env: s.Env, EnvFrom: s.EnvFrom,
		Args: slices.Concat([]string{"--model", s.ModelPath, engine.ServedNameFlag, s.ModelName}, s.ExtraArgs),
	}}})
}
