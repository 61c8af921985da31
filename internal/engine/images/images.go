// Package images has the images of the engines that Gangway chooses or advises, and what each needs of a node.
package images

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// Image is one tag. A fact that is not known is 0.
type Image struct {
	// Name has the tag, and no registry.
	Name string
	// Driver is the oldest major version of NVIDIA's driver on which the image starts.
	Driver int
	// GeForceDriver is the oldest driver that fully supports the image's CUDA version. The image's NVIDIA_REQUIRE_CUDA admits older
	// drivers only for a list of brands, which lacks GeForce and TITAN. See SkipCheckVariable.
	GeForceDriver int
	// DiskBytes is an estimate of what the unpacked image takes of a node's disk.
	DiskBytes int64
}

const (
	vllmVersion = "v0.36.0"
	// gpuImageBytes is not measured. Users report 22 to 33 GB for earlier tags of vLLM, and SGLang's images are no smaller.
	gpuImageBytes = 25e9
)

// These are the versions whose flags and parsers are tested. The images for NVIDIA's GPUs are built for CUDA 13.
var (
	VLLM       = Image{Name: "vllm/vllm-openai:" + vllmVersion, Driver: 580, GeForceDriver: 595, DiskBytes: gpuImageBytes}
	VLLMForAMD = Image{Name: "vllm/vllm-openai-rocm:" + vllmVersion, DiskBytes: gpuImageBytes}
	VLLMForCPU = Image{Name: "vllm/vllm-openai-cpu:" + vllmVersion}
	SGLang     = Image{Name: "lmsysorg/sglang:v1.0.1", Driver: 580, DiskBytes: gpuImageBytes}
)

// VLLMForCUDA12 is the last release of vLLM for older drivers. Its NVIDIA_REQUIRE_CUDA lists the drivers from 535 on.
var VLLMForCUDA12 = Image{Name: "vllm/vllm-openai:v0.32.0-cu129", Driver: 535, GeForceDriver: 575, DiskBytes: gpuImageBytes}

// CompatibilityVariable makes vLLM load the compatibility libraries of its image, which work only on GPUs for data centers.
const CompatibilityVariable = "VLLM_ENABLE_CUDA_COMPATIBILITY"

// SkipCheckVariable makes the NVIDIA Container Toolkit ignore NVIDIA_REQUIRE_CUDA. The toolkit checks that requirement only in its
// legacy mode, which was the default before version 1.18.
const SkipCheckVariable = "NVIDIA_DISABLE_REQUIRE"

// HasCompatibilityWith reports whether CompatibilityVariable lets the image start on a driver that is otherwise too old.
func (i Image) HasCompatibilityWith(driver int) bool {
	return i == VLLM && (driver == 535 || driver == 570)
}

// Find returns the facts of a container's image, which may be in a mirror or have a digest after its tag. It returns the zero
// Image for an unknown one.
func Find(reference string) Image {
	tagged, _, _ := strings.Cut(reference, "@")
	for _, image := range []Image{VLLM, VLLMForAMD, VLLMForCPU, SGLang, VLLMForCUDA12} {
		if strings.HasSuffix("/"+tagged, "/"+image.Name) {
			return image
		}
	}
	return Image{}
}

// DiskCapacity returns the bytes that a node's disk has for images and files together, or 0 if the node does not state its disk. That can
// be more than Pods may request, since GKE keeps about half of a boot disk for the system and the images.
func DiskCapacity(node *corev1.Node) float64 {
	const fillableShare = 0.85 // With its default settings, the kubelet evicts Pods from a fuller disk.
	whole, forPods := node.Status.Capacity.StorageEphemeral(), node.Status.Allocatable.StorageEphemeral()
	return max(fillableShare*whole.AsApproximateFloat64(), forPods.AsApproximateFloat64())
}
