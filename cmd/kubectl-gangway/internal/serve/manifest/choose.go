// Package manifest chooses all settings for a model that kubectl gangway serve deploys, and renders them as a
// ModelServing manifest with a comment that explains each choice. It performs no I/O: everything that it knows about
// the Hugging Face Hub and the cluster comes from its input.
package manifest

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpulabels"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/kueueflavors"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/listener"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/weightsurl"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/images"
	"github.com/gangway-serving/gangway/internal/gateway/implementations"
	"github.com/gangway-serving/gangway/internal/pod/runasuser"
)

// Options holds the user's flags. Choose picks a value for each setting that is left at its zero value.
type Options struct {
	Name, ServedName string
	Replicas         *int32
	Engine, Image    string
	// EngineArgs are passed to the engine unchanged. They override the flags that serve would choose.
	EngineArgs []string
	// Env holds the engine's environment variables. It begins with the user's variables, which override the ones that
	// serve would choose.
	Env []Variable
	// ToolParser and ReasoningParser name the engine's parsers. The value "none" disables a parser.
	ToolParser, ReasoningParser string

	CPU                     bool
	Size                    sizing.Constraints
	Hardware                sizing.Hardware
	Requests                map[string]string
	Limits                  map[string]string
	Scheduler, RuntimeClass string
	// Queue names a Kueue LocalQueue. It is nil without --queue, and empty to take a model out of its queue.
	Queue *string
	// Restricted makes the Pods comply with the "restricted" Pod Security level.
	Restricted bool
	// ShareGPUs enables model swapping, so that the model shares GPUs with other models that also use it.
	ShareGPUs bool
	// Offload extends the KV cache into host memory.
	Offload Offload
	// AllowDowntime disables the surge in a rollout, so an old replica stops before its replacement starts.
	AllowDowntime bool

	// Source is the location of the user's own weights, if they do not come from the Hugging Face Hub.
	Source                                  weightsurl.Source
	Claim, HostPath, Secret, ServiceAccount string
	// Endpoint is the URL of a Hugging Face Hub mirror. It is set only if the URL has no password, and so may appear in
	// the manifest.
	Endpoint string
	Network  Network

	Route listener.Options
}

// EngineFlags parses EngineArgs as the engine would when it serves m.
func (o *Options) EngineFlags(m *model.Model) *engine.Server {
	return engine.Read(&corev1.PodSpec{Containers: []corev1.Container{{
		Name: o.Engine, Command: []string{o.Engine, "serve", m.Model}, Args: o.EngineArgs,
	}}})
}

// Cluster holds the cluster state that the choices depend on.
type Cluster struct {
	listener.Cluster
	Nodes []corev1.Node
	// ModelServings are the models that already exist in the namespace.
	ModelServings []workloadv1alpha1.ModelServing
	// Queue describes the flavors of the queue that QueueName returns. It is nil without a queue, or if UnreadableQueue is set.
	Queue           *kueueflavors.Queue
	UnreadableQueue *kueueflavors.UnreadableError
	// Devices lists what the cluster offers through DRA. It can be nil.
	Devices *dra.Catalog
	// User is a non-root user that Pods in the namespace may run as.
	User runasuser.User
	// ClaimModes are the access modes of the PersistentVolumeClaim that holds the user's own weights, if they are
	// known.
	ClaimModes []corev1.PersistentVolumeAccessMode
	// HasVolcano and HasKubernetesGangs are true if the cluster serves Volcano's PodGroup API and Kubernetes' own
	// PodGroup API, respectively.
	HasVolcano, HasKubernetesGangs bool
	// VolcanoIgnoresClaims explains why Volcano may not allocate ResourceClaims, and how to fix that. It is empty if no
	// such problem was found.
	VolcanoIgnoresClaims string
	// IsVolcanoCertain is false if VolcanoIgnoresClaims is only a suspicion, because Volcano's version or configuration
	// cannot be read.
	IsVolcanoCertain bool
}

