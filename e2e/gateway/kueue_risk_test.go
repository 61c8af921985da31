//go:build kueue

package gateway

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const (
	quotaAtRisk = "QuotaAtRisk"
	// mustQueue is part of the warning about a rollout that releases quota.
	mustQueue = "the new Pods must queue for Kueue quota"
)

// kubectl runs a command in the team's namespace, and returns its output, which includes admission warnings.
func (q *team) kubectl(t *testing.T, args ...string) string {
	t.Helper()
	out, err := q.run(t.Context(), "bin/assets/kubectl", args...)
	if err != nil {
		t.Fatalf("kubectl %s: %v: %s", strings.Join(args, " "), err, out)
	}
	return out
}

// plan returns the output of kubectl gangway plan for a manifest.
func (q *team) plan(t *testing.T, manifest string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "model.yaml")
	if err := os.WriteFile(file, []byte(manifest), 0o600); err != nil {
		t.Fatal(err)
	}
	out, _ := q.run(t.Context(), "bin/kubectl-gangway", "plan", "--filename="+file) // Its exit code says whether anything changes.
	return out
}

func wantNoPhrase(t *testing.T, text, phrase string) {
	t.Helper()
	if lacksPhrase(text, []string{phrase}) == nil {
		t.Errorf("%q is in:\n%s", phrase, text)
	}
}

// waitRisk waits for the condition QuotaAtRisk. An empty reason means that the condition is absent.
func waitRisk(t *testing.T, s *service, status metav1.ConditionStatus, reason string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the condition "+quotaAtRisk, func(ctx context.Context) error {
		if reason != "" {
			return s.condition(ctx, quotaAtRisk, status, reason)
		}
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(s), s.Object); err != nil {
			return err
		}
		_, conditions, _ := s.status()
		return gangwaytesting.Equal(nil, meta.FindStatusCondition(conditions, quotaAtRisk))
	})
}

// newRoleOfThree returns a model whose only role has three single-Pod replicas, which a rollout replaces one at a time.
func (q *team) newRoleOfThree() *model {
	m := q.newModel("llm", 1)
	m.role().Replicas, m.role().WorkerReplicas, m.role().WorkerTemplate = new(int32(3)), 0, nil
	m.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{Type: workloadv1alpha1.RoleRollingUpdate}
	return m
}

// startBrokenRollout returns the output of kubectl apply for the working version.
func (q *team) startBrokenRollout(t *testing.T, m *model) string {
	t.Helper()
	out, err := q.apply(t, m)
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	m.waitSettled(t)
	m.edit(t, func() { withBehavior(cluster.BehaviorNeverReady)(&m.role().EntryTemplate) })
	return out
}

// waitTimeout waits until waitForPodsReady has evicted a Workload, and Kueue has taken its quota.
func (q *team) waitTimeout(t *testing.T) {
	t.Helper()
	gangwaytesting.Eventually(t, "an eviction by waitForPodsReady", func(ctx context.Context) error {
		workloads, err := q.workloads(ctx)
		for i := range workloads {
			w := &workloads[i]
			if valueAt(w, `status.conditions.#(type=="Evicted").reason`).String() == "PodsReadyTimeout" && !valueAt(w, "status.admission").Exists() {
				return err
			}
		}
		return fmt.Errorf("none of the %d Workloads is evicted (%w)", len(workloads), err)
	})
}

func TestKueueTimeoutDuringARoleRollingUpdate(t *testing.T) {
	runKueue(t, usualKueue+"\nwaitForPodsReady: {timeout: 15s, requeuingStrategy: {backoffBaseSeconds: 3600}}")
	setKueueFlag(t, true)

	t.Run("is announced if it can stop Ready replicas", func(t *testing.T) {
		t.Parallel()
		q := newTeam(t, 3)
		m := q.newRoleOfThree()
		wantPhrases(t, q.startBrokenRollout(t, m), "Warning", "waitForPodsReady", "minRoleReplicas", "spec.replicas", "recoveryTimeout")
		waitRisk(t, m.service(), metav1.ConditionTrue, "PodsReadyTimeout")
		q.waitWhy(t, m.service(), "may lose its quota", "waitForPodsReady.recoveryTimeout")
		q.waitTimeout(t)
		waitRisk(t, m.service(), "", "")
		q.waitExplained(t, m.service(), "its backoff ends at")
	})
	for name, fix := range map[string]func(*model){
		"spares Ready replicas with minRoleReplicas": func(m *model) {
			m.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{MinRoleReplicas: map[string]int32{m.role().Name: 1}}
		},
		"spares Ready replicas with ServingGroups": func(m *model) {
			m.Spec.Replicas, m.role().Replicas, m.Spec.RolloutStrategy = new(int32(3)), new(int32(1)), nil
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			q := newTeam(t, 3)
			m := q.newRoleOfThree()
			fix(m)
			wantNoPhrase(t, q.startBrokenRollout(t, m), "waitForPodsReady")
			q.waitTimeout(t)
			q.waitPods(t, m.Name, 2, 1)
			waitRisk(t, m.service(), "", "")
		})
	}
	t.Run("does not end a rollout whose steps are each in time", func(t *testing.T) {
		t.Parallel()
		q := newTeam(t, 3)
		m := q.newRoleOfThree()
		m.start(t)
		m.edit(t, func() {
			m.server().Image += "-2"
			withBehavior(cluster.BehaviorSlowStart)(&m.role().EntryTemplate)
			m.role().EntryTemplate.Metadata.Annotations[cluster.DelayAnnotation] = "7s"
		})
		m.waitSettled(t)
		q.history.want(t, m.Name, podCounts{Created: 6, Scheduled: 6, Deleted: 3})
	})
}

