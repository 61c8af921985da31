package serve

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/manifest"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// addFlags registers the command's flags. It returns a function to call after parsing, which completes r.desired from
// the flags and validates them.
func (r *runner) addFlags(cmd *cobra.Command) (read func() error) {
	flags, w := cmd.Flags(), &r.desired
	flags.SortFlags = false

	flags.BoolVar(&r.dryRun, "dry-run", false, "Print the manifest without changing anything.")
	flags.BoolVar(&r.overwrite, "overwrite", false, "Replace an existing model or Secret with the same name if it differs, and show the rollout plan.")
	flags.BoolVar(&w.AllowDowntime, "allow-downtime", false, "When updating a model, stop an old replica before its replacement starts, "+
		"so that no spare capacity is needed.")
	flags.BoolVar(&r.wait, "wait", true, "Wait until the model is Ready.")
	flags.DurationVar(&r.timeout, "timeout", 0, "How long to wait. Default: no limit.")

	flags.StringVar(&w.Name, "name", "", "Name of the ModelServing. Default: derived from the model name.")
	flags.StringVar(&w.ServedName, "served-name", "", "Model name that clients use in requests. Default: the name on the Hugging Face Hub, or the last part of the URL.")
	flags.StringVar(&r.revision, "revision", "", "Branch, tag, or commit of the model. Default: main.")
	flags.StringVar(&r.baseModel, "base-model", "", "Base model of a LoRA adapter, as OWNER/NAME[@REVISION]. Default: the base model that the adapter specifies.")
	replicas := flags.Int32("replicas", 1, "Number of replicas. If omitted, an existing model keeps its replica count.")
	cli.AddChoiceFlag(cmd, &r.task, "task", "", "Task that the model performs. One of "+strings.Join(model.Tasks, ", ")+". Default: read from the model card.",
		model.Tasks...)

	w.Engine = engine.VLLM.Name
	cli.AddChoiceFlag(cmd, &w.Engine, "engine", "", "Inference engine: vllm or sglang.", engine.VLLM.Name, engine.SGLang.Name)
	flags.StringVar(&w.Image, "image", "", "Container image of the engine. Default: the official image for the GPUs.")
	flags.StringVar(&w.ToolParser, "tool-parser", "", "The engine's tool-call parser, or none. Default: the parser for the model family.")
	flags.StringVar(&w.ReasoningParser, "reasoning-parser", "", "The engine's reasoning parser, or none. Default: the parser for the model family.")
	flags.IntVar(&w.Size.Context, "context-length", 0, "Size of the context window, in tokens. Default: the largest size that fits in memory.")
	offload := flags.String("kv-offload", "", "Offload the KV cache to host memory (RAM): auto, or a size per replica or data-parallel rank, such as 200Gi. "+
		"Default: no offloading.")
	env := flags.StringArray("env", nil, "Environment variable for the engine, as NAME=VALUE. Can be repeated.")

	flags.BoolVar(&w.CPU, "cpu", false, "Run vLLM without a GPU.")
	flags.IntVar(&w.Size.GPUs, "gpus", 0, "Total number of GPUs per replica, across all of its nodes. Default: the fewest that fit the model.")
	flags.IntVar(&w.Size.Nodes, "nodes", 0, "Number of nodes per replica. Default: the fewest that fit the model.")
	flags.BoolVar(&w.Size.ExpertParallel, "expert-parallel", false, "For a mixture-of-experts model, "+
		"make each GPU a data-parallel rank that holds a subset of the experts.")
	memory := flags.String("gpu-memory", "", "Memory per GPU, such as 80Gi. Default: read from the node labels or ResourceSlices.")
	dra := flags.Bool("dra", false, "Claim GPUs through Dynamic Resource Allocation or, if false, request them from the device plugin. "+
		"Default: an existing model keeps its setting, and a new model uses DRA if the chosen GPUs require it.")
	var vendor string
	cli.AddChoiceFlag(cmd, &vendor, "gpu-vendor", "", "GPU vendor: nvidia or amd. Default: detected from the nodes.", "nvidia", "amd")
	flags.StringToStringVar(&w.Hardware.NodeSelector, "node-selector", nil, "Use only nodes that have these labels, as KEY=VALUE.")
	flags.StringSliceVar(&w.Hardware.Tolerated, "tolerate", nil, "Keys of additional taints for the Pods to tolerate.")
	flags.StringVar(&w.RuntimeClass, "runtime-class", "", "RuntimeClass of the Pods, such as nvidia on k3s and Talos. Default: the nodes' default runtime.")
	flags.StringToStringVar(&w.Requests, "requests", nil, "Resource requests for each Pod, such as cpu=4,memory=32Gi.")
	flags.StringToStringVar(&w.Limits, "limits", nil, "Resource limits for each Pod, in the same format as --requests, "+
		"to satisfy a quota or a LimitRange. Default: only GPUs are limited.")
	flags.BoolVar(&w.Restricted, "restricted", false, "Run as a non-root user, as the restricted Pod Security level requires. Default: "+
		"true if the namespace is labeled with that level.")
	flags.BoolVar(&w.ShareGPUs, "share-gpus", false, "Share GPUs with other models that use this flag: "+
		"an idle model scales to zero when another needs its GPUs. Use with --host-path or --claim.")
	flags.StringVar(&w.Scheduler, "scheduler", "", "Name of the scheduler. Default: volcano if it is installed and can schedule the model.")
	queue := flags.String("queue", "", "Kueue LocalQueue that admits the model. If omitted, an existing model stays in its queue. To leave the queue, set an empty name.")

	flags.StringVar(&r.like, "like", "", "For your own weights: their base model on the Hugging Face Hub, or a local directory that contains their config.json.")
	flags.StringVar(&w.ServiceAccount, "service-account", "", "ServiceAccount for the Pods, such as one that has read access to the bucket.")
	flags.StringVar(&w.Claim, "claim", "", "Download the weights once, to this PersistentVolumeClaim. Default: each Pod downloads its own copy.")
	flags.StringVar(&w.HostPath, "host-path", "", "Download the weights once per node, to this directory.")
	flags.StringVar(&w.Secret, "secret", "", "Secret that contains HF_TOKEN or the credentials for a bucket or registry. Default: "+defaultSecret+
		", if the Hugging Face Hub requires a token.")
	flags.BoolVar(&r.storeToken, "store-token", false, "Save your Hugging Face token in the Secret that --secret specifies.")
	proxy := flags.String("proxy", "", "URL of the corporate proxy for the Pods' outbound traffic. "+
		"If the proxy requires a password, also store the full URL as HTTPS_PROXY in the Secret that --secret specifies.")
	bundle := flags.String("ca-bundle", "", "CONFIGMAP or CONFIGMAP/KEY that contains the CA certificates for the Pods to trust instead of the public CAs.")

	flags.StringVar(&w.Route.Gateway, "gateway", "", "Gateway to attach to, as NAME or NAMESPACE/NAME. Default: "+
		"the only Gateway, or the one that the namespace's models use.")
	flags.StringVar(&w.Route.Listener, "listener", "", "Gateway listener to attach to. Default: a listener that requires API keys.")
	flags.StringVar(&w.Route.Host, "host", "", "Hostname for the model. Default: the hostname that the namespace's models use.")
	flags.BoolVar(&w.Route.AllowUnauthenticated, "allow-unauthenticated", false, "Serve without API keys even if the Gateway is reachable from outside the cluster.")

	return func() (err error) {
		if flags.Changed("replicas") {
			w.Replicas = replicas
		}
		if flags.Changed("dra") {
			w.Hardware.Mechanism = map[bool]sizing.Mechanism{true: sizing.DRA, false: sizing.DevicePlugin}[*dra]
		}
		if flags.Changed("queue") {
			w.Queue = queue
		}
		w.Hardware.Resource = map[string]corev1.ResourceName{"nvidia": sizing.NVIDIA, "amd": sizing.AMD}[vendor]
		w.Hardware.GPUMemory, err = parseGPUMemory(*memory)
		if err != nil {
			return err
		}
		w.Offload, err = parseOffload(*offload, flags.Changed("kv-offload"))
		if err != nil {
			return err
		}
		w.Env, err = parseEnv(*env)
		if err != nil {
			return err
		}
		w.Network, err = parseNetwork(*proxy, *bundle)
		if err != nil {
			return err
		}
		for _, name := range []string{"gpus", "nodes", "context-length"} {
			if n, _ := flags.GetInt(name); flags.Changed(name) && n < 1 {
				return fmt.Errorf("--%s=%d is invalid: use a positive number, or omit the flag", name, n)
			}
		}
		if err := r.checkSharing(); err != nil {
			return err
		}
		if err := r.checkQueue(*queue); err != nil {
			return err
		}
		return r.checkFlags()
	}
}

