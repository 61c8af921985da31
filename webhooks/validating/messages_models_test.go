package validating_test

import (
	"fmt"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	. "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

const envoyGateway = "gateway.envoyproxy.io/gatewayclass-controller"

func controlledBy(controller gatewayv1.GatewayController, claims ...route.Claim) validating.ClusterState {
	s := behind(gateway(DefaultNamespace, listener("http", gatewayv1.HTTPProtocolType, "")))
	s.Gateway.Spec.GatewayClassName, s.ControllerName, s.Claims = "public", controller, claims
	return s
}

func besideQwen(namespace string, allowed ...string) validating.ClusterState {
	return controlledBy(names.GatewayController, route.Claim{
		Owner: route.Owner{Kind: "VLLMService", Namespace: namespace, Name: "first"}, Models: []string{"qwen"}, AllowedNamespaces: allowed,
	})
}

func withModels(models ...string) *workloadv1alpha1.ModelServing {
	ms := routed("llm.example.com").Obj()
	ms.Spec.GatewayRef.Models = &models
	return ms
}

func withAliases(ms *workloadv1alpha1.ModelServing, aliases ...string) *workloadv1alpha1.ModelServing {
	ms.Spec.GatewayRef.Aliases = &aliases
	return ms
}

func withTimeouts(request, backendRequest string) *workloadv1alpha1.ModelServing {
	ms := withModels()
	ms.Spec.GatewayRef.Timeouts = &workloadv1alpha1.GatewayTimeouts{Request: request, BackendRequest: backendRequest}
	return ms
}

func modelMessages() []messageCase {
	own := controlledBy(names.GatewayController)
	invalid := withModels("a", "a", "", "qwen-*", "a\r\nb")
	invalid.Spec.GatewayRef.AllowedNamespaces = &[]string{"*", "team", "team-*"}
	sleepy := withTimeouts("0s", "")
	sleepy.Spec.GatewayRef.ScaleToZero = &workloadv1alpha1.ScaleToZero{}
	yieldsLate := withModels()
	yieldsLate.Spec.GatewayRef.ScaleToZero = &workloadv1alpha1.ScaleToZero{YieldSeconds: 901}
	many := make([]string, 63)
	for i := range many {
		many[i] = fmt.Sprint("alias-", i)
	}
	withPaths := withAliases(withModels("qwen"), many...)
	withPaths.Spec.GatewayRef.Paths = &[]string{"/v1", "/v2", "/v3"}
	hidden, wider := besideQwen("other", DefaultNamespace), besideQwen("other", DefaultNamespace)
	hidden.Gateway, hidden.GatewayHidden = nil, true
	wider.Claims[0].Ref.Host = "*.example.com"
	return []messageCase{
		createdIn("aliases without models", withAliases(withModels(), "chat"), own),
		createdIn("invalid aliases", withAliases(withModels("qwen", "sql"), "sql", "chat", "chat", "a b", "gpt-*"), own),
		createdIn("too many aliases", withAliases(withModels("qwen", "sql"), many...), own),
		createdIn("too many paths for the aliases", withPaths, own),
		createdIn("aliases on another implementation", withAliases(withModels("qwen"), "chat"), controlledBy("istio.io/gateway-controller")),
		createdIn("an alias that is a model of another team, on a hidden Gateway", withAliases(withModels("llama"), "qwen"), hidden),
		createdIn("a default below the models of a wildcard", withModels(), wider),
		createdIn("scale to zero on another implementation", sleepy, controlledBy(envoyGateway)),
		createdIn("invalid models and namespaces", invalid, own),
		createdIn("a model of another object", withModels("llama", "qwen"), besideQwen(DefaultNamespace)),
		createdIn("a model on the host of another team", withModels("qwen"), besideQwen("other")),
		createdIn("models without timeouts on Envoy Gateway", withModels("qwen"), controlledBy(envoyGateway)),
		createdIn("giving way after the default of idleSeconds", yieldsLate, own),
		createdIn("invalid timeouts", withTimeouts("600", "1.5h"), own),
		createdIn("an attempt that is longer than its request", withTimeouts("1m", "61s"), own),
		{"a VLLMService with a model that vLLM does not know, and an invalid timeout", func() (field.ErrorList, []validating.Warning) {
			v := qwen()
			v.Spec.ExtraArgs = []string{"--lora-modules", "sql=/data/sql"}
			v.Spec.GatewayRef = &aiinfrav1alpha1.GatewayReference{
				Name: "llm", SectionName: "http", Host: "llm.example.com",
				Models: &[]string{v.Spec.ModelName, "sql", "chat"}, Timeouts: &aiinfrav1alpha1.GatewayTimeouts{Request: "1d"},
			}
			return validating.VLLMService(v, own)
		}},
	}
}

func TestSharedHostsAndTimeoutsAreAccepted(t *testing.T) {
	holder := withModels("qwen")
	holder.Status.Host = &workloadv1alpha1.HostStatus{Admitted: true, Models: []string{"qwen"}}
	withStranger := besideQwen(DefaultNamespace)
	withStranger.Claims = append(withStranger.Claims, route.Claim{Owner: route.Owner{Namespace: "stranger", Created: metav1.Now()}, Models: []string{"llama"}})
	for _, c := range []messageCase{
		createdIn("a name that a namespace without permission lists", withModels("llama"), withStranger),
		createdIn("a name that it holds, and that another lists", holder, besideQwen("other")),
		createdIn("an alias", withAliases(withModels("llama", "sql"), "chat"), besideQwen(DefaultNamespace)),
		createdIn("another name", withModels("meta-llama/Llama-3.1:8b"), besideQwen(DefaultNamespace)),
		createdIn("the default", withModels(), besideQwen(DefaultNamespace)),
		createdIn("an allowed namespace", withModels("llama"), besideQwen("other", DefaultNamespace)),
		createdIn("no limit", withTimeouts("0s", "1h30m"), controlledBy(envoyGateway)),
	} {
		if errs, warnings := c.validate(); len(errs)+len(warnings) > 0 {
			t.Errorf("%s: %v, %v", c.name, errs, warnings)
		}
	}
}

func TestUnknownGatewayClassGetsNoAliasWarning(t *testing.T) {
	errs, warnings := createdIn("", withAliases(withModels("llama"), "chat"), controlledBy("")).validate()
	expectResult(t, errs, warnings, nil, []string{"gateway-body-routing spec.gatewayRef.models"})
}

func TestGatewaysThatEndResponsesGetAWarning(t *testing.T) {
	for _, controller := range []gatewayv1.GatewayController{envoyGateway, "kgateway.dev/kgateway", "projectcontour.io/gateway-controller"} {
		t.Run(string(controller), func(t *testing.T) {
			errs, warnings := createdIn("", withTimeouts("", "1m"), controlledBy(controller)).validate()
			expectResult(t, errs, warnings, nil, []string{"gateway-default-timeout spec.gatewayRef.timeouts.request"})
		})
	}
}

func TestModelsAndScaleToZeroWarnWithEnvoy(t *testing.T) {
	ms, s := withModels("qwen"), controlledBy(names.GatewayController)
	ms.Spec.GatewayRef.ScaleToZero = &workloadv1alpha1.ScaleToZero{}
	for _, want := range []int{0, 2} {
		if _, warnings := createdIn("", ms, s).validate(); strings.Count(fmt.Sprint(warnings), "it runs Envoy") != want {
			t.Errorf("got %v, want %d about Envoy", warnings, want)
		}
		s.Gateway.Status.Conditions = []metav1.Condition{{Type: names.ConditionEnvoy, Status: metav1.ConditionTrue}}
	}
}
