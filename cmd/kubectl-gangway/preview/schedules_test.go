package preview_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/plan/names"
)

// sleepingModel returns a model and its route as a cluster stores them.
func sleepingModel(apiVersion, kind, spec string) string {
	return fmt.Sprintf(`---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: gw}
spec: {gatewayClassName: gangway, listeners: [{name: http, protocol: HTTP, port: 80}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: gangway}
spec: {controllerName: %[5]s}
---
apiVersion: %[1]s
kind: %[2]s
metadata: {name: llm, uid: stored}
spec: {%[3]s, gatewayRef: {name: gw, sectionName: http, host: llm.example.com, scaleToZero: {}}}
status: {conditions: [{type: Asleep, status: "True", reason: Idle}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: %[4]s, ownerReferences: [{apiVersion: %[1]s, kind: %[2]s, name: llm, uid: stored, controller: true}]}
status:
  parents:
  - parentRef: {group: gateway.networking.k8s.io, kind: Gateway, namespace: default, name: gw, sectionName: http}
    controllerName: %[5]s
    conditions: [{type: %[6]s, status: "True"}]
`, apiVersion, kind, spec, names.HTTPRoute("llm"), names.GatewayController, names.ConditionIdle)
}

func TestAnOpenWindowWakesASleepingModel(t *testing.T) {
	withoutCluster(t)
	const window = `schedules: [{name: always, from: "00:00", to: "24:00", timeZone: UTC, minReplicas: %d}]`
	for kind, model := range map[string]struct{ apiVersion, spec string }{
		"ModelServing": {"workload.serving.volcano.sh/v1alpha1", "template: {roles: [{name: main, entryTemplate: {spec: {containers: [{name: server, image: llm, ports: [{name: http, containerPort: 8000}]}]}}}]}"},
		"VLLMService":  {"aiinfra.example.com/v1alpha1", "image: vllm, modelName: qwen, modelPath: Qwen/Qwen3-8B, resources: {}"},
	} {
		for name, tc := range map[string]struct {
			replicas     int
			limits, want string
			wakes        bool
		}{
			"the replicas stay":    {1, fmt.Sprintf(window, 1), "1 created", true},
			"the replicas rise":    {1, fmt.Sprintf(window, 3), "3 created", true},
			"there is no window":   {1, "minReplicas: 3", "spec.replicas: 1 -> 3", false},
			"the model is stopped": {0, fmt.Sprintf(window, 3), "modelautoscaler/llm is accepted", false},
		} {
			autoscaler := manifestOf("gangway.dev/v1alpha1", "ModelAutoscaler", fmt.Sprintf(
				"scaleTargetRef: {apiVersion: %s, kind: %s, name: llm}, maxReplicas: 4, targetRequests: 8, %s", model.apiVersion, kind, tc.limits))
			got := planManifests(t, sleepingModel(model.apiVersion, kind, fmt.Sprintf("replicas: %d, %s", tc.replicas, model.spec)), autoscaler)
			wakes := strings.Contains(got.stdout, `the schedule "always" of ModelAutoscaler "llm" scales it up`)
			getsPods := regexp.MustCompile(`Pods: +\d+ created`).MatchString(got.stdout)
			if wakes != tc.wakes || getsPods != tc.wakes || !strings.Contains(got.stdout, tc.want) || strings.Contains(got.stdout, "An earlier change") {
				t.Errorf("%s, %s: want %q and wakes=%t, got:\n%v", kind, name, tc.want, tc.wakes, got)
			}
		}
	}
}

func TestAWindowThatMayNotWakeItsModel(t *testing.T) {
	withoutCluster(t)
	const apiVersion, kind = "aiinfra.example.com/v1alpha1", "VLLMService"
	model := sleepingModel(apiVersion, kind, "replicas: 1, image: vllm, modelName: qwen, modelPath: Qwen/Qwen3-8B, resources: {}")
	target := fmt.Sprintf("scaleTargetRef: {apiVersion: %s, kind: %s, name: llm}, maxReplicas: 4, targetRequests: 8", apiVersion, kind)
	hours := manifestOf("gangway.dev/v1alpha1", "ModelAutoscaler", target+`, schedules: [{name: always, from: "00:00", to: "24:00", timeZone: UTC, minReplicas: 1}]`)

	takingTurns := strings.Replace(model, "scaleToZero: {}", "scaleToZero: {yieldSeconds: 60}", 1)
	if got := planManifests(t, takingTurns, hours); !strings.Contains(got.stdout, "scales it up when it can be swapped in") {
		t.Errorf("with turns, got:\n%v", got)
	}
	older := fmt.Sprintf("---\n{apiVersion: gangway.dev/v1alpha1, kind: ModelAutoscaler, metadata: {name: older}, spec: {%s}}\n", target)
	if got := planManifests(t, model+older, hours); strings.Contains(got.stdout, "scales it up") || !strings.Contains(got.stdout, "modelautoscaler/llm is accepted") {
		t.Errorf("beside an older autoscaler, got:\n%v", got)
	}
}
