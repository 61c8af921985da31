package plan_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/pod/nodestate"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// hasBeenReadyFor reports whether a Pod has been Ready for the given number of seconds. Unless seconds is 0, it
// requires one more second, because the time of a condition is rounded.
func hasBeenReadyFor(p *corev1.Pod, seconds int32, now time.Time) bool {
	return isReady(p) && (seconds == 0 || now.Sub((&state.Pod{Pod: p}).ReadySince()) >= time.Duration(seconds+1)*time.Second)
}

// checkBlocksNothing checks, at rest, that a group or role replica on a terminating node does not occupy capacity or
// surge that something else is waiting for, once its replacement is available.
func (sim *simulation) checkBlocksNothing(s workloadv1alpha1.StandInStatus, replacement, original []*corev1.Pod) {
	ms := sim.modelServing()
	isUnfit := func(p *corev1.Pod) bool {
		return !hasBeenReadyFor(p, ms.Spec.MinReadySeconds, sim.now) || sim.isOnTerminatingNode(p) || sim.isFrozen(p) || sim.isEvicted(ms, p)
	}
	if len(replacement) < len(original) || slices.ContainsFunc(replacement, isUnfit) {
		return
	}
	if sim.swapState == "release" && ms.Spec.GatewayRef != nil {
		sim.violate("standby blocks: another model waits for the capacity of Pod %s", original[0].Name)
	}
	role := names.RoleOf(s.RoleID)
	group, _ := names.GroupOrdinal(modelServingName, s.Group)
	for _, p := range sim.ownedPods() {
		isInPool := s.RoleID == "" || groupOf(p) == group && originalLabel(p, names.LabelRole) == role
		switch {
		case p.DeletionTimestamp != nil || isRemoving(&ms.Status, p) || slices.Contains(original, p):
		case p.Spec.NodeName == "" && len(p.Status.Conditions) > 0 && sim.now.Sub(p.CreationTimestamp.Time) > time.Minute && len(ms.Status.Removals) == 0:
			sim.violate("standby blocks: Pod %s waits for the capacity of Pod %s", p.Name, original[0].Name)
		case !isInPool || sim.isInReplacement(p):
		case isReady(p) && sim.isOnTerminatingNode(p):
			sim.violate("standby blocks: Pod %s has no replacement, and Pod %s uses the surge", p.Name, original[0].Name)
		case sim.awaitsRollout(p) && surgeOf(&ms.Status, group, role) == 0:
			sim.violate("standby blocks: the rollout has no surge for Pod %s, and Pod %s uses it", p.Name, original[0].Name)
		}
	}
}

// isInReplacement reports whether a Pod belongs to a replacement that is waiting for its original to leave a node, or
// to that original.
func (sim *simulation) isInReplacement(p *corev1.Pod) bool {
	return slices.ContainsFunc(sim.modelServing().Status.StandIns, func(s workloadv1alpha1.StandInStatus) bool {
		replacement, original := sim.replacementPods(s)
		return s.Node != "" && slices.Contains(slices.Concat(replacement, original), p)
	})
}

// awaitsRollout reports whether a Pod is outdated, and is not kept that way by a pause, a partition or a held rollout.
func (sim *simulation) awaitsRollout(p *corev1.Pod) bool {
	ms := sim.modelServing()
	isOutdated := originalLabel(p, names.LabelRoleTemplateHash) != sim.roleHashes(ms)[originalLabel(p, names.LabelRole)]
	return isOutdated && !sim.isProtected(groupOf(p)) && !sim.isHeld()
}

