package preview_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// planManifests plans the change from one file of manifests to another.
func planManifests(t *testing.T, existing, input string, args ...string) result {
	t.Helper()
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "existing.yaml"), []byte(existing), 0o644); err != nil {
		t.Fatal(err)
	}
	return plan(t.Context(), strings.NewReader(input), append(args, "-f", "-", "--from-dir", dir)...)
}

func manifestOf(apiVersion, kind, spec string) string {
	return fmt.Sprintf("---\napiVersion: %s\nkind: %s\nmetadata: {name: llm}\nspec: {%s}\n", apiVersion, kind, spec)
}

func modelWith(fields string) string {
	return manifestOf("workload.serving.volcano.sh/v1alpha1", "ModelServing",
		fields+", template: {roles: [{name: main, entryTemplate: {spec: {containers: [{name: server, image: llm}]}}}]}")
}

func TestLimitsOfAutoscalersApplyToTheirTargets(t *testing.T) {
	withoutCluster(t)
	autoscalerOf := func(apiVersion, kind string) func(least, most int) string {
		return func(least, most int) string {
			return manifestOf("gangway.dev/v1alpha1", "ModelAutoscaler", fmt.Sprintf(
				"scaleTargetRef: {apiVersion: %s, kind: %s, name: llm}, minReplicas: %d, maxReplicas: %d, targetRequests: 8", apiVersion, kind, least, most))
		}
	}
	ofModel := autoscalerOf("workload.serving.volcano.sh/v1alpha1", "ModelServing")
	ofService := autoscalerOf("aiinfra.example.com/v1alpha1", "VLLMService")
	ofRole := autoscalerOf("gangway.dev/v1alpha1", "RoleScalingAdapter")
	model := modelWith("replicas: 2")
	service := manifestOf("aiinfra.example.com/v1alpha1", "VLLMService", "image: vllm, modelName: qwen, modelPath: Qwen/Qwen3-8B, resources: {}")
	adapter := manifestOf("gangway.dev/v1alpha1", "RoleScalingAdapter", "modelServing: llm, role: main")
	withWindow := strings.Replace(ofModel(1, 8), "targetRequests: 8",
		`schedules: [{name: always, from: "00:00", to: "24:00", timeZone: Europe/Berlin, minReplicas: 5}]`, 1)
	named := func(name, autoscaler string) string {
		return strings.Replace(autoscaler, "{name: llm}", "{name: "+name+"}", 1)
	}
	for name, tc := range map[string]struct {
		existing, input string
		code            int
		want            string
	}{
		"both are new":                   {"", model + ofModel(3, 8), 2, "3 created"},
		"nothing changes":                {model + ofModel(3, 8), model + ofModel(3, 8), 0, "modelautoscaler/llm would be unchanged"},
		"the minimum rises":              {model + ofModel(3, 8), model + ofModel(5, 8), 2, "2 created, 3 kept"},
		"only the autoscaler is applied": {model + ofModel(1, 8), ofModel(1, 1), 2, "1 deleted, 1 kept"},
		"the model is stopped":           {modelWith("replicas: 0"), modelWith("replicas: 0") + ofModel(3, 8), 2, "ms/llm would be unchanged"},
		"the autoscaler is invalid":      {model, model + ofModel(3, 2), 1, "2 is less than minReplicas"},
		"a window holds":                 {model + ofModel(1, 8), withWindow, 2, "3 created, 2 kept"},
		"a window does not change":       {model + withWindow, model + withWindow, 0, "ms/llm would be unchanged"},
		"the zone is unknown":            {model, strings.Replace(withWindow, "Berlin", "Munich", 1), 1, "must be UTC or an IANA"},
		"a VLLMService":                  {service, ofService(4, 8), 2, "3 created, 1 kept"},
		"a role":                         {model + adapter + ofRole(4, 8), ofRole(6, 8), 2, "2 created, 4 kept"},
		"a role of a scaled model":       {model + adapter + ofModel(1, 8), model + adapter + named("role", ofRole(6, 8)), 2, "ms/llm would be unchanged"},
		"a model with a scaled role":     {model + adapter + ofRole(1, 8), model + named("groups", ofModel(6, 8)), 2, "ms/llm would be unchanged"},
		"a role does not change":         {model + adapter + ofRole(4, 8), model + adapter + ofRole(4, 8), 0, "ms/llm would be unchanged"},
	} {
		if got := planManifests(t, tc.existing, tc.input); got.code != tc.code || !strings.Contains(got.stdout, tc.want) {
			t.Errorf("%s: want exit code %d and %q, got:\n%v", name, tc.code, tc.want, got)
		}
	}
}
