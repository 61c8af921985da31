package gateway

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/openai/openai-go/v3/packages/ssestream"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// patience is how long a stream may be silent. A busy machine needs far less for a token.
const patience = 5 * time.Second

// All events happen to the same three servers, because each start of one takes many seconds of CPU time.
func TestVLLMKeepsServing(t *testing.T) {
	for kind, newFleet := range fleets {
		t.Run(kind, func(t *testing.T) {
			if kind != "VLLMService" {
				gangwaytesting.Variant(t)
			}
			f := newFleet(t, 3)
			if v, ok := f.Object.(*aiinfrav1alpha1.VLLMService); ok {
				v.Spec.GatewayRef.MaxDrainSeconds = new(int32(0)) // As behind other Gateways.
			}
			f.deploy(t)
			for _, event := range []struct {
				name string
				test func(*testing.T)
			}{
				{"answers equal direct ones", f.answersAsItsServers},
				{"paths", f.closesPaths},
				{"stored responses", f.findsStoredResponses},
				{"the SDKs for Python", f.servesThePythonSDKs},
				{"the SDKs for JavaScript", f.servesTheJavaScriptSDKs},
				{"an engine freezes", f.survivesAFrozenEngine},
				{"an engine freezes under a policy with timeouts", f.survivesAFrozenEngineWithTimeouts},
				{"an engine is killed", f.survivesAKilledEngine},
				{"a rollout", func(t *testing.T) { f.keepsServing(t, 3, func() { *f.image += "-2" }) }},
				{"a scale-down", func(t *testing.T) { f.keepsServing(t, 1, func() { *f.replicas = new(int32(2)) }) }},
			} {
				t.Run(event.name, event.test)
			}
			// A ModelServing waits for the open requests of a Pod. This VLLMService leaves that to vLLM.
			if kind == "ModelServing" {
				t.Run("a drain cuts no long answer", f.drainsALongAnswer)
			} else {
				t.Run("SIGTERM cuts no long answer", f.finishesAnAnswerAfterSIGTERM)
			}
		})
	}
}

// keepsServing checks that no request fails during a change of the spec that deletes a number of Ready servers.
func (f *fleet) keepsServing(t *testing.T, wantDeleted int, change func()) {
	deletions := watchDeletions(t, client.InNamespace(f.GetNamespace()))
	s := f.startStreams(t, f.client(t))
	f.edit(t, change)
	s.waitOpenOn(t, f.waitSettled(t)...)
	s.wantAllComplete(t)
	s.wantDrained(t, deletions(), wantDeleted)
}

func (f *fleet) survivesAKilledEngine(t *testing.T) {
	victim, counted := f.pods(t)[0], f.countFailures(t)
	s := f.startStreams(t, f.client(t))
	signalEngine(t, &victim, syscall.SIGKILL)
	killed := time.Now()
	gangwaytesting.Eventually(t, "the server starts again", func(context.Context) error {
		for _, p := range f.pods(t) {
			if p.UID == victim.UID && p.Status.ContainerStatuses[0].RestartCount == victim.Status.ContainerStatuses[0].RestartCount {
				return errors.New("it still runs")
			}
		}
		return nil
	})
	s.waitOpenOn(t, f.waitSettled(t)...)
	counted(wantOnlyOpenStreamsFailed(t, s, &victim, killed))
}

// freeze stops the engine of a Pod until the test ends.
func freeze(t *testing.T, pod *corev1.Pod) {
	signalEngine(t, pod, syscall.SIGSTOP)
	t.Cleanup(func() { signalEngine(t, pod, syscall.SIGCONT) })
}

// Without a setting, a data plane can know only from a client that gives up. Each knows for itself, so the test uses one.
func (f *fleet) survivesAFrozenEngine(t *testing.T) {
	const (
		// notice is the time that the data plane gets to see that a client has left.
		notice = time.Second
		// trialInterval is the least time after which it tries a silent server with one request.
		trialInterval = 10 * time.Second
	)
	planes, err := dataPlanes(t.Context(), f.GetNamespace())
	if err != nil {
		t.Fatal(err)
	}
	c := f.clientOf(t, clientFor(planes[0]))
	c.patience = patience
	victim, counted := f.pods(t)[0], f.countFailures(t)
	s := f.startStreams(t, c)
	freeze(t, &victim)
	known := s.waitCompleteAfterFailure(t, patience+notice).Add(notice)

	failed, trials := s.stop(t), 0
	for _, r := range failed {
		// A request that waited for its first token does not know its server.
		if r.server != victim.Name && r.server != "" {
			t.Errorf("%v; it was not on %s", r, victim.Name)
		}
		if r.sent.After(known) {
			if trials++; r.sent.Sub(known)+2*notice < time.Duration(trials)*trialInterval {
				t.Errorf("%v; the data plane knew at %s", r, known.Format(time.StampMilli))
			}
		}
	}
	counted(len(failed))
}