// checkStandbyReleases checks that a working group or role replica on a terminating node is deleted only if its
// replacement has at least as many available role replicas. isDismissed selects the Pods that the pass begins to delete
// in favor of a replacement. A rollout step in the same pass is checked against its own budget instead.
func (sim *simulation) checkStandbyReleases(p *pass, isDismissed func(*corev1.Pod) bool) {
	ms, all := p.snapshot.ModelServing, p.snapshot.Pods
	hasNotice := func(pod *corev1.Pod) bool {
		node := p.snapshot.Nodes[pod.Spec.NodeName]
		return node != nil && nodestate.Notice(node) != nil
	}
	for _, pod := range podsWhere(podsWhere(all, isDismissed), hasNotice) {
		inPosition := podsWhere(all, func(other *corev1.Pod) bool {
			if !byRole(&ms.Spec) {
				return sim.groupPosition(other) == sim.groupPosition(pod)
			}
			return groupOf(other) == groupOf(pod) && originalLabel(other, names.LabelRole) == originalLabel(pod, names.LabelRole) &&
				sim.replicaPosition(other) == sim.replicaPosition(pod)
		})
		leaving := podsWhere(inPosition, func(other *corev1.Pod) bool {
			return groupOf(other) == groupOf(pod) && (!byRole(&ms.Spec) || replicaKeyOf(other) == replicaKeyOf(pod))
		})
		isBroken := slices.ContainsFunc(leaving, func(other *corev1.Pod) bool { return !isReady(other) || other.DeletionTimestamp != nil })
		// The Pod may belong to a replacement. That replacement is no longer needed if none of the original's nodes has
		// a termination notice.
		isUnneeded := len(podsWhere(inPosition, hasNotice)) == len(podsWhere(leaving, hasNotice)) &&
			slices.ContainsFunc(ms.Status.StandIns, func(s workloadv1alpha1.StandInStatus) bool {
				return s.Node != "" && s.Group == originalLabel(pod, names.LabelGroup) && (s.RoleID == "" || s.RoleID == originalLabel(pod, names.LabelRoleID))
			})
		if isBroken || isUnneeded {
			continue
		}
		left := sim.capacityOf(ms, inPosition, func(other *corev1.Pod) bool {
			return isDismissed(other) || isStopping(&ms.Status, other) || !hasBeenReadyFor(other, ms.Spec.MinReadySeconds, p.startedAt)
		})
		if had := sim.capacityOf(ms, leaving, noPod); len(left.entries) < len(had.entries) {
			sim.violate("release reduces availability: Pod %s is deleted, which leaves %d of %d role replicas in its position", pod.Name, len(left.entries), len(had.entries))
		}
	}
}

