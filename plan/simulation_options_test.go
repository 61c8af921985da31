package plan_test

import (
	"flag"
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

var allOptions = flag.Bool("options", false, "give all simulated clusters in-place updates, role surges, coordination or plugins, instead of a quarter")

// withOptions wraps the step source next, and mixes in steps that change the less common rollout settings. The first
// four steps are always of that kind.
func (g *generator) withOptions(next func(*simulation) string) func(*simulation) string {
	first := 4
	return func(sim *simulation) string {
		first--
		if first < 0 && g.IntN(40) > 0 {
			return next(sim)
		}
		return "set " + g.option(sim.modelServing())
	}
}

func (g *generator) option(ms *workloadv1alpha1.ModelServing) string {
	role := ms.Spec.Template.Roles[g.IntN(len(ms.Spec.Template.Roles))]
	switch n := g.IntN(10); {
	case n < 2:
		return g.Pick("plugin headless-service", "plugin demo-pod-tweaks", "plugin none", "grace -1", "updateDeadline 120", "method Recreate")
	case n < 4 || !byRole(&ms.Spec):
		return "method InPlace"
	case n < 6:
		return "coordination " + g.Pick("10%", "50%") + g.Pick("", " a b", " b a")
	case role.MaxSurge != nil:
		return "roleMaxUnavailable " + role.Name + " 0"
	default:
		return "roleMaxSurge " + role.Name + g.Pick(" 1", " 1", " 100%")
	}
}

// checkRoleSurge checks that creating a Pod does not take its role beyond replicas + maxSurge in the Pod's group. It
// applies only to RoleRollingUpdate.
func (sim *simulation) checkRoleSurge(pod *corev1.Pod) {
	p, ids := sim.manager.pass, map[string]bool{replicaKeyOf(pod): true}
	spec := &p.snapshot.ModelServing.Spec
	for _, role := range spec.Template.Roles {
		if !byRole(spec) || role.Name != originalLabel(pod, names.LabelRole) {
			continue
		}
		for _, other := range sim.ownedPods() {
			if groupOf(other) == groupOf(pod) && originalLabel(other, names.LabelRole) == role.Name && !isRemoving(&p.plan.Status, other) &&
				!exceptStuckPod.Applies(sim.stuckPods[other.UID] || sim.isOverdue(other)) {
				ids[replicaKeyOf(other)] = true
			}
		}
		if most := int(*role.Replicas) + scaled(role.MaxSurge, int(*role.Replicas), true, 0); len(ids) > most {
			sim.violate("surge exceeded: with Pod %s, its role has %d replicas instead of at most %d", pod.Name, len(ids), most)
		}
	}
}

// endCanary removes the pause and the partitions if the roles are coordinated or, with RoleRollingUpdate, if a
// prefill/decode group has two sets of weights. In those cases, the other roles correctly wait for the partitioned role
// forever, so the cluster would not converge.
func (sim *simulation) endCanary() {
	ms := sim.modelServing()
	isSplit := byRole(&ms.Spec) && hasSplitGroup(ms, sim.ownedPods())
	if s := ms.Spec.RolloutStrategy; isSplit || s != nil && s.RoleCoordination != nil {
		sim.unblockRollout()
	}
}

// TestCoordinatedRollouts rolls out two roles of random sizes, whose Pods start in a random order. It checks the rules of
// roleCoordination against the images of the Pods.
func TestCoordinatedRollouts(t *testing.T) { runGenerator(t) }

func runCoordinatedRollout(g *generator) ([]string, error) {
	g.faults = false
	size, skew, depends := map[string]int{"a": 1 + g.IntN(6), "b": 1 + g.IntN(4)}, 1+g.IntN(60), g.seed%3 > 0
	header := fmt.Sprintf("cluster type=role method=%s roles=a:%d:0,b:%d:0", g.Pick("InPlace", "Recreate"), size["a"], size["b"])
	policy := fmt.Sprintf("set coordination %d%%", skew)
	if depends {
		policy += " a b"
	}
	c := newScriptedCluster(header)
	err := runGuarded(c.simulation, func() {
		c.do("run", policy, "set roleMaxUnavailable a 100%", "set roleMaxUnavailable b 100%", "set image a 2", "set image b 2")
		for range 60 {
			c.do("round")
			c.checkCoordination(size, skew, depends)
			g.covered[meta.FindStatusCondition(c.modelServing().Status.Conditions, workloadv1alpha1.ConditionCoordinatedRoleRolloutBlocked).Reason]++
			for range 3 {
				c.do(g.podStep(c.simulation))
			}
		}
		c.do("converge")
	})
	return c.script, err
}

func (sim *simulation) checkCoordination(size map[string]int, skew int, depends bool) {
	old, ready := map[string]int{}, map[string]int{}
	for _, p := range sim.ownedPods() {
		switch role := originalLabel(p, names.LabelRole); {
		case !isReady(p):
		case p.Spec.Containers[0].Image == "llm:1":
			old[role]++
		default:
			ready[role]++
		}
	}
	if depends && old["a"] < size["a"] && ready["b"] == 0 {
		sim.violate("a starts before b has a new replica")
	}
	if depends && size["b"] > 1 && old["a"] > 0 && old["b"] == 0 {
		sim.violate("the old replicas of a have lost the last old one of b")
	}
	for role, other := range map[string]string{"a": "b", "b": "a"} {
		onlyRetains := exceptRetainedReplica.Applies(depends && other == "b" && ready["b"] == size["b"]-1)
		// Rounding up allows one replica more than the exact fraction.
		if started := size[role] - old[role]; !onlyRetains && (started-1)*100*size[other] >= (100*ready[other]+skew*size[other])*size[role] {
			sim.violate("%d replicas of %s have started, and only %d of %s are Ready", started, role, ready[other], other)
		}
	}
}
