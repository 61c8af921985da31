package compilecache

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
)

// An in-place update cannot change a Pod's environment variables, but FlashInfer's workspace must change with the
// image. The kubelet reads the downward API whenever it starts a container, so a Pod that expects such updates takes
// the path from an annotation.
//
// The other caches need no change between official images. vLLM, Triton and DeepGEMM include their compiler in their
// cache keys, and Python checks bytecode against its source file's modification time and size.

const (
	// annotationWorkspace is the annotation that holds the path of FlashInfer's workspace. If that path refers to an
	// environment variable, the annotation holds only the image-specific suffix.
	annotationWorkspace = "gangway.dev/flashinfer-workspace"
	workspaceField      = "metadata.annotations['" + annotationWorkspace + "']"
	// envWorkspaceEnd is the environment variable that receives the annotation's value if the workspace path refers to
	// another variable. It is needed because the kubelet does not expand variables in an annotation.
	envWorkspaceEnd = "GANGWAY_FLASHINFER_WORKSPACE"
)

var (
	// workspaceEnd matches the image-specific suffix of a workspace path, as returned by workspaceOf.
	workspaceEnd = regexp.MustCompile(`/flashinfer/[0-9a-f]{12}$`)
	// imageVariant captures an official image's name and the suffix of its tag, such as "-cu129".
	imageVariant = regexp.MustCompile(`/([^/:@]+):v[^-@/]*([^@/]*)(?:@|$)`)
)

// PrepareForUpdates makes a new Pod read the FlashInfer workspace path that Extend has set from an annotation, which an
// in-place update can change.
func PrepareForUpdates(pod *corev1.Pod) {
	for i := range pod.Spec.Containers {
		c := &pod.Spec.Containers[i]
		workspace := fixedWorkspace(c)
		if workspace == "" {
			continue
		}
		source := &corev1.EnvVarSource{FieldRef: &corev1.ObjectFieldSelector{APIVersion: "v1", FieldPath: workspaceField}}
		env, annotation := []corev1.EnvVar{{Name: envFlashInfer, ValueFrom: source}}, workspace
		if strings.Contains(workspace, "$(") {
			annotation = workspaceEnd.FindString(workspace)
			value := strings.TrimSuffix(workspace, annotation) + "$(" + envWorkspaceEnd + ")"
			env = []corev1.EnvVar{{Name: envWorkspaceEnd, ValueFrom: source}, {Name: envFlashInfer, Value: value}}
		}
		c.Env = append(slices.DeleteFunc(c.Env, func(v corev1.EnvVar) bool { return v.Name == envFlashInfer }), env...)
		metav1.SetMetaDataAnnotation(&pod.ObjectMeta, annotationWorkspace, annotation)
	}
}

// FollowImages updates the workspace annotation of a Pod that PrepareForUpdates has changed, so that it matches the
// Pod's current image. The caller must write the annotation and the image in the same update.
func FollowImages(pod *corev1.Pod) {
	workspace, exists := pod.Annotations[annotationWorkspace]
	for i := range pod.Spec.Containers {
		if c := &pod.Spec.Containers[i]; exists && readsAnnotation(c) {
			pod.Annotations[annotationWorkspace] = workspaceEnd.ReplaceAllLiteralString(workspace, workspaceOf(c.Image))
		}
	}
}

// UpdateObstacle returns why a Pod's compile caches are not safe to use with new images, or "" if they are safe. images
// maps container names to their new images.
func UpdateObstacle(pod *corev1.Pod, images map[string]string) string {
	for i := range pod.Spec.Containers {
		c := &pod.Spec.Containers[i]
		image, isManaged := images[c.Name]
		if !isManaged || image == c.Image {
			continue
		}
		workspace := fixedWorkspace(c)
		hasBytecode := strings.HasPrefix(valueOf(c, envBytecode), weightsmount.CachesPath+"/")
		hasWorkspace := workspace != "" || readsAnnotation(c)
		switch {
		case (hasBytecode || hasWorkspace) && !engine.IsOfficialImage(image), hasWorkspace && !hasEmptyWorkspace.MatchString(image):
			return fmt.Sprintf("Pod %q caches compiled code in a way that Gangway does not support for the image %s", pod.Name, image)
		case workspace != "" && !suitsWorkspace(&pod.Spec, workspace, image):
			return fmt.Sprintf("Pod %q caches FlashInfer's kernels for an image that might have another CUDA version than %s", pod.Name, image)
		}
	}
	return ""
}

// suitsWorkspace reports whether an image can use the workspace of a Pod that was not prepared for updates. FlashInfer stores kernels
// separately for each of its versions, so another engine release can share the workspace if its tag names the same CUDA variant.
func suitsWorkspace(pod *corev1.PodSpec, workspace, image string) bool {
	// After an earlier update, only the init containers still have the image that the workspace belongs to.
	return slices.ContainsFunc(slices.Concat(pod.Containers, pod.InitContainers), func(c corev1.Container) bool {
		return strings.HasSuffix(workspace, workspaceOf(c.Image)) && variantOf(c.Image) == variantOf(image)
	})
}

func variantOf(image string) string {
	if match := imageVariant.FindStringSubmatch(image); match != nil {
		return match[1] + match[2]
	}
	return image
}

// fixedWorkspace returns the FlashInfer workspace path that Extend has set on a container. It returns "" if there is
// none, or if the path comes from the annotation.
func fixedWorkspace(c *corev1.Container) string {
	if value := valueOf(c, envFlashInfer); strings.HasPrefix(value, weightsmount.CachesPath+"/") && workspaceEnd.MatchString(value) {
		return value
	}
	return ""
}

func readsAnnotation(c *corev1.Container) bool {
	return slices.ContainsFunc(c.Env, func(v corev1.EnvVar) bool {
		return v.ValueFrom != nil && v.ValueFrom.FieldRef != nil && v.ValueFrom.FieldRef.FieldPath == workspaceField
	})
}
