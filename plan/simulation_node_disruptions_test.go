package plan_test

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
)

// nodeDisruptionStep carries out f if it is one of the node disruption steps below, and reports whether it was. The
// step "connect NODE" restores a tainted node.
//
//	notice NODE     the node gets Karpenter's disruption taint
//	shut-down NODE  the kubelet reports that the node is shutting down
//	cordon NODE     the node becomes unschedulable
//	place POD NODE  the Pod runs on the named node, which is copied from its current node if it does not exist
//	evicted POD     the API server has evicted the Pod, which uses its whole grace period
//	tolerate POD    the Pod tolerates an unreachable node for 5 minutes, which is the admission default
func (sim *simulation) nodeDisruptionStep(f []string) bool {
	changeNode := func(change func(*corev1.Node)) {
		sim.nodes[f[1]] = sim.nodes[f[1]].DeepCopy()
		change(sim.nodes[f[1]])
		sim.manager.trigger()
	}
	switch f[0] {
	case "notice":
		changeNode(func(n *corev1.Node) {
			n.Spec.Taints = append(n.Spec.Taints, corev1.Taint{Key: "karpenter.sh/disrupted", Effect: corev1.TaintEffectNoSchedule})
		})
	case "shut-down":
		changeNode(func(n *corev1.Node) {
			n.Spec.Taints = []corev1.Taint{{Key: corev1.TaintNodeNotReady, Effect: corev1.TaintEffectNoSchedule}}
			n.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionFalse, Message: "node is shutting down"}}
		})
	case "cordon":
		changeNode(func(n *corev1.Node) { n.Spec.Unschedulable = true })
	case "place":
		if sim.nodes[f[2]] == nil {
			sim.nodes[f[2]] = sim.nodes[sim.pod(f[1]).Spec.NodeName].DeepCopy()
			sim.nodes[f[2]].Name = f[2]
		}
		updateObject(sim, sim.pod(f[1]), func(p *corev1.Pod) { p.Spec.NodeName = f[2] })
	case "evicted":
		updateObject(sim, sim.pod(f[1]), func(p *corev1.Pod) {
			p.Status.Conditions = append(p.Status.Conditions, corev1.PodCondition{Type: corev1.DisruptionTarget, Status: corev1.ConditionTrue, Reason: "EvictionByEvictionAPI"})
		})
		sim.changePod("hang", sim.pod(f[1]))
		sim.changePod("delete", sim.pod(f[1]))
	case "tolerate":
		updateObject(sim, sim.pod(f[1]), func(p *corev1.Pod) {
			p.Spec.Tolerations = []corev1.Toleration{{Key: corev1.TaintNodeUnreachable, Effect: corev1.TaintEffectNoExecute, TolerationSeconds: new(int64(300))}}
		})
	default:
		return false
	}
	return true
}

