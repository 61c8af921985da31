//go:build kueue

package gateway

import (
	"context"
	"fmt"
	"strings"
	"testing"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// newCohortMember returns a second team whose ClusterQueue has quota for some GPUs of q's flavor, in one cohort with q's ClusterQueue.
func (q *team) newCohortMember(t *testing.T, gpus int) *team {
	t.Helper()
	other := newTeam(t, gpus)
	kubectl(t, "patch", "clusterqueue", other.namespace, "--type=json",
		fmt.Sprintf(`--patch=[{"op": "replace", "path": "/spec/resourceGroups/0/flavors/0/name", "value": %q}]`, q.namespace))
	for _, member := range []*team{q, other} {
		member.patchClusterQueue(t, fmt.Sprintf(`"cohortName": %q, "preemption": {"withinClusterQueue": "Never"}`, q.namespace))
	}
	return other
}

// In each case, Kueue reports a shortfall that the first model's quota would cover, but would not admit the second model after a swap.
func TestKueueDoesNotSwapInVain(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		// before runs while the first model serves, and meanwhile after Kueue has rejected the second one.
		before, meanwhile func(*testing.T, *team)
		cause             string
	}{
		"the quota was lowered": {
			before: func(t *testing.T, q *team) {
				q.setQuota(t, 2*gpusPerNode)
				q.waitJobRuns(t, q.submitJob(t, "training", gpusPerNode, false))
				q.setQuota(t, gpusPerNode)
			},
			cause: "would not free enough quota",
		},
		"the lender waits for its quota": {
			before: func(t *testing.T, q *team) {
				lender := q.newCohortMember(t, gpusPerNode)
				q.setQuota(t, 0)
				lender.submitJob(t, "training", gpusPerNode, false)
				gangwaytesting.Eventually(t, "Kueue has rejected the Job", func(context.Context) error {
					return lacksPhrase(lender.kubectl(t, "get", "workloads.kueue.x-k8s.io", "--output=yaml"), []string{"insufficient unused quota"})
				})
			},
			cause: "another ClusterQueue of the cohort is waiting",
		},
		"the namespace loses its queue": {
			meanwhile: func(t *testing.T, q *team) {
				q.patchClusterQueue(t, `"namespaceSelector": {"matchLabels": {"team": "other"}}`)
			},
			cause: "even if quota were freed",
		},
	} {
		t.Run(name, func(t *testing.T) {
			p, q := newQueuedPool(t, 3)
			first := p.addWith(t, "first", kubernetesPods, takesTurns, inQueue)
			pods := first.waitAwake(t)
			second := p.addWith(t, "second", kubernetesPods, "{idleSeconds: 86400, yieldSeconds: 1, holdSeconds: 45}", inQueue)
			second.waitAsleep(t)
			if tc.before != nil {
				tc.before(t, q)
			}
			stop := first.keepBusy(t)
			// The client retries, because the model stops waiting with its last request, and the steps below can outlast holdSeconds.
			retrying, stopRetrying := context.WithCancel(t.Context())
			defer stopRetrying()
			waitedForQuota := func(err error) bool { return err != nil && strings.Contains(err.Error(), "model_waiting_for_quota") }
			failed := make(chan error, 1)
			go func() {
				err := second.ask(t.Context(), 0)
				for retrying.Err() == nil && waitedForQuota(err) {
					err = second.ask(t.Context(), 0)
				}
				failed <- err
			}()
			q.waitExplained(t, second.service, lacksQuota)
			if tc.meanwhile != nil {
				tc.meanwhile(t, q)
			}
			stop()
			q.waitExplained(t, second.service, tc.cause)
			stopRetrying()
			if err := <-failed; !waitedForQuota(err) {
				t.Errorf("got %v, want model_waiting_for_quota", err)
			}
			if err := gangwaytesting.Equal(pods, first.podUIDs(t)); err != nil {
				t.Errorf("the first model was swapped out: %v", err)
			}
		})
	}
}

// Kueue's timeout expires long before the progress deadline, so the manager never reports the failed startup.
func TestKueueTimeoutCountsAsAFailedSwap(t *testing.T) {
	runKueue(t, usualKueue+"\nwaitForPodsReady: {timeout: 20s, requeuingStrategy: {backoffBaseSeconds: 1}}")
	setKueueFlag(t, true)
	p := newPool(t, 2)
	q := &team{namespace: p.namespace}
	q.createQueues(t, gpusPerNode)
	first := p.addWith(t, "first", kubernetesPods, takesTurns, inQueue)
	first.waitAwake(t)
	broken := p.addWith(t, "broken", kubernetesPods, takesTurns, inQueue, "spec: {replicas: 0}")
	edit(t, broken.Object.(*workloadv1alpha1.ModelServing), func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.Replicas = new(int32(1))
		ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].ReadinessProbe.HTTPGet.Path = "/missing"
	})
	broken.waitAsleep(t)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	go func() { _ = broken.ask(ctx, 0) }() // The request only keeps the model in demand.
	first.waitSleepsFor(t, workloadv1alpha1.ReasonGaveWay)

	first.wantAnswer(t)
	q.waitExplained(t, broken.service, "the last attempt to swap it in failed: Kueue's waitForPodsReady evicted its Pods")
}
