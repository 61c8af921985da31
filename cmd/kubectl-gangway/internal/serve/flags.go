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
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
	"github.com/gangway-serving/gangway/internal/engine"
)

// addFlags returns a function that completes and checks the wish, once the flags are parsed.
func (r *runner) addFlags(cmd *cobra.Command) (read func() error) {
	flags, w := cmd.Flags(), &r.wish
	flags.SortFlags = false

	flags.BoolVar(&r.dryRun, "dry-run", false, "Print the manifest, and change nothing.")
	flags.BoolVar(&r.overwrite, "overwrite", false, "Replace a model or a Secret of the same name that differs, and show the plan.")
	flags.BoolVar(&w.AllowDowntime, "allow-downtime", false, "In a change, stop an old replica before its new one starts, so that no further room is needed.")
	flags.BoolVar(&r.wait, "wait", true, "Wait until the model is Ready.")
	flags.DurationVar(&r.timeout, "timeout", 0, "How long to wait. Default: no limit.")

	flags.StringVar(&w.Name, "name", "", "Name of the ModelServing. Default: from the model.")
	flags.StringVar(&w.ServedName, "served-name", "", "The model in requests. Default: its name on the hub, or the end of its URL.")
	flags.StringVar(&r.revision, "revision", "", "A branch, tag or commit of the model. Default: main.")
	flags.StringVar(&r.baseModel, "base-model", "", "For a LoRA adapter: its base model, as OWNER/NAME[@REVISION]. Default: the one that it names.")
	replicas := flags.Int32("replicas", 1, "Number of copies. A model that exists keeps its own.")
	cli.AddChoiceFlag(cmd, &r.task, "task", "", "One of "+strings.Join(model.Tasks, ", ")+". Default: from the model's card.", model.Tasks...)

	w.Engine = engine.VLLM.Name
	cli.AddChoiceFlag(cmd, &w.Engine, "engine", "", "vllm or sglang.", engine.VLLM.Name, engine.SGLang.Name)
	flags.StringVar(&w.Image, "image", "", "Image of the engine. Default: the official one for the GPUs.")
	flags.StringVar(&w.ToolParser, "tool-parser", "", "The engine's parser for tool calls, or none. Default: that of the model's family.")
	flags.StringVar(&w.ReasoningParser, "reasoning-parser", "", "The engine's parser for reasoning, or none. Default: that of the model's family.")
	flags.IntVar(&w.Size.Context, "context-length", 0, "Tokens in the longest request. Default: what fits.")
	env := flags.StringArray("env", nil, "A variable of the engine, as NAME=VALUE. Repeat the flag for more.")

	flags.BoolVar(&w.CPU, "cpu", false, "Run vLLM without a GPU.")
	flags.IntVar(&w.Size.GPUs, "gpus", 0, "GPUs of one replica, on all of its nodes. Default: the fewest that fit.")
	flags.IntVar(&w.Size.Nodes, "nodes", 0, "Nodes of one replica. Default: the fewest that fit.")
	flags.BoolVar(&w.Size.ExpertParallel, "expert-parallel", false, "For a mixture of experts: make each GPU a data-parallel rank, with a part of the experts.")
	memory := flags.String("gpu-memory", "", "Memory of one GPU, such as 80Gi. Default: from the labels of the nodes.")
	var vendor string
	cli.AddChoiceFlag(cmd, &vendor, "gpu-vendor", "", "nvidia or amd. Default: what the nodes have.", "nvidia", "amd")
	flags.StringToStringVar(&w.Hardware.NodeSelector, "node-selector", nil, "Use only the nodes with these labels, as KEY=VALUE.")
	flags.StringSliceVar(&w.Hardware.Tolerated, "tolerate", nil, "Keys of further taints that the Pods tolerate.")
	flags.StringVar(&w.RuntimeClass, "runtime-class", "", "RuntimeClass of the Pods, such as nvidia on k3s and Talos. Default: the runtime of the nodes.")
	flags.StringToStringVar(&w.Requests, "requests", nil, "Requests of each Pod, such as cpu=4,memory=32Gi.")
	flags.StringToStringVar(&w.Limits, "limits", nil, "Limits of each Pod, in the same form, for a quota or a LimitRange. Default: only the GPUs.")
	flags.BoolVar(&w.Restricted, "restricted", false, "Run without root, as Pod Security's level restricted asks. Default: if the namespace has that label.")
	flags.BoolVar(&w.ShareGPUs, "share-gpus", false, "Take turns on the GPUs with other such models: an idle one sleeps to make room. Add --host-path or --claim.")
	flags.StringVar(&w.Scheduler, "scheduler", "", "Name of the scheduler. Default: volcano if the cluster has it.")

	flags.StringVar(&r.like, "like", "", "For your own weights: their base model on the hub, or a local folder with their config.json.")
	flags.StringVar(&w.ServiceAccount, "service-account", "", "ServiceAccount of the Pods, such as one that may read the bucket.")
	flags.StringVar(&w.Claim, "claim", "", "Download the weights once, to this PersistentVolumeClaim. Default: into each Pod.")
	flags.StringVar(&w.HostPath, "host-path", "", "Download the weights once for each node, to this folder.")
	flags.StringVar(&w.Secret, "secret", "", "The Secret with HF_TOKEN, or with the key of a bucket or registry. Default: "+defaultSecret+", if the hub needs a token.")
	flags.BoolVar(&r.storeToken, "store-token", false, "Write your token for the hub into that Secret.")
	proxy := flags.String("proxy", "", "URL of the proxy by which the Pods leave the company. With a password, also put it into that Secret as HTTPS_PROXY.")
	bundle := flags.String("ca-bundle", "", "CONFIGMAP or CONFIGMAP/KEY with the authorities that the Pods trust, in place of the public ones.")

	flags.StringVar(&w.Route.Gateway, "gateway", "", "NAME or NAMESPACE/NAME of the Gateway. Default: the only one, or that of the namespace's models.")
	flags.StringVar(&w.Route.Listener, "listener", "", "Listener of the Gateway. Default: one that asks for API keys.")
	flags.StringVar(&w.Route.Host, "host", "", "Host name of the model. Default: that of the namespace's models.")
	flags.BoolVar(&w.Route.AllowUnauthenticated, "allow-unauthenticated", false, "Serve without API keys also if the Gateway can be reached from outside the cluster.")

	return func() (err error) {
		if flags.Changed("replicas") {
			w.Replicas = replicas
		}
		w.Hardware.Resource = map[string]corev1.ResourceName{"nvidia": sizing.NVIDIA, "amd": sizing.AMD}[vendor]
		if *memory != "" {
			w.Hardware.GPUMemory, err = sizing.ParseMemory(*memory)
			if err != nil {
				return fmt.Errorf("--gpu-memory=%+q is invalid: %w", *memory, err)
			}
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
				return fmt.Errorf("--%s=%d is invalid: use a positive number, or leave it out", name, n)
			}
		}
		if err := r.checkSharing(); err != nil {
			return err
		}
		return r.checkFlags()
	}
}

