package engine

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
)

func TestOnlyAnOfflineModelIsTakenToBeInTheImage(t *testing.T) {
	fromSecret := &corev1.EnvVarSource{SecretKeyRef: &corev1.SecretKeySelector{Key: "offline"}}
	for _, c := range []struct {
		variable  corev1.EnvVar
		downloads bool
	}{
		{corev1.EnvVar{Name: OfflineVariable, Value: "1"}, false},
		{corev1.EnvVar{Name: OfflineVariable, Value: "True"}, false},
		{corev1.EnvVar{Name: OfflineVariable, ValueFrom: fromSecret}, false},
		{corev1.EnvVar{Name: "TRANSFORMERS_OFFLINE", Value: "yes"}, false},
		{corev1.EnvVar{Name: OfflineVariable, Value: "0"}, true},
		{corev1.EnvVar{Name: OfflineVariable, Value: "false"}, true},
		{corev1.EnvVar{Name: OfflineVariable, Value: "2"}, true},
		{corev1.EnvVar{Name: OfflineVariable}, true},
	} {
		pod, container := &corev1.PodSpec{}, &corev1.Container{Env: []corev1.EnvVar{c.variable}}
		Directories{Engine: VLLM, Pod: pod, Container: container, Model: "Qwen/Qwen3-8B", KeepsDownloads: true}.Add()
		if got := hasVolume(pod, VLLM.CacheVolume()); got != c.downloads {
			t.Errorf("with %v, a volume for downloads is added: %t, want %t", c.variable, got, c.downloads)
		}
	}
}

func TestAVariableThatHidesDevicesDoesNotReachThem(t *testing.T) {
	for variable, want := range map[corev1.EnvVar]bool{
		{Name: "NVIDIA_VISIBLE_DEVICES", Value: "all"}:  true,
		{Name: "NVIDIA_VISIBLE_DEVICES", Value: "0"}:    true,
		{Name: "NVIDIA_VISIBLE_DEVICES", Value: "void"}: false,
		{Name: "NVIDIA_VISIBLE_DEVICES", Value: "none"}: false,
		{Name: "RAY_ADDRESS", Value: "head:6379"}:       true,
		{Name: "RAY_ADDRESS"}:                           false,
	} {
		pod := &corev1.PodSpec{Containers: []corev1.Container{{Image: "vllm/vllm-openai:v0.36.0", Env: []corev1.EnvVar{variable}}}}
		if got := Read(pod).ReachesOtherDevices(); got != want {
			t.Errorf("with %s=%s, the server reaches other devices: %t, want %t", variable.Name, variable.Value, got, want)
		}
	}
}
