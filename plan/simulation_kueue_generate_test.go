package plan_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/forecast"
)

// TestSimulationWithKueue runs the random steps of TestSimulation on a model that Kueue manages, mixed with Kueue's own
// steps.
func TestSimulationWithKueue(t *testing.T) { runGenerator(t) }

const (
	waitsForQuota     = "Pods that wait for quota at the end"
	evictsPods        = "an eviction of running Pods"
	timesOut          = "a timeout of waitForPodsReady"
	correctsHeldModel = "a correction while Kueue holds back a Workload"

	kueueSteps = 220
)

func (g *generator) kueueHeader() string {
	return "cluster volcano=none scheduler=default-scheduler " + g.Spec() + g.Pick("", "", "", " route=30", " minReady=20")
}

// kueueOptions returns random "kueue configure" steps. Half of the clusters get no steps and keep Kueue's default
// configuration.
func (g *generator) kueueOptions() (steps []string) {
	for range g.IntN(2) * (1 + g.IntN(3)) {
		steps = append(steps, "kueue configure "+g.Pick("StrictFIFO", "timestamp=Creation", "recoveryTimeout=0", "backoffLimitCount=0", "backoffLimitCount=1", "topology"))
	}
	return steps
}

func runWithKueue(g *generator) ([]string, error) {
	c, next := newScriptedCluster(g.kueueHeader()), g.step
	if g.seed%2 == 0 || *allOptions {
		next = g.withOptions(next)
	}
	err := runGuarded(c.simulation, func() {
		c.do("kueue queue team")
		if g.IntN(5) == 0 {
			c.do(g.Pick("run", "rounds 2"))
		}
		c.do("kueue enable")
		c.do(g.kueueOptions()...)
		c.do("kueue quota "+g.Pick("2", "4", "7", "12", "1000", "1000"), g.Pick("run", "pass"))
		for len(c.script) < kueueSteps && c.violation == nil {
			c.do(g.stepWithKueue(c.simulation, next))
		}
		if len(c.kueue.history.evictedPods) > 0 {
			g.covered[evictsPods]++
		}
		if len(c.kueue.history.holds.blamed) > 0 {
			g.covered[timesOut]++
		}
		if slices.ContainsFunc(c.ownedPods(), isGated) {
			g.covered[waitsForQuota]++
		}
		if _, err := forecast.Run(forecast.Input{Snapshot: c.manager.snapshot(c.modelServing()), Now: c.now}); err != nil {
			c.violate("endless forecast: %v", err)
		}
		c.do("converge")
	})
	return c.script, err
}

func (g *generator) stepWithKueue(sim *simulation, next func(*simulation) string) string {
	switch n, all := g.IntN(100), sim.ownedPods(); {
	case n < 25:
		return g.kueueWork(sim)
	case n < 35:
		return g.Pick("round", "kubelets")
	case n < 37:
		return "kueue preempt " + g.podGroupName(sim)
	case n < 40:
		return "kueue " + g.Pick("job", "job 0", "job-ends", "job-ends", "down", "up", "up", fmt.Sprint("quota ", g.IntN(14)), "queue "+g.Pick("team", "other", "none"))
	case n < 42:
		return "tick 31m"
	case n < 43:
		return "kueue " + g.Pick("deactivate ", "activate ") + g.podGroupName(sim)
	case n < 44 && g.faults && len(all) > 0:
		return "stick " + all[g.IntN(len(all))].Name
	}
	line := next(sim)
	// These steps need Volcano or replace the ModelServing, so restart the manager instead.
	if slices.Contains([]string{"volcano", "annotate", "recreate"}, strings.Fields(line)[0]) {
		return "crash"
	}
	return line
}

// kueueWork returns a random step that Kueue, the garbage collector or the Workload cache would take sooner or later.
func (g *generator) kueueWork(sim *simulation) string {
	if g.IntN(2) == 0 {
		return "kueue reconcile " + g.podGroupName(sim)
	}
	return g.Pick("kueue schedule", "kueue schedule", "kueue collect", "sync workloads", "sync workloads 1")
}

func (g *generator) podGroupName(sim *simulation) string {
	if all := sim.podGroupNames(); len(all) > 0 {
		return g.Pick(all...)
	}
	return "none"
}