func (r *runner) checkSharing() error {
	switch w := &r.wish; {
	case w.ShareGPUs && w.CPU:
		return errors.New("--share-gpus lets models take turns on GPUs, and --cpu uses none: remove one of them")
	case w.ShareGPUs && w.Replicas != nil && *w.Replicas == 0:
		return errors.New("no request wakes a model with --replicas=0: leave that flag out, since --share-gpus frees the GPUs of an idle model")
	}
	return nil
}

// checkFlags leaves to admission what that checks without an API server.
func (r *runner) checkFlags() error {
	w := &r.wish
	switch {
	case w.Claim != "" && w.HostPath != "":
		return errors.New("--claim and --host-path are two places for the weights: use one")
	case w.CPU && (w.Size.GPUs > 0 || w.Size.Nodes > 0 || w.Hardware.GPUMemory > 0 || w.Hardware.Resource != ""):
		return errors.New("--cpu runs one Pod without GPUs: remove it, or --gpus, --nodes, --gpu-memory and --gpu-vendor")
	case w.Size.ExpertParallel && (w.CPU || w.Size.GPUs == 1):
		return errors.New("--expert-parallel needs several GPUs: remove it, or --cpu and --gpus=1")
	case w.CPU && w.Engine != engine.VLLM.Name:
		return errors.New("--cpu works only with vLLM: remove it, or --engine")
	case len(w.EngineArgs) > 0 && !strings.HasPrefix(w.EngineArgs[0], "-"):
		return fmt.Errorf("%+.100q is no flag: after --, write only flags of the engine, such as --kv-cache-dtype=fp8", w.EngineArgs[0])
	}
	if err := r.checkNodeFlags(); err != nil {
		return err
	}
	return checkResources(w.Requests, w.Limits)
}

func (r *runner) checkNodeFlags() error {
	w := &r.wish
	if w.RuntimeClass != "" && len(validation.IsDNS1123Subdomain(w.RuntimeClass)) > 0 {
		return fmt.Errorf("--runtime-class=%+.100q is invalid: use a name from kubectl get runtimeclasses, such as nvidia", w.RuntimeClass)
	}
	if _, err := labels.ValidatedSelectorFromSet(w.Hardware.NodeSelector); err != nil {
		return fmt.Errorf("--node-selector=%+q is invalid: use labels of nodes, such as pool=h100", labels.Set(w.Hardware.NodeSelector).String())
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
