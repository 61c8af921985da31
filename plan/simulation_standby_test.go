package plan_test

import (
	"fmt"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/pod/nodestate"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/names"
)

// isOnStandby reports whether a Pod is Ready but on standby, so that the Gateway treats it as a draining server. value
// is the value of the serving label for the Pod's role.
func isOnStandby(p *corev1.Pod, value string) bool {
	return isReady(p) && p.Annotations[podreport.AnnotationStandby] == value
}

func (sim *simulation) isOnTerminatingNode(p *corev1.Pod) bool {
	node := sim.nodes[p.Spec.NodeName]
	return node != nil && (nodestate.Notice(node) != nil || nodestate.IsShuttingDown(node))
}

// replacementPods returns the Pods of the replacement s, and the Pods of the group or role replica that it replaces. It
// leaves out Pods that are being removed.
func (sim *simulation) replacementPods(s workloadv1alpha1.StandInStatus) (replacement, original []*corev1.Pod) {
	status := &sim.modelServing().Status
	for _, p := range sim.ownedPods() {
		_, role, ordinal, _, _ := names.ParsePod(modelServingName, p.Name)
		group, roleID := originalLabel(p, names.LabelGroup), originalLabel(p, names.LabelRoleID)
		switch {
		case isRemoving(status, p):
		case group == s.Group && (s.RoleID == "" || roleID == s.RoleID):
			replacement = append(replacement, p)
		case s.RoleID == "" && sim.positionOf(groupOf(p), "", groupOf(p)) == int(s.Position),
			group == s.Group && role == names.RoleOf(s.RoleID) && sim.positionOf(groupOf(p), roleID, ordinal) == int(s.Position):
			original = append(original, p)
		}
	}
	return replacement, original
}

// checkStandbyAtRest checks that a replica on a terminating node does not receive new requests once its replacement
// serves, and that the Pods on standby do not outnumber the replacement Pods that serve instead.
func (sim *simulation) checkStandbyAtRest() {
	isStandby := func(p *corev1.Pod) bool {
		return isOnStandby(p, names.EntryValue) || isOnStandby(p, prefilldecode.Serving)
	}
	hasLabel := func(p *corev1.Pod) bool { return isReady(p) && p.Labels[names.LabelServing] != "" }
	ms := sim.modelServing()
	serves := func(p *corev1.Pod) bool {
		return !sim.isOnTerminatingNode(p) && (hasLabel(p) || ms.Spec.GatewayRef == nil && isFront(ms, p) && isReady(p))
	}
	unexplained := podsWhere(sim.ownedPods(), isStandby)
	for _, s := range ms.Status.StandIns {
		replacement, original := sim.replacementPods(s)
		if s.Node == "" || !slices.ContainsFunc(original, sim.isOnTerminatingNode) {
			continue
		}
		sim.checkBlocksNothing(s, replacement, original)
		if len(podsWhere(original, isStandby)) <= len(podsWhere(replacement, serves)) {
			unexplained = slices.DeleteFunc(unexplained, func(p *corev1.Pod) bool { return slices.Contains(original, p) && !hasLabel(p) })
		}
		isUnfit := func(p *corev1.Pod) bool { return !isReady(p) || sim.isOnTerminatingNode(p) || sim.isFrozen(p) }
		isReplaced := len(replacement) >= len(original) && !slices.ContainsFunc(replacement, isUnfit) && slices.ContainsFunc(replacement, serves)
		if i := slices.IndexFunc(original, hasLabel); isReplaced && i >= 0 {
			sim.violate("request for a terminating node: Pod %s gets it, although Pod %s replaces it", original[i].Name, replacement[0].Name)
		}
	}
	for _, p := range unexplained {
		sim.violate("needless standby: no replacement serves in place of Pod %s", p.Name)
	}
}

func podsWhere(pods []*corev1.Pod, holds func(*corev1.Pod) bool) []*corev1.Pod {
	return slices.DeleteFunc(slices.Clone(pods), func(p *corev1.Pod) bool { return !holds(p) })
}