// In these scripts, the entry Pods of group N start on node N, and their workers start on the next node.
func TestNodesThatGoAway(t *testing.T) {
	const (
		surge   = "cluster type=group maxUnavailable=0 maxSurge=1 "
		two     = surge + "replicas=2 recovery=None roles=a:1:0; run; "
		workers = surge + "replicas=1 roles=a:1:1; run; "
		large   = surge + "replicas=1 roles=a:3:0; run; "
		byRole  = "cluster type=role replicas=1 roles=a:2:0; set roleMaxSurge a 1; run; "
	)
	for name, script := range map[string]string{
		"an eviction":                   two + "evicted m-0-a-0-0; round; expect pods 1 m-2; expect events 1 evicted; run-now; expect ready 2; run; expect pods 0 m-0",
		"an eviction without a surge":   "cluster type=group replicas=2 roles=a:1:0; run; evicted m-0-a-0-0; run-now; expect pods 0 m-2",
		"an eviction without room":      two + "gpus 2; evicted m-0-a-0-0; run-now; unhang m-0-a-0-0; run; expect ready 2; expect pods 2",
		"an eviction without quota":     two + "quota 2; evicted m-0-a-0-0; rounds 3; unhang m-0-a-0-0; rounds 8; expect ready 2",
		"an eviction in a pause":        two + "set paused true; set image a 2; run; evicted m-0-a-0-0; run-now; expect ready 2 llm:1",
		"an eviction of a canary":       two + "set partition 1; set image a 2; run; set paused true; evicted m-1-a-0-0; run-now; expect ready 1 llm:2",
		"an eviction of a worker":       workers + "evicted m-0-a-0-1; round; expect pods 2 m-1; run; expect ready 2 m-1; expect pods 2",
		"an eviction from a role":       byRole + "evicted m-0-a-0-0; round; expect pods 1 m-0-a-2; run-now; expect ready 2; run; expect pods 2",
		"two evictions share a surge":   two + "evicted m-0-a-0-0; evicted m-1-a-0-0; round; round; round; expect pods 1; run-now; expect ready 2",
		"a weaker stand-in waits":       large + "evicted m-0-a-0-0; round; sicken m-1-a-0-0; sicken m-1-a-1-0; run-now; expect ready 2 m-0",
		"a group without room stays":    large + "gpus 3; evicted m-0-a-0-0; run-now; unhang m-0-a-0-0; run; expect ready 3 m-0; expect pods 3",
		"a plain deletion":              two + "hang m-0-a-0-0; delete m-0-a-0-0; run-now; expect pods 0 m-2",
		"a deletion after a notice":     two + "notice node-0; run; hang m-0-a-0-0; delete m-0-a-0-0; run-now; expect ready 2; run; expect pods 0 m-0",
		"a deletion with the notice":    two + "notice node-0; hang m-0-a-0-0; delete m-0-a-0-0; round; expect pods 1 m-2; expect events 1 evicted; run-now; expect ready 2",
		"a plain cordon":                two + "cordon node-0; run; expect pods 2",
		"a notice deletes nothing":      two + "notice node-0; round; expect pods 3; run; tick 1h; run; expect ready 3; expect events 1 karpenter",
		"a notice and its eviction":     two + "notice node-0; run; evicted m-0-a-0-0; run; expect ready 2; expect pods 0 m-0",
		"a notice and the node's end":   two + "notice node-0; run; disconnect node-0; run; expect ready 2; expect pods 0 m-0",
		"a notice is withdrawn":         two + "notice node-0; run; connect node-0; run; expect pods 2; expect ready 1 m-0",
		"two notices share a surge":     two + "notice node-0; notice node-1; round; expect pods 3; run; expect pods 3; expect events 2 karpenter",
		"a notice for the stand-in":     two + "notice node-0; rounds 1; sicken m-2-a-0-0; notice node-2; run-now; expect ready 3",
		"a notice for a worker":         workers + "notice node-1; run; expect ready 4",
		"a notice for a role":           byRole + "notice node-0; run; expect ready 3",
		"a notice and a scale-down":     two + "notice node-0; round; set replicas 1; run; expect pods 1; expect ready 1 m-1",
		"a notice and a scale-up":       two + "notice node-0; run; set replicas 3; run; expect ready 4",
		"a notice and a rollout":        two + "notice node-0; run; set image a 2; run; expect ready 2 llm:2; expect pods 2",
		"a notice and a role rollout":   byRole + "set roleMaxUnavailable a 0; notice node-0; run; set image a 2; run; expect ready 2 llm:2; expect pods 2",
		"a failure beside a stand-in":   byRole + "notice node-0; run; set image a 2; delete m-0-a-1-0; run; expect ready 2 llm:2",
		"a rollout moves it first":      two + "set image a 2; round; notice node-0; hang m-0-a-0-0; run-now; expect pods 0 m-0; expect ready 1 m-1",
		"a notice and a turn":           two + "set route 30; turn awake; run; notice node-0; turn withhold; run; expect ready 3; set replicas 0; run; expect pods 0",
		"an eviction of a prefill":      "cluster type=role replicas=1 roles=a:2:0,b:1:0 prefill=b route=30; set roleMaxSurge b 1; run; evicted m-0-b-0-0; run-now; expect ready 3",
		"a shutdown":                    two + "shut-down node-0; round; expect pods 3; fail m-0-a-0-0; run; expect ready 2; expect pods 0 m-0",
		"a lost node":                   two + "disconnect node-0; tick 55s; run-now; expect pods 2; tick 5s; run-now; expect ready 2; expect pods 0 m-0; expect condition 1 Ready AllGroupsAvailable",
		"a lost worker":                 workers + "disconnect node-1; run; expect ready 2 m-1; expect pods 2",
		"two lost nodes":                two + "disconnect node-0; disconnect node-1; tick 1m; round; expect pods 3; run-now; expect ready 2",
		"a lost node returns":           two + "disconnect node-0; tick 1m; round; sicken m-2-a-0-0; connect node-0; run-now; expect pods 2; expect ready 1 m-0",
		"a lost node has rebooted":      two + "disconnect node-0; tick 3m; round; sicken m-0-a-0-0; connect node-0; run-now; expect ready 2",
		"the stand-in's node is lost":   two + "notice node-0; rounds 1; disconnect node-2; tick 1m; run-now; expect ready 3",
		"a lost unit gets the surge":    two + "disconnect node-1; tick 1m; notice node-0; round; expect events 1 unreachable",
		"the network may be at fault":   two + "disconnect node-0; disconnect node-1; disconnect node-2; tick 3m; run-now; expect pods 2; connect node-2; run-now; expect ready 2",
		"a notice in a network's fault": two + "disconnect node-0; disconnect node-1; disconnect node-2; notice node-0; round; expect pods 3",
	} {
		t.Run(name, func(t *testing.T) { playSteps(t, script+"; connect node-0; connect node-1; connect node-2; converge") })
	}

	t.Run("no earlier force deletion", func(t *testing.T) {
		const lost = two + "tolerate m-0-a-0-0; disconnect node-0; tick 1m; run-now; tick 4m10s; run-now"
		if playSteps(t, lost).pod("m-0-a-0-0") == nil {
			t.Error("the Pod was force deleted before its toleration and its grace period had passed")
		}
		if playSteps(t, lost+"; tick 30s; run-now").pod("m-0-a-0-0") != nil {
			t.Error("the Pod was not force deleted")
		}
	})
}

