// Package manifest makes all choices for a model, and writes them as a ModelServing with a comment for each. It reads
// nothing: what it knows of the hub and of the cluster is in its input.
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

// Options has the user's flags. What is zero is chosen.
type Options struct {
	Name, ServedName string
	Replicas         *int32
	Engine, Image    string
	// EngineArgs go to the engine as they are. They replace the flags that would be chosen.
	EngineArgs []string
	// Env begins with the user's variables, which replace those that would be chosen.
	Env []Variable
	// ToolParser and ReasoningParser can also be "none".
	ToolParser, ReasoningParser string

	CPU                     bool
	Size                    sizing.Constraints
	Hardware                sizing.Hardware
	Requests                map[string]string
	Limits                  map[string]string
	Scheduler, RuntimeClass string
	// Queue names a LocalQueue of Kueue. It is nil without --queue, and empty to take a model out of its queue.
	Queue *string
	// Restricted runs the Pods as the level of Pod Security with that name asks.
	Restricted bool
	// ShareGPUs lets the model take turns on its GPUs with other such models.
	ShareGPUs bool
	// Offload extends the KV cache into host memory.
	Offload Offload
	// AllowDowntime does without a surge.
	AllowDowntime bool

	// Source is where the user's own weights are.
	Source                                  weightsurl.Source
	Claim, HostPath, Secret, ServiceAccount string
	// Endpoint is that of a mirror, if the manifest may show it.
	Endpoint string
	Network  Network

	Route listener.Options
}

// EngineFlags returns the EngineArgs as the engine reads them.
func (w *Options) EngineFlags(m *model.Model) *engine.Server {
	return engine.Read(&corev1.PodSpec{Containers: []corev1.Container{{
		Name: w.Engine, Command: []string{w.Engine, "serve", m.Model}, Args: w.EngineArgs,
	}}})
}

// Cluster is what the choices depend on.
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
	// User is one other than root that the namespace admits.
	User runasuser.User
	// ClaimModes are those of the claim with the user's own weights, if they are known.
	ClaimModes []corev1.PersistentVolumeAccessMode
	// HasVolcano and HasKubernetesGangs say which kinds of PodGroups are served.
	HasVolcano, HasKubernetesGangs bool
	// VolcanoIgnoresClaims says why Volcano may not allocate resource claims and how to fix that. It is empty if Volcano does.
	VolcanoIgnoresClaims string
	// IsVolcanoCertain is false if VolcanoIgnoresClaims depends on a version or a configuration that cannot be read.
	IsVolcanoCertain bool
}

// Choices are the Options with all gaps filled.
type Choices struct {
	Options
	Model     *model.Model
	Namespace string
	Listener  listener.Choice
	// Layout is zero on the CPU.
	Layout sizing.Layout
	Flags  []Flags
	// User runs Pods that are Restricted.
	User runasuser.User
	// Volumes have the user's own weights, or their key. The Secret can also be the EnvSecret of the engine, or the PullSecret.
	Volumes               []Volume
	EnvSecret, PullSecret string
	// QueueName is the LocalQueue through which Kueue admits the Pods, or "".
	QueueName string
	// Notes are what the user must know: each guess, and each thing that will not work.
	Notes []string

	// These explain choices.
	SizeReason, SchedulerReason, WeightsReason string
	// OffloadReason describes the KV cache in host memory. It is empty if there is none.
	OffloadReason string
	// Tools and Reasoning are the parsers in effect.
	Tools, Reasoning string
	// HasGang asks the scheduler of Kubernetes for a gang, and HasSurge keeps the old Pods until the new ones are Ready.
	HasGang, HasSurge bool
	// LacksNodes says that even empty nodes do not hold all replicas, as a note tells.
	LacksNodes bool
	// HasObstacles says that the Pods would not start on some nodes with GPUs, which NodeAffinity may therefore exclude.
	HasObstacles bool

	// existing is the model that the manifest would replace, or nil.
	existing *workloadv1alpha1.ModelServing
	// kept is the existing model's Pod spec if the manifest reuses its nodeSelector and node affinity. Otherwise it is nil.
	kept *corev1.PodSpec
	// allowsHost says that no known level of Pod Security forbids hostPath and hostIPC.
	allowsHost bool
	// sequences is how many requests of a model with a state have room at once, or 0.
	sequences int
	// written has the EngineArgs.
	written *engine.Server
	// terms select the nodes of the Layout.
	terms []gpulabels.Term
}

// Choose returns the choices, or why the model cannot be served.
func Choose(m *model.Model, cluster Cluster, wish Options) (*Choices, error) {
	c, err := chooseHardware(m, cluster, wish)
	if err != nil {
		return nil, err
	}
	if err := c.complete(cluster); err != nil {
		return nil, err
	}
	return c, nil
}

// chooseHardware makes the first part of the choices, which ends with the model's size and nodes.
func chooseHardware(m *model.Model, cluster Cluster, wish Options) (*Choices, error) {
	c := &Choices{Options: wish, Model: m, Namespace: cluster.Namespace, allowsHost: allowsHost(cluster, wish)}
	c.Env = slices.Clone(c.Env)
	if c.Endpoint != "" {
		c.setEnv("HF_ENDPOINT", c.Endpoint, "Also used to download the weights.")
	}
	c.written = c.EngineFlags(m)
	c.countAdditionalFiles()
	c.Name = c.resourceName()
	c.ServedName = cmp.Or(c.writtenValue(engine.ServedNameFlag), c.ServedName, c.defaultName())
	c.existing = cluster.modelServing(c.Name)
	if err := c.chooseQueue(cluster); err != nil {
		return nil, err
	}
	if err := c.checkExpertParallel(); err != nil {
		return nil, err
	}
	// An existing model keeps its mechanism, so that the same command does not move it when the cluster gains the other one.
	c.Hardware.Devices, c.Hardware.Mechanism = cluster.Devices, cmp.Or(c.Hardware.Mechanism, c.existingMechanism())
	if err := c.chooseSize(cluster); err != nil {
		return nil, c.suggestOtherMechanism(err, m, cluster, wish)
	}
	return c, nil
}

// complete makes the choices that follow chooseHardware.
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

func (c *Choices) writtenValue(flag string) string {
	value, _ := c.written.Value(flag)
	return value
}

func (c *Choices) resourceName() string { return cmp.Or(c.Name, objectName(c.defaultName())) }

// maxNameLength leaves room for what the names of Pods add.
const maxNameLength = 45

var notInName = regexp.MustCompile(`[^a-z0-9]+`)

// objectName turns Qwen/Qwen2.5-7B into qwen2-5-7b. A long name keeps its end too, which tells the variants of a model apart.
func objectName(repository string) string {
	name := strings.Trim(notInName.ReplaceAllString(strings.ToLower(path.Base(repository)), "-"), "-")
	// A Service named vllm would set VLLM_PORT in the Pods of its namespace.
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

// imageFor returns the image for the GPUs of a vendor, or "" if the user must name one.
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

// Paths returns the prefixes that clients need. Clients of rerankers follow Jina's or Cohere's API, which have their own.
func (c *Choices) Paths() []string {
	if c.Model.Task == model.Reranking && c.isVLLM() {
		return []string{"/v1", "/rerank", "/v2/rerank"}
	}
	return []string{"/v1"}
}

// NeedsTimeout reports whether the Gateway would cut long answers by default.
func (c *Choices) NeedsTimeout() bool {
	return implementations.KeepsEnvoyTimeout(c.Listener.Gateway.Controller)
}