func TestAStandbyReplicaIsReleasedOnlyWhenItBlocksSomething(t *testing.T) {
	const (
		groups = "cluster type=group maxUnavailable=0 route=30 "
		// In each of these models, the first replica is on standby.
		expire    = "; run; place m-0-a-0-0 expired; notice expired; run; "
		one       = groups + "maxSurge=1 replicas=2 roles=a:1:0" + expire
		workers   = groups + "maxSurge=1 replicas=2 roles=a:1:1" + expire
		spare     = groups + "maxSurge=2 replicas=2 roles=a:1:0" + expire
		byRole    = "cluster type=role replicas=1 route=30 roles=a:2:0,b:2:0; set roleMaxSurge a 1; set roleMaxUnavailable a 0; set roleMaxSurge b 1" + expire
		withKueue = groups + "maxSurge=1 replicas=2 roles=a:1:0 volcano=none scheduler=default-scheduler; kueue queue team; kueue enable; kueue quota 3" + expire
		// In this model, the second replica is on standby too.
		two = groups + "maxSurge=2 replicas=3 roles=a:1:0" + expire + "place m-1-a-0-0 old; notice old; run; expect standby 2; "
		// The replacement is Ready, but not available yet.
		fresh = groups + "maxSurge=1 replicas=2 roles=a:1:0 minReady=60; run; tick 2m; place m-0-a-0-0 expired; notice expired; run-now; "

		spot     = "place m-1-a-0-0 spot; notice spot; "
		kept     = "expect events 0 StandbyReleased; expect standby 1 m-0-a-0"
		released = "expect events 1 StandbyReleased; "
	)
	for name, script := range map[string]string{
		"nothing waits":          one + "tick 24h; crash; run; " + kept,
		"a spot notice":          one + spot + "hang m-0-a-0-0; round; expect pods 1 m-3; expect events 1 another replacement; run-now; expect requests 2; expect standby 1 m-1; unhang m-0-a-0-0",
		"a lost node":            one + "disconnect node-1; run; " + released + "expect ready 2; expect pods 2; connect node-1",
		"an eviction":            one + "evicted m-1-a-0-0; round; expect pods 1 m-3; run; " + released + "expect ready 2",
		"a drain":                one + "drain node-1 groups; run; " + released + "drain node-1 groups; run; expect pods 0 m-1; expect ready 2",
		"workers":                workers + spot + "run; " + released + "expect pods 6; expect standby 1 m-1",
		"a role replica":         byRole + "place m-0-a-1-0 spot; notice spot; run; " + released + "expect standby 1 m-0-a-1; expect requests 2",
		"a role behind a router": byRole + "place m-0-b-0-0 old; notice old; run; place m-0-b-1-0 spot; notice spot; run; " + released + "expect pods 0 m-0-b-0; expect standby 1 m-0-a-0",
		"another role's surge":   byRole + "place m-0-b-0-0 spot; notice spot; run; " + kept,
		"enough surge":           spare + spot + "run; " + kept,
		"one of two":             two + "place m-2-a-0-0 spot; notice spot; run; " + released + "expect standby 1 m-1; expect standby 1 m-2",
		"a scale-down instead":   one + spot + "cost m-1-a-0-0 -1; set replicas 1; run; expect events 0 StandbyReleased",
		"minReadySeconds":        fresh + spot + "run-now; " + kept + "; run; " + released + "expect standby 1 m-1",
		"a failed replacement":   one + "sicken m-2-a-0-0; sync pods; " + spot + "turn release; run-now; expect events 0 StandbyReleased; expect requests 1 m-0",
		"a hung replacement":     one + "gateway; report; freeze m-2-a-0-0; report; " + spot + "round; expect events 0 StandbyReleased",
		"a doomed replacement":   one + "evict m-2-a-0-0; sync modelservings; " + spot + "run-now; expect events 0 StandbyReleased",
		"a smaller replacement":  groups + "maxSurge=1 replicas=1 roles=a:3:0" + expire + "sicken m-1-a-0-0; sync pods; turn release; run-now; expect events 0 StandbyReleased",

		"a canary":           one + "set partition 1; set image a 2; run; expect events 1 the rollout needs; expect ready 1 llm:2; expect ready 1 llm:1",
		"a role's canary":    byRole + "set rolePartition a 1; set image a 2; run; " + released + "expect ready 1 llm:2",
		"a broken version":   one + "set image a broken; run; expect requests 2 llm:1; set image a 1",
		"a paused rollout":   one + "set paused true; set image a 2; run; " + kept,
		"a full partition":   one + "set partition 2; set image a 2; run; " + kept,
		"surge for a canary": spare + "set partition 1; set image a 2; run; expect ready 1 llm:2; " + kept,

		"a waiting model":              two + "turn release; run; expect events 2 another model; expect pods 3; expect requests 3",
		"a waiting model and a role":   byRole + "turn release; run; " + released + "expect pods 4",
		"a waiting model is too early": fresh + "turn release; run-now; " + kept + "; run; expect pods 2",

		"a scale-up with GPUs":       one + "gpus 4; set replicas 3; run; " + kept,
		"a scale-up without GPUs":    one + "gpus 3; set replicas 3; run; expect events 1 other Pods; expect requests 3",
		"a scale-up without quota":   one + "quota 3; set replicas 3; rounds 3; tick 1m; rounds 8; " + released + "expect requests 3",
		"a scale-up in a full queue": withKueue + "set replicas 3; run; " + released + "expect requests 3",
		"a replacement without GPUs": spare + "gpus 3; " + spot + "run; " + released + "expect standby 1 m-1",
		"another role without GPUs":  byRole + "gpus 5; set roleReplicas b 3; run; " + released + "expect ready 5",
		"GPUs of one of two":         two + "gpus 5; set replicas 4; run; " + released + "expect requests 4",
		"quota of one of two":        two + "quota 5; set replicas 4; rounds 3; tick 1m; rounds 8; " + released + "expect requests 4",
		"GPUs of both":               two + "gpus 5; set replicas 5; run; expect standby 0; expect requests 5",

		"a drain of the replacement": one + "drain node-2 groups; run; " + released + "drain node-2 groups; run; expect pods 0 m-2; expect ready 2",
		"a notice for the replacement": one + "hang m-2-a-0-0; notice node-2; round; round; expect pods 1 m-3; expect requests 1 m-0; unhang m-2-a-0-0; run; " +
			"expect pods 0 m-2; connect node-2; " + kept,
		"one successor for the replacement": spare + "hang m-2-a-0-0; notice node-2; run-now; unhang m-2-a-0-0; run; expect pods 3; connect node-2; " + kept,

		// `kubectl gangway why` recommends this deletion.
		"the user deletes it":           one + "delete m-0-a-0-0; run; expect pods 0 m-0; expect pods 2",
		"the user deletes it early":     fresh + "delete m-0-a-0-0; run; expect pods 0 m-0; expect pods 2",
		"the user deletes a worker":     groups + "maxSurge=1 replicas=1 roles=a:2:1; run; place m-0-a-1-1 expired; notice expired; run; delete m-0-a-1-1; run; expect pods 0 m-0",
		"the user deletes a role's Pod": byRole + "delete m-0-a-0-0; run; expect pods 0 m-0-a-0; expect pods 4",
	} {
		t.Run(name, func(t *testing.T) { playSteps(t, script+"; connect expired; connect old; connect spot; converge") })
	}
}

