package advicetest

import (
	"errors"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
)

const (
	twoModels   = rival + `, ref.models: [qwen], other.spec.gatewayRef.models: [llama]`
	sharesHere  = `ref.aliases: [chat], ref.weight: 10`
	sharesThere = `other.spec.gatewayRef.aliases: [chat], other.spec.gatewayRef.weight: 90`
	routeOfGPT  = `route: {apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: gpt}, spec: {parentRefs: [{name: llm}],
		hostnames: [llm.example.com], rules: [{matches: [{headers: [{name: x-gateway-model-name, value: gpt}]}], backendRefs: [{name: first, port: 8000}]}]}}`
)

var choiceEntries = []entry{
	{
		rule: "weight-without-aliases", given: given(modelServing, twoModels, sharesThere, `ref.weight: 10`), harm: chatIsNotShared, because: "does not get",
		advice: ways{`list the name to share in gatewayRef.aliases`: `ref.aliases: [chat]`},
	},
	{
		rule: "model-claimed", given: given(modelServing, twoModels, sharesHere, `other.spec.gatewayRef.aliases: [chat]`), harm: chatIsNotShared, because: "already served",
		advice: ways{`also set gatewayRef.weight on the other model`: sharesThere},
	},
	{
		rule: "model-claimed", given: given(vllmService, twoModels, sharesThere, `ref.aliases: [chat]`), harm: chatIsNotShared, because: "already served",
		advice: ways{`also set gatewayRef.weight on this model`: sharesHere},
	},
	{
		rule: "model-claimed", given: given(modelServing, twoModels, sharesHere, `other.spec.gatewayRef.models: [chat]`), harm: chatIsNotShared, because: "already served",
		advice: ways{`make it an alias on the other model, set a weight, and use a different name in models`: sharesThere + `, other.spec.gatewayRef.models: [llama]`},
	},
	{
		rule: "alias-not-shared", given: given(vllmService, twoModels, sharesHere, sharesThere, `other.metadata.creationTimestamp: "2026-01-01T00:00:01Z"`),
		update: `ref.weight: null`, harm: hasConflict, because: "already served",
		advice: ways{`also set gatewayRef.weight on this model`: `ref.weight: 20`, `remove it from one`: `other.spec.gatewayRef.aliases: null`},
	},
	{
		rule: "fallback-name", given: given(modelServing, twoModels, `ref.fallback: "llama*"`), harm: lacksFallback, because: "has exactly that name",
		advice: ways{`use the name that clients send`: `ref.fallback: llama`},
	},
	{
		rule: "fallback-to-itself", given: given(vllmService, twoModels, `ref.aliases: [chat], ref.fallback: chat`), harm: lacksFallback, because: "this model itself",
		advice: ways{`use the name of another model`: `ref.fallback: llama`, `set gatewayRef.weight to share the alias`: sharesHere + ", " + sharesThere},
	},
	{
		rule: "fallback-unknown", given: given(modelServing, twoModels, `ref.fallback: gpt`), harm: lacksFallback, because: "has exactly that name",
		advice: ways{`correct "gpt"`: `ref.fallback: llama`, `add that name to a model`: `other.spec.gatewayRef.aliases: [gpt]`, `or an HTTPRoute in this namespace`: routeOfGPT},
	},
	{
		rule: "gateway-ignores-weight-and-fallback", given: given(modelServing, twoModels, sharesHere, sharesThere, otherGateway),
		harm: chatIsNotShared, because: "requires Gangway's own Gateway",
		advice: ways{`use Gangway's own Gateway`: ownGateway},
	},
}

// hasConflict is the harm that a model does not get a name that it lists.
func hasConflict(w *world) error {
	for _, key := range w.models() {
		if c := meta.FindStatusCondition(w.deploy(key).conditions, workloadv1alpha1.ConditionRouteReady); c.Reason == workloadv1alpha1.ReasonHostConflict {
			return errors.New(c.Message)
		}
	}
	return nil
}

// chatIsNotShared is the harm that a data plane does not choose between both models for the name chat.
func chatIsNotShared(w *world) error {
	if err := hasConflict(w); err != nil {
		return err
	}
	for _, key := range w.models() {
		if !slices.Contains(w.deploy(key).route.Models, "chat") {
			return fmt.Errorf("%s does not get the requests", key)
		}
	}
	got, err := w.send(request{"model", chatPath, "chat"})
	if err == nil && !got.rules.SharesAlias {
		return fmt.Errorf("all requests go to %s", got.route)
	}
	return err
}

// lacksFallback is the harm that the Gateway finds no route for the fallback of the model.
func lacksFallback(w *world) error {
	result, _ := w.translate()
	parents := result.Routes[translate.RouteName{Kind: "HTTPRoute", NamespacedName: client.ObjectKeyFromObject(w.deploy("model").route.HTTPRoute)}]
	if c := meta.FindStatusCondition(parents[0].Conditions, conditions.FallbackResolved); c.Status != metav1.ConditionTrue {
		return errors.New(c.Message)
	}
	return nil
}
