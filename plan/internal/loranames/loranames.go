// Package loranames lets a LoRA adapter name its base model either by the Hugging Face Hub name or by the local folder,
// if Gangway downloads that model's weights.
//
// vLLM's resolver loads an adapter only if the adapter's base_model_name_or_path equals the model on the command line.
// It has no setting for a second name, so the Pod gets a small vLLM plugin that tries both names.
package loranames

import (
	_ "embed" // For the plugin.
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
)

//go:embed resolver.py
var resolver string

const (
	pluginFolder = weightsmount.ScratchPath + "/plugins"
	// install is a Python script that writes the plugin's module to a folder, along with the metadata files that Python
	// needs to discover the plugin.
	install = `import pathlib, sys
folder = pathlib.Path(sys.argv[2])
info = folder / "gangway_adapters-1.dist-info"
info.mkdir(parents=True, exist_ok=True)
(folder / "gangway_adapters.py").write_text(sys.argv[1])
(info / "METADATA").write_text("Metadata-Version: 2.1\nName: gangway-adapters\nVersion: 1\n")
(info / "entry_points.txt").write_text("[vllm.general_plugins]\nlora_filesystem_resolver = gangway_adapters:register\n")`
	// workspace is the working directory of the vllm-openai image.
	workspace = "/vllm-workspace"
)

// AcceptBoth adds a vLLM plugin that accepts LoRA adapters for both the model's Hub name and its weights folder. It
// changes the Pod only if the weights are mounted and the server may use vLLM's LoRA resolver. downloadImage is
// weights.image.
func AcceptBoth(pod *corev1.PodSpec, model, downloadImage string) {
	server, c, folder := withResolver(pod)
	scratch := mountAt(server.Container(), weightsmount.ScratchPath)
	if c == nil || scratch == nil {
		return
	}
	c.Env = append(withPluginFolder(c), corev1.EnvVar{Name: "GANGWAY_BASE_MODEL_NAMES", Value: model + " " + folder})
	installer := initcontainer.ContainerBefore(c, initcontainer.AdaptersContainer)
	if image := initcontainer.ScriptImage(c, downloadImage); image != c.Image {
		installer.Image, installer.ImagePullPolicy = image, ""
	}
	installer.Command = []string{"python3", "-c", install, resolver, pluginFolder}
	installer.VolumeMounts = []corev1.VolumeMount{*scratch}
	pod.InitContainers = slices.Concat(pod.InitContainers, []corev1.Container{installer})
}

// KeepHubName puts the model's Hugging Face Hub name back on the command line of a server that uses vLLM's LoRA
// resolver, as in a model without downloaded weights. The server's adapters then do not depend on the vLLM plugin that
// AcceptBoth adds. vLLM treats the name as a relative path, so the weights folder is mounted at that path too. This
// works only if the image's working directory is known, and if the server has no workers in other Pods.
func KeepHubName(pod *corev1.PodSpec, model string) {
	server, c, folder := withResolver(pod)
	if c == nil || len(c.Command) > 0 || !server.Has("--served-model-name") {
		return
	}
	image, _, _ := strings.Cut(strings.ReplaceAll(path.Base(c.Image), "@", ":"), ":")
	argument, volume := slices.Index(c.Args, folder), mountAt(c, weightsmount.ClaimPath)
	if image != "vllm-openai" || argument < 0 || volume == nil {
		return
	}
	c.WorkingDir, c.Args[argument] = workspace, model
	weightsmount.AddMounts(c, corev1.VolumeMount{
		Name: volume.Name, MountPath: path.Join(workspace, model), SubPath: strings.TrimPrefix(folder, weightsmount.ClaimPath+"/"), ReadOnly: true,
	})
}

// withResolver returns a Pod's server. If the server has downloaded weights and may use vLLM's LoRA resolver, it also
// returns the server's container and weights folder. Otherwise the container is nil.
func withResolver(pod *corev1.PodSpec) (server *engine.Server, c *corev1.Container, folder string) {
	server = engine.Read(pod)
	c = &pod.Containers[slices.IndexFunc(pod.Containers, func(c corev1.Container) bool { return c.Name == server.Container().Name })]
	mayResolve := variable(c.Env, "VLLM_LORA_RESOLVER_CACHE_DIR") != nil || len(c.EnvFrom) > 0 && server.Has("--enable-lora")
	weights := variable(c.Env, weightsmount.EnvModelPath)
	if !mayResolve || weights == nil || !strings.HasPrefix(weights.Value, weightsmount.ClaimPath+"/") {
		return server, nil, ""
	}
	return server, c, weights.Value
}

// withPluginFolder returns the container's variables with the plugin folder added to PYTHONPATH. It preserves a
// PYTHONPATH from the container's spec, but cannot see a value that the image sets.
func withPluginFolder(c *corev1.Container) []corev1.EnvVar {
	env := slices.Clone(c.Env)
	switch own := variable(env, "PYTHONPATH"); {
	case own != nil && own.ValueFrom == nil:
		own.Value += ":" + pluginFolder
	case own != nil || len(c.EnvFrom) > 0:
		// If PYTHONPATH is not defined, the kubelet leaves the reference unexpanded, and Python skips that nonexistent
		// folder.
		env = append(env, corev1.EnvVar{Name: "PYTHONPATH", Value: "$(PYTHONPATH):" + pluginFolder})
	default:
		env = append(env, corev1.EnvVar{Name: "PYTHONPATH", Value: pluginFolder})
	}
	return env
}

func variable(env []corev1.EnvVar, name string) *corev1.EnvVar {
	if i := slices.IndexFunc(env, func(v corev1.EnvVar) bool { return v.Name == name }); i >= 0 {
		return &env[i]
	}
	return nil
}

func mountAt(c *corev1.Container, folder string) *corev1.VolumeMount {
	if i := slices.IndexFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return m.MountPath == folder }); i >= 0 {
		return &c.VolumeMounts[i]
	}
	return nil
}
