//go:build kueue

package gateway

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestKueueAdmitsAGroupTogetherOrNotAtAll(t *testing.T) {
	q := newParallelTeam(t, 3)
	first, second := q.newModel("first", 1), q.newModel("second", 1)
	first.start(t)
	create(t, second.ModelServing)
	q.waitExplained(t, second.service(), localQueue, lacksQuota)
	q.waitUsage(t, 2, 1)
	q.wantRest(t)
	q.history.want(t, "second", podCounts{Created: 2})

	remove(t, first.ModelServing)
	second.waitSettled(t)
	q.waitUsage(t, 2, 0)
	q.history.want(t, "first", podCounts{Created: 2, Scheduled: 2, Deleted: 2})
	q.history.want(t, "second", podCounts{Created: 2, Scheduled: 2})
}

// eachQueuedKind runs a test with a ModelServing and with a VLLMService. The model llm has not been created yet. It
// needs the whole quota for its two Pods.
func eachQueuedKind(t *testing.T, test func(*testing.T, *team, *service)) {
	t.Parallel()
	t.Run("ModelServing", func(t *testing.T) {
		q := newParallelTeam(t, 2)
		test(t, q, q.newModel("llm", 1).service())
	})
	t.Run("VLLMService", func(t *testing.T) {
		q := newParallelTeam(t, 2)
		s, v := q.newVLLMService(t, "llm")
		v.Spec.Replicas = new(int32(2))
		test(t, q, s)
	})
}

func TestKueueSharesTheQuotaWithJobs(t *testing.T) {
	eachQueuedKind(t, func(t *testing.T, q *team, s *service) {
		earlier := q.submitJob(t, "earlier", 2, false)
		q.waitJobRuns(t, earlier)
		create(t, s.Object)
		q.waitExplained(t, s, localQueue, lacksQuota)
		q.history.want(t, "llm", podCounts{Created: 2})

		q.finishJob(t, earlier)
		q.waitPods(t, "llm", 2, 0)
		later := q.submitJob(t, "later", 2, false)
		q.waitUsage(t, 2, 1)
		q.wantRest(t)
		q.history.want(t, later.Name, podCounts{})

		remove(t, s.Object)
		q.waitJobRuns(t, later)
		q.history.want(t, "llm", podCounts{Created: 2, Scheduled: 2, Deleted: 2})
	})
}

func TestKueuePreemptsAModelWithoutALoop(t *testing.T) {
	eachQueuedKind(t, func(t *testing.T, q *team, s *service) {
		create(t, s.Object)
		// The second round shows that the first one leaves nothing behind.
		for round := 1; round <= 2; round++ {
			q.waitPods(t, "llm", 2, 0)
			job := q.submitJob(t, fmt.Sprint("urgent-", round), 2, true)
			q.waitJobRuns(t, job)
			q.waitPods(t, "llm", 0, 2)
			q.waitExplained(t, s, localQueue, lacksQuota)
			q.wantRest(t)
			q.history.want(t, "llm", podCounts{Created: 2*round + 2, Scheduled: 2 * round, Deleted: 2 * round})
			q.finishJob(t, job)
		}
		q.waitPods(t, "llm", 2, 0)
		q.waitUsage(t, 2, 0)
		q.history.want(t, "llm", podCounts{Created: 6, Scheduled: 6, Deleted: 4})
	})
}

func TestKueuePreemptsAModelWhosePodsCannotBeRecreated(t *testing.T) {
	q := newParallelTeam(t, 2)
	q.newModel("llm", 1).start(t)
	quota := &corev1.ResourceQuota{
		Namespace: q.namespace, Name: "gpus",
		Spec: corev1.ResourceQuotaSpec{Hard: corev1.ResourceList{"requests." + gpu: resource.MustParse("0")}},
	}
	create(t, quota)
	gangwaytesting.Eventually(t, "the ResourceQuota is enforced", func(ctx context.Context) error {
		return errors.Join(k8s.Get(ctx, client.ObjectKeyFromObject(quota), quota), gangwaytesting.Equal(1, len(quota.Status.Used)))
	})

	// Only the Job requests a single GPU, so this usage shows that Kueue has admitted it.
	q.submitJob(t, "urgent", 1, true)
	q.waitUsage(t, 1, 0)
}

