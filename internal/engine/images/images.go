// Package images lists the engine container images that Gangway uses by default or recommends, along with the GPU
// driver and disk space that each image needs on a node.
package images

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// Image describes one tag of an engine image. A numeric field is 0 if its value is unknown.
type Image struct {
	// Name is the image's repository and tag, without a registry.
	Name string
	// Driver is the oldest major version of the NVIDIA driver on which the image starts.
	Driver int
	// GeForceDriver is the oldest driver that fully supports the image's CUDA version. The image's NVIDIA_REQUIRE_CUDA
	// allows older drivers only for a list of GPU brands, which does not include GeForce and TITAN. See
	// SkipCheckVariable.
	GeForceDriver int
	// DiskBytes is the estimated size of the unpacked image on a node's disk.
	DiskBytes int64
}

const (
	vllmVersion = "v0.36.0"
	// gpuImageBytes is an estimate of a GPU image's unpacked size, not a measurement. Users report 22 to 33 GB for
	// earlier vLLM tags, and SGLang's images are no smaller.
	gpuImageBytes = 25e9
)

// These are the engine versions whose flags and parsers are tested. The images for NVIDIA GPUs are built for CUDA 13.
var (
	VLLM       = Image{Name: "vllm/vllm-openai:" + vllmVersion, Driver: 580, GeForceDriver: 595, DiskBytes: gpuImageBytes}
	VLLMForAMD = Image{Name: "vllm/vllm-openai-rocm:" + vllmVersion, DiskBytes: gpuImageBytes}
	VLLMForCPU = Image{Name: "vllm/vllm-openai-cpu:" + vllmVersion}
	SGLang     = Image{Name: "lmsysorg/sglang:v1.0.2", Driver: 580, DiskBytes: gpuImageBytes}
)

// previousSGLang is no longer a default, but models that run it still need nodes with the right driver and disk.
var previousSGLang = Image{Name: "lmsysorg/sglang:v1.0.1", Driver: 580, DiskBytes: gpuImageBytes}

// VLLMForCUDA12 is the last vLLM release that supports older drivers. Its NVIDIA_REQUIRE_CUDA lists driver versions
// from 535 on.
var VLLMForCUDA12 = Image{Name: "vllm/vllm-openai:v0.32.0-cu129", Driver: 535, GeForceDriver: 575, DiskBytes: gpuImageBytes}

// CompatibilityVariable is the environment variable that makes vLLM load the CUDA compatibility libraries in its image.
// They work only on data center GPUs.
const CompatibilityVariable = "VLLM_ENABLE_CUDA_COMPATIBILITY"

// SkipCheckVariable makes the NVIDIA Container Toolkit ignore NVIDIA_REQUIRE_CUDA. The toolkit checks that requirement only in its
// legacy mode, which was the default before version 1.18.
const SkipCheckVariable = "NVIDIA_DISABLE_REQUIRE"

// HasCompatibilityWith reports whether CompatibilityVariable lets the image start on a driver that is otherwise too old.
func (i Image) HasCompatibilityWith(driver int) bool {
	return i == VLLM && (driver == 535 || driver == 570)
}

// Find returns the known Image that a container's image reference names. The reference may point to a mirror, or have a
// digest after its tag. Find returns the zero Image for an unknown reference.
func Find(reference string) Image {
	tagged, _, _ := strings.Cut(reference, "@")
	for _, image := range []Image{VLLM, VLLMForAMD, VLLMForCPU, SGLang, previousSGLang, VLLMForCUDA12} {
		if strings.HasSuffix("/"+tagged, "/"+image.Name) {
			return image
		}
	}
	return Image{}
}

// DiskCapacity returns the bytes of a node's disk that images and files can use together, or 0 if the node does not
// report its ephemeral storage. The result can exceed what Pods may request, because GKE reserves about half of a boot
// disk for the system and the images.
func DiskCapacity(node *corev1.Node) float64 {
	const fillableShare = 0.85 // By default, the kubelet evicts Pods when the disk is fuller than this.
	whole, forPods := node.Status.Capacity.StorageEphemeral(), node.Status.Allocatable.StorageEphemeral()
	return max(fillableShare*whole.AsApproximateFloat64(), forPods.AsApproximateFloat64())
}
