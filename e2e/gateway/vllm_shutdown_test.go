package gateway

import (
	"context"
	"errors"
	"net/http"
	"sync"
	"testing"

	"github.com/openai/openai-go/v3/packages/ssestream"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// finishesAnAnswerAfterSIGTERM scales a VLLMService to zero under a stream that outlasts the sleep of its Pod. Only the flag
// --shutdown-timeout, which Gangway adds for this image, can save it.
func (f *fleet) finishesAnAnswerAfterSIGTERM(t *testing.T) {
	const tokens = 10 * (int(drainSeconds) + 8) // A server writes at most ten a second.
	unlimited := httpClient(f.gateway, nil)
	c := f.clientOf(t, unlimited)
	unlimited.Timeout = 0
	first, ended := make(chan string, 1), make(chan error, 1)
	go func() {
		defer close(first)
		var once sync.Once
		ended <- c.stream(t.Context(), "hello", tokens, func(server string) { once.Do(func() { first <- server }) })
	}()
	server, pods := <-first, f.pods(t)
	f.edit(t, func() { *f.replicas = new(int32(0)) })
	for _, pod := range pods {
		if pod.Name != server {
			continue
		}
		gangwaytesting.Eventually(t, server+" has got SIGTERM, and refuses new requests", func(ctx context.Context) error {
			request := chatRequest("x").with(members{"max_tokens": 1}).String()
			r, err := modelserver.Request(ctx, clientFor(pod.Status.PodIP), http.MethodPost, podURL(&pod)+chatPath, request)
			return errors.Join(err, gangwaytesting.Equal(http.StatusInternalServerError, r.Code))
		})
	}
	if len(ended) > 0 {
		t.Error("the stream has ended before SIGTERM, so the test shows nothing")
	}
	if err := <-ended; err != nil {
		t.Fatal(err)
	}
	f.waitSettled(t)
}

// This is the control of TestVLLMKeepsServing: without a drain and without --shutdown-timeout, SIGTERM cuts answers.
func TestVLLMAbortsStreamsWithoutADrain(t *testing.T) {
	gangwaytesting.Variant(t)
	f := modelServingFleet(t, 1)
	f.Object.(*workloadv1alpha1.ModelServing).Spec.GatewayRef.DrainSeconds = new(int32(0))
	f.deploy(t)
	pod := f.pods(t)[0]
	deletePod := sync.OnceFunc(func() { remove(t, &pod) })
	err := f.client(t).stream(t.Context(), "hello", endless, func(string) { deletePod() })
	if _, isEvent := errors.AsType[*ssestream.StreamError](err); !isEvent {
		t.Errorf("the stream ended with %v, want an error event", err)
	}
}

// Without --shutdown-timeout, only the preStop hook can save the answer. The Pod must then end long before maxDrainSeconds.
func TestVLLMServiceDrainsByTheMetricsOfVLLM(t *testing.T) {
	gangwaytesting.Variant(t)
	f := vllmServiceFleet(t, 1)
	spec := &f.Object.(*aiinfrav1alpha1.VLLMService).Spec
	spec.ShutdownTimeoutSeconds, spec.GatewayRef.DrainSeconds = new(int32(0)), new(int32(1))
	f.deploy(t)
	unlimited := httpClient(f.gateway, nil)
	c := f.clientOf(t, unlimited)
	unlimited.Timeout = 0
	scaleDown := sync.OnceFunc(func() { f.edit(t, func() { *f.replicas = new(int32(0)) }) })
	const tokens = 150 // A server writes at most ten a second.
	if err := c.stream(t.Context(), "hello", tokens, func(string) { scaleDown() }); err != nil {
		t.Fatal(err)
	}
	f.waitSettled(t)
}
