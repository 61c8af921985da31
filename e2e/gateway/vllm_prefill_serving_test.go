package gateway

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"syscall"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// All events happen to the same two groups. Each leaves them with one server of each role.
func TestVLLMPrefillAndDecodeKeepServing(t *testing.T) {
	gangwaytesting.Variant(t)
	d := newDisaggregated(t, 2)
	d.model.useReservedNodes()
	firstNode := d.model.addNode(t)
	d.deploy(t)

	t.Run("later turns are cached", d.cachesLaterTurns)
	for _, role := range []string{prefillRole, decodeRole} {
		t.Run("a scale-down of "+role, func(t *testing.T) {
			d.edit(t, func() { *d.role(role).Replicas = 2 })
			d.keepsServing(t, []string{role}, func() { d.edit(t, func() { *d.role(role).Replicas = 1 }) })
		})
		t.Run("a rollout of "+role, func(t *testing.T) { d.rollsOut(t, workloadv1alpha1.RoleRollingUpdate, role) })
	}
	t.Run("a rollout by group", func(t *testing.T) {
		d.rollsOut(t, workloadv1alpha1.ServingGroupRollingUpdate, prefillRole, decodeRole)
	})
	t.Run("a prefill server is killed", d.survivesAKilledPrefill)
	d.model.addNode(t)
	t.Run("a node drain", func(t *testing.T) {
		// With this from the start, Pods of all roles would have a preStop hook in the other events, too.
		d.edit(t, func() {
			d.model.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{EvictionStrategy: &apiextensionsv1.JSON{Raw: []byte(`{"minAvailable": 1}`)}}
		})
		d.keepsServing(t, []string{prefillRole, decodeRole}, func() { kubectl(t, "drain", firstNode, "--timeout="+vllmWaitLimit.String()) })
	})
}

func (d *disaggregated) rollsOut(t *testing.T, by workloadv1alpha1.RolloutStrategyType, roles ...string) {
	d.keepsServing(t, roles, func() {
		d.edit(t, func() {
			d.model.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{Type: by}
			for _, role := range roles {
				*d.imageOf(role) += "-2"
			}
		})
	})
}

// keepsServing checks an event that deletes one server of some roles in each group. No request fails, each passes through
// both engines, and none of these crashes.
func (d *disaggregated) keepsServing(t *testing.T, roles []string, event func()) {
	d.waitSettled(t)
	deletionsOf := func(role string) (stop func() []deletion, want int) {
		if slices.Contains(roles, role) {
			want = int(**d.replicas)
		}
		return watchDeletions(t, client.InNamespace(d.GetNamespace()), client.MatchingLabels{names.LabelRole: role}), want
	}
	prefills, wantPrefills := deletionsOf(prefillRole)
	decodes, wantDecodes := deletionsOf(decodeRole)
	_, computed := d.decodePrompts(t)

	s := d.startStreams(t)
	d.waitAllServe(t, s)
	event()
	d.waitAllServe(t, s)
	s.wantAllComplete(t)

	d.wantNoCrash(t)
	s.wantDrained(t, decodes(), wantDecodes)
	if deleted := prefills(); len(deleted) != wantPrefills {
		t.Errorf("deleted prefill servers: %v, want %d", deleted, wantPrefills)
	}
	if _, now := d.decodePrompts(t); now != computed {
		t.Errorf("decode has computed %d prompts itself", now-computed)
	}
	d.waitNoBlocksHeld(t)
}

func (d *disaggregated) startStreams(t *testing.T) *streams {
	return startStreams(t, d.client(t), streamClients, words(t.Name(), promptWords), time.Second)
}

// waitAllServe waits until the model has settled, each prefill server gets requests, and each decode server streams.
func (d *disaggregated) waitAllServe(t *testing.T, s *streams) {
	t.Helper()
	d.waitSettled(t)
	for _, pod := range d.podsOf(t, prefillRole) {
		d.waitReceived(t, &pod, d.received(t, &pod)+1)
	}
	var servers []string
	for _, pod := range d.podsOf(t, decodeRole) {
		servers = append(servers, pod.Name)
	}
	s.waitOpenOn(t, servers...)
}

// The victim is frozen first, so that it has requests but no unread hand-over. No proxy could save the decode engine of
// vLLM 0.10.2 from one of those, see crashesWithoutItsPrefill.
func (d *disaggregated) survivesAKilledPrefill(t *testing.T) {
	d.waitSettled(t)
	d.streamOnEachDecodeServer(t)
	victim := &d.podsOf(t, prefillRole)[0]
	before := d.received(t, victim)
	signalEngine(t, victim, syscall.SIGSTOP)
	s := d.startStreams(t)
	d.waitReceived(t, victim, before+2)
	if err := nodes.Kill(victim); err != nil {
		t.Fatal(err)
	}
	killed := time.Now()
	gangwaytesting.Eventually(t, "the Pod is replaced", func(context.Context) error {
		if slices.ContainsFunc(d.pods(t), func(p corev1.Pod) bool { return p.UID == victim.UID }) {
			return errors.New("it still exists")
		}
		return nil
	})
	d.waitAllServe(t, s)
	for _, r := range s.stop(t) {
		if r.sent.After(killed) || r.server != "" {
			t.Errorf("%v; it was not on %s at %s", r, victim.Name, killed.Format(time.StampMilli))
		}
	}
	d.wantNoCrash(t)
}

// streamOnEachDecodeServer begins streams that must last until the test ends.
func (d *disaggregated) streamOnEachDecodeServer(t *testing.T) {
	var clients sync.WaitGroup
	t.Cleanup(clients.Wait)
	unlimited := httpClient(d.gateway, nil)
	c := d.clientOf(t, unlimited)
	unlimited.Timeout = 0 // The client keeps its patience for each chunk.
	streaming, n := sets.New[string](), 0
	gangwaytesting.Eventually(t, "decode servers with a stream", func(context.Context) error {
		n++
		prompt, first := words(fmt.Sprint("endless ", n), promptWords), make(chan string, 1)
		clients.Go(func() {
			defer close(first)
			var once sync.Once
			if err := c.stream(t.Context(), prompt, endless, func(server string) { once.Do(func() { first <- server }) }); t.Context().Err() == nil {
				t.Errorf("a stream that no longer needed prefill has ended: %v", err)
			}
		})
		if server, begun := <-first; begun {
			streaming.Insert(server)
		}
		return gangwaytesting.Equal(int(**d.replicas), len(streaming))
	})
}
