package plan_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/state"
)

// This file checks that the planner does not mistake a momentary state for a lasting one. A brief probe failure does
// not remove a unit's protection, and a unit that has been Ready only briefly does not prove its revision. A unit is a
// ServingGroup or a role replica, and the checks are the same for both.

// probeGrace is how long a failing readiness probe counts as a brief failure. The value comes from the documentation.
const probeGrace = 2 * time.Minute

const loadedSteps = 70

// loadedHeader returns a random header for a model under load. The model's probes fail for a few steps at a time, while
// a user tries new versions and an autoscaler adds and removes groups or role replicas.
func (g *generator) loadedHeader() string {
	kind, limits := g.Pick("group", "role"), strings.Fields(g.Pick("0 1", "0 1", "1 0", "1 1", "2 0", "0 2"))
	g.opening = []string{"set maxUnavailable " + limits[0], "set maxSurge " + limits[1]}
	if kind == "role" {
		g.opening = []string{"set roleMaxUnavailable a " + limits[0], "set roleMaxSurge a " + limits[1]}
	}
	g.opening = append(g.opening, "run", "tick 1m", "round", "check-proofs")
	return fmt.Sprintf("cluster type=%s replicas=%d roles=%s minReady=%s method=%s%s", kind, 1+g.IntN(3),
		g.Pick("a:1:0", "a:2:0", "a:3:0", "a:2:1", "a:2:0,b:1:0"), g.Pick("0", "20"), g.Pick("Recreate", "Recreate", "InPlace"), g.Pick("", " route=30"))
}

func (g *generator) loadedStep(sim *simulation) string {
	if len(g.opening) > 0 {
		step := g.opening[0]
		g.opening = g.opening[1:]
		return step
	}
	ms, all := sim.modelServing(), sim.ownedPods()
	resized := func(n *int32) int { return min(5, max(1, int(*n)+number(g.Pick("1", "1", "-1")))) }
	switch n := g.IntN(100); {
	case n < 25 || len(all) == 0:
		return "round"
	case n < 45:
		return "rounds 2"
	case n < 55:
		return "sicken " + all[g.IntN(len(all))].Name
	case n < 58:
		return "overload"
	case n < 67:
		return "heal"
	case n < 75:
		return "tick " + g.Pick("5s", "31s", "31s", "3m")
	case n < 82:
		g.versions++
		return fmt.Sprintf("set image a %s%d", g.Pick("v", "broken"), g.versions)
	case n < 92 && byRole(&ms.Spec):
		return fmt.Sprint("set roleReplicas a ", resized(ms.Spec.Template.Roles[0].Replicas))
	case n < 94:
		return fmt.Sprint("set replicas ", resized(ms.Spec.Replicas))
	case n < 98:
		return g.Pick("delete ", "evict ") + all[g.IntN(len(all))].Name
	default:
		return "crash"
	}
}

// readySince returns the time at which a Pod's Ready condition last changed.
func readySince(pod *corev1.Pod) time.Time { return (&state.Pod{Pod: pod}).ReadySince() }

// withoutBriefFailures returns the Pods, with a Ready copy in place of each running Pod whose probe began to fail less
// than probeGrace ago.
func (sim *simulation) withoutBriefFailures(all []*corev1.Pod) []*corev1.Pod {
	healed := slices.Clone(all)
	for i, pod := range all {
		failedAt, hasFailed := sim.probeFailures[pod.UID]
		isBrief := hasFailed && failedAt.Equal(readySince(pod)) && sim.now.Sub(failedAt) < probeGrace
		if isBrief && hasRunSince(pod, failedAt) {
			healed[i] = &(&gangwaytesting.PodWrapper{Pod: *pod.DeepCopy()}).Ready(failedAt).Pod
		}
	}
	return healed
}

// workingUnits returns the serving groups or, if pool is a role, the role's complete replicas. It leaves out the Pods
// that Gangway was already stopping and the Pods for which gone is true.
func (sim *simulation) workingUnits(p *pass, pool unitPool, all []*corev1.Pod, gone func(*corev1.Pod) bool) map[unitID]bool {
	ms, working := p.withoutCanceledSteps(), map[unitID]bool{}
	isGone := func(pod *corev1.Pod) bool { return isStopping(&ms.Status, pod) || gone(pod) }
	if pool.role == "" {
		for g := range sim.capacityOf(ms, all, isGone).serving {
			working[unitID{0, g}] = true
		}
		return working
	}
	for g, replicas := range sim.byReplica(all) {
		for _, r := range replicas {
			if r.role == pool.role && sim.available(r) && !slices.ContainsFunc(r.pods, isGone) {
				working[unitID{g, r.ordinal}] = true
			}
		}
	}
	return working
}

