package api_test

import (
	"maps"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

func TestModelAutoscalerValidation(t *testing.T) {
	const sample = "../config/samples/autoscaling/modelautoscaler.yaml"
	namespace := server.Namespace(t, nil)
	for spec, want := range map[string]string{
		"{}":                  "",
		"minReplicas: 2":      "",
		"minReplicas: null":   "",
		"minReplicas: 9":      "2 is less than minReplicas, which is 9",
		"minReplicas: 0":      "set gatewayRef.scaleToZero",
		"targetRequests: 0":   "spec.targetRequests",
		"scaleDownDelay: 1h":  "",
		"scaleDownDelay: 0s":  "positive duration",
		"scaleDownDelay: '5'": "positive duration",
		"scaleTargetRef: {apiVersion: aiinfra.example.com/v1alpha1, kind: VLLMService, name: a}":               "",
		"scaleTargetRef: {apiVersion: gangway.dev/v1alpha1, kind: RoleScalingAdapter, name: a.b}":              "",
		"scaleTargetRef: {apiVersion: gangway.dev/v1alpha1, kind: ModelServing, name: a}":                      "must be workload.serving.volcano.sh/v1alpha1",
		"scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}":                                     `supported values: "ModelServing"`,
		"scaleTargetRef: {apiVersion: aiinfra.example.com/v1alpha1, kind: VLLMService, name: other/a}":         "in the same namespace",
		"scaleTargetRef: {apiVersion: aiinfra.example.com/v1alpha1, kind: VLLMService, name: a, namespace: b}": "unknown field",
	} {
		autoscaler, change := read(t, sample), map[string]any{}
		if err := yaml.Unmarshal([]byte(spec), &change); err != nil {
			t.Fatal(err)
		}
		maps.Copy(autoscaler.Object["spec"].(map[string]any), change)
		autoscaler.SetNamespace(namespace)
		err := server.Client.Create(t.Context(), autoscaler, client.DryRunAll, client.FieldValidation("Strict"))
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", spec, err, want)
		}
	}

	autoscaler := read(t, sample)
	autoscaler.SetNamespace(namespace)
	if err := server.Client.Create(t.Context(), autoscaler); err != nil {
		t.Fatal(err)
	}
	err := server.Client.Patch(t.Context(), autoscaler, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"scaleTargetRef":{"name":"other"}}}`)))
	if err == nil || !strings.Contains(err.Error(), "cannot be changed") {
		t.Errorf("another target: got %v", err)
	}
}
