package gateway

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const queueOfOne = `
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata: {name: big}
spec:
  targetRefs: [{group: workload.serving.volcano.sh, kind: ModelServing, name: big}]
  queue: {requestsPerServer: 1, maxWaiting: 1}`

// fallbacks has models that fall back to the model llm. Each case has a client for the requests whose bill it checks, and
// prepares them as the client probe.
type fallbacks struct {
	sharedHost
	big *model
}

func TestAModelFallsBackToAnother(t *testing.T) {
	t.Parallel()
	small := newModel(t, withWorker(0))
	small.Spec.GatewayRef.Models, small.Spec.GatewayRef.Fallback = &[]string{"llm"}, "down"
	f := fallbacks{sharedHost: sharedHostOn(t, newGuardedModel(t, small).gateway).as("probe")}
	f.big = f.standIn(t, "big", "fallback: llm")
	create(t, f.big.ModelServing, f.withoutServer(t, "down", "fallback: llm").ModelServing)
	applyIn(t, f.ns, queueOfOne)
	f.requireKeys(t, `prices: [{model: llm, input: "400000", output: "600000"}, {model: big, input: "4000000", output: "6000000"}]`,
		"probe", "no-server", "full", "late", "cold", "error")
	f.awaitAnswers(t, "big", "big")

	t.Run("no server", f.testNoServer)
	t.Run("a full queue", f.testFullQueue)
	t.Run("a timeout in the queue", f.testQueueTimeout)
	t.Run("an error before the first token", f.testErrorBeforeTheFirstToken)
	t.Run("a cold start", f.testColdStart)
	t.Run("two models that name each other", f.testCircle)
}

// awaitBill waits until a client has paid for just these requests. Each has one token of input and one of output.
func (f fallbacks) awaitBill(t *testing.T, client string, requestsByModel map[string]int) {
	t.Helper()
	costOfARequest, want := map[string]int{"llm": 1, "big": 10}, map[string]string{}
	for model, n := range requestsByModel {
		want[f.ns+"/"+model] = fmt.Sprintf("%d requests, %[1]d in, %[1]d out, cost %d", n, n*costOfARequest[model])
	}
	gangwaytesting.Eventually(t, "the bill of "+client, func(context.Context) error {
		got := map[string]string{}
		for line := range strings.Lines(command(t, "bin/kubectl-gangway", "usage", "-n", f.ns, "--by=client,model", "-o", "csv")) {
			if cells := strings.Split(line, ","); len(cells) > 8 && cells[2] == client {
				got[cells[3]] = fmt.Sprintf("%s requests, %s in, %s out, cost %s", cells[4], cells[5], cells[7], cells[8])
			}
		}
		return gangwaytesting.Equal(want, got)
	})
}

func wantAnswerOf(t *testing.T, model string, r reply) {
	t.Helper()
	if err := errors.Join(r.answeredBy(model), gangwaytesting.Equal("hello", answerOf(r.Response).Texts[0])); err != nil {
		t.Fatal(err)
	}
}

func (f fallbacks) testNoServer(t *testing.T) {
	awaitCondition(t, f.ns, "ms/down", "FallbackResolved", "True")
	f.awaitAnswers(t, "down", "llm")
	for _, plane := range f.planes {
		for _, isStream := range []bool{false, true} {
			wantAnswerOf(t, "llm", f.as("no-server").send(t.Context(), plane, chatPath, chatWith("down", "hello").with(members{"stream": isStream})))
		}
	}
	f.awaitBill(t, "no-server", map[string]int{"llm": 4})

	refusedByTheFallback := chatWith("down", "hello").with(members{"messages": []members{}})
	if err := f.send(t.Context(), f.planes[0], chatPath, refusedByTheFallback).refusedWith(http.StatusServiceUnavailable, "no_server"); err != nil {
		t.Errorf("the client does not get the first error: %v", err)
	}
}

// awaitMetric waits until the metrics at an address have a text.
func awaitMetric(t *testing.T, address string, port int32, text string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the metrics have "+text, func(ctx context.Context) error {
		r, err := modelserver.Request(ctx, clientFor(address), http.MethodGet, urlOf("http", address, port)+"/metrics", "")
		return errors.Join(err, gangwaytesting.Equal(true, strings.Contains(string(r.Body), text)))
	})
}

