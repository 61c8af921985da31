package plan_test

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// replacementStep carries out f if it is one of the steps below, which lead to replacement replicas, and reports
// whether it was.
//
//	drain NODE groups|roles   cordon the node, and try once to evict its Pods, with all groups or all role replicas as the minimum
//	uncordon NODE             make the node schedulable again
//	stick POD                 the Pod never terminates, unlike a hung Pod, which terminates after its grace period
//	end POD                   the Pod's container exits, and its restartPolicy is Never
func (sim *simulation) replacementStep(f []string) bool {
	switch pod := sim.pod(f[len(f)-1]); f[0] {
	case "drain", "uncordon":
		node := sim.nodes[f[1]].DeepCopy()
		node.Spec.Unschedulable = f[0] == "drain"
		sim.nodes[f[1]] = node
		sim.manager.trigger()
		for _, p := range sim.ownedPods() {
			if f[0] == "drain" && p.Spec.NodeName == f[1] && p.DeletionTimestamp == nil {
				sim.drainPod(p, f[2] == "roles")
			}
		}
	case "stick":
		if pod != nil {
			sim.hungPods[pod.UID], sim.stuckPods[pod.UID] = true, true
		}
	case "end":
		if pod != nil && isReady(pod) {
			sim.changePod("unready", pod)
			sim.sickPods[pod.UID] = true
			sim.recordFailure(pod, true)
			sim.changeStatus(sim.pod(pod.Name), func(p *gangwaytesting.PodWrapper) {
				p.Spec.RestartPolicy = corev1.RestartPolicyNever
				p.Status.ContainerStatuses[0].State = corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 1}}
			})
		}
	default:
		return false
	}
	return true
}

// drainPod simulates how the webhook and the API server handle an eviction from a cordoned node. If ofRoles is true,
// all role replicas must stay available, and otherwise all groups must.
func (sim *simulation) drainPod(pod *corev1.Pod, ofRoles bool) {
	ms := sim.modelServing()
	s := state.Snapshot{ModelServing: ms, Pods: sim.ownedPods()}
	for _, o := range sim.stores[revisions].list() {
		s.Revisions = append(s.Revisions, o.(*appsv1.ControllerRevision))
	}
	minimum := plan.EvictionMinimum{Groups: int(*ms.Spec.Replicas)}
	if ofRoles {
		minimum = plan.EvictionMinimum{Roles: map[string]int{}}
		for _, r := range ms.Spec.Template.Roles {
			minimum.Roles[r.Name] = int(*r.Replicas)
		}
	}
	verdict := plan.CheckEviction(s, pod.Name, minimum, sim.now)
	if verdict.Spends {
		sim.recordEviction(pod)
	}
	if verdict.Allowed {
		sim.changePod("delete", pod)
		return
	}
	updateObject(sim, ms, func(ms *workloadv1alpha1.ModelServing) {
		ms.Status.Drains = append(ms.Status.Drains, workloadv1alpha1.DrainStatus{
			Node: pod.Spec.NodeName, Pods: []string{pod.Name}, Refused: []string{pod.Name}, Time: sim.timestamp(),
		})
	})
}

// stopTime is how long after the end of its grace period a terminating Pod counts as stuck.
const stopTime = 15 * time.Second

// killOverduePods removes the Pods whose grace period is long over, as a kubelet does, unless they are stuck or on an
// unreachable node. It runs before each pass, which would otherwise mistake a late "terminated" step for a Pod that
// cannot stop.
func (sim *simulation) killOverduePods() {
	s := sim.stores[pods]
	isOverdue := func(o action.Object) bool {
		return o.GetDeletionTimestamp() != nil && sim.now.Sub(o.GetDeletionTimestamp().Time) >= stopTime && !sim.stuckPods[o.GetUID()]
	}
	for _, p := range sim.ownedPods() {
		if isOverdue(p) && sim.reachable(p) {
			s.remove(p.Name)
			s.sync(s.pending())
		}
	}
	for name, o := range s.cached {
		if isOverdue(o) && s.objects[name] != o {
			s.sync(s.pending())
			return
		}
	}
}

// positionOf returns the ordinal that partitions and scaling use for a role replica or, if roleID is "", for a group. A
// replacement has the position of its original, and anything else has its own ordinal.
func (sim *simulation) positionOf(group int, roleID string, ordinal int) int {
	all := sim.modelServing().Status.StandIns
	if p := sim.manager.pass; p != nil {
		all = slices.Concat(p.plan.Status.StandIns, all)
	}
	return positionIn(all, group, roleID, ordinal)
}

func positionIn(all []workloadv1alpha1.StandInStatus, group int, roleID string, ordinal int) int {
	for _, s := range all {
		if s.Group == names.Group(modelServingName, group) && s.RoleID == roleID {
			return int(s.Position)
		}
	}
	return ordinal
}

func (sim *simulation) groupPosition(p *corev1.Pod) int {
	return sim.positionOf(groupOf(p), "", groupOf(p))
}

func (sim *simulation) replicaPosition(p *corev1.Pod) int {
	return sim.positionOf(groupOf(p), originalLabel(p, names.LabelRoleID), replicaOf(p))
}

// TestStandIns tests replacement replicas. It drains nodes and lets Pods get stuck, including during a canary, a pause
// or a rollout, while the manager may restart at any write. The test counts Pods and replicas itself, and does not rely
// on the positions in the status.
func TestStandIns(t *testing.T) { runGenerator(t) }

const endsWithReplacement = "a stand-in at the end"

