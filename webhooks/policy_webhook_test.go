package webhooks_test

import (
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

func manifestOf(t *testing.T, namespace, text string) *unstructured.Unstructured {
	t.Helper()
	o := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(text), o); err != nil {
		t.Fatal(err)
	}
	return in(namespace, o)
}

// manifests returns a function that writes objects of one kind. The spec has a %s for their target.
func manifests(apiVersion, kind, spec string) func(name, target string) string {
	return func(name, target string) string {
		return fmt.Sprintf("{apiVersion: %s, kind: %s, metadata: {name: %s}, spec: {%s}}", apiVersion, kind, name, fmt.Sprintf(spec, target))
	}
}

func TestAPolicyWithoutEffectIsAcceptedWithAWarning(t *testing.T) {
	const (
		own, standard = "gangway.dev/v1alpha1", "gateway.networking.k8s.io/v1"
		onRoute       = "targetRefs: [{group: gateway.networking.k8s.io, kind: %s}]"
		model         = "group: workload.serving.volcano.sh, kind: ModelServing, name: chat"
		service       = "group: '', kind: Service, name: chat"
		scaled        = "apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: chat"
		role          = "apiVersion: gangway.dev/v1alpha1, kind: RoleScalingAdapter, name: decode"
		llm           = "Gateway, name: llm"
	)
	var (
		limit     = manifests(own, "TokenPolicy", "tokensPerHour: 1, "+onRoute)
		keys      = manifests(own, "TokenPolicy", "apiKeys: {secret: keys}, "+onRoute)
		plugin    = manifests(own, "WasmPlugin", "wasm: {configMap: {name: module}}, "+onRoute)
		balancing = manifests(own, "BackendLBPolicy", "healthCheck: {generate: true}, targetRefs: [{%s}]")
		tls       = manifests(standard, "BackendTLSPolicy", "validation: {hostname: a.test, wellKnownCACertificates: System}, targetRefs: [{%s}]")
		scaler    = manifests(own, "ModelAutoscaler", "maxReplicas: 2, targetRequests: 1, scaleTargetRef: {%s}")
		hpa       = manifests("autoscaling/v2", "HorizontalPodAutoscaler", "maxReplicas: 2, scaleTargetRef: {%s}")
		adapter   = manifests(own, "RoleScalingAdapter", "role: decode, modelServing: %s")("decode", "chat")
		gateway   = manifests(standard, "Gateway", "gatewayClassName: a, listeners: [{name: %s, port: 80, protocol: HTTP}]")("llm", "http")
		grpc      = manifests(standard, "GRPCRoute", "rules: [{name: %s}]")("grpc", "all")
	)
	c := sharedCluster(t)
	user, warnings := c.recordingClient(t, "")
	for name, tc := range map[string]struct {
		// The last of the objects gets the warning.
		objects []string
		want    string
	}{
		"the only policy":               {[]string{balancing("a", model)}, ""},
		"a second policy":               {[]string{balancing("a", model), balancing("b", model)}, `"a" takes precedence, so "b" has no effect`},
		"a second policy for TLS":       {[]string{tls("a", service), tls("b", service)}, `BackendTLSPolicy "a" takes precedence`},
		"the Service after its model":   {[]string{balancing("a", model), balancing("b", service)}, `"b" takes precedence, so "a" has no effect`},
		"the model after its Service":   {[]string{balancing("a", service), balancing("b", model)}, `"a" takes precedence, so "b" has no effect`},
		"keys that lose":                {[]string{gateway, limit("a", llm), keys("b", llm)}, "all requests receive a 503 response"},
		"a Gateway and its listener":    {[]string{gateway, limit("a", llm), limit("b", llm+", sectionName: http")}, ""},
		"two plugins":                   {[]string{gateway, plugin("a", llm), plugin("b", llm)}, ""},
		"a route that is yet to come":   {[]string{limit("a", "HTTPRoute, name: chat")}, ""},
		"a missing route":               {[]string{plugin("a", "HTTPRoute, name: caht")}, `HTTPRoute "caht" does not exist`},
		"a missing model":               {[]string{balancing("a", model+"s")}, `ModelServing "chats" does not exist`},
		"a name with a namespace":       {[]string{limit("a", "Gateway, name: ai/llm")}, `"ai/llm" is not a valid Gateway name: use only the name`},
		"a missing listener":            {[]string{gateway, limit("a", llm+", sectionName: web")}, `no HTTP or HTTPS listener "web"`},
		"a missing rule":                {[]string{grpc, limit("a", "GRPCRoute, name: grpc, sectionName: one")}, `no rule "one"`},
		"the only autoscaler":           {[]string{scaler("a", scaled)}, ""},
		"a second autoscaler":           {[]string{scaler("a", scaled), scaler("b", scaled)}, `the older ModelAutoscaler "a"`},
		"a role of a model with an HPA": {[]string{adapter, hpa("a", scaled), scaler("b", role)}, `HorizontalPodAutoscaler "a"`},
		"a missing adapter":             {[]string{scaler("a", role)}, `RoleScalingAdapter "decode" does not exist`},
	} {
		t.Run(name, func(t *testing.T) {
			ms := in(c.Namespace(t, nil), valid("chat"))
			ms.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{Name: "llm", SectionName: "http", Host: "llm.example.com"}
			var last client.Object = ms
			for _, text := range tc.objects {
				if err := c.Client.Create(t.Context(), last); err != nil {
					t.Fatal(err)
				}
				last = manifestOf(t, ms.Namespace, text)
			}
			warnings.expect(t, user.Create(t.Context(), last), tc.want)
			// An object does not conflict with its stored self.
			warnings.expect(t, user.Update(t.Context(), last), tc.want)
		})
	}
}

// expect checks that a request has succeeded with one warning that contains a text, or with none if the text is empty.
func (r *warningRecorder) expect(t *testing.T, err error, want string) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
	if got := r.take(); len(got) != min(len(want), 1) || !strings.Contains(strings.Join(got, ""), want) {
		t.Errorf("the warnings are %q, want %q", got, want)
	}
}
