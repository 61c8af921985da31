// Package loranames lets the LoRA adapters of a model with weights name it as the hub does, or by its folder.
//
// vLLM's resolver loads an adapter only if its base_model_name_or_path equals the model on the command line. It has no
// setting for a second name, so the Pod gets a small plugin that tries both.
//
// Pods outlive an upgrade of Gangway, so nothing that this package gives them may change. A golden file pins it.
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
	// install writes a module to a folder, with the files by which Python finds a plugin.
	install = `import pathlib, sys
folder = pathlib.Path(sys.argv[2])
info = folder / "gangway_adapters-1.dist-info"
info.mkdir(parents=True, exist_ok=True)
(folder / "gangway_adapters.py").write_text(sys.argv[1])
(info / "METADATA").write_text("Metadata-Version: 2.1\nName: gangway-adapters\nVersion: 1\n")
(info / "entry_points.txt").write_text("[vllm.general_plugins]\nlora_filesystem_resolver = gangway_adapters:register\n")`
	installWithShell = `info=$1/gangway_adapters-1.dist-info
mkdir -p "$info"
printf %s "$0" >"$1/gangway_adapters.py"
printf 'Metadata-Version: 2.1\nName: gangway-adapters\nVersion: 1\n' >"$info/METADATA"
printf '[vllm.general_plugins]\nlora_filesystem_resolver = gangway_adapters:register\n' >"$info/entry_points.txt"`
	// workspace is the working directory of the image vllm-openai.
	workspace = "/vllm-workspace"
)

// AcceptBoth adds the plugin to a Pod that has the weights of a model, if its server uses the resolver.
func AcceptBoth(pod *corev1.PodSpec, model string, scripts initcontainer.Scripts) {
	server, c, folder := withResolver(pod)
	scratch := mountAt(server.Container(), weightsmount.ScratchPath)
	if c == nil || scratch == nil {
		return
	}
	c.Env = append(withPluginFolder(c), corev1.EnvVar{Name: "GANGWAY_BASE_MODEL_NAMES", Value: model + " " + folder})
	installer := initcontainer.ContainerBefore(c, initcontainer.AdaptersContainer)
	if image := scripts.ImageFor(c); image != c.Image {
		installer.Image, installer.ImagePullPolicy = image, ""
	}
	installer.Command = []string{"python3", "-c", install, resolver, pluginFolder}
	if scripts.UseShell {
		installer.Command = []string{"sh", "-ec", installWithShell, resolver, pluginFolder}
	}
	installer.VolumeMounts = []corev1.VolumeMount{*scratch}
	pod.InitContainers = slices.Concat(pod.InitContainers, []corev1.Container{installer})
}

// KeepHubName leaves that name on the command line of a server with the resolver, as it is without weights, so that its
// adapters do not depend on the plugin. vLLM takes the name for a relative path, at which the folder is mounted once
// more. That needs the image's working directory to be known, and a server without workers in other Pods.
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

// withResolver returns the server of a Pod. If that may use the resolver, it also returns its container and its folder of weights.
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

// withPluginFolder keeps a PYTHONPATH of the container. One of its image cannot be seen here.
func withPluginFolder(c *corev1.Container) []corev1.EnvVar {
	env := slices.Clone(c.Env)
	switch own := variable(env, "PYTHONPATH"); {
	case own != nil && own.ValueFrom == nil:
		own.Value += ":" + pluginFolder
	case own != nil || len(c.EnvFrom) > 0:
		// The kubelet leaves a reference to an unknown variable as it is, and Python skips that folder.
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
