package manifest

import (
	"fmt"
	"path"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/weightsurl"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/images"
)

// This file makes the choices for a user's own weights. Gangway does not download such weights: the engine streams them
// from a bucket, or the kubelet mounts a PersistentVolumeClaim or an image.

const (
	weightsPath = "/mnt/weights"
	// GoogleKey is the Secret key that holds the Google Cloud credentials file. The Secret is mounted as a file,
	// because Google's clients do not accept a key in an environment variable.
	GoogleKey     = "key.json"
	googleKeyPath = "/var/run/secrets/bucket"
)

// Volume is a volume that the engine's container mounts read-only.
type Volume struct {
	Name, Path string
	// Source is the volume's source field as inline YAML, such as "secret: {secretName: key}". Its values must be
	// quoted with scalar.
	Source string
}

// Title returns a description of the model for display, based on how the user has named it.
func (c *Choices) Title() string {
	if c.Source.IsOwn() {
		return fmt.Sprintf("%s, like %s", c.Source, c.Model.Model)
	}
	if a := c.Model.Adapter; a != nil {
		return fmt.Sprintf("%s, an adapter of %s", a.Model, c.Model.Model)
	}
	return c.Model.Model
}

// defaultName returns the default model name for requests. The default name of the ModelServing is derived from it too.
func (c *Choices) defaultName() string {
	if c.Source.IsOwn() {
		return c.Source.Name()
	}
	if a := c.Model.Adapter; a != nil {
		return a.Model
	}
	return c.Model.Model
}

func (c *Choices) chooseOwnWeights(cluster Cluster) error {
	if c.userFlags.Has("--model", "--model-path") {
		return fmt.Errorf("the engine's model flag would override %s: remove the flag", c.Source)
	}
	c.noteGuesses()
	if c.Source.IsBucket() {
		c.chooseBucket()
		return nil
	}
	size, volume := sizing.Size(c.Model.FileBytes), Volume{Name: "weights", Path: weightsPath}
	if c.Source.Scheme == weightsurl.Image {
		volume.Source = fmt.Sprintf("image: {reference: %s}", scalar(c.Source.Holder))
		c.WeightsReason, c.PullSecret = size+", pulled once per node as an image", c.Secret
	} else {
		volume.Source = fmt.Sprintf("persistentVolumeClaim: {claimName: %s, readOnly: true}", scalar(c.Source.Holder))
		c.WeightsReason = size + ", read from the claim " + c.Source.Holder
	}
	// Mount the whole volume. With a subPath, the kubelet would try to create the directory if the path is wrong, and
	// symbolic links that leave the directory, as in Hugging Face's cache, would break.
	c.Volumes = append(c.Volumes, volume)
	c.Flags = append(c.Flags, Flags{c.WeightsReason + ".", []string{path.Join(weightsPath, c.Source.Folder)}})
	c.setEnv(engine.OfflineVariable, "1", "Stops the engine from looking for missing files on the Hugging Face Hub.")
	return c.fitClaimModes(cluster.ClaimModes)
}

// noteGuesses adds notes about what had to be guessed because the --like directory lacks the weights or the chat
// template.
func (c *Choices) noteGuesses() {
	m := c.Model
	if m.IsSizeEstimated {
		c.note("the directory has no weights, so their size of %s is estimated from config.json; add model.safetensors.index.json to the directory, or set --gpus",
			sizing.Size(m.FileBytes))
	}
	if m.IsTemplateUnknown && m.Task == model.Chat {
		c.note("the directory has no chat template, so the task and the parsers are a guess; " +
			"add the model's tokenizer_config.json and chat_template.jinja to the directory, or set --task and --tool-parser")
	}
}

// chooseBucket configures the engine to stream the weights from a bucket. No --load-format is needed, because both
// engines select their model streamer by the URL's scheme.
func (c *Choices) chooseBucket() {
	c.WeightsReason = sizing.Size(c.Model.FileBytes) + ", streamed from the bucket at every startup"
	c.Flags = append(c.Flags, Flags{c.WeightsReason + ".", []string{c.Source.String()}})
	// Use 0, because a fixed limit fails for a model that has a tensor larger than the limit.
	c.setEnv("RUNAI_STREAMER_MEMORY_LIMIT", "0", "Sizes the buffer for the largest tensor. The default uses up to 40 GB per GPU.")
	switch {
	case c.Secret == "":
	case c.Source.Scheme == weightsurl.Google:
		c.Volumes = append(c.Volumes, Volume{"bucket-key", googleKeyPath, fmt.Sprintf("secret: {secretName: %s}", scalar(c.Secret))})
		c.setEnv("GOOGLE_APPLICATION_CREDENTIALS", path.Join(googleKeyPath, GoogleKey), "")
	default:
		c.EnvSecret = c.Secret
	}

	if c.Secret == "" && c.ServiceAccount == "" {
		c.note("the Pods have no credentials for the bucket, so they use the identity of their node or namespace; " +
			"to provide credentials, use --secret or --service-account")
	}
	if c.Source.Scheme == weightsurl.Azure && c.Secret == "" && !c.hasEnv("AZURE_STORAGE_ACCOUNT_NAME") {
		c.note("the engine will not start without the storage account name: add --env=AZURE_STORAGE_ACCOUNT_NAME=NAME")
	}
	if c.Image == images.VLLMForCPU.Name {
		c.note("vLLM's CPU image may not include the vllm[runai] packages, which are required to read a bucket; " +
			"if the engine reports that they are missing, specify another image with --image")
	}
	if c.ShareGPUs {
		c.note("the model streams %s at every cold start while requests wait; it can start faster from pvc:// or oci://", sizing.Size(c.Model.FileBytes))
	}
}

// fitClaimModes adapts the choices to the access modes of the PersistentVolumeClaim with the weights, so that a Pod
// does not wait forever for a volume that another Pod has mounted. It returns an error, adds a note, or turns off the
// surge. If the modes are unknown, it does nothing.
func (c *Choices) fitClaimModes(modes []corev1.PersistentVolumeAccessMode) error {
	if len(modes) == 0 || slices.Contains(modes, corev1.ReadOnlyMany) || slices.Contains(modes, corev1.ReadWriteMany) {
		return nil
	}
	const fix = "copy the weights to a claim with ReadOnlyMany or ReadWriteMany"
	claim := fmt.Sprintf("the claim %s is %s", c.Source.Holder, modes[0])
	isForOnePod := modes[0] == corev1.ReadWriteOncePod
	switch {
	case c.Layout.Nodes > 1:
		return fmt.Errorf("%s, but a replica spans %d nodes: %s", claim, c.Layout.Nodes, fix)
	case isForOnePod && c.replicas() > 1:
		return fmt.Errorf("%s, so only one of the %d replicas could start: remove --replicas, or %s", claim, c.replicas(), fix)
	case !isForOnePod && c.Hardware.NodeSelector[corev1.LabelHostname] != "":
		return nil // All Pods run on the same node, so they can share the volume.
	case c.replicas() > 1:
		c.note("%s, so replicas can start only on the node that mounts it first; %s, or select one node with --node-selector=%s=NAME", claim, fix, corev1.LabelHostname)
	}
	if c.HasSurge {
		c.HasSurge = false
		c.note("%s, so an update stops the old Pod before the new one starts, even if the new path is wrong; to avoid that, %s", claim, fix)
	}
	return nil
}
