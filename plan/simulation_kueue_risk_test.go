package plan_test

import (
	"fmt"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/gangway-serving/gangway/plan/names"
)

// TestKueueRisksAreReported changes a model while Jobs wait for its quota, or lets one of its Pods fail until Kueue's
// timeout expires. A replica that was serving may stay down afterward only if the status reported the risk in advance.
func TestKueueRisksAreReported(t *testing.T) { runGenerator(t) }

const (
	losesReplicas  = "a loss of serving replicas"
	keepsReplicas  = "no risk and no loss"
	riskIsReported = "QuotaAtRisk"
)

func runRisks(g *generator) ([]string, error) {
	c := quietCluster{newScriptedCluster(g.kueueHeader()), g}
	err := runGuarded(c.simulation, func() {
		c.do("kueue queue team", "kueue enable", "converge")
		if g.seed%3 == 0 {
			c.failOnePod()
		} else {
			c.changeBesideJobs()
		}
		c.do("converge")
	})
	return c.script, err
}

// servingReplicas counts the Ready entry Pods of role a, which no change removes. The workers of a role replica lose their quota
// together with its entry Pod.
func (c quietCluster) servingReplicas() (n int) {
	for _, pod := range c.ownedPods() {
		if isEntry(pod) && isReady(pod) && originalLabel(pod, names.LabelRole) == "a" {
			n++
		}
	}
	return n
}

// checkReported runs the steps. If fewer than before replicas are serving afterward, it checks that the status had
// already reported QuotaAtRisk.
func (c quietCluster) checkReported(before int, steps ...string) {
	isReported := meta.IsStatusConditionTrue(c.modelServing().Status.Conditions, riskIsReported)
	c.do(steps...)
	switch after := c.servingReplicas(); {
	case after < before && !isReported:
		c.violate("unreported loss: %d of %d replicas are left", after, before)
	case after < before:
		c.g.covered[losesReplicas]++
	case !isReported:
		c.g.covered[keepsReplicas]++
	}
}

func (c quietCluster) changeBesideJobs() {
	before, role := c.servingReplicas(), c.modelServing().Spec.Template.Roles[0]
	c.do("kueue job", "kueue schedule")
	if c.g.IntN(8) == 0 && before > 0 {
		c.do("kueue queue other", "round")
		c.checkReported(before, "fail "+c.ownedPods()[0].Name, "run")
		return
	}
	if c.g.IntN(3) == 0 {
		c.do(fmt.Sprint("set roleReplicas a ", *role.Replicas+1), "run")
	}
	for range 1 + c.g.IntN(2) {
		c.do(c.g.Pick("set image a 2", "set image a 3", fmt.Sprint("set workers a ", role.WorkerReplicas+1),
			fmt.Sprint("set roleReplicas a ", *role.Replicas+1), "set role c 1 0", "kueue queue other"))
	}
	c.do("round")
	c.checkReported(before, "run")
}

func (c quietCluster) failOnePod() {
	all := c.ownedPods()
	if len(all) == 0 {
		return
	}
	groups := c.modelServing().Status.ServingReplicas
	c.do("sicken "+all[c.g.IntN(len(all))].Name, "run-now")
	if c.modelServing().Status.ServingReplicas == groups {
		// If the sick Pod is a worker, its entry Pod is still Ready and servingReplicas counts the failing replica, so
		// subtract one.
		c.checkReported(c.servingReplicas()-1, "tick 31m", "run-now")
	}
}

func TestKueueQuotaAtRisk(t *testing.T) {
	const (
		timeout  = "condition 1 QuotaAtRisk PodsReadyTimeout"
		newQuota = "condition 1 QuotaAtRisk NewQuotaNeeded"
	)
	for name, tc := range map[string]struct{ spec, steps string }{
		"a replica that shares a Workload is not Ready": {
			"roles=a:3:0", "run; sicken m-0-a-0-0; run-now; expect " + timeout + "; heal; run-now; expect condition 0 QuotaAtRisk PodsReadyTimeout",
		},
		"a replica with its own Workload is not Ready": {
			"roles=a:3:0", "set minimum a 1; sync modelservings; run; sicken m-0-a-0-0; run-now; expect condition 0 QuotaAtRisk PodsReadyTimeout",
		},
		"a new image": {
			"type=group replicas=2 roles=a:1:0", "run; set image a 2; round; expect condition 0 QuotaAtRisk NewQuotaNeeded",
		},
		"another number of workers": {
			"type=group replicas=2 roles=a:1:0", "run; set workers a 1; round; expect " + newQuota + "; run; expect condition 0 QuotaAtRisk NewQuotaNeeded",
		},
		"a new image while a role's scale-up waits": {
			"type=group roles=a:1:0", "run; kueue job; set roleReplicas a 2; run; set image a 2; round; expect " + newQuota,
		},
		"new quota is still reported beside another risk": {
			"type=group maxUnavailable=0 maxSurge=1 roles=a:3:0",
			"kueue configure topology; run; kueue job; set roleReplicas a 2; run; set workers a 1; run; expect " + newQuota,
		},
		"another queue": {"roles=a:1:0", "run; kueue queue other; run; expect " + newQuota},
		"removed replicas under topology-aware scheduling": {
			"roles=a:3:0", "kueue configure topology; run; set roleReplicas a 1; run; expect condition 1 QuotaAtRisk UnusedNodes; " +
				"set roleReplicas a 3; run; expect condition 0 QuotaAtRisk UnusedNodes",
		},
	} {
		t.Run(name, func(t *testing.T) { playInQueue(t, tc.spec, tc.steps+"; converge") })
	}
}

// If the lower minRoleReplicas did not apply, the failing replica would get the other replicas evicted again after each
// backoff.
func TestALowerMinimumAppliesAfterATimeout(t *testing.T) {
	sim := playInQueue(t, "roles=a:3:0", "run; sicken m-0-a-2-0; run-now; set minimum a 1; tick 31m; run-now; expect ready 0")
	if w := sim.workload("m-0"); sum(podSetSizes(w)) != 1 || !isHeldBack(w) {
		t.Errorf("the main Workload has the PodSets %v and the status %+v, want one Pod in a backoff", w.Spec.PodSets, w.Status)
	}
}

// Kueue resets its timeout only when it sees that all Pods are Ready, so the rollout must not stop the next replica
// before then.
func TestRoleRollingUpdateLetsKueueSeeReadyPods(t *testing.T) {
	const firstStep = "run; set image a 2; round; kueue reconcile m-0; kubelets; kubelets; rounds 2; kueue reconcile m-0; kueue reconcile m-0; " +
		"kueue reconcile m-0; kueue down; rounds 6; expect ready 1 llm:2; expect ready 3; "
	for name, steps := range map[string]string{
		"until Kueue has noticed": "kueue up; kueue reconcile m-0; rounds 2; expect ready 2",
		"for a limited time":      "tick 31s; rounds 2; expect ready 2",
	} {
		t.Run(name, func(t *testing.T) { playInQueue(t, "type=role roles=a:3:0", firstStep+steps+"; converge") })
	}
}