// With timeouts, requests that have no token yet go to another server.
func (f *fleet) survivesAFrozenEngineWithTimeouts(t *testing.T) {
	gangwaytesting.Variant(t)
	kind, err := k8s.GroupVersionKindFor(f.Object)
	if err != nil {
		t.Fatal(err)
	}
	namespace, manifest := "--namespace="+f.GetNamespace(), filepath.Join(t.TempDir(), "policy.yaml")
	policy := fmt.Appendf(nil, `{apiVersion: gangway.dev/v1alpha1, kind: BackendLBPolicy, metadata: {name: llm},
  spec: {targetRefs: [{group: %s, kind: %s, name: llm}], timeouts: {firstToken: %[3]s, betweenTokens: %[3]s}}}`, kind.Group, kind.Kind, patience)
	if err := os.WriteFile(manifest, policy, 0o600); err != nil {
		t.Fatal(err)
	}
	kubectl(t, "apply", namespace, "--filename="+manifest)
	defer kubectl(t, "delete", namespace, "--filename="+manifest)
	kubectl(t, "wait", namespace, "backendlbpolicy/llm", "--timeout=3m", "--for=jsonpath={.status.ancestors[0].conditions[0].reason}=Accepted")

	victim, counted := f.pods(t)[1], f.countFailures(t)
	s := f.startStreams(t, f.client(t))
	freeze(t, &victim)
	frozen := time.Now()
	s.waitCompleteAfterFailure(t, time.Second)
	counted(wantOnlyOpenStreamsFailed(t, s, &victim, frozen))
	for _, r := range s.failed() {
		if _, isEvent := errors.AsType[*ssestream.StreamError](r.err); !isEvent {
			t.Errorf("%v; want an error event", r)
		}
	}
}

// waitCompleteAfterFailure waits until a request is complete that was sent some time after the first failure, whose time it
// returns.
func (s *streams) waitCompleteAfterFailure(t *testing.T, d time.Duration) (failure time.Time) {
	t.Helper()
	gangwaytesting.Eventually(t, "requests go on after a failure", func(context.Context) error {
		failed := s.failed()
		if len(failed) == 0 {
			return errors.New("none has failed")
		}
		failure = slices.MinFunc(failed, func(a, b stream) int { return a.ended.Compare(b.ended) }).ended
		if len(s.where(func(r stream) bool { return r.sent.Sub(failure) > d && !r.ended.IsZero() && r.err == nil })) == 0 {
			return fmt.Errorf("none is complete; %d have failed", len(failed))
		}
		return nil
	})
	return failure
}

// wantOnlyOpenStreamsFailed stops the clients, and returns the number of failures. Each must have been on a server at a time.
func wantOnlyOpenStreamsFailed(t *testing.T, s *streams, server *corev1.Pod, at time.Time) int {
	t.Helper()
	failed := s.stop(t)
	if len(failed) == 0 {
		t.Fatal("no stream was open on the server, so the test shows nothing")
	}
	for _, r := range failed {
		if r.sent.After(at) || r.server != server.Name {
			t.Errorf("%v; it was not open on %s at %s", r, server.Name, at.Format(time.StampMilli))
		}
	}
	return len(failed)
}

// countFailures returns a check of the number of failed requests that the data planes count from now on.
func (f *fleet) countFailures(t *testing.T) (check func(want int)) {
	count := func(ctx context.Context) (int, error) {
		const requests = "gen_ai_server_request_duration_seconds_count{"
		all, err := sumOfDataPlanes(ctx, f.GetNamespace(), requests)
		complete, completeErr := sumOfDataPlanes(ctx, f.GetNamespace(), requests+`error_type="",`)
		return int(all - complete), errors.Join(err, completeErr)
	}
	before, err := count(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return func(want int) {
		t.Helper()
		gangwaytesting.Eventually(t, "the metrics count the failures", func(ctx context.Context) error {
			now, err := count(ctx)
			return errors.Join(err, gangwaytesting.Equal(want, now-before))
		})
	}
}