func TestKueuePreemptionDrainsRequestsAndIsNoCrash(t *testing.T) {
	q := newParallelTeam(t, 4)
	m := q.newServedModel(2)
	m.deploy(t)
	m.keepsServing(t, 1, func() {
		job := q.submitJob(t, "urgent", 2, true)
		q.waitJobRuns(t, job)
		q.waitPods(t, m.Name, 2, 2)
		q.finishJob(t, job)
	})
	q.history.want(t, m.Name, podCounts{Created: 6, Scheduled: 6, Deleted: 2})
	if len(m.Status.FailedStarts) > 0 || len(m.Status.AvoidedNodes) > 0 {
		t.Errorf("the status has the failed starts %+v and avoids the nodes %+v", m.Status.FailedStarts, m.Status.AvoidedNodes)
	}
	events := kubectl(t, "get", "events", "--namespace="+q.namespace, "--field-selector=involvedObject.kind=ModelServing")
	t.Log(events)
	for _, word := range []string{"crash", "restarted", "failed"} {
		if lacksPhrase(events, []string{word}) == nil {
			t.Errorf("an Event of the model contains %q", word)
		}
	}
}

func TestKueueRespectsTheModelsPriorityClass(t *testing.T) {
	eachQueuedKind(t, func(t *testing.T, q *team, s *service) {
		job := q.submitJob(t, "training", 2, false)
		q.waitJobRuns(t, job)
		s.GetLabels()[priorityClassLabel] = q.namespace
		create(t, s.Object)
		q.waitPods(t, "llm", 2, 0)
		q.waitUsage(t, 2, 1)
		q.history.want(t, "llm", podCounts{Created: 2, Scheduled: 2})
	})
}

func TestKueueKeepsTheQuotaDuringARecovery(t *testing.T) {
	t.Parallel()
	crash := func(t *testing.T, pod *corev1.Pod) { annotate(t, pod, cluster.RestartsAnnotation, "1") }
	fail := func(t *testing.T, pod *corev1.Pod) {
		annotate(t, pod, cluster.BehaviorAnnotation, cluster.BehaviorFail)
	}
	deletePod := func(t *testing.T, pod *corev1.Pod) { remove(t, pod) }
	tests := map[string]struct {
		policy            workloadv1alpha1.RecoveryPolicy
		replicas, workers int32
		event             func(*testing.T, *corev1.Pod)
		wantReplaced      int
	}{
		"one of two role replicas crashes": {workloadv1alpha1.RecoverRole, 2, 1, crash, 2},
		"the only role replica crashes":    {workloadv1alpha1.RecoverRole, 1, 1, crash, 2},
		"the only Pod fails":               {workloadv1alpha1.RecoverRole, 1, 0, fail, 1},
		"the only Pod is deleted":          {workloadv1alpha1.RecoverRole, 1, 0, deletePod, 1},
		"the whole group is recreated":     {workloadv1alpha1.RecoverServingGroup, 2, 1, crash, 4},
		"only the deleted Pod is replaced": {workloadv1alpha1.RecoverNone, 1, 1, deletePod, 1},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			pods := int(tc.replicas * (1 + tc.workers))
			q := newParallelTeam(t, pods)
			m := q.newModel("llm", 1)
			m.Spec.RecoveryPolicy, m.role().Replicas, m.role().WorkerReplicas = tc.policy, &tc.replicas, tc.workers
			if tc.workers == 0 {
				m.role().WorkerTemplate = nil
			}
			m.start(t)
			// The Job would fit into the quota of any one Pod.
			job := q.submitJob(t, "waiting", 1, false)
			q.waitUsage(t, int64(pods), 1)

			tc.event(t, &m.pods(t)[pods-1])
			want := podCounts{Created: pods + tc.wantReplaced, Scheduled: pods + tc.wantReplaced, Deleted: tc.wantReplaced}
			q.history.want(t, m.Name, want)
			m.waitSettled(t)
			q.wantRest(t)
			q.waitUsage(t, int64(pods), 1)
			q.history.want(t, m.Name, want)
			q.history.want(t, job.Name, podCounts{})
		})
	}
}

func TestKueueReleasesTheQuotaAtZeroAndDelaysAColdStart(t *testing.T) {
	t.Parallel()
	builders := map[string]func(*testing.T, *team) *service{
		workloadv1alpha1.ModelServingKind: func(_ *testing.T, q *team) *service {
			m := q.newServedModel(1)
			s := m.service()
			s.route = func(*ref) {} // The model already has its gatewayRef.
			return s
		},
		aiinfrav1alpha1.VLLMServiceKind: func(t *testing.T, q *team) *service {
			s, _ := q.newVLLMService(t, "llm")
			return s
		},
	}
	for kind, build := range builders {
		t.Run(kind, func(t *testing.T) {
			q := newParallelTeam(t, 2)
			g := makeGateway(q.namespace, listener(nil))
			create(t, g)
			s := newSleeper(t, g, build(t, q))
			waitForDataPlanes(t, g)
			waitReleased := func() {
				s.waitAsleep(t)
				gangwaytesting.Eventually(t, "the model has no Workload", func(ctx context.Context) error {
					return q.leftovers(ctx, func(o metav1.Object) bool {
						_, isPod := o.(*corev1.Pod)
						owner := metav1.GetControllerOf(o)
						return !isPod && (owner == nil || owner.Kind != "Job")
					})
				})
				q.waitUsage(t, 0, 0)
			}
			waitReleased()
			job := q.submitJob(t, "training", 2, false)
			q.waitJobRuns(t, job)

			served := make(chan error, 1)
			go func() {
				r, err := modelserver.Request(t.Context(), s.client, http.MethodPost, hostURL(hostOf(q.namespace, "llm"))+chatPath, chatBody("llm", "hello"))
				served <- errors.Join(err, gangwaytesting.Equal(http.StatusOK, r.Code))
			}()
			q.waitExplained(t, s.service, localQueue, lacksQuota)
			if len(served) > 0 {
				t.Fatalf("the request ended before the model had quota: %v", <-served)
			}
			q.finishJob(t, job)
			if err := <-served; err != nil {
				t.Fatalf("the request has failed: %v", err)
			}
			waitReleased()
			q.history.wantNoEscape(t, "llm")
		})
	}
}

