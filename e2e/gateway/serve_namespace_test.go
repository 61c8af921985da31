package gateway

import (
	"context"
	"fmt"
	"net/http"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
	"github.com/gangway-serving/gangway/plan/names"
)

// server returns the Pod of the newcomer's only model.
func (n *newcomer) server(t *testing.T) corev1.Pod {
	t.Helper()
	pods := listPods(t, client.InNamespace(n.namespace), client.HasLabels{names.LabelModelServing})
	if len(pods) != 1 {
		t.Fatalf("the namespace has %d servers, want one", len(pods))
	}
	return pods[0]
}

const strictNamespace = `
apiVersion: v1
kind: LimitRange
metadata: {name: team}
spec: {limits: [{type: Container, max: {cpu: 8, memory: 16Gi}, default: {cpu: 1, memory: 1Gi}}]}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: team}
spec: {hard: {limits.cpu: 32, limits.memory: 64Gi, requests.nvidia.com/gpu: 1}}`

func TestVLLMImageServesInAStrictNamespaceAndCrashesWithoutTheHub(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresVLLM(t) // The downloads use its Python.
	t.Parallel()
	hub, files := hubtest.Start(t), filesOf("first", 1)
	files["config.json"], files["chat_template.jinja"] = []byte(`{"architectures": ["LlamaForCausalLM"]}`), []byte("{{ messages }}")
	hub.Push(hubModel, files)
	n := newNewcomer(t, hub.URL)
	kubectl(t, "label", "namespace", n.namespace, "pod-security.kubernetes.io/enforce=restricted")
	applyIn(t, n.namespace, strictNamespace)

	request := n.serve(t, hubModel, "--image="+fakeEngineImage, "--gpu-memory=24Gi", "--limits=cpu=2,memory=8Gi", "--timeout=5m")
	n.wantAnswer(t, request, "model", hubModel)

	hub.Fail(hubtest.Fault{Status: http.StatusServiceUnavailable})
	before := n.server(t)
	postToPod(t, &before, "/crash?code=3", "")
	gangwaytesting.Eventually(t, "the engine is back in its Pod", func(ctx context.Context) error {
		var pod corev1.Pod
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(&before), &pod); err != nil {
			return err
		}
		if s := pod.Status.ContainerStatuses; pod.UID != before.UID || s[0].RestartCount != 1 || !s[0].Ready {
			return fmt.Errorf("Pod %s has the containers %+v", pod.UID, s)
		}
		return nil
	})
	n.wantAnswer(t, request, "model", hubModel)
	if downloads := hub.Downloads(weightsFile); downloads != 1 {
		t.Errorf("the weights were downloaded %d times, want once", downloads)
	}
}
