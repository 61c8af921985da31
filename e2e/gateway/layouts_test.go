package gateway

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// newModelWithRanks returns two groups of an entry Pod and a worker with four data-parallel ranks, as the plugin completes them.
func newModelWithRanks(t *testing.T, streamTime time.Duration, flags ...string) *model {
	m := newModel(t, withWorker(streamTime, append(flags, "--data-parallel-size=4")...))
	m.Spec.Plugins, m.Spec.Replicas = []workloadv1alpha1.PluginSpec{{Name: "vllm"}}, new(int32(2))
	m.role().WorkerTemplate = nil
	return m
}

// streamFromWorkers opens streams until each worker has one. wait returns when all have ended, and checks that none was cut.
func (m *model) streamFromWorkers(t *testing.T) (wait func()) {
	t.Helper()
	var all sync.WaitGroup
	var servers sync.Map
	c, sent := m.client(t), 0
	t.Cleanup(all.Wait)
	gangwaytesting.Eventually(t, "all workers stream", func(context.Context) error {
		for _, p := range m.pods(t) {
			if _, streams := servers.Load(p.Name); !streams && !isEntry(p) {
				sent++
				prompt := fmt.Sprint(sent, " ", m.engine.prompt)
				all.Go(func() {
					if err := c.stream(t.Context(), prompt, firstTokens, func(server string) { servers.Store(server, true) }); err != nil {
						t.Errorf("a stream has failed: %v", err)
					}
				})
				return fmt.Errorf("%s has none of %d streams", p.Name, sent)
			}
		}
		return nil
	})
	return all.Wait
}

// The entry Pods answer at once, so only the streams of the workers can hold a drain.
func TestStreamsOfWorkersFinishInARolloutAndAScaleDown(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	m := newModelWithRanks(t, 8*shortDrain, "--data-parallel-hybrid-lb")
	m.Spec.GatewayRef.DrainSeconds = new(int32(shortDrain.Seconds()))
	slow := *m.server().DeepCopy()
	m.role().WorkerTemplate, m.server().Env = new(template(slow)), nil
	m.deploy(t)

	rollOut := func() { m.edit(t, func() { m.server().Image += "-2" }) }
	for _, event := range []func(){rollOut, func() { m.scale(t, 1) }} {
		wait := m.streamFromWorkers(t)
		event()
		t.Logf("the drain waits: %+v", m.awaitedRequests(t))
		wait()
		m.waitServed(t)
	}
}

// waitTopShows waits for a row of ranks: the entry Pod, the number of its ranks, the avoided ones, and the sequences of each.
func (m *model) waitTopShows(t *testing.T, row string) {
	t.Helper()
	gangwaytesting.Eventually(t, "top shows "+row, func(context.Context) error {
		if out := strings.Join(strings.Fields(m.plugin(t, "top --window=100ms")), " "); !strings.Contains(out, row) {
			return fmt.Errorf("it shows %s", out)
		}
		return nil
	})
}

func TestAWorkerThatServesAndHangsIsReplacedWithItsEntry(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	m := newModelWithRanks(t, time.Second, "--data-parallel-hybrid-lb")
	m.Name = "chat"
	kubectl(t, "apply", "--namespace="+m.Namespace, "--filename=config/samples/policies/backendlbpolicy-hang.yaml")
	setHealthCheck(t, m.Namespace, `{"interval": "500ms", "timeout": "1s", "replaceAfter": null}`)
	m.deploy(t)
	before := m.pods(t)
	entry, worker := before[0], before[1]
	freezeUntilSilent(t, &worker)
	m.waitTopShows(t, entry.Name+" 4 2, 3 0 0 0 0")

	setHealthCheck(t, m.Namespace, `{"replaceAfter": "5s"}`)
	waitReplaced(t, &entry, "Recreating")
	m.waitServed(t)
	for i, p := range m.pods(t) {
		if isNew := p.UID != before[i].UID; isNew != (i < 2) {
			t.Errorf("Pod %s is new: %t", p.Name, isNew)
		}
	}
}
