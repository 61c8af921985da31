package plan_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan"
)

const (
	maxRounds = 400
	// maxIdleRequeues is the number of consecutive requeues without a write after which run treats the cluster as being
	// at rest.
	maxIdleRequeues = 30
)

// converge repairs all failures, runs the cluster until nothing changes any more, and checks that it matches the spec.
// If a quota or a GPU limit is set, converge first checks the result under that limit and then lifts it.
func (sim *simulation) converge() {
	if sim.swapState != "" {
		sim.step("turn awake")
	}
	if sim.gateway.failure != nil || sim.isHeld() {
		sim.step("set hold Never")
	}
	sim.runUnderKueue()
	sim.runUnderQuota()
	if sim.gpus > 0 {
		sim.run(sim.repair, sim.checkProgress)
		sim.gpus = 0
	}
	sim.run(sim.repair, sim.checkConverged)
}

// run runs the cluster in rounds until nothing changes any more. It injects no new failures: the kubelets do their
// work, the caches receive all events, and a pass runs only when it is due. When the cluster is idle, the clock jumps
// to the manager's requeue time. run calls heal at the start of each round, and calls checkAtRest and check at the end.
func (sim *simulation) run(heal, check func()) {
	idle := 0
	for range maxRounds {
		heal()
		sim.reportRequests()
		sim.updateRecords("fault")
		busy := false
		if sim.manager.isDue() || sim.manager.pass != nil {
			sim.finishPass()
			busy = sim.manager.wrote
		}
		if sim.violation != nil {
			return
		}
		moved := sim.runKubelets()
		moved = sim.syncCaches() || moved
		sim.updateRecords("fault")
		sim.onRoundFinished()
		if busy {
			idle = 0
		}
		if busy || moved || sim.manager.triggered {
			continue
		}
		if sim.clockStopped || sim.manager.requeueAt.IsZero() || idle == maxIdleRequeues {
			sim.checkAtRest()
			check()
			return
		}
		idle++
		sim.now = sim.manager.requeueAt
	}
	sim.violate("no convergence after %d rounds; the last plan:\n%s", maxRounds, sim.lastPlan())
}

// finishPass applies the remaining writes of the running pass. If no pass is running, it runs a whole new pass.
func (sim *simulation) finishPass() {
	sim.manager.startPass()
	for sim.manager.pass != nil && sim.violation == nil {
		sim.manager.doWrite(0, "")
	}
}

// syncCaches delivers all pending events to the manager's caches, and reports whether there were any.
func (sim *simulation) syncCaches() (moved bool) {
	for _, k := range slices.Concat(kinds, []kind{workloads}) {
		if sim.stores[k].sync(sim.stores[k].pending()) {
			sim.manager.trigger()
			moved = true
		}
	}
	return moved
}

func (sim *simulation) lastPlan() string {
	ms := sim.modelServing()
	return render(plan.Compute(sim.manager.snapshot(ms), sim.now))
}

// repair undoes the failures that prevent Pods from becoming Ready, and ends Kueue's backoffs and deactivations. It
// leaves the quotas and the GPU limit unchanged.
func (sim *simulation) repair() {
	sim.releaseHeldWorkloads()
	sim.repairFaults()
}

// repairFaults is like repair, but leaves Kueue's backoffs and deactivations in place.
func (sim *simulation) repairFaults() {
	clear(sim.hungPods)
	clear(sim.stuckPods)
	clear(sim.sickPods)
	sim.endCanary()
	sim.endDownloads(true)
	sim.endFetches(true)
	sim.collectGarbage()
	if len(sim.damaged) > 0 {
		sim.repairRevisions(sim.updateHash())
	}
	ms := sim.modelServing()
	for i := range ms.Spec.Template.Roles {
		r := &ms.Spec.Template.Roles[i]
		if strings.Contains(r.EntryTemplate.Spec.Containers[0].Image, "broken") {
			sim.step(fmt.Sprintf("set image %s fixed", r.Name))
			ms = sim.modelServing()
		}
	}
	// A rollout waits for a role that was scaled to zero before it had proven its template.
	for _, r := range ms.Status.Roles {
		if r.FallbackRevision != "" && sim.replicasOf(ms, r.Name) == 0 && slices.ContainsFunc(ms.Spec.Template.Roles, func(in workloadv1alpha1.Role) bool { return in.Name == r.Name }) {
			sim.step(fmt.Sprintf("set roleReplicas %s 1", r.Name))
		}
	}
	if slices.ContainsFunc(sim.ownedPods(), hasBrokenImage) {
		sim.unblockRollout()
		ms = sim.modelServing()
	}
	for _, name := range slices.Sorted(maps.Keys(sim.stores[pods].objects)) {
		p := sim.pod(name)
		switch {
		case !controlledBy(p, ms.UID):
			sim.stores[pods].remove(name)
			// The manager does not watch other owners' Pods, so simulate its retry after a backoff.
			sim.manager.trigger()
		case !sim.reachable(p) && p.Spec.NodeName != "" && p.DeletionTimestamp == nil:
			// The node controller evicts Pods from an unreachable node.
			sim.markFailed(p)
			sim.recordFailure(p, true)
			sim.delete(pods, p, false)
		}
	}
}

// unblockRollout ends the pause and the partitions of a rollout, so that it replaces broken images.
func (sim *simulation) unblockRollout() {
	spec := &sim.modelServing().Spec
	if s := spec.RolloutStrategy; s != nil && s.Paused {
		sim.step("set paused false")
	}
	if s := spec.RolloutStrategy; s != nil && s.RollingUpdateConfiguration != nil && s.RollingUpdateConfiguration.Partition != nil &&
		s.RollingUpdateConfiguration.Partition.String() != "0" {
		sim.step("set partition 0")
	}
	for i := range spec.Template.Roles {
		if r := &spec.Template.Roles[i]; r.Partition != nil && r.Partition.String() != "0" {
			sim.step(fmt.Sprintf("set rolePartition %s 0", r.Name))
		}
	}
}

// runKubelets lets Kueue act once, advances each Pod by one stage of its lifecycle, and reports whether anything
// changed.
func (sim *simulation) runKubelets() bool {
	moved := sim.runKueue()
	for _, p := range sim.ownedPods() {
		old := p.ResourceVersion
		switch {
		case p.DeletionTimestamp != nil:
			sim.changePod("terminated", p)
		case p.Spec.NodeName == "":
			sim.changePod("start", p)
		case p.Status.Phase == corev1.PodPending && hasBrokenImage(p):
			// The Pod stays Pending, because its image cannot be pulled.
		case !isReady(p):
			sim.changePod("ready", p)
		}
		now := sim.pod(p.Name)
		moved = moved || now == nil || now.ResourceVersion != old
	}
	return moved
}