func parseGPUMemory(text string) (float64, error) {
	bytes, isValid := sizing.ParseMemory(text)
	if text != "" && !isValid {
		return 0, fmt.Errorf("--gpu-memory=%+q is invalid: use the memory of one GPU, such as 24Gi or 80Gi", text)
	}
	return bytes, nil
}

func parseOffload(text string, isSet bool) (manifest.Offload, error) {
	if !isSet || text == "auto" {
		return manifest.Offload{IsAuto: isSet}, nil
	}
	bytes, isValid := sizing.ParseMemory(text)
	if !isValid {
		return manifest.Offload{}, fmt.Errorf("--kv-offload=%+.100q is invalid: use auto or a size from 1Gi to %dGi, such as 200Gi, or omit the flag to turn off offloading",
			text, sizing.MaxMemoryGiB)
	}
	return manifest.Offload{Bytes: bytes}, nil
}

func (r *runner) checkSharing() error {
	switch w := &r.desired; {
	case w.ShareGPUs && w.CPU:
		return errors.New("--share-gpus swaps models on shared GPUs, but --cpu does not use GPUs: remove one of the flags")
	case w.ShareGPUs && w.Replicas != nil && *w.Replicas == 0:
		return errors.New("a model with --replicas=0 does not scale up on a request: omit that flag, because --share-gpus already frees the GPUs of an idle model")
	}
	return nil
}