// TestKueueKeepsQuota gives a model a random history, and then applies one disturbance whose outcome is known: a queue
// change, preemptions, Pod failures or the loss of a node.
func TestKueueKeepsQuota(t *testing.T) { runGenerator(t) }

// quietCluster is a scripted cluster for Kueue scenarios in which only the scenario edits the spec, and the random
// steps do not.
type quietCluster struct {
	*scriptedCluster
	g *generator
}

func runKeepingQuota(g *generator) ([]string, error) {
	c := quietCluster{newScriptedCluster(g.kueueHeader()), g}
	err := runGuarded(c.simulation, func() {
		c.do("kueue queue team")
		if g.seed%8 != 0 {
			c.do("kueue enable")
		}
		c.do("run")
		// Scaling adds Workloads, and the deletion costs leave gaps between the ordinals.
		for range g.IntN(4) {
			if all := c.ownedPods(); len(all) > 0 {
				c.do(fmt.Sprintf("cost %s -1", all[g.IntN(len(all))].Name))
			}
			c.do("set " + g.Pick(g.Change(c.modelServing()), fmt.Sprint("replicas ", 1+g.IntN(3)), fmt.Sprint("roleReplicas a ", 1+g.IntN(3))))
			c.do("repair") // With a broken image, Kueue would evict and admit the Pods forever.
		}
		c.do("converge")
		switch g.seed % 4 {
		case 0:
			c.changeQueue()
		case 1:
			c.preempt()
		default:
			c.recoverBesideJob(g.seed%4 == 2)
		}
		c.do("converge")
	})
	return c.script, err
}

// interleave takes 80 random steps in which the controllers work in any order, with failed writes and restarts.
// Occasionally it takes the step that disturb returns.
func (c quietCluster) interleave(disturb func() string) {
	for range 80 {
		switch n := c.g.IntN(100); {
		case n < 35:
			c.do(strings.TrimSuffix(c.g.managerStep(c.simulation), " quota"))
		case n < 45:
			c.do("sync " + string(kinds[c.g.IntN(len(kinds))]))
		case n < 70:
			c.do(c.g.kueueWork(c.simulation))
		case n < 88:
			c.do(c.g.Pick("round", "kubelets", "kubelets", "tick 5s"))
		case n < 92:
			c.do(c.g.Pick("crash", "kueue down", "kueue up", "kueue up"))
		default:
			c.do(disturb())
		}
	}
	c.do("kueue up")
}

// changeQueue checks that running Pods are not deleted when kueue.enabled is turned on or the queue label changes.
func (c quietCluster) changeQueue() {
	before := c.ownedPods()
	if !c.kueue.isEnabled {
		c.do("kueue enable")
	}
	c.do("kueue job")
	c.interleave(func() string { return "kueue queue " + c.g.Pick("team", "other", "none") })
	c.do("run")
	if !slices.EqualFunc(before, c.ownedPods(), func(a, b *corev1.Pod) bool { return a.UID == b.UID && isReady(b) }) {
		c.violate("restarts Pods: the model has other Pods after its queue has changed")
	}
}

// preempt lets Jobs preempt the model's Workloads, and checks that the manager recreates the evicted Pods and then
// leaves them alone. A Pod is created a second time if its replica has to move into the main Workload. checkStatus
// covers the backoff.
func (c quietCluster) preempt() {
	created := map[string]int{}
	c.onWrite = func(a action.Action) {
		if kindOf(a.Object) == pods && a.Verb == action.Create {
			created[a.Object.GetName()]++
		}
	}
	preemptions := 0
	c.interleave(func() string {
		preemptions++
		return "kueue preempt " + c.g.podGroupName(c.simulation)
	})
	c.do("run")
	c.checkKueueAtRest()
	for name, n := range created {
		if n > min(preemptions, 3) && len(c.failures.roles) == 0 {
			c.violate("creation loop: Pod %s was created %d times after %d preemptions", name, n, preemptions)
		}
	}
}

