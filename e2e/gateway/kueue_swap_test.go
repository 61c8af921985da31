//go:build kueue

package gateway

import (
	"fmt"
	"testing"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// The nodes have GPUs for all models, so only Kueue's quota makes them swap.
func TestKueueSwapsModelsWithinTheQuota(t *testing.T) {
	t.Parallel()
	runKueue(t, usualKueue)
	setKueueFlag(t, true)
	p := newPool(t, 3)
	q := &team{namespace: p.namespace}
	q.createQueues(t, gpusPerNode)
	inQueue := fmt.Sprintf("metadata: {labels: {%s: %s}}", queueLabel, localQueue)

	group := p.addWith(t, "group", kubernetesPods, takesTurns, inQueue)
	group.waitAwake(t)
	service := p.addWith(t, "service", kubernetesVLLM, takesTurns, inQueue)
	service.waitAsleep(t)
	q.waitUsage(t, gpusPerNode, 0)

	service.wantAnswer(t)
	group.waitSleepsFor(t, workloadv1alpha1.ReasonGaveWay)

	stop := service.keepBusy(t)
	served := make(chan error, 1)
	go func() { served <- group.ask(t.Context(), 0) }()
	group.waitSleepsFor(t, workloadv1alpha1.ReasonWaitingForTurn)
	group.wantWhy(t, "in use by a busy model: "+service.object)
	stop()
	if err := <-served; err != nil {
		t.Fatalf("the request has failed: %v\n%s", err, p.history)
	}
	service.waitSleepsFor(t, workloadv1alpha1.ReasonGaveWay)
	q.waitUsage(t, gpusPerNode, 0)
	for _, r := range p.requests.failed() {
		t.Error(r)
	}
}
