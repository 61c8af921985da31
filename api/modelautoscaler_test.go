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

func TestScheduleValidation(t *testing.T) {
	const day, time, zone = "must be one of Mon, Tue,", "write two digits each for the hour and the minute", "such as Europe/Berlin"
	namespace := server.Namespace(t, nil)
	for fields, want := range map[string]string{
		"{}":                       "",
		"days: [Sat, Sun]":         "",
		"days: [Monday]":           `"Monday" ` + day,
		"days: [mon]":              day,
		"days: [Mon-Fri]":          day,
		"days: [Mon, Mon]":         "Duplicate value",
		"days: []":                 "leave the field out for every day",
		"{from: 22:00, to: 06:00}": "",
		"{from: 00:00, to: 24:00}": "",
		"to: 19:00":                "",
		"from: 7:30":               time,
		"from: 24:00":              time,
		"to: 24:01":                time,
		"to: 7pm":                  time,
		"to: 19:00:00":             time,
		"to: 1140":                 "must be of type string",
		"timeZone: UTC":            "",
		"timeZone: CET":            `"CET" must be UTC or an IANA time zone`,
		"timeZone: Local":          zone,
		"timeZone: '+01:00'":       zone,
		"timeZone: ''":             zone,
		"timeZone: europe/berlin":  zone,
		"timeZone: Europe/Munich":  zone,
		"timeZone: null":           "timeZone: Required value",
		"minReplicas: 0":           "set gatewayRef.scaleToZero",
		"minReplicas: 3":           `schedule "office" has minReplicas 3, which is more than maxReplicas (2): raise maxReplicas`,

		"timeZone: America/Argentina/Buenos_Aires": "",
	} {
		window := map[string]any{"name": "office", "from": "07:30", "to": "19:00", "timeZone": "Europe/Berlin", "minReplicas": int64(2)}
		if err := yaml.Unmarshal([]byte(fields), &window); err != nil {
			t.Fatal(err)
		}
		autoscaler := read(t, "../config/samples/autoscaling/modelautoscaler.yaml")
		autoscaler.Object["spec"].(map[string]any)["schedules"] = []any{window}
		autoscaler.SetNamespace(namespace)
		err := server.Client.Create(t.Context(), autoscaler, client.DryRunAll, client.FieldValidation("Strict"))
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", fields, err, want)
		}
	}
}
