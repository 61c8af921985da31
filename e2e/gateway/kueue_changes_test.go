//go:build kueue

package gateway

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestKueueRollingUpdateUnderTraffic(t *testing.T) {
	t.Parallel()
	tests := map[string]struct {
		quota, maxSurge, maxUnavailable int
		// waitsForQuota says that the rollout needs more quota to continue.
		waitsForQuota bool
	}{
		"with quota for the surge":    {quota: 6, maxSurge: 1},
		"without quota for the surge": {quota: 4, maxSurge: 1, waitsForQuota: true},
		"without a surge":             {quota: 4, maxUnavailable: 1},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			q := newParallelTeam(t, tc.quota)
			m := q.newServedModel(2)
			m.setRolloutBudget(tc.maxSurge, tc.maxUnavailable)
			m.deploy(t)
			s := m.startStreams(t)
			m.edit(t, func() { m.server().Image += "-2" })
			if tc.waitsForQuota {
				q.waitExplained(t, m.service(), localQueue, lacksQuota)
				q.waitWhy(t, m.service(), "maxUnavailable")
				q.history.want(t, m.Name, podCounts{Created: 6, Scheduled: 4})
				s.waitOpenOn(t, m.servers(t)...)
				q.setQuota(t, 6)
			}
			m.waitSettled(t)
			s.waitOpenOn(t, m.servers(t)...)
			s.wantAllComplete(t)
			q.waitUsage(t, 4, 0)
			q.history.wantNoEscape(t, m.Name)
		})
	}
}

// This follows the advice of kubectl gangway why for a team that cannot get more quota.
func TestKueueRolloutContinuesWithoutItsSurge(t *testing.T) {
	q := newParallelTeam(t, 4)
	m := q.newModel("llm", 2)
	m.setRolloutBudget(1, 0)
	m.start(t)
	m.edit(t, func() { m.server().Image += "-2" })
	q.waitUsage(t, 4, 1)
	q.wantRest(t)
	m.edit(t, func() { m.setRolloutBudget(0, 1) })
	m.waitSettled(t)
	q.waitUsage(t, 4, 0)
}

// Kueue compares each replacement Pod with the shapes in the group's Workload, and here the shape of one role changes.
func TestKueueRoleRollingUpdateWithOtherResources(t *testing.T) {
	q := newParallelTeam(t, 8)
	m := q.newModel("llm", 1)
	m.role().Replicas = new(int32(2))
	m.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{Type: workloadv1alpha1.RoleRollingUpdate}
	m.start(t)
	m.edit(t, func() {
		m.server().Image += "-2"
		m.server().Resources.Limits[gpu] = resource.MustParse("2")
		m.server().Resources.Requests = nil
	})
	m.waitSettled(t)
	q.waitUsage(t, 6, 0)
	q.wantRest(t)
	q.history.wantNoEscape(t, m.Name)
}

func TestKueueVLLMServiceRollout(t *testing.T) {
	q := newParallelTeam(t, 1)
	s, v := q.newVLLMService(t, "llm")
	v.Spec.Strategy = &appsv1.DeploymentStrategy{Type: appsv1.RollingUpdateDeploymentStrategyType, RollingUpdate: &appsv1.RollingUpdateDeployment{
		MaxSurge: new(intstr.FromInt(1)), MaxUnavailable: new(intstr.FromInt(0)),
	}}
	create(t, v)
	q.waitAvailable(t, s, 1)
	edit(t, v, func(v *aiinfrav1alpha1.VLLMService) { v.Spec.Image += "-2" })
	q.waitPods(t, v.Name, 1, 1)
	q.waitExplained(t, s, localQueue, lacksQuota)
	q.setQuota(t, 2)
	q.history.want(t, v.Name, podCounts{Created: 2, Scheduled: 2, Deleted: 1})
	q.waitAvailable(t, s, 1)
	q.waitUsage(t, 1, 0)
}

func TestKueueScalesARoleUnderTraffic(t *testing.T) {
	q := newParallelTeam(t, 7)
	m := q.newServedModel(1)
	m.role().Replicas = new(int32(2))
	m.deploy(t)
	s := m.startStreams(t)
	scale := func(replicas int32) { m.edit(t, func() { m.role().Replicas = &replicas }) }

	// One added replica fits. The last GPU is not enough for the other one and its worker.
	scale(4)
	q.waitPods(t, m.Name, 6, 2)
	q.waitUsage(t, 6, 1)
	q.waitExplained(t, m.service(), localQueue, lacksQuota)
	s.waitOpenOn(t, m.servers(t)...)
	q.history.want(t, m.Name, podCounts{Created: 8, Scheduled: 6})

	// This also removes a replica that was admitted with the group.
	scale(1)
	m.waitSettled(t)
	q.waitUsage(t, 2, 0)
	q.history.want(t, m.Name, podCounts{Created: 8, Scheduled: 6, Deleted: 6})

	scale(3)
	m.waitSettled(t)
	q.waitUsage(t, 6, 0)
	s.waitOpenOn(t, m.servers(t)...)
	s.wantAllComplete(t)
	q.history.want(t, m.Name, podCounts{Created: 12, Scheduled: 10, Deleted: 6})
}