// stableUnits returns the working groups or role replicas (see workingUnits) that have been Ready for minReadySeconds
// plus margin. The margin does not apply if minReadySeconds is 0.
func (sim *simulation) stableUnits(p *pass, pool unitPool, margin time.Duration, gone func(*corev1.Pod) bool) map[unitID]bool {
	minReady := time.Duration(p.snapshot.ModelServing.Spec.MinReadySeconds) * time.Second
	return sim.workingUnits(p, pool, p.snapshot.Pods, func(pod *corev1.Pod) bool {
		return gone(pod) || minReady > 0 && sim.now.Sub(readySince(pod)) < minReady+margin
	})
}

func noPod(*corev1.Pod) bool { return false }

func countInSet[T any](units map[unitID]T, set int) (n int) {
	for unit := range units {
		if unit.set == set {
			n++
		}
	}
	return n
}

// removalOf returns the entry of status.removals that covers a Pod, or the zero value if there is none.
func removalOf(st *workloadv1alpha1.ModelServingStatus, pod *corev1.Pod) workloadv1alpha1.RemovalStatus {
	for i, r := range st.Removals {
		if isRemoving(&workloadv1alpha1.ModelServingStatus{Removals: st.Removals[i : i+1]}, pod) {
			return r
		}
	}
	return workloadv1alpha1.RemovalStatus{}
}

// checkBriefFailures checks that a rollout treats a group or role replica whose probes have only just failed as if it
// were serving. The rollout may stop it only if enough others have served for minReadySeconds.
func (sim *simulation) checkBriefFailures(p *pass, pool unitPool) {
	stops := func(pod *corev1.Pod) bool { return isStopping(&p.plan.Status, pod) }
	if !slices.ContainsFunc(p.snapshot.Pods, func(pod *corev1.Pod) bool { return stops(pod) && !isStopping(&p.snapshot.ModelServing.Status, pod) }) {
		return
	}
	healed := sim.withoutBriefFailures(p.snapshot.Pods)
	workingWithout := func(gone func(*corev1.Pod) bool) map[unitID]bool {
		return sim.workingUnits(p, pool, healed, func(pod *corev1.Pod) bool {
			reason := removalOf(&p.plan.Status, pod).Reason
			return reason != "" && reason != "Rollout" || gone(pod)
		})
	}
	exempt := append(sim.budgetExceptions(p), podException{exceptUpdating, p.isUpdating}, podException{exceptStranded, sim.strandedIn(p, pool)})
	after, stable := workingWithout(stops), sim.stableUnits(p, pool, 0, stops)
	for unit := range workingWithout(noPod) {
		if after[unit] || isExempt(func(gone func(*corev1.Pod) bool) bool { return workingWithout(gone)[unit] }, exempt...) {
			continue
		}
		wanted := pool.wanted
		if pool.role != "" {
			wanted = sim.replicasThatFit(p, unit.set, pool.role, wanted)
		} else if exceptScaledToZero.Applies(!hasWantedRole(&p.snapshot.ModelServing.Spec, p.snapshot.Pods, unit.ordinal)) {
			continue
		}
		if left := countInSet(stable, unit.set); left < wanted-pool.unavailable {
			sim.violate("moment taken for a state: the rollout stops unit %v of pool %q, and leaves %d of %d with maxUnavailable %d",
				unit, pool.role, left, wanted, pool.unavailable)
		}
	}
}

// strandedIn returns a predicate for the Pods whose role replica has no prefill or decode partner after the pass. The
// predicate is always false for the pool of groups.
func (sim *simulation) strandedIn(p *pass, pool unitPool) func(*corev1.Pod) bool {
	return func(pod *corev1.Pod) bool { return pool.role != "" && sim.isStranded(&p.snapshot, &p.plan.Status, pod) }
}

// isUnresponsive reports whether the pass knows that a Pod hangs, fails requests or does not respond to the Gateway.
func (p *pass) isUnresponsive(pod *corev1.Pod) bool {
	return p.reportedState(pod).Unresponsive || p.report.IsHung(pod) || p.failsRequests(pod)
}

// scaleDownExceptions returns the exceptions for Pods that a scale-down may remove first, although they are Ready.
func (sim *simulation) scaleDownExceptions(p *pass, pool unitPool) []podException {
	isUnpaired := func(pod *corev1.Pod) bool { return pool.role != "" && sim.lacksWorkingPartner(p, pod) }
	isDoomedGroup := func(pod *corev1.Pod) bool { return pool.role == "" && sim.isDoomed(p, pod) }
	return []podException{{exceptUnresponsive, p.isUnresponsive}, {exceptUnpaired, isUnpaired}, {exceptDoomed, isDoomedGroup}}
}

