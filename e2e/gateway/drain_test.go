package gateway

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// shortDrain is the drainSeconds of these tests. Their streams take several times as long.
const shortDrain = 2 * time.Second

func newModelWithLongStreams(t *testing.T, e engine) *model {
	e.streamTime = 6 * shortDrain
	m := newModel(t, e)
	m.Spec.Replicas, m.Spec.GatewayRef.DrainSeconds = new(int32(2)), new(int32(shortDrain.Seconds()))
	return m
}

// startLongStreams returns when the clients have learned from their first streams how long an answer must be.
func (m *model) startLongStreams(t *testing.T) *streams {
	t.Helper()
	s := m.startStreams(t)
	gangwaytesting.Eventually(t, "the first streams have ended", func(context.Context) error {
		if n := len(s.where(func(r stream) bool { return !r.ended.IsZero() })); n < streamClients {
			return fmt.Errorf("only %d have", n)
		}
		return nil
	})
	return s
}

// awaitedRequests waits until the status lists open requests, and returns the first entry.
func (m *model) awaitedRequests(t *testing.T) (first workloadv1alpha1.OpenRequestsStatus) {
	t.Helper()
	gangwaytesting.Eventually(t, "a drain waits for requests", func(ctx context.Context) error {
		var ms workloadv1alpha1.ModelServing
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(m), &ms); err != nil || len(ms.Status.OpenRequests) == 0 {
			return errors.Join(errors.New("status.openRequests is empty"), err)
		}
		first = ms.Status.OpenRequests[0]
		return nil
	})
	return first
}

// finishesLongStreams checks that an event cuts no stream, and that drainSeconds alone would have.
func (m *model) finishesLongStreams(t *testing.T, event func()) {
	t.Helper()
	m.deploy(t)
	s := m.startLongStreams(t)
	defer s.wantAllComplete(t)
	// When the load of the machine falls, streams are shorter than the clients have aimed for.
	for range 5 {
		s.waitOpenOn(t, m.servers(t)...)
		event()
		awaited := m.awaitedRequests(t)
		m.waitSettled(t)
		began := awaited.Deadline.Add(-10 * time.Minute)
		long := s.where(func(r stream) bool {
			return r.server == awaited.Pod && r.openInSecond(began) && r.ended.Sub(r.sent) >= 4*shortDrain && r.ended.Sub(began) > 2*shortDrain
		})
		if t.Logf("the drain of %s has waited for the long streams %v", awaited.Pod, long); len(long) > 0 {
			return
		}
	}
	t.Error("no long stream has outlasted drainSeconds, so the test shows nothing")
}

func TestLongStreamsFinishInARollout(t *testing.T) {
	t.Parallel()
	m := newModelWithLongStreams(t, llamaCpp(t))
	kubectl(t, "-n", m.Namespace, "apply", "--dry-run=server", "-f", "config/samples/long-answers")
	m.finishesLongStreams(t, func() { m.edit(t, func() { m.server().Image += "-2" }) })
}

func TestLongStreamsFinishInAnInPlaceUpdate(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	m := newModelWithLongStreams(t, llamaCpp(t))
	m.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{UpdateMethod: workloadv1alpha1.UpdateInPlace}
	m.finishesLongStreams(t, func() { m.edit(t, func() { m.server().Image += "-2" }) })
	for _, p := range m.pods(t) {
		if p.Status.ContainerStatuses[0].RestartCount == 0 {
			t.Errorf("%s was not updated in place", p.Name)
		}
	}
}

func TestLongStreamsFinishInAScaleDownWithWorkers(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	m := newModelWithLongStreams(t, withWorker(6*shortDrain))
	m.finishesLongStreams(t, func() { m.scale(t, 1) })
}

