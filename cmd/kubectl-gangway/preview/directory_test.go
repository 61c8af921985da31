package preview_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// routed returns a model on the host llm.test of the Gateway default/llm.
func routed(kind, namespace, name, models, routing string) string {
	g := &generator{owner: "default"}
	return g.manifest(generatedModel{
		kind: kind, namespace: namespace, name: name, replicas: 2, image: "v0.36.0", listener: "http", host: "llm.test", models: models, routing: routing,
	})
}

var modelKinds = []string{"ModelServing", "VLLMService"}

func TestNameConflictsWithEarlierManifests(t *testing.T) {
	withoutCluster(t)
	for _, kind := range modelKinds {
		models := routed("ModelServing", "default", "one", "chat", "") + routed(kind, "default", "two", "code", "")
		for _, gateway := range []string{"", gatewayOf("gangway.dev/gateway-controller")} {
			for _, input := range []string{routed(kind, "default", "three", "chat", ""), routed(kind, "default", "two", "code, chat", "")} {
				got := planManifests(t, gateway+models, input)
				if !strings.Contains(got.stdout, `"chat" is already listed by ModelServing "one"`) || !strings.Contains(got.stdout, `already served by the older ModelServing "one"`) {
					t.Errorf("want a warning and a conflict at the end for:\n%s%s\ngot:\n%v", gateway, input, got)
				}
			}
		}
	}
}

func TestOwnerOfASharedHostIsOlderThanItsGuests(t *testing.T) {
	withoutCluster(t)
	guest, owner := routed("ModelServing", "a", "guest", "code", ""), routed("ModelServing", "b", "owner", "chat", "allowedNamespaces: [a]")
	if got := planManifests(t, guest+owner, guest+owner); got.code != 0 || strings.Contains(got.stdout, "At the end") {
		t.Error(got)
	}
}

func TestObjectsThatAreNotAmongTheFilesAreAssumed(t *testing.T) {
	withoutCluster(t)
	model := modelWith("replicas: 2, schedulerName: volcano, weights: {model: org/m, claimName: weights}")
	inQueue := strings.Replace(model, "{name: llm}", "{name: llm, annotations: {scheduling.volcano.sh/queue-name: llm}}", 1)
	inLocalQueue := strings.NewReplacer("{name: llm}", "{name: llm, labels: {kueue.x-k8s.io/queue-name: llm}}", "volcano,", "default-scheduler,").Replace(model)
	queue := manifestOf("scheduling.volcano.sh/v1beta1", "Queue", "")
	for name, tc := range map[string]struct{ existing, input, want string }{
		"no queue and no claim": {"", inQueue, ""},
		"no LocalQueue":         {"", inLocalQueue, ""},
		"a queue's manifest":    {queue, inQueue, ""},
		"a closed queue":        {queue + "status: {state: Closed}\n", inQueue, `queue "llm" is not open`},
	} {
		got := planManifests(t, tc.existing, tc.input)
		if got.code != 2 || !strings.Contains(got.stdout, tc.want) || tc.want == "" && (strings.Contains(got.stdout, "is not open") || strings.Contains(got.stdout, "not exist")) {
			t.Errorf("%s: want %q, got:\n%v", name, tc.want, got)
		}
	}
}

func TestAutoscalerYieldsToAnHPA(t *testing.T) {
	withoutCluster(t)
	const target = "scaleTargetRef: {apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: llm}, maxReplicas: 8"
	hpa := manifestOf("autoscaling/v2", "HorizontalPodAutoscaler", target)
	autoscaler := manifestOf("gangway.dev/v1alpha1", "ModelAutoscaler", target+", minReplicas: 5, targetRequests: 8")
	if got := planManifests(t, modelWith("replicas: 2")+hpa, autoscaler); strings.Contains(got.stdout, "ms/llm") || !strings.Contains(got.stdout, "HorizontalPodAutoscaler") {
		t.Errorf("a new autoscaler:\n%v", got)
	}
	if got := planManifests(t, modelWith("replicas: 2")+hpa+autoscaler, modelWith("replicas: 3")); !strings.Contains(got.stdout, "spec.replicas: 2 -> 3") {
		t.Errorf("an earlier autoscaler:\n%v", got)
	}
}