func playSteps(t *testing.T, script string) *simulation {
	t.Helper()
	steps := strings.Split(script, "; ")
	c := newScriptedCluster(steps[0])
	if err := runGuarded(c.simulation, func() { c.do(steps[1:]...) }); err != nil {
		t.Fatalf("%v\nthe run:\n%s", err, replayLog(c.script))
	}
	return c.simulation
}

// TestDepartures disrupts and restores nodes at random while the manager restarts, including during a canary, a pause
// or a rollout.
func TestDepartures(t *testing.T) { runGenerator(t) }

func runNodeDisruptions(g *generator) ([]string, error) {
	c := newReplacementCluster(g)
	c.level = ""
	err := runGuarded(c.simulation, c.playNodeDisruptions)
	return c.script, err
}

func (c *replacementCluster) playNodeDisruptions() {
	c.prepare()
	for range 50 {
		switch n, all := c.g.IntN(20), c.ownedPods(); {
		case n < 3:
			c.do(fmt.Sprint(c.g.Pick("notice", "shut-down", "disconnect", "connect"), " node-", c.g.IntN(2)))
		case n < 4 && len(all) > 0:
			c.do("evicted " + all[c.g.IntN(len(all))].Name)
		case n < 8:
			c.do(c.g.Pick("crash", "tick 5s", "tick 70s"))
		case n < 12:
			c.do(c.g.managerStep(c.simulation))
		default:
			c.do(c.g.Pick("round", "kubelets"))
		}
		c.checkCapacity()
	}
	c.do("run", "connect node-0", "connect node-1", "converge")
}

func TestOnlyAStandInThatToleratesTheNoticeAvoidsTheNode(t *testing.T) {
	for _, tolerations := range [][]corev1.Toleration{nil, {{Operator: corev1.TolerationOpExists}}} {
		ms, gangs := makeModelServing("cluster type=group replicas=1 maxSurge=1 roles=a:1:0")
		ms.Spec.Template.Roles[0].EntryTemplate.Spec.Tolerations = tolerations
		sim := newSimulation(ms, gangs)
		for _, step := range []string{"run", "notice node-0", "round"} {
			sim.step(step)
		}
		affinity := sim.pod("m-1-a-0-0").Spec.Affinity.String()
		if avoids := strings.Contains(affinity, "NotIn,Values:[node-0]"); avoids != (tolerations != nil) {
			t.Errorf("with the tolerations %v, the stand-in has the affinity %s", tolerations, affinity)
		}
	}
}