// A second model never becomes Ready. Its eviction shows that enough time has passed for a recoveryTimeout of the same length to expire.
func TestKueueWithoutARecoveryTimeoutSparesReadyReplicas(t *testing.T) {
	runKueue(t, usualKueue+"\nwaitForPodsReady: {timeout: 10s, recoveryTimeout: 0s, requeuingStrategy: {backoffBaseSeconds: 3600}}")
	setKueueFlag(t, true)
	q := newTeam(t, 5)
	m, clock := q.newRoleOfThree(), q.newModel("clock", 1)
	q.startBrokenRollout(t, m)
	waitRisk(t, m.service(), metav1.ConditionTrue, "PodsReadyTimeout")
	withBehavior(cluster.BehaviorNeverReady)(&clock.role().EntryTemplate)
	create(t, clock.ModelServing)
	q.waitTimeout(t)
	q.waitPods(t, clock.Name, 0, 2)
	q.history.want(t, m.Name, podCounts{Created: 4, Scheduled: 4, Deleted: 1})
}

// newContestedTeam returns a team whose queue admits the oldest Workload first, so that a waiting Job gets all quota that is released.
func newContestedTeam(t *testing.T, gpus int) *team {
	t.Helper()
	q := newParallelTeam(t, gpus)
	kubectl(t, "patch", "clusterqueue", q.namespace, "--type=merge", `--patch={"spec": {"queueingStrategy": "StrictFIFO", "preemption": {"withinClusterQueue": "Never"}}}`)
	return q
}

func TestKueueRolloutsThatNeedNewQuota(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		start func(*testing.T, *team) *service
		// change, surge and stopFirst are operations of a JSON patch.
		change, surge, stopFirst string
	}{
		"a VLLMService gets a flag": {
			start: func(t *testing.T, q *team) *service {
				s, v := q.newVLLMService(t, "llm")
				v.Spec.Replicas = new(int32(2))
				create(t, v)
				return s
			},
			change:    `{"op": "add", "path": "/spec/extraArgs", "value": ["--seed=1"]}`,
			surge:     `{"op": "add", "path": "/spec/strategy", "value": {"rollingUpdate": {"maxSurge": 1, "maxUnavailable": 0}}}`,
			stopFirst: `{"op": "remove", "path": "/spec/strategy"}`,
		},
		"a ModelServing gets a request": {
			start: func(t *testing.T, q *team) *service {
				m := q.newModel("llm", 2)
				m.role().WorkerReplicas, m.role().WorkerTemplate = 0, nil
				m.start(t)
				return m.service()
			},
			change:    `{"op": "add", "path": "/spec/template/roles/0/entryTemplate/spec/containers/0/resources/limits/memory", "value": "1Gi"}`,
			surge:     `{"op": "add", "path": "/spec/rolloutStrategy", "value": {"rollingUpdateConfiguration": {"maxSurge": 1, "maxUnavailable": 0}}}`,
			stopFirst: `{"op": "remove", "path": "/spec/rolloutStrategy"}`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			q := newContestedTeam(t, 2)
			s := tc.start(t, q)
			patch := func(dryRun string, operations ...string) string {
				return q.kubectl(t, "patch", objectName(s), "--dry-run="+dryRun, "--type=json", "--patch=["+strings.Join(operations, ",")+"]")
			}
			q.waitPods(t, "llm", 2, 0)
			job := q.submitJob(t, "training", 1, false)
			q.waitUsage(t, 2, 1)
			wantPhrases(t, patch("server", tc.change), "Warning", mustQueue, "maxSurge: 1 and maxUnavailable: 0")
			wantPhrases(t, q.plan(t, q.kubectl(t, "patch", objectName(s), "--dry-run=client", "--output=yaml", "--type=json", "--patch=["+tc.change+"]")), mustQueue)

			wantNoPhrase(t, patch("none", tc.change, tc.surge), mustQueue)
			waitRisk(t, s, metav1.ConditionFalse, "NewQuotaNeeded")
			q.waitWhy(t, s, "lets a Job that waits in Kueue's queue take that replica's quota")
			q.waitPods(t, "llm", 2, 1)

			wantPhrases(t, patch("none", tc.stopFirst), "Warning", mustQueue)
			waitRisk(t, s, metav1.ConditionTrue, "NewQuotaNeeded")
			q.waitWhy(t, s, "may lose its quota")
			q.finishJob(t, job)
			waitRisk(t, s, "", "")
			q.waitPods(t, "llm", 2, 0)
		})
	}
}

func TestKueueVLLMServiceWithAPriorityRegainsItsQuotaAfterADrain(t *testing.T) {
	q := newParallelTeam(t, 1)
	s, v := q.newVLLMService(t, "llm")
	v.Labels[priorityClassLabel] = q.namespace
	create(t, v)
	q.waitAvailable(t, s, 1)
	q.submitJob(t, "training", 1, false)
	q.waitUsage(t, 1, 1)
	remove(t, &q.podsOf(t, v.Name)[0])
	q.history.want(t, v.Name, podCounts{Created: 2, Scheduled: 2, Deleted: 1})
	q.waitAvailable(t, s, 1)

	out, err := q.run(t.Context(), "bin/kubectl-gangway", "restart", objectName(s), "--dry-run=server")
	if err != nil || !slices.ContainsFunc(strings.Split(out, "\n"), func(line string) bool { return strings.HasPrefix(line, "Warning: "+mustQueue) }) {
		t.Errorf("restart does not warn (%v): %s", err, out)
	}
}