func TestLastDefinitionInTheDirectoryCounts(t *testing.T) {
	withoutCluster(t)
	got := planManifests(t, modelWith("replicas: 2")+modelWith("replicas: 3"), modelWith("replicas: 3"))
	if got.code != 0 || !strings.Contains(got.stderr, `ModelServing "llm" has different definitions`) {
		t.Error(got)
	}
}

// writeTree writes files by their relative paths, and returns their directory.
func writeTree(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		file := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestDirectoryCanBeASymbolicLink(t *testing.T) {
	withoutCluster(t)
	link := filepath.Join(t.TempDir(), "main")
	if err := os.Symlink(writeTree(t, map[string]string{"llm.yaml": modelWith("replicas: 2")}), link); err != nil {
		t.Fatal(err)
	}
	if got := plan(t.Context(), strings.NewReader(modelWith("replicas: 2")), "-f", "-", "--from-dir", link); got.code != 0 {
		t.Error(got)
	}
}

func overlayWith(replicas int) map[string]string {
	return map[string]string{
		"base/kustomization.yaml":   "resources: [model.yaml]",
		"base/model.yaml":           modelWith("replicas: 1"),
		"prod/kustomization.yaml":   "{namespace: prod, resources: [../base], patches: [{path: replicas.yaml}]}",
		"prod/replicas.yaml":        manifestOf("workload.serving.volcano.sh/v1alpha1", "ModelServing", fmt.Sprint("replicas: ", replicas)),
		"unused/kustomization.yaml": "{apiVersion: kustomize.config.k8s.io/v1alpha1, kind: Component, patches: [{path: missing.yaml}]}",
		"flux/kustomization.yaml":   manifestOf("kustomize.toolkit.fluxcd.io/v1", "Kustomization", "path: ./prod"),
	}
}

func TestKustomizationsAreBuilt(t *testing.T) {
	withoutCluster(t)
	main, branch := writeTree(t, overlayWith(2)), writeTree(t, overlayWith(3))
	for _, args := range [][]string{
		{"-k", branch + "/prod", "--from-dir", main + "/prod"},
		{"-k", branch + "/prod", "--from-dir", main},
		{"-f", branch + "/prod", "--from-dir", main + "/prod"},
		{"-f", branch + "/prod/kustomization.yaml", "--from-dir", main + "/prod"},
		{"-R", "-f", branch, "--from-dir", main},
	} {
		got := plan(t.Context(), nil, args...)
		isOnlyChange := strings.Count(got.stdout, "would be") == 1 && strings.Contains(got.stdout, "spec.replicas: 2 -> 3")
		if got.code != 2 || !strings.HasPrefix(got.stdout, "ms/llm in namespace prod is accepted") || !isOnlyChange {
			t.Errorf("%v:\n%v", args, got)
		}
	}
	got := plan(t.Context(), nil, "-f", branch+"/base/model.yaml", "--from-dir", main+"/prod")
	if !strings.Contains(got.stderr, "is read without the kustomization beside it") || !strings.Contains(got.stderr, "the input is compared as it is") {
		t.Errorf("a file of a kustomization:\n%v", got)
	}
}

func TestDirectoriesThatMustBeRenderedFirst(t *testing.T) {
	withoutCluster(t)
	const chart, render = "{apiVersion: v2, name: llm, version: 1.0.0}", "run helm template RELEASE"
	template := strings.Replace(modelWith("replicas: 2"), "{name: llm}", `{name: "{{ .Release.Name }}"}`, 1)
	twoOverlays := overlayWith(2)
	twoOverlays["staging/kustomization.yaml"] = "{namespace: prod, resources: [../base]}"
	for name, tc := range map[string]struct {
		files     map[string]string
		dir, want string
	}{
		"two overlays":             {twoOverlays, "", "use only one of these directories"},
		"a chart":                  {map[string]string{"llm/Chart.yaml": chart, "llm/templates/model.yaml": template}, "", render},
		"a chart's templates":      {map[string]string{"Chart.yaml": chart, "templates/model.yaml": template}, "templates", render},
		"a template alone":         {map[string]string{"model.yaml": "{{- if .Values.enabled }}\nkind: ModelServing\n{{- end }}"}, "", "render it first"},
		"a kustomized chart":       {map[string]string{"kustomization.yaml": "helmCharts: [{name: llm}]"}, "", "run kustomize build"},
		"a misnamed kustomization": {map[string]string{"prod.yaml": "{apiVersion: kustomize.config.k8s.io/v1beta1, kind: Kustomization}"}, "", "with -k"},
	} {
		dir := filepath.Join(writeTree(t, tc.files), tc.dir)
		for _, args := range [][]string{{"-f", canary, "--from-dir", dir}, {"-R", "-f", dir, "--from-dir", t.TempDir()}} {
			if got := plan(t.Context(), nil, args...); got.code != 1 || !strings.Contains(got.stderr, tc.want) {
				t.Errorf("%s with %v: want %q, got:\n%v", name, args, tc.want, got)
			}
		}
	}
}

func TestAssumedGatewayHasTheListenersOfItsPolicies(t *testing.T) {
	withoutCluster(t)
	policy := manifestOf("gangway.dev/v1alpha1", "TokenPolicy",
		"targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: llm, sectionName: https}], apiKeys: {secret: keys}")
	if got := planManifests(t, policy, routed("ModelServing", "default", "one", "chat", "")); !strings.Contains(got.stdout, "accessible without an API key") {
		t.Error(got)
	}
}

func TestAssumedGatewayHasTheControllerOfTheStoredRoutes(t *testing.T) {
	withoutCluster(t)
	stored := object("gateway.networking.k8s.io/v1", "HTTPRoute", "default", "one", "")
	stored = strings.Replace(stored, "spec: {}", "status: {parents: [{parentRef: {name: llm}, controllerName: istio.io/gateway-controller}]}", 1)
	got := planManifests(t, stored+routed("ModelServing", "default", "one", "chat", ""), routed("ModelServing", "default", "two", "code", ""))
	if !strings.Contains(got.stdout, "might not support routing by the model name") {
		t.Error(got)
	}
}

func TestLostVolumeOfAVLLMServiceIsReported(t *testing.T) {
	withoutCluster(t)
	claim := manifestOf("v1", "PersistentVolumeClaim", "") + "status: {phase: Lost}\n"
	service := manifestOf("aiinfra.example.com/v1alpha1", "VLLMService",
		"modelName: m, modelPath: /models/m, image: llm, resources: {}, storage: {pvcName: llm, mountPath: /models}")
	if got := planManifests(t, claim, service); !strings.Contains(got.stdout, "has lost its volume") {
		t.Error(got)
	}
}

// kubectl delete --cascade=orphan leaves objects that a new VLLMService adopts before it changes anything.
func TestPlanContinuesAfterAnAdoption(t *testing.T) {
	c := sharedCluster(t)
	namespace := c.namespace(t)
	service := manifestOf("aiinfra.example.com/v1alpha1", "VLLMService", "modelName: m, modelPath: org/m, image: llm, resources: {}, replicas: 2")
	c.kubectl(t, namespace, "apply", "--validate=false", "-f", writeFile(t, service))
	c.kubectl(t, namespace, "wait", "--for=jsonpath={.status.readyReplicas}=2", "--timeout=2m", "vllm/llm")
	c.kubectl(t, namespace, "wait", "--for=create", "--timeout=2m", "service/llm")
	for kinds, want := range map[string]string{"services,deployments": "2 recreated", "services": "2 created"} {
		orphans := strings.ReplaceAll(string(c.kubectl(t, namespace, "get", kinds, "-o", "json")), `"ownerReferences"`, `"removed"`)
		got := planManifests(t, orphans, strings.Replace(service, "image: llm", "image: llm2", 1), "--namespace", namespace)
		if !strings.Contains(got.stdout, want) {
			t.Errorf("with orphaned %s, want %q, got:\n%v", kinds, want, got)
		}
	}
}
