package advicetest

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/gangway-serving/gangway/internal/wire/aiservice"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

const (
	aBalancingPolicy = `{apiVersion: gangway.dev/v1alpha1, kind: BackendLBPolicy, metadata: {name: queue},
		spec: {targetRefs: [{group: aiinfra.example.com, kind: VLLMService, name: chat}], queue: {}}}`
	anAutoscaler = `{apiVersion: gangway.dev/v1alpha1, kind: ModelAutoscaler, metadata: {name: chat},
		spec: {scaleTargetRef: {apiVersion: aiinfra.example.com/v1alpha1, kind: VLLMService, name: chat}, maxReplicas: 4}}`
	tokenPolicy = `policy: {apiVersion: gangway.dev/v1alpha1, kind: TokenPolicy, metadata: {name: limits},
		spec: {targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: llm}], tokensPerMinute: 1000}}`
	provider = `policy: {apiVersion: gangway.dev/v1alpha1, kind: AIService, metadata: {name: claude}, spec: {provider: Anthropic, model: haiku, endpoint: "https://api.example.com"}},
		route: {apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: claude},
			spec: {parentRefs: [{name: llm}], rules: [{backendRefs: [{group: gangway.dev, kind: AIService, name: claude}]}]}}`
)

var policyEntries = []entry{
	{
		rule: "policy-target", given: given(vllmService, `policy: `+aBalancingPolicy, `policy.spec.targetRefs.0.name: caht`), harm: policyIsNotAccepted, because: "TargetNotFound",
		advice: ways{`create it`: `metadata.name: caht`, `correct the name`: `policy.spec.targetRefs.0.name: chat`},
	},
	{
		rule: "policy-conflict", harm: policyIsNotAccepted, because: "Conflicted",
		given:  given(vllmService, `policy: `+aBalancingPolicy, `otherPolicy: `+aBalancingPolicy, `otherPolicy.metadata.name: checks, otherPolicy.spec.queue: null, otherPolicy.spec.healthCheck.path: /health`),
		advice: ways{`merge the two`: `otherPolicy: null, policy.spec.healthCheck.path: /health`, `delete one`: `otherPolicy: null`},
	},
	{
		rule: "client-limits", given: given(vllmService, tokenPolicy, `policy.spec.scope: model, policy.spec.clients: [{name: batch, tokensPerMinute: 10}]`), harm: clientHasNoLimit, because: "batch",
		advice: ways{`remove them`: `policy.spec.clients: null`, `use another scope`: `policy.spec.scope: apiKey`},
	},
	{
		rule: "provider-spelling", given: given(vllmService, provider), harm: providerGetsOtherFormat, because: "format",
		advice: ways{`use "anthropic"`: `policy.spec.provider: anthropic`, `set spec.format`: `policy.spec.format: anthropic`},
	},
	{
		rule: "queue-size", given: given(vllmService, `policy: `+aBalancingPolicy, `policy.spec.queue.requestsPerServer: 64`), harm: requestsWaitInEngine, because: "64 requests to 32 slots",
		advice: ways{`remove that field`: `policy.spec.queue.requestsPerServer: null`},
	},
	{
		rule: "autoscaler-size", given: given(vllmService, `policy: `+anAutoscaler, `policy.spec.targetRequests: 64`), harm: growsTooLate, because: "64",
		advice: ways{`remove that field`: `policy.spec.targetRequests: null`},
	},
	{
		rule: "autoscaler-conflict", given: given(vllmService, `policy: `+anAutoscaler, `otherPolicy: `+anAutoscaler, `otherPolicy.metadata.name: first`), harm: twoAutoscalers, because: "both scale",
		advice: ways{`delete one of the two`: `otherPolicy: null`},
	},
}

// policyIsNotAccepted reads the status that the translator gives the policies.
func policyIsNotAccepted(w *world) error {
	result, _ := w.translate()
	if len(result.Policies) == 0 {
		return errors.New("no policy has a status")
	}
	for name, ancestors := range result.Policies {
		for _, a := range ancestors {
			if c := meta.FindStatusCondition(a.Conditions, "Accepted"); c.Status != "True" {
				return fmt.Errorf("%s: %s: %s", name, c.Reason, c.Message)
			}
		}
	}
	return nil
}

// filterConfig returns what the data planes get for the policy.
func filterConfig[T any](w *world) (config T, err error) {
	_, snapshot := w.translate()
	for _, filter := range snapshot.Filters {
		if strings.HasSuffix(filter.Policy, "/"+w.object("policy").GetName()) {
			err = json.Unmarshal(filter.Config, &config)
			return config, err
		}
	}
	return config, errors.New("the policy has no filter")
}

func clientHasNoLimit(w *world) error {
	config, err := filterConfig[tokenpolicy.Config](w)
	if _, has := config.ClientRates["batch"]; err == nil && !has && w.value("policy.spec.clients") != nil {
		return errors.New("the data planes have no limit for batch")
	}
	return err
}

func providerGetsOtherFormat(w *world) error {
	config, err := filterConfig[aiservice.Config](w)
	if err == nil && !strings.EqualFold(config.Format, aiservice.Anthropic) {
		return fmt.Errorf("the format is %q", config.Format)
	}
	return err
}

var requestsWaitInEngine = inEachEngine(func(w *world, p *process) error {
	if sent, slots := w.backend().Balancing.Queue.RequestsPerServer, p.number("--max-num-seqs", 0); sent > slots {
		return fmt.Errorf("the queue sends %d requests to %d slots", sent, slots)
	}
	return nil
})

var growsTooLate = inEachEngine(func(w *world, p *process) error {
	if target := int(w.autoscalers()[0].Spec.TargetRequests); target > p.number("--max-num-seqs", 0) {
		return fmt.Errorf("a replica is added only at %d requests", target)
	}
	return nil
})

func twoAutoscalers(w *world) error {
	if all := w.autoscalers(); len(all) > 1 && all[0].Spec.ScaleTargetRef == all[1].Spec.ScaleTargetRef {
		return errors.New("both scale " + all[0].Spec.ScaleTargetRef.Name)
	}
	return nil
}
