package advicetest

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

var weightsEntries = []entry{
	{
		rule: "weights-model", given: given(modelServing, weights, `spec.weights.model: "https://huggingface.co/Qwen/Qwen3-8B/tree/v1"`), harm: doesNotRun, because: "the hub has no model",
		advice: ways{`use "Qwen/Qwen3-8B", and weights.revision: "v1"`: `spec.weights.model: Qwen/Qwen3-8B, spec.weights.revision: v1`},
	},
	{
		rule: "weights-model", given: given(vllmService, vllmWeights, `spec.modelPath: "s3://bucket/qwen"`), harm: doesNotRun, because: "the hub has no model",
		advice: ways{`remove weights, and give it the URL as its model`: `spec.weights: null`},
	},
	{
		rule: "weights-revision", given: given(modelServing, weights, `spec.weights.revision: main~1`), harm: doesNotRun, because: "no revision",
		advice: ways{`use a value such as main`: `spec.weights.revision: main`},
	},
	{
		rule: "weights-include", given: given(modelServing, weights, `spec.weights.include: [./config.json, "*.safetensors"]`), harm: doesNotRun, because: "no file matches",
		advice: ways{`use "config.json"`: `spec.weights.include.0: config.json`},
	},
	{
		rule: "weights-pattern", given: given(modelServing, weights, `spec.weights.include: ["*.{json,safetensors}"]`), harm: doesNotRun, because: "no file matches",
		advice: ways{`["*.json", "*.safetensors"]`: `spec.weights.include: ["*.json", "*.safetensors"]`},
	},
	{
		rule: "weights-job-pod", given: given(modelServing, weights, `spec.weights.jobPod: {labels: {team: a b}}`), harm: doesNotRun, because: "the Job is invalid",
		advice: ways{`letters, digits, '-', '_' and '.'`: `spec.weights.jobPod.labels.team: a-b`},
	},
	{
		rule: "weights-secret", given: given(vllmService, vllmWeights, `spec.weights.secretName: hf_token`), harm: doesNotRun, because: "Secret",
		advice: ways{`set weights.secretName: hugging-face`: `spec.weights.secretName: hugging-face`},
	},
	{
		rule: "weights-claim", given: given(modelServing, weights, `spec.weights.claimName: weights`), harm: doesNotRun, because: "Claim",
		advice: ways{`create the claim`: `claim.metadata.name: weights`, `specify another one`: `spec.weights.claimName: models`},
	},
	{
		rule: "weights-claim", given: given(vllmService, vllmWeights, `claim.spec.accessModes: [ReadOnlyMany]`), harm: doesNotRun, because: "read-only",
		advice: ways{`use a claim with the ReadWriteMany access mode`: `claim.spec.accessModes: [ReadWriteMany]`},
	},
	{
		rule: "weights-access-mode", given: given(modelServing, weights, `claim.spec.accessModes: [ReadWriteOnce]`), harm: doesNotRun, because: "attached elsewhere",
		advice: ways{
			`use a claim with the ReadWriteMany access mode`:        `claim.spec.accessModes: [ReadWriteMany]`,
			`select one node with the label kubernetes.io/hostname`: `pod.nodeSelector: {kubernetes.io/hostname: a}`,
		},
	},
	{
		rule: "weights-place", given: given(modelServing, weights, `spec.weights.hostPath: /mnt/models`), harm: ignoresHostPath, because: "no folder of the node",
		advice: ways{`remove claimName`: `spec.weights.claimName: null`, `or hostPath`: `spec.weights.hostPath: null`},
	},
	{
		rule: "weights-host-path", given: given(modelServing, weights, weightsOnNodes, `spec.weights.hostPath: /mnt/../etc`), harm: doesNotRun, because: "must not contain '..'",
		advice: ways{`use a path such as /var/lib/models`: `spec.weights.hostPath: /var/lib/models`, `/var/lib/gangway`: `spec.weights.hostPath: /var/lib/gangway`},
	},
	{
		rule: "weights-pod-security", given: given(modelServing, weights, weightsOnNodes, dryRunsOn, `cluster.enforcesBaseline: true`), harm: doesNotRun, because: "PodSecurity",
		advice: ways{
			`remove hostPath`:       `spec.weights.hostPath: null`,
			`use claimName instead`: `spec.weights.hostPath: null, spec.weights.claimName: models`,
			`label the namespace`:   `cluster.enforcesBaseline: false`,
		},
	},
	{
		rule: "weights-container", given: given(modelServing, weights, `spec.weights.claimName: null, pod.initContainers: [{name: gangway-weights, image: busybox}]`),
		harm: doesNotRun, because: "Duplicate value",
		advice: ways{`rename your container`: `pod.initContainers.0.name: prepare`},
	},
	{
		rule: "weights-volume", given: given(modelServing, weights, `pod.volumes: [{name: gangway-weights, emptyDir: {}}]`), harm: doesNotRun, because: "gangway-weights",
		advice: ways{`rename your volume`: `pod.volumes.0.name: scratch`},
	},
	{
		rule: "weights-mount", given: given(modelServing, weights, `pod.volumes: [{name: a, emptyDir: {}}], container.volumeMounts: [{name: a, mountPath: /gangway/volume}]`),
		harm: doesNotRun, because: "no files in",
		advice: ways{`use another path`: `container.volumeMounts.0.mountPath: /scratch`, `remove the mount`: `container.volumeMounts: null`},
	},
	{
		rule: "weights-unused", given: given(modelServing, weights, `container.args.0: Qwen/Qwen3-8B`), harm: doesNotRun, because: "offline mode",
		advice: ways{`replace "Qwen/Qwen3-8B" with $(MODEL_PATH)`: `container.args.0: $(MODEL_PATH)`},
	},
	{
		rule: "weights-unused", given: given(modelServing, weights, `container.args.0: $MODEL_PATH`), harm: doesNotRun, because: "neither a folder nor a model",
		advice: ways{`write it with parentheses`: `container.args.0: $(MODEL_PATH)`},
	},
	{
		rule: "weights-unused", given: given(modelServing, weights, `container.env: [{name: MODEL_PATH, value: /models}]`), harm: doesNotRun, because: "no files in /models",
		advice: ways{`remove your own MODEL_PATH`: `container.env: null`},
	},
	{
		rule: "weights-flag", given: given(vllmService, vllmWeights, `spec.extraArgs: [--revision=v1]`), harm: downloadsOtherRevision("v1"), because: "main",
		advice: ways{`move its value to weights.revision`: `spec.extraArgs: null, spec.weights.revision: v1`},
	},
	{
		rule: "weights-offline", given: given(vllmService, vllmWeights, loadsAdapter), harm: doesNotRun, because: "offline mode",
		advice: ways{`add it to weights.additional`: additionalAdapter},
	},
	{
		rule: "weights-twice", harm: doesNotRun, because: "2 revisions",
		given:  given(vllmService, vllmWeights, loadsAdapter, `spec.weights.additional: [{model: team/adapter}, {model: team/adapter, revision: v1}]`),
		advice: ways{`remove this entry`: additionalAdapter},
	},
	{
		rule: "weights-hub-cache", harm: doesNotRun, because: "offline mode",
		given:  given(vllmService, vllmWeights, loadsAdapter, additionalAdapter, `spec.env: [{name: HF_HUB_CACHE, value: /data}]`),
		advice: ways{`remove your own HF_HUB_CACHE`: `spec.env: null`},
	},
	{
		rule: "weights-model-path", given: given(vllmService, vllmWeights, `spec.weights.model: Qwen/Qwen3-4B`), harm: loadsOtherThanModelPath, because: "Qwen3-4B",
		advice: ways{`specify the model only in modelPath, and remove weights.model`: `spec.weights.model: null`},
	},
}

const (
	loadsAdapter      = `spec.extraArgs: [--enable-lora, --lora-modules, sql=team/adapter]`
	additionalAdapter = `spec.weights.additional: [{model: team/adapter}]`
)

const weightsOnNodes = `spec.weights.claimName: null, spec.weights.hostPath: /mnt/models`

var ignoresHostPath = inEachPod(func(w *world, pod *corev1.Pod) error {
	if w.value("spec.weights.hostPath") != nil && !slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.HostPath != nil }) {
		return errors.New("the Pod has no folder of the node")
	}
	return nil
})

func downloadsOtherRevision(revision string) harm {
	return func(w *world) error {
		if got := w.deploy("model").weights[0].Revision; got != revision {
			return fmt.Errorf("the download is that of %s", got)
		}
		return nil
	}
}

var loadsOtherThanModelPath = inEachEngine(func(w *world, p *process) error {
	if _, name, _ := strings.Cut(w.value("spec.modelPath").(string), "/"); !strings.Contains(p.flag("--model"), name) {
		return fmt.Errorf("the engine loads %s", p.flag("--model"))
	}
	return nil
})
