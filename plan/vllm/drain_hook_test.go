package vllm

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
)

func TestAModelThatPrecedesItsGatewayGetsTheDrainHook(t *testing.T) {
	s := new(readySnapshot())
	gateway := s.Route.Gateway
	s.Deployment, s.Route.Gateway = nil, nil
	s.carryOut(now)
	if s.Deployment.Spec.Template.Spec.Containers[0].Lifecycle.PreStop.Exec == nil {
		t.Error("the Pods have no hook")
	}
	s.Route.Gateway = gateway
	if written := s.carryOut(now); written != "" {
		t.Errorf("when the Gateway arrives, it writes %q", written)
	}
}

func TestDrainHookWaitsForTheNextChangeOfTheTemplate(t *testing.T) {
	s := new(readySnapshot())
	expect := func(when, wantWritten string, wantHook bool) {
		t.Helper()
		written := s.carryOut(now)
		pod := s.Deployment.Spec.Template.Spec
		hasHook := pod.Containers[0].Lifecycle.PreStop.Exec != nil
		if written != wantWritten || hasHook != wantHook || hasHook != (*pod.TerminationGracePeriodSeconds > defaultMaxDrainSeconds) {
			t.Errorf("%s: it writes %q; hook: %t; grace period: %d", when, written, hasHook, *pod.TerminationGracePeriodSeconds)
		}
	}
	s.report(&podreport.Report{})
	expect("after an upgrade", "", false)
	*s.VLLMService.Spec.Replicas++
	expect("after scaling", "Deployment", false)
	s.VLLMService.Spec.Image += "-2"
	expect("with a new image", "Deployment", true)
	meta.RemoveStatusCondition(&s.Route.HTTPRoute.Status.Parents[0].Conditions, podreport.ConditionType)
	expect("behind another Gateway", "", true)
	s.VLLMService.Spec.GatewayRef.MaxDrainSeconds = new(int32(0))
	expect("turned off", "Deployment", false)
}

func TestDrainHookEnds(t *testing.T) {
	metrics := func(running, waiting, tokens int32) string {
		const format = "# HELP vllm:num_requests_running Running.\nvllm:num_requests_running{model_name=\"a b\"} %d.0\n" +
			"vllm:num_requests_waiting %d.0\nvllm:generation_tokens_total %d.0\n"
		return fmt.Sprintf(format, running, waiting, tokens)
	}
	const never = "3600"
	var wg sync.WaitGroup
	for name, c := range map[string]struct {
		// answer gets the number of the question, from 1 on. It is nil if nothing listens.
		answer         func(n int32) string
		most, patience string
		minQuestions   int32
	}{
		"with the last running request": {func(n int32) string { return metrics(max(0, 3-n), 0, n) }, never, "2", 3},
		"with the last waiting request": {func(n int32) string { return metrics(0, max(0, 2-n), n) }, never, never, 2},
		"at its limit":                  {func(n int32) string { return metrics(1, 0, n) }, "2", never, 1},
		"if the engine is frozen":       {func(int32) string { return metrics(1, 0, 0) }, never, "2", 1},
		"without metrics":               {func(int32) string { return "" }, never, never, 1},
		"without a server":              {nil, never, never, 0},
	} {
		wg.Go(func() {
			var questions atomic.Int32
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				_, _ = fmt.Fprint(w, c.answer(questions.Add(1)))
			}))
			defer server.Close()
			if c.answer == nil {
				server.Close()
			}
			ip, port, _ := net.SplitHostPort(server.Listener.Addr().String())
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			hook := exec.CommandContext(ctx, "python3", "-c", drainHook, port, "0", c.most, c.patience)
			hook.Env = append(os.Environ(), podstate.EnvPodIP+"="+ip)
			if out, err := hook.CombinedOutput(); err != nil || questions.Load() < c.minQuestions {
				t.Errorf("%s: it has ended after %d questions with %v: %s", name, questions.Load(), err, out)
			}
		})
	}
	wg.Wait()
}