func TestKueueLeavesNothingBehind(t *testing.T) {
	t.Parallel()
	running := func(t *testing.T, q *team) *model {
		m := q.newModel("llm", 1)
		m.setRolloutBudget(1, 0)
		m.start(t)
		return m
	}
	// The Pods take a while to stop, so that the deletion begins in the middle of the event.
	stopSlowly := func(t *testing.T, q *team) (pods []corev1.Pod) {
		pods = q.podsOf(t, "llm")
		for i := range pods {
			annotate(t, &pods[i], cluster.StopDelayAnnotation, "8s")
		}
		return pods
	}
	waitTerminating := func(t *testing.T, q *team) {
		gangwaytesting.Eventually(t, "a Pod terminates", func(context.Context) error { return gangwaytesting.Equal(true, q.history.of("llm").Deleted > 0) })
	}
	states := map[string]func(*testing.T, *team) client.Object{
		"running": func(t *testing.T, q *team) client.Object { return running(t, q).ModelServing },
		"waiting for quota": func(t *testing.T, q *team) client.Object {
			m := q.newModel("llm", 2)
			create(t, m.ModelServing)
			q.waitUsage(t, 2, 1)
			return m.ModelServing
		},
		"being preempted": func(t *testing.T, q *team) client.Object {
			m := running(t, q)
			stopSlowly(t, q)
			q.submitJob(t, "urgent", 2, true)
			waitTerminating(t, q)
			return m.ModelServing
		},
		"preempted": func(t *testing.T, q *team) client.Object {
			m := running(t, q)
			q.waitJobRuns(t, q.submitJob(t, "urgent", 2, true))
			q.waitPods(t, m.Name, 0, 2)
			return m.ModelServing
		},
		"recovering": func(t *testing.T, q *team) client.Object {
			m := running(t, q)
			annotate(t, &stopSlowly(t, q)[0], cluster.BehaviorAnnotation, cluster.BehaviorFail)
			waitTerminating(t, q)
			return m.ModelServing
		},
		"waiting for surge quota": func(t *testing.T, q *team) client.Object {
			m := running(t, q)
			m.edit(t, func() { m.server().Image += "-2" })
			q.waitUsage(t, 2, 1)
			return m.ModelServing
		},
		"a VLLMService with a waiting replica": func(t *testing.T, q *team) client.Object {
			_, v := q.newVLLMService(t, "llm")
			v.Spec.Replicas = new(int32(3))
			create(t, v)
			q.waitPods(t, v.Name, 2, 1)
			return v
		},
	}
	for state, reach := range states {
		t.Run(state+"/the model", func(t *testing.T) {
			q := newParallelTeam(t, 2)
			remove(t, reach(t, q))
			q.waitOnlyJobsLeft(t)
		})
		t.Run(state+"/the namespace", func(t *testing.T) {
			q := newParallelTeam(t, 2)
			reach(t, q)
			remove(t, &corev1.Namespace{Name: q.namespace})
			q.waitEmpty(t)
			q.waitUsage(t, 0, 0)
		})
	}
	t.Run("foreground deletion", func(t *testing.T) {
		q := newParallelTeam(t, 2)
		m := running(t, q)
		kubectl(t, "delete", "ms/"+m.Name, "--namespace="+q.namespace, "--cascade=foreground", "--timeout="+timeout.String())
		q.waitEmpty(t)
		q.waitUsage(t, 0, 0)
	})
	t.Run("a model that is created again at once", func(t *testing.T) {
		q := newParallelTeam(t, 2)
		remove(t, running(t, q).ModelServing)
		running(t, q)
		q.waitUsage(t, 2, 0)
		q.history.wantNoEscape(t, "llm")
	})
}
