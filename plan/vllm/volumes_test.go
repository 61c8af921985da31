package vllm

import (
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
)

func TestReadOnlyPodGetsAHomeUnlessThatHidesItsModel(t *testing.T) {
	for _, tc := range []struct {
		model string
		env   []string
		want  bool
	}{
		{"/models/qwen", []string{"HF_HUB_OFFLINE"}, true},
		{"Qwen/Qwen3", []string{"HF_HUB_OFFLINE", "HF_HOME"}, true},
		{"Qwen/Qwen3", []string{"XDG_CACHE_HOME"}, true},
		{"Qwen/Qwen3", []string{"HF_HUB_OFFLINE"}, false},
	} {
		s := &v1alpha1.VLLMServiceSpec{
			Image: "vllm/vllm-openai", ModelPath: tc.model, SecurityContext: &corev1.SecurityContext{ReadOnlyRootFilesystem: new(true)},
		}
		for _, name := range tc.env {
			s.Env = append(s.Env, corev1.EnvVar{Name: name, Value: "1"})
		}
		addVolumes(s)
		hasHome := slices.ContainsFunc(s.Env, func(v corev1.EnvVar) bool { return v.Name == "HOME" })
		mountsCache := slices.ContainsFunc(s.VolumeMounts, func(m corev1.VolumeMount) bool { return m.MountPath == "/var/cache/vllm" })
		if hasHome != tc.want || mountsCache != tc.want {
			t.Errorf("%+v: got %v and %v", tc, s.Env, s.VolumeMounts)
		}
	}
}
