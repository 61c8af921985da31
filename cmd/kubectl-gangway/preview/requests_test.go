package preview_test

import (
	"fmt"
	"strings"
	"testing"
)

func gatewayOf(controller string) string {
	class := "---\n{apiVersion: gateway.networking.k8s.io/v1, kind: GatewayClass, metadata: {name: edge}, spec: {controllerName: " + controller + "}}\n"
	return class + "---\n{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: llm}, spec: {gatewayClassName: edge, listeners: [{name: http, protocol: HTTP, port: 80}]}}\n"
}

func engineOf(weights, name string, port int) string {
	return fmt.Sprintf(`{spec: {containers: [{name: vllm, image: "vllm/vllm-openai:v0.36.0", command: [vllm, serve, %s], args: [--served-model-name=%s, --port=%[3]d],
  ports: [{containerPort: %[3]d}], readinessProbe: {httpGet: {path: /health, port: %[3]d}}}]}}`, weights, name, port)
}

func modelServingOf(spec string) string {
	return "---\n{apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, metadata: {name: m}, spec: {" + spec + "}}\n"
}

func TestPlanSaysWhatAnEditOfNameOrPortCosts(t *testing.T) {
	withoutCluster(t)
	const (
		own, other = "gangway.dev/gateway-controller", "istio.io/gateway-controller"
		ref        = "gatewayRef: {name: llm, sectionName: http, host: m.example.com, models: [%s], aliases: [%s]}"
		none, fail = "Unavailable: none", "Requests:    some may fail"
	)
	type kind func(name, aliases string, port int) string
	modelServing := func(name, aliases string, port int) string {
		return modelServingOf(fmt.Sprintf("replicas: 3, rolloutStrategy: {rollingUpdateConfiguration: {maxSurge: 1, maxUnavailable: 0}}, "+ref+
			", template: {roles: [{name: server, entryTemplate: %s}]}", name, aliases, engineOf("org/m", name, port)))
	}
	vllmService := func(name, aliases string, port int) string {
		return fmt.Sprintf("---\n{apiVersion: aiinfra.example.com/v1alpha1, kind: VLLMService, metadata: {name: m}, spec: {image: \"vllm/vllm-openai:v0.36.0\", replicas: 3, "+
			"strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}, modelPath: /models/m, resources: {}, storage: {pvcName: models, mountPath: /models}, modelName: %s, port: %d, "+ref+"}}\n", name, port, name, aliases)
	}
	for _, tc := range []struct {
		what, controller, name, aliases string
		port                            int
		want                            string
	}{
		{"a new port", own, "first", "chat", 8001, none},
		{"a rename that keeps the name", own, "second", "chat, first", 8001, none},
		{"a rename that drops the name", own, "second", "chat", 8000, fail},
		{"a new port", other, "first", "chat", 8001, fail},
		{"a rename", other, "second", "chat, first", 8000, fail},
	} {
		for name, model := range map[string]kind{"ModelServing": modelServing, "VLLMService": vllmService} {
			got := planManifests(t, gatewayOf(tc.controller)+model("first", "chat", 8000), model(tc.name, tc.aliases, tc.port))
			if !strings.Contains(got.stdout, tc.want) || strings.Contains(got.stdout, none) && strings.Contains(got.stdout, fail) {
				t.Errorf("%s of a %s behind %s: want %q, got:\n%v", tc.what, name, tc.controller, tc.want, got)
			}
		}
	}
	got := planManifests(t, gatewayOf(other)+modelServing("first", "chat", 8000), modelServing("first", "chat", 8001))
	if want := "Unavailable: at most 2 of 3 ServingGroups"; !strings.Contains(got.stdout, want) {
		t.Errorf("another Gateway reaches only the first new group: want %q, got:\n%v", want, got)
	}
}

func TestPlanShowsThatPrefillAndDecodeAreReplacedTogether(t *testing.T) {
	withoutCluster(t)
	model := func(weights string) string {
		return modelServingOf(fmt.Sprintf(`rolloutStrategy: {type: RoleRollingUpdate}, gatewayRef: {name: llm, sectionName: http, host: m.example.com, prefillDecode: {protocol: vLLM}},
  template: {roles: [{name: prefill, replicas: 2, entryTemplate: %[1]s}, {name: decode, replicas: 3, entryTemplate: %[1]s}]}`, engineOf(weights, "m", 8000)))
	}
	got := planManifests(t, gatewayOf("gangway.dev/gateway-controller")+model("org/old"), model("org/new"), "-o", "wide")
	for _, want := range []string{"Unavailable: none", "m-0-decode-0-0,m-0-prefill-0-0", "a matching prefill and decode pair"} {
		if !strings.Contains(got.stdout, want) {
			t.Errorf("want %q in:\n%v", want, got)
		}
	}
}