// It stops the leaders of the manager and of the control plane, so it runs alone.
func TestLongStreamsFinishUnderNewLeaders(t *testing.T) {
	gangwaytesting.Variant(t)
	const streamTime = 50 * time.Second
	m := newModelWithLongStreams(t, withWorker(streamTime))
	m.engine.streamTime = streamTime
	m.deploy(t)
	s := m.startStreams(t)
	m.scale(t, 1)
	pod := m.awaitedRequests(t).Pod
	for command, want := range map[string]string{"why ms/" + m.Name: "open requests on " + pod, "top --window=1s": pod} {
		if out := m.plugin(t, command); !strings.Contains(out, want) {
			t.Errorf("%s does not say %q", command, want)
		}
	}
	killLeader(t)
	if err := local.RestartManager(t.Context()); err != nil {
		t.Fatal(err)
	}
	s.wantAllComplete(t)
	m.waitSettled(t)
}

func (m *model) plugin(t *testing.T, args string) string {
	t.Helper()
	out := command(t, "bin/kubectl-gangway", append(strings.Fields(args), "--namespace="+m.Namespace)...)
	t.Logf("kubectl gangway %s\n%s", args, out)
	return out
}

// cutLongStreams scales down while streams that would take minutes are open, and returns how long it took to cut one.
func (m *model) cutLongStreams(t *testing.T) time.Duration {
	t.Helper()
	m.deploy(t)
	var servers sync.Map
	ended, c := make(chan error, 1), m.client(t)
	stream := func(number int) {
		err := c.stream(t.Context(), fmt.Sprint(number, " ", m.engine.prompt), maxTokens-1, func(server string) { servers.Store(server, true) })
		select {
		case ended <- err:
		default: // Only the first counts.
		}
	}
	// The data planes may not know all servers yet, and the scale-down would remove an idle one.
	sent := 0
	gangwaytesting.Eventually(t, "all servers stream", func(context.Context) error {
		for _, server := range m.servers(t) {
			if _, streams := servers.Load(server); !streams {
				sent++
				go stream(sent)
				return fmt.Errorf("%s has none of %d streams", server, sent)
			}
		}
		return nil
	})
	began := time.Now()
	m.scale(t, 1)
	err, took := <-ended, time.Since(began)
	if t.Logf("the first stream has ended %s after the scale-down: %v", took, err); err == nil {
		t.Error("it was not cut")
	}
	m.waitSettled(t)
	return took
}

func TestDrainEndsAtItsLimit(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	m := newModelWithLongStreams(t, withWorker(time.Minute))
	m.Spec.GatewayRef.MaxDrainSeconds = new(int32(20))
	// The beginning of a drain is recorded in whole seconds.
	if took := m.cutLongStreams(t); took < 19*time.Second {
		t.Errorf("a stream was cut after %s, before the limit", took)
	}
	gangwaytesting.Eventually(t, "an Event reports it", func(ctx context.Context) error {
		var events corev1.EventList
		err := k8s.List(ctx, &events, client.InNamespace(m.Namespace))
		if !slices.ContainsFunc(events.Items, func(e corev1.Event) bool { return e.Reason == workloadv1alpha1.EventDrainTimeout }) {
			return errors.Join(errors.New("there is none"), err)
		}
		return nil
	})
}

// classWith creates a GatewayClass of Gangway with parameters.
func classWith(t *testing.T, name string, values map[string]string) gatewayv1.ObjectName {
	t.Helper()
	parameters := &corev1.ConfigMap{Namespace: controlPlane.Namespace, Name: name, Data: values}
	class := &gatewayv1.GatewayClass{Name: name, Spec: gatewayv1.GatewayClassSpec{
		ControllerName: names.GatewayController,
		ParametersRef:  &gatewayv1.ParametersReference{Kind: "ConfigMap", Name: name, Namespace: new(gatewayv1.Namespace(controlPlane.Namespace))},
	}}
	create(t, parameters, class)
	t.Cleanup(func() {
		if err := errors.Join(k8s.Delete(context.Background(), class), k8s.Delete(context.Background(), parameters)); err != nil {
			t.Error(err)
		}
	})
	return gatewayv1.ObjectName(name)
}