// Choices holds every setting of the model: the user's Options with all defaults filled in, and the values that are
// derived from them.
type Choices struct {
	Options
	Model     *model.Model
	Namespace string
	Listener  listener.Choice
	// Layout describes the GPUs of a replica, and how the model is split across them. It is zero if the model runs on
	// the CPU.
	Layout sizing.Layout
	Flags  []Flags
	// User is the user that the Pods run as if Restricted is set.
	User runasuser.User
	// Volumes are extra volumes for the engine, such as the user's own weights, the key that gives access to them, or a
	// CA bundle. The user's Secret can also be used as EnvSecret, which provides the engine's environment variables, or
	// as PullSecret, the image pull secret.
	Volumes               []Volume
	EnvSecret, PullSecret string
	// QueueName is the LocalQueue through which Kueue admits the Pods, or "".
	QueueName string
	// Notes tell the user about each guess that serve has made, and about anything that will not work.
	Notes []string

	// These fields explain the choice of the size, the scheduler and the storage of the weights to the user.
	SizeReason, SchedulerReason, WeightsReason string
	// OffloadReason describes the KV cache in host memory. It is empty if there is none.
	OffloadReason string
	// Tools and Reasoning are the tool-call parser and the reasoning parser that the engine will use.
	Tools, Reasoning string
	// HasGang is true if the manifest requests gang scheduling from Kubernetes' own scheduler. HasSurge is true if a
	// rollout keeps the old Pods until the new ones are Ready.
	HasGang, HasSurge bool
	// LacksNodes is true if not all replicas would fit even on empty nodes. Notes then says so.
	LacksNodes bool

	// existing is the model that the manifest would replace, or nil.
	existing *workloadv1alpha1.ModelServing
	// kept is the existing model's Pod spec if the manifest reuses its nodeSelector and node affinity. Otherwise it is nil.
	kept *corev1.PodSpec
	// allowsHost is true unless the Pods are known to be subject to a Pod Security level that forbids hostPath and
	// hostIPC.
	allowsHost bool
	// sequences is the number of concurrent requests that fit in memory, for a model with a recurrent state per
	// request, such as one with Mamba layers. It is 0 for other models.
	sequences int
	// userFlags holds the parsed EngineArgs, which are the engine flags that the user has written.
	userFlags *engine.Server
	// terms are the node selector terms for the nodes that Layout uses.
	terms []gpulabels.Term
}

// Choose picks all settings for serving m in the cluster, or returns an error that explains why the model cannot be
// served.
func Choose(m *model.Model, cluster Cluster, desired Options) (*Choices, error) {
	c, err := chooseHardware(m, cluster, desired)
	if err != nil {
		return nil, err
	}
	if err := c.complete(cluster); err != nil {
		return nil, err
	}
	return c, nil
}

// chooseHardware makes the first part of the choices, up to and including the model's size and nodes. Choices.complete
// makes the rest.
func chooseHardware(m *model.Model, cluster Cluster, desired Options) (*Choices, error) {
	c := &Choices{Options: desired, Model: m, Namespace: cluster.Namespace, allowsHost: allowsHost(cluster, desired)}
	c.Env = slices.Clone(c.Env)
	if c.Endpoint != "" {
		c.setEnv("HF_ENDPOINT", c.Endpoint, "Also used to download the weights.")
	}
	c.userFlags = c.EngineFlags(m)
	c.countAdditionalFiles()
	c.Name = c.resourceName()
	c.ServedName = cmp.Or(c.userFlagValue(engine.ServedNameFlag), c.ServedName, c.defaultName())
	c.existing = cluster.modelServing(c.Name)
	if err := c.chooseQueue(cluster); err != nil {
		return nil, err
	}
	if err := c.checkExpertParallel(); err != nil {
		return nil, err
	}
	// An existing model keeps its GPU mechanism (device plugin or DRA), so that repeating the command does not switch
	// it when the cluster adds the other mechanism.
	c.Hardware.Devices, c.Hardware.Mechanism = cluster.Devices, cmp.Or(c.Hardware.Mechanism, c.existingMechanism())
	if err := c.chooseSize(cluster); err != nil {
		return nil, c.suggestOtherMechanism(err, m, cluster, desired)
	}
	return c, nil
}

