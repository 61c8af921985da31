package advicetest

import (
	"errors"
	"fmt"
	"strings"

	"github.com/prometheus/common/model"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/plan/vllm"
)

const (
	fourRanks = `spec.engineArgs.tensorParallelSize: 4`
	// configFile has a value that a default of engineArgs would override.
	configFile = `cluster.configFile: [--max-model-len, "32768"], spec.shutdownTimeoutSeconds: 60, spec.engineArgs: {maxModelLen: 4096, maxNumSeqs: 32, dtype: half}`
)

var vllmServiceEntries = []entry{
	{
		rule: "service-name", given: given(vllmService, `metadata.name: qwen2.5`), harm: doesNotRun, because: `Service "qwen2.5" is invalid`,
		advice: ways{`rename it, for example to "qwen2-5"`: `metadata.name: qwen2-5`},
	},
	{
		rule: "vllm-required", given: given(vllmService, `spec.modelName: ""`), harm: requestFails(), because: "the engine answers 404",
		advice: ways{`add it`: `spec.modelName: qwen`},
	},
	{
		rule: "vllm-selector", given: given(vllmService, `spec.labels: {gangway.dev/vllmservice: x}`), harm: templateIsLost, because: "gangway.dev/vllmservice",
		advice: ways{`remove it`: `spec.labels: null`, `use another key`: `spec.labels: {model: x}`},
	},
	{
		rule: "mount-path", given: given(vllmService, `spec.storage.mountPath: /`), harm: doesNotRun, because: "cannot mount",
		advice: ways{`use a path such as "/data"`: `spec.storage.mountPath: /data`},
	},
	{
		rule: "model-path", given: given(vllmService, `spec.modelPath: /models/qwen`), harm: doesNotRun, because: "no files in /models/qwen",
		advice: ways{`use a path such as "/data/qwen"`: `spec.modelPath: /data/qwen`, `change storage.mountPath`: `spec.storage.mountPath: /models`},
	},
	{
		rule: "claim-name", given: given(vllmService, `spec.storage.pvcName: My Models`), harm: doesNotRun, because: `claim "My Models": not found`,
		advice: ways{`use the name that kubectl get pvc shows`: `spec.storage.pvcName: models`},
	},
	{
		rule: "hub-model", given: given(vllmService, `spec.modelPath: Qwen/Qwen3-8B, spec.storage: null`), harm: eachPodDownloads, because: "downloads",
		advice: ways{`add weights: {claimName: CLAIM}`: `spec.weights.claimName: models`},
	},
	{
		rule: "model-url", given: given(vllmService, `spec.modelPath: "oci://registry.example/qwen:1", spec.storage: null`), harm: doesNotRun, because: "neither a folder nor a model",
		advice: ways{
			`specify a Hugging Face model as OWNER/NAME and add weights`: vllmWeights,
			`mount an OCI image as an image volume and use its path`: `spec.modelPath: /model,
				spec.volumes: [{name: model, image: {reference: "registry.example/qwen:1"}}], spec.volumeMounts: [{name: model, mountPath: /model}]`,
		},
	},
	{
		rule: "model-in-image", given: given(vllmService, `spec.storage: null`), harm: doesNotRun, because: "no files in /data/qwen",
		advice: ways{
			`add storage`:                 `spec.storage: {pvcName: models, mountPath: /data}`,
			`or volumeMounts`:             `spec.volumes: [{name: a, persistentVolumeClaim: {claimName: models}}], spec.volumeMounts: [{name: a, mountPath: /data}]`,
			`use a model ID with weights`: vllmWeights,
		},
	},
	{
		rule: "gpu-count", given: given(vllmService, fourRanks, `spec.resources.limits: {nvidia.com/gpu: 1}`), harm: doesNotRun, because: "need more than the 1 devices",
		advice: ways{`request 4`: `spec.resources.limits: {nvidia.com/gpu: 4}`, `lower the sizes`: `spec.engineArgs.tensorParallelSize: 1`},
	},
	{
		rule: "gpu-missing", given: given(vllmService, fourRanks), harm: doesNotRun, because: "need more than the 0 devices",
		advice: ways{`add a limit such as nvidia.com/gpu: 4`: `spec.resources.limits: {nvidia.com/gpu: 4}`},
	},
	{
		rule: "device-count", given: given(vllmService, fourRanks, `spec.resources.limits: {habana.ai/gaudi: 2}`), harm: doesNotRun, because: "need more than the 2 devices",
		advice: ways{`request 4 instead of 2`: `spec.resources.limits: {habana.ai/gaudi: 4}`},
	},
	{
		rule: "resource-claim-unused", given: given(vllmService, `spec.engineArgs.tensorParallelSize: 2, spec.resourceClaims: [{name: gpu, resourceClaimTemplateName: two-gpus}]`),
		harm: doesNotRun, because: "need more than the 0 devices",
		advice: ways{`add {name: "gpu"} to resources.claims`: `spec.resources.claims: [{name: gpu}]`},
	},
	{
		rule: "claim-gpu-count", given: given(vllmService, fourRanks, `spec.resourceClaims: [{name: gpu, resourceClaimTemplateName: two-gpus}], spec.resources.claims: [{name: gpu}]`),
		harm: doesNotRun, because: "need more than the 2 devices",
		advice: ways{
			`claim 4 GPUs`:             `spec.resourceClaims: [{name: gpu, resourceClaimTemplateName: four-gpus}]`,
			`lower the parallel sizes`: `spec.engineArgs.tensorParallelSize: 2`,
		},
	},
	{
		rule: "gpu-memory", given: given(vllmService, `spec.engineArgs.gpuMemoryUtilization: 90%`), harm: doesNotRun, because: "argument --gpu-memory-utilization",
		advice: ways{`use a value such as "0.9"`: `spec.engineArgs.gpuMemoryUtilization: "0.9"`},
	},
	{
		rule: "engine-number", given: given(vllmService, `spec.engineArgs.tensorParallelSize: 0`), harm: doesNotRun, because: "argument --tensor-parallel-size",
		advice: ways{`use a positive number`: `spec.engineArgs.tensorParallelSize: 1`, `remove it`: `spec.engineArgs.tensorParallelSize: null`},
	},
	{
		rule: "engine-dtype", given: given(vllmService, `spec.engineArgs.dtype: bf16`), harm: doesNotRun, because: "argument --dtype",
		advice: ways{`one of auto, bfloat16`: `spec.engineArgs.dtype: bfloat16`},
	},
	{
		rule: "extra-args", given: given(vllmService, `spec.engineArgs.maxModelLen: 4096, spec.extraArgs: [--max-model-len=8192]`), harm: maxModelLenHasNoEffect, because: "8192",
		advice: ways{
			`remove it`: `spec.extraArgs: null`, `change spec.engineArgs.maxModelLen`: `spec.engineArgs.maxModelLen: 8192`,
			`add maxModelLen to spec.engineArgs.omit`: `spec.engineArgs.omit: [maxModelLen]`,
		},
	},
	{
		rule: "engine-omitted", given: given(vllmService, `spec.engineArgs.omit: [maxModelLen]`), harm: maxModelLenHasNoEffect, because: `is ""`,
		advice: ways{`remove the field`: `spec.engineArgs.maxModelLen: null`, `remove its name from omit`: `spec.engineArgs.omit: null`},
	},
	{
		rule: "engine-defaults", given: given(vllmService, `spec.engineArgs: null`), harm: engineIsSmall, because: "4096",
		advice: ways{`set your own values`: `spec.engineArgs: {maxModelLen: 32768, maxNumSeqs: 64}`, `{omit: [maxModelLen, maxNumSeqs]}`: `spec.engineArgs: {omit: [maxModelLen, maxNumSeqs]}`},
	},
	{
		rule: "config-overridden", given: given(vllmService, configFile, `spec.extraArgs: [--config, /data/vllm.yaml]`), harm: lacksFlag("--max-model-len", "32768"), because: "4096",
		advice: ways{`add maxModelLen to spec.engineArgs.omit`: `spec.engineArgs.omit: [maxModelLen]`},
	},
	{
		rule: "config-joined", given: given(vllmService, configFile, `spec.engineArgs.omit: [maxModelLen], spec.extraArgs: [--config=/data/vllm.yaml]`), harm: lacksFlag("--max-model-len", "32768"), because: `is ""`,
		advice: ways{`write --config and the file as two separate entries`: `spec.extraArgs: [--config, /data/vllm.yaml]`},
	},
	{
		rule: "vllm-command", given: given(vllmService, `spec.command: [sh, -c, vllm serve Qwen/Qwen3-8B]`), harm: requestFails(), because: "the engine answers 404",
		advice: ways{`use the form [sh, -c, 'exec vllm serve "$@"', vllm]`: `spec.command: [sh, -c, 'exec vllm serve "$@"', vllm]`},
	},
	{
		rule: "vllm-command", given: given(vllmService, `spec.command: [sh, -c, 'vllm serve "$@"']`), harm: doesNotRun, because: "no model is named",
		advice: ways{`add the entry "vllm" after the script`: `spec.command.+: vllm`},
	},
	{
		rule: "vllm-command", given: given(vllmService, `spec.command: [vllm]`), harm: doesNotRun, because: "starts no engine",
		advice: ways{`add the entry "serve"`: `spec.command.+: serve`},
	},
	{
		rule: "shutdown-argument", given: given(vllmService, `spec.extraArgs: [--shutdown-timeout=5m]`), harm: doesNotRun, because: "argument --shutdown-timeout",
		advice: ways{`remove the flag, and set spec.shutdownTimeoutSeconds`: `spec.extraArgs: null, spec.shutdownTimeoutSeconds: 300`},
	},
	{
		rule: "shutdown-old-version", given: given(vllmService, `spec.image: "vllm/vllm-openai:v0.17.1", spec.shutdownTimeoutSeconds: 120`), harm: abortsRequestOf(120), because: "unrecognized arguments",
		advice: ways{`use a newer image`: `spec.image: ` + vllmImage, `gatewayRef.drainSeconds instead of the timeout`: `spec.shutdownTimeoutSeconds: null, ref.drainSeconds: 120`},
	},
	{
		rule: "shutdown-unknown-version", given: given(vllmService, `spec.image: "vllm/vllm-openai:latest", ref.maxDrainSeconds: 0`), harm: abortsRequestOf(120), because: "after 30 s",
		advice: ways{`set it, for example to 120`: `spec.shutdownTimeoutSeconds: 120`, `set gatewayRef.drainSeconds`: `ref.drainSeconds: 120`},
	},
	{
		rule: "shutdown-variable", harm: abortsRequestOf(300), because: "after",
		given:  given(vllmService, `cluster.variables: {TIMEOUT: "300"}, spec.envFrom: [{configMapRef: {name: times}}], spec.extraArgs: [--shutdown-timeout=$(TIMEOUT)], ref.maxDrainSeconds: 0`),
		advice: ways{`remove the flag, and set spec.shutdownTimeoutSeconds`: `spec.extraArgs: null, spec.shutdownTimeoutSeconds: 300`},
	},
	{
		rule: "vllm-probe", given: given(vllmService, `spec.startupProbe.path: health`), harm: probesOtherPath, because: `"health"`,
		advice: ways{`use "/health"`: `spec.startupProbe.path: /health`},
	},
	{
		rule: "monitoring", given: given(vllmService, `spec.monitoring: {enabled: true, interval: 30 seconds}`), harm: prometheusRefuses, because: "30 seconds",
		advice: ways{`use a value such as "30s"`: `spec.monitoring.interval: 30s`},
	},
	{
		rule: "vllm-strategy", given: given(vllmService, `spec.strategy: {type: Recreate, rollingUpdate: {maxSurge: 1}}`), harm: doesNotRun, because: "may not be specified",
		advice: ways{`remove rollingUpdate`: `spec.strategy.rollingUpdate: null`, `use type RollingUpdate`: `spec.strategy.type: RollingUpdate`},
	},
	{
		rule: "vllm-strategy", given: given(vllmService, `spec.strategy.rollingUpdate: {maxUnavailable: 0, maxSurge: 0}`), harm: doesNotRun, because: "may not be 0",
		advice: ways{`increase this field`: `spec.strategy.rollingUpdate.maxUnavailable: 1`, `or maxSurge to 1`: `spec.strategy.rollingUpdate.maxSurge: 1`},
	},
	{
		rule: "shm-size", given: given(vllmService, `spec.shmSize: "0"`), harm: sharedMemoryHasNoLimit, because: "no limit",
		advice: ways{`use a value such as 8Gi`: `spec.shmSize: 8Gi`, `remove it`: `spec.shmSize: null`},
	},
}

