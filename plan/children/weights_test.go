package children_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/revision"
)

func TestWhichPodsDownloadWithWhichImage(t *testing.T) {
	ms := &workloadv1alpha1.ModelServing{}
	err := yaml.UnmarshalStrict([]byte(`
spec:
  weights: {model: org/model, secretName: hub}
  plugins: [{name: vllm, scope: {roles: [server]}}]
  template:
    roles:
    - {name: proxy, entryTemplate: {spec: {containers: [{name: a, image: nginx}]}}}
    - {name: tokenizer, entryTemplate: {spec: {containers: [{name: a, image: router, args: [$(MODEL_PATH)]}]}}}
    - name: server
      workerReplicas: 1
      entryTemplate: {spec: {containers: [{name: vllm, image: "vllm/vllm-openai:v1", resources: {limits: {nvidia.com/gpu: 1}}}]}}`), ms)
	if err != nil {
		t.Fatal(err)
	}
	got := map[children.PodID]string{}
	for _, id := range []children.PodID{{Role: "proxy"}, {Role: "tokenizer"}, {Role: "server"}, {Role: "server", Index: 1}} {
		pod := children.Pod(ms, revision.TemplateOf(ms), "hash", id)
		if fetch := initcontainer.Of(&pod.Spec); fetch != nil {
			got[id] = fetch.Image + " with " + fetch.EnvFrom[0].SecretRef.Name
		}
		if from := pod.Spec.Containers[0].EnvFrom; from != nil {
			t.Errorf("the container of %v gets %v", id, from)
		}
	}
	const fetch = "vllm/vllm-openai:v1 with hub"
	want := map[children.PodID]string{{Role: "tokenizer"}: fetch, {Role: "server"}: fetch, {Role: "server", Index: 1}: fetch}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestWhichPodsFindAdditionalWeights(t *testing.T) {
	ms := &workloadv1alpha1.ModelServing{}
	err := yaml.UnmarshalStrict([]byte(`
spec:
  weights: {model: org/model, claimName: models, image: python, additional: [{model: org/tokenizer}]}
  template:
    roles:
    - {name: proxy, entryTemplate: {spec: {containers: [{name: a, image: nginx}]}}}
    - {name: router, entryTemplate: {spec: {containers: [{name: a, image: router, args: [--tokenizer-path=org/tokenizer]}]}}}
    - {name: server, entryTemplate: {spec: {containers: [{name: vllm, image: "vllm/vllm-openai:v1"}]}}}`), ms)
	if err != nil {
		t.Fatal(err)
	}
	got := map[string]string{}
	for _, role := range ms.Spec.Template.Roles {
		for _, c := range children.Pod(ms, revision.TemplateOf(ms), "hash", children.PodID{Role: role.Name}).Spec.InitContainers {
			got[role.Name] += c.Name + " in " + c.Image + ";"
		}
	}
	want := map[string]string{"router": "gangway-links in python;", "server": "gangway-links in vllm/vllm-openai:v1;gangway-caches in vllm/vllm-openai:v1;"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