// complete makes the choices that remain after chooseHardware, such as the image, the listener, the scheduler and the
// engine flags.
func (c *Choices) complete(cluster Cluster) error {
	c.noteRisks(cluster)
	if p := c.Layout.Pool; p.UsesDRA() && !p.IsAssumed {
		cluster.Nodes = p.MatchingNodes()
	}
	if err := c.chooseImage(); err != nil {
		return err
	}
	c.noteObstacles(cluster.Nodes)
	c.placeCompiledCode(cluster.Nodes)
	c.noteHostIPC()
	var err error
	c.Listener, err = listener.Choose(cluster.Cluster, c.Name, c.Route)
	if err != nil {
		return err
	}
	if err := c.chooseSharing(); err != nil {
		return err
	}
	c.HasSurge = c.HasSurge && !c.AllowDowntime
	c.chooseScheduler(cluster)
	c.noteDRA(cluster)
	c.fitNamespace(cluster)
	c.noteFlavors()
	c.noteQuota()
	c.noteSlowStartup()
	c.provideAdditional()
	c.noteDraft()
	if err := c.chooseWeights(cluster); err != nil {
		return err
	}
	if err := c.chooseAdapters(); err != nil {
		return err
	}
	c.chooseFlags()
	return c.chooseNetwork()
}

func (c *Choices) note(format string, args ...any) {
	c.Notes = append(c.Notes, fmt.Sprintf(format, args...))
}

func (c *Choices) isVLLM() bool { return c.Engine == engine.VLLM.Name }

func (c *Choices) userFlagValue(flag string) string {
	value, _ := c.userFlags.Value(flag)
	return value
}

func (c *Choices) resourceName() string { return cmp.Or(c.Name, objectName(c.defaultName())) }

// maxNameLength limits a generated model name, to leave space for the suffixes of Pod names.
const maxNameLength = 45

var notInName = regexp.MustCompile(`[^a-z0-9]+`)

// objectName derives a Kubernetes object name from a repository name. For example, Qwen/Qwen2.5-7B becomes qwen2-5-7b.
// A long name is shortened in the middle, because its end distinguishes the variants of a model.
func objectName(repository string) string {
	name := strings.Trim(notInName.ReplaceAllString(strings.ToLower(path.Base(repository)), "-"), "-")
	// Avoid the name vllm, because a Service with that name would set VLLM_PORT in the Pods of its namespace.
	if name == "" || name[0] <= '9' || name == engine.VLLM.Name {
		name = strings.TrimSuffix("model-"+name, "-")
	}
	if len(name) > maxNameLength {
		const end = 15
		name = strings.TrimRight(name[:maxNameLength-end-1], "-") + "-" + strings.TrimLeft(name[len(name)-end:], "-")
	}
	return name
}

func (c *Choices) chooseImage() error {
	c.Image = c.imageFor(c.Layout.Pool.Vendor())
	if c.Image == "" {
		return errors.New("SGLang has a separate image for each AMD GPU generation: specify the image with --image, or omit --engine")
	}
	return nil
}

// imageFor returns the engine image for a vendor's GPUs, or "" if there is no default and the user must specify an
// image.
func (c *Choices) imageFor(vendor corev1.ResourceName) string {
	switch {
	case c.Image != "":
		return c.Image
	case c.CPU:
		return images.VLLMForCPU.Name
	case c.isVLLM() && vendor == sizing.NVIDIA:
		return images.VLLM.Name
	case c.isVLLM():
		return images.VLLMForAMD.Name
	case vendor == sizing.NVIDIA:
		return images.SGLang.Name
	}
	return ""
}

// Paths returns the URL path prefixes to route to the model. Rerankers need extra prefixes, because their clients
// follow Jina's or Cohere's API.
func (c *Choices) Paths() []string {
	if c.Model.Task == model.Reranking && c.isVLLM() {
		return []string{"/v1", "/rerank", "/v2/rerank"}
	}
	return []string{"/v1"}
}

// NeedsTimeout reports whether the route needs an explicit timeout, because the Gateway's default would cut off long
// responses.
func (c *Choices) NeedsTimeout() bool {
	return implementations.KeepsEnvoyTimeout(c.Listener.Gateway.Controller)
}
