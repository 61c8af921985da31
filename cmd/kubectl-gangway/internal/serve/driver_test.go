package serve

import "testing"

func TestDriversOfGeForceGPUs(t *testing.T) {
	const skip, older, geForce = "--env=NVIDIA_DISABLE_REQUIRE=1", "--image=vllm/vllm-openai:v0.32.0-cu129", "NVIDIA-GeForce-RTX-4090"
	for _, tt := range []struct{ product, driver, flags, has, lacks string }{
		{geForce, "595", "", "apiVersion", "driver"},
		{geForce, "580", "", "only with driver 595 or later", notStarting},
		{"NVIDIA-TITAN-RTX", "590", "", skip, notStarting},
		{geForce, "580", skip, "apiVersion", "driver"},
		{geForce, "575", "", "preferably to 595", skip},
		{geForce, "550", "", older + " " + skip, "COMPATIBILITY"},
		{geForce, "550", older, "only with driver 575 or later", notStarting},
		{geForce, "570", "--env=VLLM_ENABLE_CUDA_COMPATIBILITY=1", notStarting, "also works"},
		{"NVIDIA-L40S", "580", "", "apiVersion", "driver"},
		{"NVIDIA-L40S", "550", "", older, "GeForce"},
	} {
		t.Run(tt.product+"/"+tt.driver, func(t *testing.T) {
			w := newWorld(t)
			w.addNode("gpu", "nvidia.com/gpu", 1, "nvidia.com/gpu.memory=24564,nvidia.com/gpu.product="+tt.product+",nvidia.com/cuda.driver-version.major="+tt.driver)
			w.onOwnNodes(quickStart + tt.flags).succeeds(tt.has).lacks(tt.lacks)
		})
	}
}