// checkScaleDownOrder checks that a scale-down prefers to keep the groups or role replicas that have served for
// minReadySeconds, and next those that serve or have only just failed a probe. A group or replica that does not respond
// to the Gateway, or that fails requests, gets neither preference.
func (sim *simulation) checkScaleDownOrder(p *pass, pool unitPool) {
	isScaledDown := func(pod *corev1.Pod) bool {
		r := removalOf(&p.plan.Status, pod)
		return r.Reason == "ScaleDown" && (r.RoleID == "") == (pool.role == "")
	}
	wantsNoUnit := sim.swapState == "sleep"
	if wantsNoUnit || !slices.ContainsFunc(p.snapshot.Pods, isScaledDown) {
		return
	}
	check := func(what string, without func(gone func(*corev1.Pod) bool) map[unitID]bool, after map[unitID]bool, exempt []podException) {
		for unit := range without(noPod) {
			if after[unit] || isExempt(func(gone func(*corev1.Pod) bool) bool { return without(gone)[unit] }, exempt...) {
				continue
			}
			if left := countInSet(after, unit.set); left < pool.wanted {
				sim.violate("wrong order: scaling down deletes the %s unit %v of pool %q, and keeps only %d such", what, unit, pool.role, left)
			}
		}
	}
	healed, exempt := sim.withoutBriefFailures(p.snapshot.Pods), sim.scaleDownExceptions(p, pool)
	stable := func(gone func(*corev1.Pod) bool) map[unitID]bool { return sim.stableUnits(p, pool, time.Second, gone) }
	loaded := func(gone func(*corev1.Pod) bool) map[unitID]bool { return sim.workingUnits(p, pool, healed, gone) }
	isUnhealthy := func(pod *corev1.Pod) bool { return p.hasCrashedUnit(pod) || p.isUpdating(pod) }
	kept := sim.stableUnits(p, pool, 0, isScaledDown)
	for _, unit := range slices.SortedFunc(maps.Keys(loaded(isScaledDown)), func(a, b unitID) int { return a.ordinal - b.ordinal }) {
		kept[unit] = kept[unit] || exceptKeptName.Applies(p.addsName(pool, unit, kept))
	}
	maps.DeleteFunc(kept, func(_ unitID, counts bool) bool { return !counts })
	check("stable", stable, kept, exempt)
	check("loaded", loaded, loaded(isScaledDown), append(exempt, podException{exceptUnhealthy, isUnhealthy}))
}

// addsName reports whether a group or role replica serves a model name that none of the others in its set serves.
func (p *pass) addsName(pool unitPool, unit unitID, others map[unitID]bool) bool {
	nameOf := func(unit unitID) string {
		return flagOf(p.snapshot.Pods[slices.IndexFunc(p.snapshot.Pods, func(pod *corev1.Pod) bool { return pool.has(unit, pod) })], "--served-model-name")
	}
	for other, counts := range others {
		if counts && other.set == unit.set && nameOf(other) == nameOf(unit) {
			return false
		}
	}
	return nameOf(unit) != ""
}

// checkProof checks that a version that has never served for minReadySeconds reaches at most maxUnavailable + maxSurge
// groups or role replicas. The limit applies only after the step "check-proofs" has found that another version has
// served. before and after map each group or replica to its version before and after the plan.
func (sim *simulation) checkProof(p *pass, pool unitPool, before, after map[unitID]string) {
	for unit := range sim.stableUnits(p, pool, 0, noPod) {
		sim.versionHistory.proven[before[unit]] = true
	}
	if !sim.checksProofs || sim.versionHistory.proven[pool.version] {
		return
	}
	reached := map[unitID]bool{}
	for unit, version := range after {
		if version == pool.version {
			reached[unit] = true
		}
	}
	for unit := range reached {
		n := countInSet(reached, unit.set)
		if before[unit] == pool.version || n <= pool.unavailable+pool.surge {
			continue
		}
		if !exceptRepairedGroup.Applies(pool.role == "" && sim.isRepairedGroup(p, pool, unit)) {
			sim.violate("no proof: %d units of pool %q get a version that has not served, with maxUnavailable %d and maxSurge %d",
				n, pool.role, pool.unavailable, pool.surge)
		}
	}
}

// TestModelsUnderLoad runs random rollouts and scaling on models whose readiness probes fail briefly (see
// loadedHeader).
func TestModelsUnderLoad(t *testing.T) { runGenerator(t) }

func runUnderLoad(g *generator) ([]string, error) {
	return runSteps(g.loadedHeader(), g.loadedStep, loadedSteps)
}

func hasRunSince(pod *corev1.Pod, t time.Time) bool {
	if pod.Status.ContainerStatuses[0].RestartCount > 0 {
		t = t.Add(-state.ReadinessLag) // A probe failure this soon after a restart looks like a result of the restart.
	}
	running := pod.Status.ContainerStatuses[0].State.Running
	return pod.Status.Phase == corev1.PodRunning && running != nil && !running.StartedAt.After(t) && !runsOtherImage(pod)
}