func TestKueueScalesGroups(t *testing.T) {
	q := newParallelTeam(t, 5)
	m := q.newModel("llm", 1)
	m.start(t)
	m.scale(t, 3)
	q.waitPods(t, m.Name, 4, 2)
	m.scale(t, 1)
	m.waitSettled(t)
	q.waitUsage(t, 2, 0)
	m.scale(t, 0)
	q.waitEmpty(t)
	q.waitUsage(t, 0, 0)
	q.history.want(t, m.Name, podCounts{Created: 6, Scheduled: 4, Deleted: 6})
}

func TestKueueAdmitsOptionalReplicasOneAtATime(t *testing.T) {
	q := newParallelTeam(t, 5)
	m := q.newModel("llm", 1)
	m.role().Replicas = new(int32(3))
	m.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{MinRoleReplicas: map[string]int32{"serve": 1}}
	create(t, m.ModelServing)
	q.waitPods(t, m.Name, 4, 2)
	q.waitUsage(t, 4, 1)
	q.wantRest(t)
	q.setQuota(t, 6)
	m.waitSettled(t)
	q.history.want(t, m.Name, podCounts{Created: 6, Scheduled: 6})
}

// An optional replica is useless without the required ones, and must not take their quota.
func TestKueueAdmitsRequiredReplicasFirst(t *testing.T) {
	q := newParallelTeam(t, 3)
	m := q.newModel("llm", 1)
	m.role().Replicas = new(int32(3))
	m.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{MinRoleReplicas: map[string]int32{"serve": 2}}
	create(t, m.ModelServing)
	q.waitExplained(t, m.service(), localQueue, lacksQuota)
	q.wantRest(t)
	if scheduled := q.history.of(m.Name).Scheduled; scheduled > 0 {
		t.Errorf("%d Pods were scheduled before the required ones had quota", scheduled)
	}
	q.setQuota(t, 4)
	q.waitPods(t, m.Name, 4, 2)
	m.waitGroups(t, 1, 0)
}

func TestKueuePrefillAndDecode(t *testing.T) {
	q := newParallelTeam(t, 3)
	m := q.newServedModel(1)
	prefill, decode := m.role().DeepCopy(), m.role().DeepCopy()
	prefill.Name, decode.Name = prefillRole, decodeRole
	m.Spec.Template.Roles = []workloadv1alpha1.Role{*prefill, *decode}
	m.Spec.GatewayRef.PrefillDecode = &workloadv1alpha1.PrefillDecode{Protocol: workloadv1alpha1.ProtocolVLLM}
	m.setRolloutBudget(1, 0)
	waitSettled := func(pods int) {
		gangwaytesting.Eventually(t, "the roles settle", func(ctx context.Context) error {
			for _, p := range m.pods(t) {
				if isEntry(p) && p.Spec.Containers[0].Image != m.server().Image {
					return fmt.Errorf("%s has the old image", p.Name)
				}
			}
			return errors.Join(m.service().condition(ctx, workloadv1alpha1.ConditionReady, metav1.ConditionTrue, ""), wantReady(m.pods(t), pods))
		})
		q.waitUsage(t, int64(pods), 0)
	}

	// The quota is enough for either role, but not for both.
	create(t, m.gateway, m.ModelServing)
	q.waitExplained(t, m.service(), localQueue, lacksQuota)
	q.history.want(t, m.Name, podCounts{Created: 4})
	q.setQuota(t, 12)
	waitSettled(4)
	m.fleet().waitOpen(t, http.MethodGet, "/health", "")

	s := startStreams(t, m.client(t), streamClients, m.engine.prompt, m.engine.streamTime)
	s.waitOpenOn(t, "llm-0-decode-0-0")
	m.edit(t, func() { m.role().Replicas = new(int32(2)) })
	waitSettled(6)
	q.history.want(t, m.Name, podCounts{Created: 6, Scheduled: 6})
	m.edit(t, func() {
		for i := range m.Spec.Template.Roles {
			m.Spec.Template.Roles[i].EntryTemplate.Spec.Containers[0].Image += "-2"
		}
	})
	waitSettled(6)
	s.wantAllComplete(t)
	q.history.wantNoEscape(t, m.Name)
}

func TestKueueRunningModelJoinsAQueue(t *testing.T) {
	eachQueuedKind(t, func(t *testing.T, q *team, s *service) {
		labels := s.GetLabels()
		s.SetLabels(nil)
		create(t, s.Object)
		q.waitPods(t, "llm", 2, 0)
		edit(t, s.Object, func(o client.Object) { o.SetLabels(labels) })
		q.waitExplained(t, s, "kubectl gangway restart")
		q.history.want(t, "llm", podCounts{Created: 2, Scheduled: 2, Escaped: 2})

		command(t, "bin/kubectl-gangway", "restart", objectName(s), "--namespace="+q.namespace)
		q.history.want(t, "llm", podCounts{Created: 4, Scheduled: 4, Deleted: 2, Escaped: 2})
		q.waitPods(t, "llm", 2, 0)
		q.waitUsage(t, 2, 0)
	})
}
