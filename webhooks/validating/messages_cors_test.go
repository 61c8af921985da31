package validating_test

import (
	"testing"

	"k8s.io/apimachinery/pkg/util/validation/field"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

func withCORS(cors workloadv1alpha1.GatewayCORS) *workloadv1alpha1.ModelServing {
	ms := withModels()
	ms.Spec.GatewayRef.CORS = &cors
	return ms
}

func corsMessages() []messageCase {
	own := controlledBy(names.GatewayController)
	return []messageCase{
		createdIn("invalid origins", withCORS(workloadv1alpha1.GatewayCORS{AllowOrigins: []string{
			"https://a.example.com/", "a.example.com", "*", "https://a*.example.com", "http://localhost:70000", "", "https://b", "https://b",
			"app://obsidian.md", "chrome-extension://abc",
		}}), own),
		createdIn("invalid methods and headers for browsers", withCORS(workloadv1alpha1.GatewayCORS{
			AllowOrigins: []string{"*"}, AllowMethods: []string{"post"}, AllowHeaders: []string{"A, B", "X-Stainless-*"},
			AllowCredentials: true, ExposeHeaders: []string{"*"}, MaxAge: -1,
		}), own),
		createdIn("origins without a scheme", withCORS(workloadv1alpha1.GatewayCORS{AllowOrigins: []string{
			"localhost:3000", "LocalHost", "app.localhost:5173/chat", "127.0.0.1:8080", "192.168.1.5:3000", "[::1]:3000", "localhost:443",
			"localhost.example.com", "example.com:80", "example.com:8443",
		}}), own),
		createdIn("credentials for every host", withCORS(workloadv1alpha1.GatewayCORS{
			AllowOrigins: []string{"https://a.example.com", "https://*:8443"}, AllowCredentials: true,
		}), own),
		{"a VLLMService with credentials for all origins", func() (field.ErrorList, []validating.Warning) {
			return validating.VLLMService(serviceOf(`gatewayRef: {name: llm, sectionName: http, host: llm.example.com, cors: {allowOrigins: ["*"], allowCredentials: true}}`), own)
		}},
		vllmCase("vLLM with credentials for its default origins", 0, "args: [m, --allow-credentials]"),
		vllmCase("vLLM with credentials for all origins", 0, `args: [m, --allow_credentials, --allowed-origins, '["*"]']`),
		{"a VLLMService with cors and no origin", func() (field.ErrorList, []validating.Warning) {
			v := qwen()
			v.Spec.GatewayRef = &aiinfrav1alpha1.GatewayReference{Name: "llm", SectionName: "http", Host: "llm.example.com", CORS: &aiinfrav1alpha1.GatewayCORS{}}
			return validating.VLLMService(v, own)
		}},
	}
}

func TestOriginsAreAccepted(t *testing.T) {
	for _, origin := range []string{"*", "https://*", "https://*.example.com", "http://localhost:3000", "http://127.0.0.1:65535"} {
		ms := withCORS(workloadv1alpha1.GatewayCORS{AllowOrigins: []string{origin}, AllowMethods: []string{"*"}, AllowHeaders: []string{"x-a"}})
		if errs, _ := validating.ModelServing(ms, controlledBy(names.GatewayController)); len(errs) > 0 {
			t.Errorf("%s: %v", origin, errs)
		}
	}
}

func TestCredentialsForListedOriginsGetNoWarning(t *testing.T) {
	own := controlledBy(names.GatewayController)
	expectNoFindings(t,
		createdIn("subdomains", withCORS(workloadv1alpha1.GatewayCORS{AllowOrigins: []string{"https://*.example.com"}, AllowCredentials: true}), own),
		createdIn("no credentials", withCORS(workloadv1alpha1.GatewayCORS{AllowOrigins: []string{"*"}}), own),
		vllmCase("the engine's own list", 0, `args: [m, --allow-credentials, '--allowed-origins=["https://a.example.com"]']`),
	)
}