func TestTheReplacementOfAReleasedReplicaIsAnOrdinaryReplica(t *testing.T) {
	sim := playSteps(t, "cluster type=group maxUnavailable=0 maxSurge=1 replicas=2 roles=a:1:0 route=30; run; notice node-0; run; turn release; run")
	status := sim.modelServing().Status
	if want := []workloadv1alpha1.StandInStatus{{Group: "m-2", Position: 0}}; !slices.Equal(status.StandIns, want) || len(status.Removals) > 0 {
		t.Errorf("status.standIns is %+v and status.removals is %+v, want only the position %+v", status.StandIns, status.Removals, want)
	}
}

// TestStandbyReleases taints nodes that are never terminated, so that their replicas stay on standby. It then lets
// replacements, rollouts, scale-ups and other models compete for the capacity that those replicas occupy.
func TestStandbyReleases(t *testing.T) { runGenerator(t) }

const releasesStandby = "a standby replica is released"

func runStandbyReleases(g *generator) ([]string, error) {
	g.faults = false
	c := &replacementCluster{g: g}
	c.scriptedCluster = newScriptedCluster(fmt.Sprintf("cluster type=%s recovery=%s replicas=%d roles=a:%s minReady=%s route=30",
		g.Pick("group", "role"), g.Pick("RoleRecreate", "None"), 1+g.IntN(3), g.Pick("1:0", "2:0", "3:0", "2:1"), g.Pick("0", "20")))
	err := runGuarded(c.simulation, c.playReleases)
	if strings.Contains(fmt.Sprint(c.events), "StandbyReleased") {
		g.covered[releasesStandby]++
	}
	return c.script, err
}

func (c *replacementCluster) playReleases() {
	surge, unavailable, partition := "set maxSurge ", "set maxUnavailable 0", "set partition "
	if byRole(&c.modelServing().Spec) {
		surge, unavailable, partition = "set roleMaxSurge a ", "set roleMaxUnavailable a 0", "set rolePartition a "
	}
	c.do(surge+c.g.Pick("1", "1", "2"), unavailable, "run", "tick 1m")
	var tainted []string
	for i := range 30 {
		switch n, ready := c.g.IntN(20), podsWhere(c.ownedPods(), isReady); {
		case n < 5 && len(ready) > 0:
			node := fmt.Sprint("spot-", i)
			tainted = append(tainted, node)
			c.do("place "+ready[c.g.IntN(len(ready))].Name+" "+node, "connect "+node, "notice "+node)
		case n < 6:
			c.do(partition+c.g.Pick("0", "1"), fmt.Sprint("set image a ", i+2))
		case n < 7:
			c.do(fmt.Sprint("set replicas ", 1+c.g.IntN(4)))
		case n < 8:
			c.do(fmt.Sprint("gpus ", c.g.IntN(2)*len(c.ownedPods())))
		case n < 9:
			c.do("turn " + c.g.Pick("release", "awake"))
		case n < 10 && len(ready) > 0:
			c.do(c.g.Pick("delete ", "evicted ") + ready[c.g.IntN(len(ready))].Name)
		case n < 12:
			c.do(c.g.managerStep(c.simulation))
		default:
			c.do(c.g.Pick("run", "run", "run-now", "rounds 1", "crash", "tick 15s"))
		}
	}
	c.do("gpus 0", "run")
	for _, node := range tainted {
		c.do("connect " + node)
	}
	c.do("converge", "expect standby 0")
}