// In these scripts, the entry Pods of group N start on node N, and their workers start on the next node.
func TestStandbyOnTerminatingNodes(t *testing.T) {
	const (
		surge   = "cluster type=group maxUnavailable=0 maxSurge=1 "
		two     = surge + "replicas=2 recovery=None roles=a:1:0 route=30; run; "
		waiting = two + "notice node-0; run; "
		byRole  = "cluster type=role replicas=1 route=30 "
		pairs   = "roles=a:1:0,b:1:0 route=30 prefill=b; run; "
	)
	for name, script := range map[string]string{
		"a notice":                     waiting + "expect requests 0 m-0; expect requests 2; expect standby 1 m-0; tick 1h; run; expect ready 3",
		"a shutdown":                   two + "shut-down node-0; run-now; expect requests 0 m-0; expect requests 2",
		"the replacement loads":        two + "notice node-0; round; sicken m-2-a-0-0; run-now; expect requests 1 m-0",
		"the notice is withdrawn":      waiting + "connect node-0; run; expect requests 1 m-0; expect standby 0; expect pods 2",
		"the replacement fails":        waiting + "sicken m-2-a-0-0; run-now; expect requests 1 m-0; expect standby 0",
		"the replacement is deleted":   waiting + "delete m-2-a-0-0; round; expect requests 1 m-0; run; expect requests 0 m-0",
		"a notice for the replacement": waiting + "notice node-2; run; expect pods 0 m-2; expect requests 2; expect standby 1 m-0",
		"two notices share a surge":    two + "notice node-0; notice node-1; run; expect requests 2; expect standby 1",
		"no surge":                     "cluster type=group replicas=2 roles=a:1:0 route=30; run; notice node-0; run; expect requests 2; expect standby 0",
		"no GPUs":                      two + "gpus 2; notice node-0; run-now; expect requests 1 m-0; expect standby 0; gpus 9",
		"a cordon":                     two + "cordon node-0; run; expect requests 2; expect standby 0",
		"the manager restarts":         waiting + "crash; run; expect requests 0 m-0; expect standby 1 m-0",
		"minReadySeconds":              surge + "replicas=1 roles=a:1:0 minReady=60 route=30; run; notice node-0; run-now; expect requests 0 m-0",
		"a probe fails":                waiting + "sicken m-0-a-0-0; run-now; expect standby 0; expect requests 2",
		"an eviction follows":          waiting + "evicted m-0-a-0-0; run; expect requests 2; expect pods 0 m-0",
		"a rollout":                    waiting + "gateway; report; set image a 2; run; expect requests 2 llm:2; expect pods 2",
		"a scale-down":                 waiting + "set replicas 1; run; expect requests 1; expect pods 1",
		"a worker":                     surge + "replicas=1 roles=a:1:1 route=30; run; place m-0-a-0-1 node-9; notice node-9; run; expect standby 1 m-0",
		"a role behind a router":       surge + "replicas=1 roles=a:1:0,b:1:0 route=30; run; place m-0-b-0-0 node-9; notice node-9; run; expect standby 1 m-0-a",
		"a whole group":                surge + "replicas=1 roles=a:3:0 route=30; run; place m-0-a-1-0 node-9; notice node-9; run; expect standby 3 m-0",
		"a smaller replacement": surge + "replicas=1 roles=a:3:0 route=30; run; place m-0-a-1-0 node-9; notice node-9; round; sicken m-1-a-0-0; " +
			"sicken m-1-a-1-0; run-now; expect standby 1; expect standby 1 m-0-a-1; expect requests 3",
		"a replacement that is too small": surge + "replicas=1 roles=a:3:0 route=30; run; notice node-0; round; sicken m-1-a-0-0; run-now; expect standby 0",
		"a role replica":                  byRole + "roles=a:2:0; set roleMaxSurge a 1; run; place m-0-a-1-0 node-9; notice node-9; run; expect standby 1 m-0-a-1; expect requests 2",
		"a rollout of another role": byRole + "roles=a:1:0,b:2:0; set roleMaxSurge a 1; run; place m-0-a-0-0 node-9; notice node-9; run; " +
			"set image b 2; run; expect ready 2 llm:2; expect standby 1",
		"a pair":           surge + "replicas=1 " + pairs + "place m-0-b-0-0 node-9; notice node-9; run; expect standby 2 m-0; expect requests 1 m-1",
		"a prefill server": "cluster type=role replicas=1 " + pairs + "set roleMaxSurge b 1; place m-0-b-0-0 node-9; notice node-9; run; expect standby 1; expect requests 1 m-0-a-0",
		"a decode server":  "cluster type=role replicas=1 " + pairs + "set roleMaxSurge a 1; place m-0-a-0-0 node-9; notice node-9; run; expect standby 1; expect requests 1 m-0-a-1",
		"a prefill server beside a broken decode server": "cluster type=role replicas=1 roles=a:1:1,b:1:0 route=30 prefill=b; set roleMaxSurge b 1; run; " +
			"place m-0-b-0-0 node-9; notice node-9; run; sicken m-0-a-0-1; run-now; expect standby 1 m-0-b-0",
		"no gatewayRef": surge + "replicas=1 roles=a:1:0; run; notice node-0; run; expect standby 1 m-0; connect node-0; run; expect standby 0",
	} {
		t.Run(name, func(t *testing.T) {
			playSteps(t, script+"; connect node-0; connect node-1; connect node-2; connect node-9; converge; expect standby 0")
		})
	}
}

