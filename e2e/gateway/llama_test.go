package gateway

import (
	"strings"
	"sync"
	"testing"

	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// llama.cpp announces that it keeps a connection, and closes it after a stream. The next request must not fail for that.
// This test keeps all cores busy, so it runs alone.
func TestLlamaCppSampleAnswersRequestsWithoutAPause(t *testing.T) {
	requiresGangway(t)
	requiresLlamaCpp(t)
	ns := namespace(t, nil)
	kubectl(t, "apply", "--namespace="+ns, "--filename=config/samples/llama-cpp")
	m := &model{
		ModelServing: &workloadv1alpha1.ModelServing{Namespace: ns, Name: "chat"},
		gateway:      &gatewayv1.Gateway{Namespace: ns, Name: "llm"},
	}
	m.waitServed(t)
	if log := kubectl(t, "logs", "--namespace="+ns, m.servers(t)[0]); !strings.Contains(log, ".gguf") {
		t.Fatalf("llama.cpp has not loaded a model; the log of the Pod:\n%s", log)
	}

	mistyped := newChatClient(t, m.gateway, m.Status.Address, "caht")
	if err := mistyped.stream(t.Context(), "hello", minTokens, func(string) {}); err == nil || !strings.Contains(err.Error(), "model_not_found") {
		t.Errorf("a mistyped name of the model: got %v", err)
	}

	const clients = 8
	requests := 160
	if gangwaytesting.AllVariants() {
		requests = 800
	}
	c := newChatClient(t, m.gateway, m.Status.Address, m.Name)
	failed := make(chan error, requests)
	var wg sync.WaitGroup
	for range clients {
		wg.Go(func() {
			for range requests / clients {
				if err := c.stream(t.Context(), "hello", minTokens, func(string) {}); err != nil {
					failed <- err
				}
			}
		})
	}
	wg.Wait()
	if n := len(failed); n > 0 {
		t.Errorf("%d of %d requests failed, the first one %v", n, requests, <-failed)
	}
}