func (f fallbacks) awaitRunningOnBig(t *testing.T, requests int) {
	t.Helper()
	awaitMetric(t, f.big.pods(t)[0].Status.PodIP, f.big.server().Ports[0].ContainerPort, fmt.Sprintf(`running{engine="0",model_name="big"} %d.0`, requests))
}

// occupyBig takes the only slot of the model big through the first data plane, until release is called or the test ends.
func (f fallbacks) occupyBig(t *testing.T) (release func()) {
	t.Helper()
	awaitMetric(t, f.planes[0], ir.AdminPort, "gangway_proxy_queue_slots{")
	f.awaitRunningOnBig(t, 0)
	ctx, release := context.WithCancel(t.Context())
	go f.send(ctx, f.planes[0], chatPath, chatWith("big", words("long", endless)).with(members{"stream": true, "max_tokens": endless}))
	f.awaitRunningOnBig(t, 1)
	return release
}

func (f fallbacks) testFullQueue(t *testing.T) {
	release := f.occupyBig(t)
	replies := make(chan reply, 2)
	for range cap(replies) {
		go func() { replies <- f.as("full").chat(t.Context(), f.planes[0], "big", "hello") }()
	}
	wantAnswerOf(t, "llm", <-replies)
	release()
	wantAnswerOf(t, "big", <-replies)
	f.awaitBill(t, "full", map[string]int{"llm": 1, "big": 1})
}

func (f fallbacks) testQueueTimeout(t *testing.T) {
	f.occupyBig(t)
	kubectl(t, "-n", f.ns, "patch", "backendlbpolicy/big", "--type=merge", "-p", "spec: {queue: {timeout: 1s, maxWaiting: 100}}")
	gangwaytesting.Eventually(t, "the data plane has the timeout", func(ctx context.Context) error {
		ctx, giveUp := context.WithTimeout(ctx, 3*time.Second)
		defer giveUp()
		return f.chat(ctx, f.planes[0], "big", "hello").answeredBy("llm")
	})
	wantAnswerOf(t, "llm", f.as("late").chat(t.Context(), f.planes[0], "big", "hello"))
	f.awaitBill(t, "late", map[string]int{"llm": 1})
}

// The server has sent status 200 when its engine dies, so the error is an event of the stream.
func (f fallbacks) testErrorBeforeTheFirstToken(t *testing.T) {
	f.awaitRunningOnBig(t, 0)
	f.big.tellServer(t, "/engine/freeze")
	replies := make(chan reply, 1)
	go func() {
		replies <- f.as("error").send(t.Context(), f.planes[0], chatPath, chatWith("big", "hello").with(streamed))
	}()
	f.awaitRunningOnBig(t, 1)
	f.big.tellServer(t, "/engine/kill")
	wantAnswerOf(t, "llm", <-replies)
	f.awaitBill(t, "error", map[string]int{"llm": 1})
}

func (f fallbacks) testColdStart(t *testing.T) {
	gangwaytesting.Variant(t)
	cold := f.standIn(t, "cold", "fallback: llm, drainSeconds: 1, scaleToZero: {idleSeconds: 5, holdSeconds: 1}")
	cold.server().Env = append(cold.server().Env, corev1.EnvVar{Name: modelserver.EnvStartDelay, Value: "5s"})
	create(t, cold.ModelServing)
	cold.awaitSleep(t)
	wantAnswerOf(t, "llm", f.as("cold").chat(t.Context(), f.planes[1], "cold", "hello"))
	awaitCondition(t, f.ns, "ms/cold", "Asleep", "False")
	f.awaitAnswers(t, "cold", "cold")
	f.awaitBill(t, "cold", map[string]int{"llm": 1})
}

func (f fallbacks) testCircle(t *testing.T) {
	kubectl(t, "-n", f.ns, "scale", "ms/llm", "--replicas=0")
	for _, name := range []string{"llm", "down"} {
		f.awaitOnEachPlane(t, name+" gets its own error", func(ctx context.Context, plane string) error {
			return f.chat(ctx, plane, name, "hello").refusedWith(http.StatusServiceUnavailable, "no_server")
		})
	}
	kubectl(t, "-n", f.ns, "scale", "ms/down", "--replicas=1")
	f.awaitAnswers(t, "llm", "down")
}