// TestStandbyInPairs sends random termination notices to the nodes of a prefill/decode model behind Gangway's own
// Gateway.
func TestStandbyInPairs(t *testing.T) { runGenerator(t) }

func runStandbyInPairs(g *generator) ([]string, error) {
	g.faults = false
	c := &replacementCluster{g: g}
	header := fmt.Sprintf("cluster type=%s recovery=%s replicas=%d roles=a:%s,b:%s route=30 prefill=b",
		g.Pick("group", "role"), g.Pick("RoleRecreate", "None"), 1+g.IntN(2), g.Pick("1:0", "2:0", "1:1"), g.Pick("1:0", "2:0"))
	c.scriptedCluster = newScriptedCluster(header)
	err := runGuarded(c.simulation, c.playNotices)
	return c.script, err
}

func (c *replacementCluster) playNotices() {
	if byRole(&c.modelServing().Spec) {
		c.do("set roleMaxSurge a 1", "set roleMaxSurge b 1")
	} else {
		c.do("set maxUnavailable 0", "set maxSurge 1")
	}
	c.do("run", "gateway", "report")
	for i := range 25 {
		switch n, all := c.g.IntN(10), c.ownedPods(); {
		case n < 3:
			c.do(fmt.Sprint(c.g.Pick("notice", "notice", "connect"), " node-", c.g.IntN(2)))
		case n < 4 && len(all) > 0:
			c.do("delete " + all[c.g.IntN(len(all))].Name)
		case n < 5:
			c.do(fmt.Sprint("set image ", c.g.Pick("a", "b"), " ", i+2))
		default:
			c.do(c.g.Pick("run", "run-now", "rounds 1", "crash", "streams 2m", "report"))
		}
	}
	c.do("run", "connect node-0", "connect node-1", "converge", "expect standby 0")
}

// The labels of two groups are written in parallel, so moving the traffic without a gap takes two passes.
func TestStandbyLeavesNoGap(t *testing.T) {
	sim := playSteps(t, "cluster type=group maxUnavailable=0 maxSurge=1 replicas=1 roles=a:1:1 route=30; run; place m-0-a-0-0 node-9")
	for _, change := range []struct{ step, serves string }{{"notice node-9", "m-1-a-0-0"}, {"connect node-9", "m-0-a-0-0"}} {
		sim.step(change.step)
		before := podsWhere(sim.ownedPods(), sim.getsRequests)
		for range 10 {
			sim.step("rounds 1")
			if !slices.ContainsFunc(before, func(p *corev1.Pod) bool { return sim.pod(p.Name) != nil && sim.getsRequests(sim.pod(p.Name)) }) {
				t.Fatalf("after %q, one pass took all servers out of service", change.step)
			}
			before = podsWhere(sim.ownedPods(), sim.getsRequests)
		}
		if len(before) != 1 || before[0].Name != change.serves {
			t.Errorf("after %q, %d Pods get requests, want only %s", change.step, len(before), change.serves)
		}
	}
}
