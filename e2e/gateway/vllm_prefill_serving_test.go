package gateway

import (
	"context"
	"errors"
	"slices"
	"syscall"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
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
		d.keepsServing(t, []string{prefillRole, decodeRole}, func() { kubectl(t, "drain", firstNode, "--timeout="+engineWaitLimit.String()) })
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

// The victim is frozen first, so that it has requests but no unread hand-over. One of those fails in decode, see
// failsWithoutItsPrefill.
func (d *disaggregated) survivesAKilledPrefill(t *testing.T) {
	d.waitSettled(t)
	d.streamOnEachServer(t)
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