func runReplacements(g *generator) ([]string, error) {
	c := newReplacementCluster(g)
	err := runGuarded(c.simulation, c.play)
	if len(c.modelServing().Status.StandIns) > 0 {
		g.covered[endsWithReplacement]++
	}
	return c.script, err
}

type replacementCluster struct {
	*scriptedCluster
	g *generator
	// level is the level at which drains keep a minimum: "groups" or "roles". It is "" if the run gets Pods stuck
	// instead of draining nodes.
	level string
	// change is the template change that is in progress during the run: "" (none), "canary", "paused" or "rollout".
	change         string
	groups, copies int
}

func newReplacementCluster(g *generator) *replacementCluster {
	g.faults = false
	c := &replacementCluster{g: g, groups: 1 + g.IntN(3), copies: 1 + g.IntN(2), level: g.Pick("", "groups", "roles"), change: g.Pick("", "canary", "paused", "rollout")}
	kind, recovery := g.Pick("group", "role"), g.Pick("RoleRecreate", "None", "ServingGroupRecreate")
	if kind == "role" && c.level != "" {
		recovery = g.Pick("RoleRecreate", "None")
	}
	c.scriptedCluster = newScriptedCluster(fmt.Sprintf("cluster type=%s recovery=%s replicas=%d roles=a:%d:%d minReady=%s%s",
		kind, recovery, c.groups, c.copies, g.IntN(2), g.Pick("0", "0", "20"), g.Pick("", " route=30")))
	return c
}

// prepare allows a surge, runs the model until it serves, and then applies the template change in c.change.
func (c *replacementCluster) prepare() {
	c.do("set maxUnavailable 0", "set maxSurge 1")
	partition := "set partition 1"
	if byRole(&c.modelServing().Spec) {
		c.do("set maxUnavailable 1", "set maxSurge 0", "set roleMaxSurge a 1", "set roleMaxUnavailable a 0")
		partition = "set rolePartition a 1"
	}
	if c.g.IntN(2) == 0 {
		partition = strings.Replace(partition, " 1", " 30%", 1)
	}
	c.do("run", "tick 1m")
	c.do(map[string][]string{
		"canary": {partition, "set image a 2", "run", "tick 1m"}, "paused": {"set paused true", "set image a 2", "run"}, "rollout": {"set image a 2"},
	}[c.change]...)
}

func (c *replacementCluster) play() {
	c.prepare()
	old, drained := c.countReady("llm:1"), map[string]bool{}
	for range 50 {
		c.do(c.randomStep(drained))
		c.checkCapacity()
	}
	for range 14 {
		for _, node := range slices.Sorted(maps.Keys(drained)) {
			c.do("drain " + node + " " + c.level)
		}
		c.do("rounds 2", "tick 25s", "rounds 2")
		c.checkCapacity()
	}
	c.do("run")
	all := c.groups * c.copies * int(1+c.modelServing().Spec.Template.Roles[0].WorkerReplicas)
	c.do(fmt.Sprint("expect ready ", all), fmt.Sprint("expect pods ", all))
	if c.change == "rollout" {
		old = 0
	}
	c.do(fmt.Sprintf("expect ready %d llm:1", old))
	if i := slices.IndexFunc(c.ownedPods(), func(p *corev1.Pod) bool { return drained[p.Spec.NodeName] }); i >= 0 {
		c.violate("the drain does not end: Pod %s stays", c.ownedPods()[i].Name)
	}
	for uid := range c.stuckPods {
		if !slices.ContainsFunc(c.ownedPods(), func(p *corev1.Pod) bool { return p.UID == uid }) {
			c.violate("a Pod that cannot stop was deleted by force")
		}
	}
	c.do("converge")
}

func (c *replacementCluster) randomStep(drained map[string]bool) string {
	node, all := "node-"+strconv.Itoa(c.g.IntN(2)), c.ownedPods()
	switch n, pod := c.g.IntN(20), all[c.g.IntN(len(all))]; {
	case n < 3 && c.level != "":
		drained[node] = true
		return "drain " + node + " " + c.level
	case n < 4 && c.level != "":
		delete(drained, node)
		return "uncordon " + node
	case n < 3 && len(c.stuckPods) < 2 && isReady(pod):
		c.do("stick " + pod.Name)
		return "delete " + pod.Name
	case n < 6:
		return "crash"
	case n < 8:
		return "tick " + c.g.Pick("5s", "50s", "3m")
	case n < 13:
		return c.g.managerStep(c.simulation)
	default:
		return c.g.Pick("round", "kubelets")
	}
}

func (c *replacementCluster) countReady(image string) (n int) {
	for _, p := range c.ownedPods() {
		if isReady(p) && strings.HasSuffix(p.Spec.Containers[0].Image, image) {
			n++
		}
	}
	return n
}

// checkCapacity checks that node drains keep the minimum number of groups or role replicas, and that replacements stay
// within maxSurge.
func (c *replacementCluster) checkCapacity() {
	live, full := c.liveCapacity(), 0
	for _, whole := range live.complete {
		if whole["a"] >= c.copies {
			full++
		}
		if whole["a"] > c.copies+1 {
			c.violate("a group has %d whole replicas instead of %d", whole["a"], c.copies)
		}
	}
	switch serving := len(live.serving); {
	case serving > c.groups+1:
		c.violate("%d groups serve instead of %d", serving, c.groups)
	case c.level != "" && serving < c.groups,
		c.level == "roles" && !exceptDrainInRollout.Applies(c.change == "rollout" && c.countReady("llm:1") > 0) && full < c.groups:
		c.violate("the drain leaves %d serving and %d complete groups of %d", serving, full, c.groups)
	}
}
