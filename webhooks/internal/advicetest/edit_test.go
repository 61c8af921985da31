package advicetest

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/gangway-serving/gangway/plan/action"
)

const (
	rename     = `container.args.1: --served-model-name=qwen3, ref.models: [qwen3]`
	withTools  = `spec.extraArgs: [--enable-auto-tool-choice, --tool-call-parser=hermes]`
	newWeights = `container.args.0: Qwen/Qwen3-4B, container2.args.0: Qwen/Qwen3-4B`
	oldWeights = `container.args.0: Qwen/Qwen3-8B, container2.args.0: Qwen/Qwen3-8B`
)

// editEntries are for the rules about a change of a model that runs.
var editEntries = []entry{
	{
		rule: "zero-replicas-loses-revisions", given: given(modelServing, `spec.replicas: 2, limits.partition: 1`),
		update: `container.image: "vllm/vllm-openai:v0.36.1"` + then + `spec.rolloutStrategy.paused: true` + then + `spec.replicas: 0`,
		harm:   comesBackWithOtherImages, because: "v0.36.1",
		advice: ways{`first finish the rollout`: `spec.replicas: 2, spec.rolloutStrategy.paused: false, limits.partition: 0`},
	},
	{
		rule: "rename-drops-name", given: given(modelServing, `ref.models: [qwen]`), update: rename, harm: requestFails("qwen", "qwen3"), because: "for qwen: the Gateway answers 404",
		advice: ways{`list "qwen3" first in models, and keep "qwen" in aliases`: `ref.models: [qwen3], ref.aliases: [qwen]`},
	},
	{
		rule: "rename-drops-name", given: given(vllmService), update: `spec.modelName: qwen3`, harm: requestFails("qwen", "qwen3"), because: "for qwen: the engine answers 404",
		advice: ways{`list "qwen3" first in models, and keep "qwen" in aliases`: `ref.models: [qwen3], ref.aliases: [qwen]`},
	},
	{
		rule: "edit-drops-parser", given: given(vllmService, withTools), update: `spec.extraArgs: []`, harm: refusesTools, because: "with 400",
		advice: ways{`keep --enable-auto-tool-choice and --tool-call-parser`: withTools},
	},
	{
		rule: "other-gateway-names", given: given(modelServing, otherGateway, `cluster.gatewayReadsBodies: true, ref.models: [qwen]`), update: rename,
		harm: oldPodsFail, because: "does not know qwen3",
		advice: ways{`first roll out both names in --served-model-name, then move the route and the clients to the new one, and only then drop the old one`: `
			container.args: [Qwen/Qwen3-8B, --served-model-name, qwen, qwen3], ref.models: [qwen]` + then +
			`ref.models: [qwen3]` + then +
			`container.args: [Qwen/Qwen3-8B, --served-model-name, qwen3]`},
	},
	{
		rule: "other-gateway-port", given: given(vllmService, otherGateway), update: `spec.port: 9000`, harm: oldPodsFail, because: "does not listen on 9000",
		advice: ways{`keep port 8000`: `spec.port: 8000`},
	},
	{
		rule: "other-gateway-weights", given: given(modelServing, twoRoles, connectors, byRoles), update: newWeights, harm: groupMixesWeights, because: "beside an old",
		advice: ways{`first change the type to ServingGroupRollingUpdate, and then the weights`: `rollout.type: ServingGroupRollingUpdate, ` + oldWeights + then + newWeights},
	},
}

// refusesTools is the harm that vLLM lacks one of its two flags for tools.
func refusesTools(w *world) error {
	p, err := w.start(w.deploy("model").pods[0])
	if err != nil || p.has("--enable-auto-tool-choice") && p.has("--tool-call-parser") {
		return err
	}
	return errors.New("the engine answers a request with tools with 400")
}

// oldPodsFail is the harm that the Pods from before an edit cannot answer all that the new route and Service send to them.
func oldPodsFail(w *world) error {
	old, err := w.running.start(w.running.deploy("model").pods[0])
	if err != nil {
		return err
	}
	now := w.deploy("model").route
	if port := int(now.Backend.Port); old.port() != port {
		return fmt.Errorf("an old Pod does not listen on %d", port)
	}
	if i := slices.IndexFunc(now.Models, func(name string) bool { return !old.knows(name) }); i >= 0 {
		return errors.New("an old Pod does not know " + now.Models[i])
	}
	return requestFails()(w)
}

// groupMixesWeights is the harm that a ServingGroup has Ready servers of two models during a rollout.
func groupMixesWeights(w *world) error {
	old, oldErr := w.running.start(w.running.deploy("model").pods[0])
	next, nextErr := w.start(w.deploy("model").pods[0])
	if err := cmp.Or(oldErr, nextErr); err != nil || old.flag("--model") == next.flag("--model") {
		return err
	}
	f := w.deploy("model").forecast
	if stepsWith(f, action.Create, "prefill")[0] < slices.Max(stepsWith(f, action.Delete, "decode")) {
		return errors.New("a new prefill is Ready beside an old decode")
	}
	return nil
}
