package advicetest

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/distribution/reference"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
)

// hub has the files of each model, which are the same in its revisions main and v1.
var hub = map[string][]string{
	"Qwen/Qwen3-8B": {"config.json", "model.safetensors"},
	"Qwen/Qwen3-4B": {"config.json", "model.safetensors"},
	"team/adapter":  {"adapter_config.json"},
}

// downloadFails asks the hub for what the planner has recorded as the source of the weights.
func downloadFails(w *world) error {
	if w.value("spec.weights") == nil {
		return nil
	}
	records := w.deploy("model").weights
	if len(records) == 0 {
		return errors.New("nothing is downloaded")
	}
	if secret := w.value("spec.weights.secretName"); secret != nil && secret != "hugging-face" {
		return errors.New("the Secret does not exist")
	}
	if image, isSet := w.value("spec.weights.image").(string); isSet {
		if _, err := reference.ParseNormalizedNamed(image); err != nil {
			return err
		}
	}
	if team, isSet := w.value("spec.weights.jobPod.labels.team").(string); isSet && len(validation.IsValidLabelValue(team)) > 0 {
		return errors.New("the Job is invalid")
	}
	source := records[0]
	switch files := hub[source.Model]; {
	case files == nil:
		return fmt.Errorf("the hub has no model %q", source.Model)
	case !slices.Contains([]string{"", "main", "v1"}, source.Revision):
		return fmt.Errorf("the hub has no revision %q", source.Revision)
	default:
		for _, pattern := range source.Include {
			if !slices.ContainsFunc(files, func(file string) bool { matches, _ := path.Match(pattern, file); return matches }) {
				return fmt.Errorf("no file matches %q", pattern)
			}
		}
	}
	return nil
}

// checkFiles loads the model of an engine, and its adapters.
func (w *world) checkFiles(p *process) error {
	if p.flag("--model") == "" {
		return errors.New("no model is named")
	}
	err := w.cannotLoad(p, p.flag("--model"))
	for _, module := range p.flags["--lora-modules"] {
		_, source, _ := strings.Cut(module, "=")
		err = cmp.Or(err, w.cannotLoad(p, source))
	}
	return err
}

// cannotLoad finds files on a claim, in an image volume or where the Pod downloads them, but not in the image of an engine.
func (w *world) cannotLoad(p *process, source string) error {
	switch scheme, _, isURL := strings.Cut(source, "://"); {
	case isURL && scheme == "s3":
		return nil
	case hub[source] != nil && p.env["HF_HUB_OFFLINE"] == "1":
		return notInHubCache(p, source)
	case hub[source] != nil:
		return nil
	case !path.IsAbs(source):
		return fmt.Errorf("%q is neither a folder nor a model on the hub", source)
	}
	var innermost corev1.VolumeMount
	for _, mount := range p.container.VolumeMounts {
		// The kubelet reads a relative path from the root.
		if strings.HasPrefix(source+"/", path.Clean("/"+mount.MountPath)+"/") && len(mount.MountPath) > len(innermost.MountPath) {
			innermost = mount
		}
	}
	hasFiles := func(v corev1.Volume) bool {
		fetch := initcontainer.Of(&p.pod.Spec)
		isDownloadedTo := fetch != nil && fetch.VolumeMounts[0].Name == v.Name
		return v.Name == innermost.Name && (v.PersistentVolumeClaim != nil || v.Image != nil || isDownloadedTo)
	}
	if !slices.ContainsFunc(p.pod.Spec.Volumes, hasFiles) {
		return fmt.Errorf("there are no files in %s", source)
	}
	return nil
}

// notInHubCache looks for a repository among the links in the folder that the engine takes for its cache.
func notInHubCache(p *process, repository string) error {
	var links int
	for _, c := range p.pod.Spec.InitContainers {
		if c.Name == initcontainer.LinksContainer && slices.Contains(c.Command, p.env[initcontainer.EnvHubCache]) {
			links = strings.Count(c.Command[len(c.Command)-1], repository)
		}
	}
	if links != 1 {
		return fmt.Errorf("cannot get %s in offline mode: the cache has %d revisions of it", repository, links)
	}
	return nil
}

// eachPodDownloads is the harm that an engine gets its model from the hub when it starts.
var eachPodDownloads = inEachEngine(func(_ *world, p *process) error {
	if hub[p.flag("--model")] != nil {
		return errors.New("the engine downloads " + p.flag("--model"))
	}
	return nil
})