func (r *runner) checkQueue(name string) error {
	switch {
	case name == "":
	case len(validation.IsDNS1123Subdomain(name)) > 0 || len(name) > validation.LabelValueMaxLength:
		return fmt.Errorf("--queue=%+.100q is invalid: use a name from kubectl get localqueues that has at most %d characters", name, validation.LabelValueMaxLength)
	case r.desired.Scheduler == podmeta.SchedulerVolcano:
		return errors.New("--queue is for Kueue, which cannot admit a model that Volcano schedules: remove --scheduler to use Kueue, or --queue to use Volcano")
	}
	return nil
}

// checkFlags rejects invalid flag values and conflicting flags. It skips whatever the admission rules can check without
// an API server, because render runs those rules.
func (r *runner) checkFlags() error {
	w := &r.desired
	switch {
	case w.Claim != "" && w.HostPath != "":
		return errors.New("--claim and --host-path both set where to store the weights: use only one")
	case w.CPU && (w.Size.GPUs > 0 || w.Size.Nodes > 0 || w.Hardware.GPUMemory > 0 || w.Hardware.Resource != ""):
		return errors.New("--cpu runs one Pod without GPUs: remove either --cpu, or --gpus, --nodes, --gpu-memory and --gpu-vendor")
	case w.Hardware.Mechanism == sizing.DRA && (w.CPU || w.Hardware.Resource == sizing.AMD):
		return errors.New("--dra supports only NVIDIA GPUs: remove either --dra, or --cpu and --gpu-vendor=amd")
	case w.Size.ExpertParallel && (w.CPU || w.Size.GPUs == 1):
		return errors.New("--expert-parallel requires multiple GPUs: remove either --expert-parallel, or --cpu and --gpus=1")
	case w.CPU && w.Engine != engine.VLLM.Name:
		return errors.New("--cpu works only with vLLM: remove either --cpu or --engine")
	case len(w.EngineArgs) > 0 && !strings.HasPrefix(w.EngineArgs[0], "-"):
		return fmt.Errorf("%+.100q is not a flag: after --, pass only engine flags, such as --kv-cache-dtype=fp8", w.EngineArgs[0])
	}
	if err := r.checkNodeFlags(); err != nil {
		return err
	}
	return checkResources(w.Requests, w.Limits)
}

func (r *runner) checkNodeFlags() error {
	w := &r.desired
	if w.RuntimeClass != "" && len(validation.IsDNS1123Subdomain(w.RuntimeClass)) > 0 {
		return fmt.Errorf("--runtime-class=%+.100q is invalid: use a name from kubectl get runtimeclasses, such as nvidia", w.RuntimeClass)
	}
	if _, err := labels.ValidatedSelectorFromSet(w.Hardware.NodeSelector); err != nil {
		return fmt.Errorf("--node-selector=%+q is invalid: use node labels, such as pool=h100", labels.Set(w.Hardware.NodeSelector).String())
	}
	for _, key := range w.Hardware.Tolerated {
		if len(validation.IsQualifiedName(key)) > 0 {
			return fmt.Errorf("--tolerate=%+q is invalid: use only the key of a taint, such as dedicated", key)
		}
	}
	return nil
}

func checkResources(requests, limits map[string]string) error {
	for _, name := range slices.Sorted(maps.Keys(requests)) {
		request, err := parseResource("--requests", name, requests[name])
		if err != nil {
			return err
		}
		if limit, err := resource.ParseQuantity(limits[name]); err == nil && request.Cmp(limit) > 0 {
			return fmt.Errorf("--requests=%s=%s is above --limits=%[1]s=%[3]s: lower the request, or raise the limit", name, &request, &limit)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(limits)) {
		if _, err := parseResource("--limits", name, limits[name]); err != nil {
			return err
		}
	}
	return nil
}

func parseResource(flag, name, text string) (resource.Quantity, error) {
	quantity, err := resource.ParseQuantity(text)
	if err != nil || !slices.Contains([]string{"cpu", "memory", "ephemeral-storage"}, name) {
		return quantity, fmt.Errorf("%s=%+q is invalid: use quantities of cpu, memory or ephemeral-storage, such as cpu=4,memory=32Gi", flag, name+"="+text)
	}
	return quantity, nil
}
