//go:build kueue

package gateway

import (
	"context"
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/internal/simulatedimages"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
)

const (
	requiredTopologyAnnotation      = "kueue.x-k8s.io/podset-required-topology"
	unconstrainedTopologyAnnotation = "kueue.x-k8s.io/podset-unconstrained-topology"
	podSetGroupAnnotation           = "kueue.x-k8s.io/podset-group-name"
)

// The page's queue uses the four ordinary nodes, which no other test of Kueue needs.
func TestKueueRecipe(t *testing.T) {
	q := newParallelTeam(t, 0)
	remove(t, kueueObject("LocalQueue", q.namespace, localQueue))
	g := &guide{hub: hubtest.Start(t), pageShell: newPageShell(t, q.namespace,
		// The shell would otherwise replace these texts.
		corev1.DefaultSchedulerName, corev1.DefaultSchedulerName, "nvidia.com/gpu: 1", "nvidia.com/gpu: 1",
		"kubectl gangway serve ", "kubectl gangway serve --image="+simulatedimages.MockEngine+" --gpu-memory=80Gi --allow-unauthenticated --gateway="+q.namespace+"/"+gatewayName+" --timeout=3m ",
		"vllm/vllm-openai:v0.36.0", simulatedimages.MockEngine,
		`nvidia.com/gpu.present: "true"`, "type: kwok",
		"--timeout=3h", "--timeout=2m",
	)}
	files := filesOf("chat", 1)
	files["config.json"] = []byte(`{"model_type": "qwen3", "architectures": ["Qwen3ForCausalLM"], "num_hidden_layers": 36,
		"num_attention_heads": 32, "num_key_value_heads": 8, "hidden_size": 4096, "max_position_embeddings": 40960}`)
	files["chat_template.jinja"] = []byte("{{ messages }}")
	g.hub.Push("Qwen/Qwen3-8B", files)
	g.mustRun(t, "HF_ENDPOINT="+g.hub.URL)
	create(t, makeGateway(q.namespace, listener(nil)), sharedClaim(q.namespace, "8Mi"))

	g.open(t, "recipes/kueue.md")
	g.follow(t, "Create a queue", "Submit a model", "Leave quota for rolling updates", "Protect a model from preemption")
	g.mustRun(t, "kubectl delete ms/large")
	g.follow(t, "Make sure that the Pods fit on nodes")
	gangwaytesting.Eventually(t, "the annotated Pods run", func(context.Context) error {
		pods := q.podsOf(t, "zonal")
		for _, p := range pods {
			if p.Annotations[requiredTopologyAnnotation] == "" {
				return fmt.Errorf("%s has no topology annotation", p.Name)
			}
		}
		return wantReady(pods, 2)
	})
	wantInOneDomain(t, q.podsOf(t, "zonal"), corev1.LabelTopologyZone)
	q.history.wantNoEscape(t, "large")

	g.mustRun(t, "kubectl delete ms/zonal")
	g.follow(t, "Submit a VLLMService to a Kueue queue")
	q.history.want(t, "chat", podCounts{Created: 1, Scheduled: 1})
}

// wantInOneDomain checks that the nodes of all Pods have the same value for a label.
func wantInOneDomain(t *testing.T, pods []corev1.Pod, label string) {
	t.Helper()
	domains := map[string]bool{}
	for _, p := range pods {
		domains[kubectl(t, "get", "node", p.Spec.NodeName, fmt.Sprintf("--output=go-template={{index .metadata.labels %q}}", label))] = true
	}
	if len(domains) != 1 {
		t.Errorf("the Pods are in the domains %v", domains)
	}
}

const rackTopology = `
apiVersion: kueue.x-k8s.io/v1beta2
kind: Topology
metadata: {name: racks}
spec: {levels: [{nodeLabel: rack}, {nodeLabel: kubernetes.io/hostname}]}`

func TestKueueTopologyAwareSchedulingWaitsForNodes(t *testing.T) {
	q := newParallelTeam(t, 2)
	applyIn(t, q.namespace, rackTopology)
	kubectl(t, "patch", "resourceflavor", q.namespace, "--type=merge", `--patch={"spec": {"topologyName": "racks"}}`)
	addNode := func(rack string) {
		kubectl(t, "label", "node", addReservedNode(t, q.namespace, corev1.ResourceList{gpu: resource.MustParse("1")}), "rack="+rack)
	}
	addNode("a")
	addNode("b")
	m := q.newModel("llm", 1)
	metadata := &workloadv1alpha1.PodMetadata{Annotations: map[string]string{requiredTopologyAnnotation: "rack", podSetGroupAnnotation: "serve"}}
	m.role().EntryTemplate.Metadata, m.role().WorkerTemplate.Metadata = metadata, metadata
	create(t, m.ModelServing)
	q.waitExplained(t, m.service(), localQueue, `topology "racks"`)
	q.history.want(t, m.Name, podCounts{Created: 2})

	addNode("b")
	m.waitSettled(t)
	wantInOneDomain(t, m.pods(t), "rack")

	// The replacement must get the node that the deleted Pod has freed.
	remove(t, &m.pods(t)[1])
	q.history.want(t, m.Name, podCounts{Created: 4, Scheduled: 4, Deleted: 2})
	m.waitSettled(t)
	wantInOneDomain(t, m.pods(t), "rack")
	// The added nodes are deleted before the namespace, and no kubelet would then end their Pods.
	remove(t, m.ModelServing)
	q.waitEmpty(t)
}
