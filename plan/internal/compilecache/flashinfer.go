package compilecache

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
)

const envFlashInfer = "FLASHINFER_WORKSPACE_BASE"

// hasEmptyWorkspace matches the image names of vLLM 0.32 or later and SGLang 1.0 or later. Some older images contain
// downloaded kernels in FlashInfer's default workspace. Moving the workspace would hide those kernels.
var hasEmptyWorkspace = regexp.MustCompile(`/(vllm-openai:v(0\.(3[2-9]|[4-9]\d|\d{3})|[1-9]\d*)|sglang:v[1-9]\d*)\.`)

// keepFlashInferKernels moves FlashInfer's workspace next to Triton's cache.
func keepFlashInferKernels(pod *corev1.PodSpec, c *corev1.Container, model string) {
	// Stop if the user has moved Triton's cache. Such a user may have a volume that is mounted with noexec, from which
	// FlashInfer could not load kernels either.
	triton := valueOf(c, "TRITON_CACHE_DIR")
	if !strings.HasPrefix(triton, weightsmount.CacheFolder(pod, c, model)+"/") || !outlivesPod(pod, c, weightsmount.CachesPath) {
		return
	}
	home := cmp.Or(valueOf(c, "HOME"), "/root")
	// The user might already persist the workspace, which is under SGLANG_CACHE_DIR for SGLang and otherwise in the home directory.
	if !hasEmptyWorkspace.MatchString(c.Image) || maySet(c, envFlashInfer, "SGLANG_CACHE_DIR") || outlivesPod(pod, c, path.Join(home, ".cache")) {
		return
	}
	c.Env = append(slices.Clip(c.Env), corev1.EnvVar{Name: envFlashInfer, Value: path.Dir(triton) + workspaceOf(c.Image)})
}

// workspaceOf returns the image-specific suffix of FlashInfer's workspace path. Each image needs its own workspace,
// because FlashInfer checks only timestamps, and would reuse kernels that an image with another CUDA version has
// compiled.
func workspaceOf(image string) string {
	sum := sha256.Sum256([]byte(image))
	return fmt.Sprintf("/flashinfer/%x", sum[:6])
}

// outlivesPod reports whether a container's directory, or any part of it, is on a volume other than an emptyDir.
func outlivesPod(pod *corev1.PodSpec, c *corev1.Container, folder string) bool {
	return slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool {
		mounted := path.Clean(m.MountPath) + "/"
		overlaps := strings.HasPrefix(folder+"/", mounted) || strings.HasPrefix(mounted, folder+"/")
		return overlaps && sourceOf(pod, m).EmptyDir == nil
	})
}