// maxModelLenHasNoEffect leaves out the default, which the API server fills in also beside omit.
var maxModelLenHasNoEffect = inEachEngine(func(w *world, p *process) error {
	field := w.value("spec.engineArgs.maxModelLen")
	isDefault := field == nil || field == int64(4096) && w.value("spec.engineArgs.omit") != nil
	if !isDefault && fmt.Sprint(field) != p.flag("--max-model-len") {
		return fmt.Errorf("--max-model-len is %q", p.flag("--max-model-len"))
	}
	return nil
})

var engineIsSmall = inEachEngine(func(_ *world, p *process) error {
	if p.flag("--max-model-len") == "4096" || p.flag("--max-num-seqs") == "8" {
		return fmt.Errorf("it runs %s requests of %s tokens", p.flag("--max-num-seqs"), p.flag("--max-model-len"))
	}
	return nil
})

// abortsRequestOf returns the harm that a deleted Pod does not wait for a request of so many seconds.
func abortsRequestOf(seconds int) harm {
	return inEachEngine(func(_ *world, p *process) error {
		waits := p.number("--shutdown-timeout", 0)
		if hook := p.container.Lifecycle.PreStop; hook.Sleep != nil {
			waits += int(hook.Sleep.Seconds)
		} else {
			waits += seconds // The hook waits for open requests.
		}
		waits = min(waits, int(*p.pod.Spec.TerminationGracePeriodSeconds))
		if waits < seconds {
			return fmt.Errorf("the request ends after %d s", waits)
		}
		return nil
	})
}

var probesOtherPath = inEachEngine(func(_ *world, p *process) error {
	if path := p.container.StartupProbe.HTTPGet.Path; path != "/health" {
		return fmt.Errorf("the probe has the path %q", path)
	}
	return nil
})

// prometheusRefuses reads the interval of the ServiceMonitor with the parser of Prometheus.
func prometheusRefuses(w *world) error {
	monitor := vllm.ServiceMonitor(get[*aiinfrav1alpha1.VLLMService](w, "model"))
	endpoints, _, _ := unstructured.NestedSlice(monitor.Object, "spec", "endpoints")
	_, err := model.ParseDuration(endpoints[0].(map[string]any)["interval"].(string))
	return err
}

// sharedMemoryHasNoLimit reads a size of 0 as the kubelet does.
var sharedMemoryHasNoLimit = inEachPod(func(_ *world, pod *corev1.Pod) error {
	for _, v := range pod.Spec.Volumes {
		if strings.Contains(v.Name, "shm") && v.EmptyDir.SizeLimit != nil && v.EmptyDir.SizeLimit.IsZero() {
			return errors.New("/dev/shm has no limit")
		}
	}
	return nil
})
