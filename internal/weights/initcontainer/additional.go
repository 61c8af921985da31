package initcontainer

import (
	"cmp"
	_ "embed" // For the script.
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

// In offline mode, an engine looks up a repository in the Hugging Face client's cache, which maps the repository's name
// to a commit. Models and revisions that share a volume can need different commits, so each Pod has its own cache, with
// symbolic links to the volume.

//go:embed link.py
var linkScript string

// EnvHubCache is the environment variable that names the cache directory in which an engine finds the repositories of
// weights.additional.
const EnvHubCache = "HF_HUB_CACHE"

const (
	hubCacheVolume = "gangway-hub"
	hubCachePath   = "/gangway/hub"
)

// AdditionalFolder returns the directory at which link.py makes a commit of an additional repository available. Use it
// for engine flags that accept only a path, not a repository name.
func AdditionalFolder(model, commit string) string {
	return path.Join(hubCachePath, "models--"+strings.ReplaceAll(model, "/", "--"), "snapshots", commit)
}

// addHubCache adds a Hugging Face cache volume to the Pod, and the init container that fills it with links. That
// container runs last, because the download may have to run after the user's init containers.
func addHubCache(pod *corev1.PodSpec, files weightsmount.Files, engineImage string) {
	linker := ContainerBefore(engine.Read(pod).Container(), LinksContainer)
	if !engine.IsOfficialImage(linker.Image) {
		useImageOfDownload(&linker, pod, files, engineImage)
	}
	cache := corev1.VolumeMount{Name: hubCacheVolume, MountPath: hubCachePath}
	linker.Command = []string{"python3", "-c", linkScript, hubCachePath, linksArgument(files)}
	linker.Env, linker.VolumeMounts = []corev1.EnvVar{NoGPUs}, []corev1.VolumeMount{cache}
	pod.InitContainers = slices.Concat(pod.InitContainers, []corev1.Container{linker})

	weightsmount.AddVolume(pod, corev1.Volume{Name: hubCacheVolume, EmptyDir: &corev1.EmptyDirVolumeSource{}})
	for i := range pod.Containers {
		weightsmount.AddMounts(&pod.Containers[i], cache)
		weightsmount.PrependEnv(&pod.Containers[i], corev1.EnvVar{Name: EnvHubCache, Value: hubCachePath})
	}
}

func linksArgument(files weightsmount.Files) string {
	var links []map[string]string
	for i, pinned := range files.Request().Additional {
		links = append(links, map[string]string{
			"model":    pinned.Model,
			"revision": cmp.Or(files.Spec.Additional[i].Revision, "main"),
			"commit":   pinned.Revision,
			"folder":   path.Join(weightsmount.ClaimPath, download.Path(pinned.Model, pinned.Revision, pinned.Include)),
		})
	}
	return download.Argument(links)
}

// HasAdditional reports whether the Pod is set up with the commits in files.Additional. It returns true if the spec has
// no additional repositories.
func HasAdditional(pod *corev1.PodSpec, files weightsmount.Files) bool {
	return len(files.Spec.Additional) == 0 || slices.ContainsFunc(pod.InitContainers, func(c corev1.Container) bool {
		return c.Name == LinksContainer && slices.Contains(c.Command, linksArgument(files))
	})
}