// recoverBesideJob checks that a model keeps all of its quota while Jobs wait for that quota and the model's Pods fail.
// If losesNode is true, the model also loses a node.
func (c quietCluster) recoverBesideJob(losesNode bool) {
	wanted := len(c.ownedPods())
	c.do("kueue job", "kueue schedule")
	node := fmt.Sprint("node-", c.g.IntN(nodeCount))
	if losesNode {
		c.do(c.g.Pick("disconnect ", "delete-node ", "notice ") + node)
	}
	c.interleave(func() string {
		all := c.ownedPods()
		if len(all) == 0 {
			return "pass"
		}
		return c.g.Pick("restart ", "fail ", "crashloop ", "delete ") + all[c.g.IntN(len(all))].Name
	})
	// Only "repair" evicts Pods from an unreachable node. Kubernetes does that after five minutes, long before Kueue's timeout.
	c.do("repair", fmt.Sprint("expect ready ", wanted), "connect "+node)
}

// TestKueueRequeues lets waitForPodsReady evict a broken model several times, and then corrects the model.
func TestKueueRequeues(t *testing.T) { runGenerator(t) }

func runRequeues(g *generator) ([]string, error) {
	c := quietCluster{newScriptedCluster(g.kueueHeader()), g}
	err := runGuarded(c.simulation, func() {
		c.do("kueue queue team", "kueue enable", "set partition 0")
		c.do(g.kueueOptions()...)
		if g.IntN(2) == 0 {
			c.do(fmt.Sprint("kueue configure backoffLimitCount=", g.IntN(3)))
		}
		if byRole(&c.modelServing().Spec) && g.IntN(2) == 0 {
			c.do("set roleMaxSurge a 1", fmt.Sprint("set roleMaxUnavailable a ", g.IntN(2)))
		}
		c.do(g.Pick("crash", "crash", "set minimum a 1", "set method InPlace"), g.Pick("run", "crash"))
		c.do(g.Pick("set image a broken", "set image a broken", "overload"), "run-now")
		if g.IntN(3) == 0 {
			c.do("set roleReplicas a 3", "run-now") // Scale up during the failure, because the added replicas get their own Workloads.
		}
		// A canary is a new version, but it does not correct the replicas that the partition protects.
		hasCanary := byRole(&c.modelServing().Spec) && g.IntN(2) == 0
		if hasCanary {
			c.do("set roleReplicas a 3", "set rolePartition a 1", "set image a "+g.Pick("canary", "broken-canary"), g.Pick("run-now", "crash"))
		}
		disturb := func() string {
			if all := c.ownedPods(); len(all) > 0 {
				return g.Pick("crash", "delete "+all[g.IntN(len(all))].Name)
			}
			return "crash"
		}
		for range 1 + g.IntN(3) {
			c.do("tick " + g.Pick("29m", "31m", "31m"))
			c.interleave(disturb)
			c.do("run-now")
		}
		if slices.ContainsFunc(c.workloads(), isHeldBack) {
			g.covered[correctsHeldModel]++
		}
		c.do("set image a fixed")
		if hasCanary {
			c.do("set rolePartition a 0")
		}
		c.interleave(func() string { return "crash" })
		c.do("run-now")
		c.checkNoInheritedBackoff()
		c.do("run", "expect pods 0 broken")
		// Another role may have timed out on its own, for example if it was still loading during a "tick" step.
		for _, role := range c.modelServing().Spec.Template.Roles {
			c.do("set image "+role.Name+" fixed", "run")
		}
		if slices.ContainsFunc(c.ownedPods(), isGated) {
			c.violate("stays gated: the corrected model does not start")
		}
		c.do("converge")
	})
	return c.script, err
}

// TestKueueReusesReservedNodes scales a role down and up again under topology-aware scheduling, on nodes that the model fills.
func TestKueueReusesReservedNodes(t *testing.T) { runGenerator(t) }

func runOnReservedNodes(g *generator) ([]string, error) {
	c := quietCluster{newScriptedCluster(g.kueueHeader()), g}
	err := runGuarded(c.simulation, func() {
		c.do("kueue queue team", "kueue enable", "kueue configure topology", "set roleReplicas a 4", "converge")
		wanted := len(c.ownedPods())
		c.do(fmt.Sprint("kueue quota ", wanted))
		c.interleave(func() string { return fmt.Sprint("set roleReplicas a ", 1+g.IntN(4)) })
		c.do(g.Pick("run", "crash"), "set roleReplicas a 4", "repair", fmt.Sprint("expect ready ", wanted), "converge")
	})
	return c.script, err
}
