package plan_test

import (
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// This file checks that Kueue's backoffs and deactivations apply to the version that caused them, and only to that
// version. A Workload in either state is "held back". A version is a role together with its template hash.

const versionsAnnotation = "gangway.dev/role-templates"

// holdHistory records why Kueue held Workloads back (put them in a backoff or deactivated them). Its maps are keyed by
// Workload UID.
type holdHistory struct {
	// timed contains the role versions that have run since the Workload's PodsReady timer started. blamed contains the
	// versions that were in timed at any of the Workload's timeouts.
	timed, blamed map[types.UID]map[string]bool
	// deleted contains the Workloads that the manager deleted although it saw that they were held back.
	deleted map[types.UID]deletedHold
	// edits is the number of edits to the model (see countEdits) at the time when the Workload was created.
	edits        map[types.UID]int64
	queueChanges int64
}

type deletedHold struct {
	name     string
	founders []*corev1.Pod
	// until is the end of the backoff. It is zero for a deactivated Workload.
	until time.Time
}

func newHoldHistory() holdHistory {
	return holdHistory{
		timed: map[types.UID]map[string]bool{}, blamed: map[types.UID]map[string]bool{},
		deleted: map[types.UID]deletedHold{}, edits: map[types.UID]int64{},
	}
}

func roleVersionOf(p *corev1.Pod) string {
	return originalLabel(p, names.LabelRole) + "=" + originalLabel(p, names.LabelRoleTemplateHash)
}

// recordTimer records the role versions that run in a Workload while its PodsReady timer is running. It ignores
// terminating Pods, because the timer starts when a rollout stops the Pods of a working version.
func (sim *simulation) recordTimer(w *kueue.Workload, isRunning bool) {
	timed := sim.kueue.history.holds.timed
	if !isRunning || timed[w.UID] == nil {
		timed[w.UID] = map[string]bool{}
	}
	for _, p := range sim.membersOf(w.Name) {
		if isRunning && p.DeletionTimestamp == nil {
			timed[w.UID][roleVersionOf(p)] = true
		}
	}
}

func (sim *simulation) recordTimeout(w *kueue.Workload) {
	h := &sim.kueue.history.holds
	if h.blamed[w.UID] == nil {
		h.blamed[w.UID] = map[string]bool{}
	}
	maps.Copy(h.blamed[w.UID], h.timed[w.UID])
}

// checkNoInheritedBackoff checks, once the simulation has settled, that no Pods are held back for the timeouts of a version that has left
// their Workload for good.
func (sim *simulation) checkNoInheritedBackoff() {
	for _, w := range sim.workloads() {
		members, reason := sim.membersOf(w.Name), evictionOf(w).Reason
		isDueToTimeout := isActive(w) && reason == reasonTimeout || reason == reasonBackoffLimit
		isEvicting := slices.ContainsFunc(members, func(p *corev1.Pod) bool { return p.DeletionTimestamp != nil })
		if !isHeldBack(w) || !isDueToTimeout || isEvicting || len(members) == 0 {
			continue
		}
		blamed := maps.Clone(sim.kueue.history.holds.blamed[w.UID])
		maps.DeleteFunc(blamed, func(version string, _ bool) bool { return sim.mayReturn(version, members) })
		if !hasVersions(members, blamed) {
			sim.violate("inherits a backoff: Workload %s is held back for %v, but has Pod %s of %s", w.Name, blamed, members[0].Name, roleVersionOf(members[0]))
		}
	}
}

// mayReturn reports whether a role version can come back to a Workload without an edit. It can if the spec has it, or
// if the role has no Pod among the Workload's members yet, because a rollout may not have reached the missing replica.
func (sim *simulation) mayReturn(version string, members []*corev1.Pod) bool {
	role, hash, _ := strings.Cut(version, "=")
	ms := sim.modelServing()
	hasReplicas := slices.ContainsFunc(ms.Spec.Template.Roles, func(r workloadv1alpha1.Role) bool { return r.Name == role && *r.Replicas > 0 })
	hasPod := slices.ContainsFunc(members, func(p *corev1.Pod) bool { return originalLabel(p, names.LabelRole) == role })
	return hasReplicas && (revision.TemplateOf(ms).RoleHashes[role] == hash || !hasPod)
}

// hasVersions reports whether each of the given role versions has a Pod in all.
func hasVersions(all []*corev1.Pod, versions map[string]bool) bool {
	missing := maps.Clone(versions)
	for _, p := range all {
		delete(missing, roleVersionOf(p))
	}
	return len(missing) == 0
}

// recordDeletedHold records that the manager has deleted a Workload that Kueue was holding back. w must be the Workload
// as the manager saw it.
func (sim *simulation) recordDeletedHold(w *kueue.Workload) {
	h := &sim.kueue.history
	blocksQuota := isActive(w) && holdsQuota(w) && w.Annotations[versionsAnnotation] != "changed"
	if isHeldBack(w) && hasVersions(h.founders[w.UID], h.holds.blamed[w.UID]) && !exceptUnfinishedEviction.Applies(blocksQuota) {
		h.holds.deleted[w.UID] = deletedHold{w.Name, h.founders[w.UID], w.Status.RequeueState.RequeueAt.Time}
	}
}

// checkNoEscape checks that the manager has not ended a backoff or deactivation of an unchanged model by replacing its Workload.
func (sim *simulation) checkNoEscape(w *kueue.Workload) {
	h := &sim.kueue.history
	for uid, hold := range h.holds.deleted {
		if h.holds.edits[uid] != sim.countEdits() || !hold.until.IsZero() && !sim.now.Before(hold.until) {
			continue
		}
		members := sim.membersOf(w.Name)
		isBack := func(old *corev1.Pod) bool {
			return slices.ContainsFunc(members, func(p *corev1.Pod) bool { return p.Name == old.Name && roleVersionOf(p) == roleVersionOf(old) })
		}
		if !slices.ContainsFunc(hold.founders, func(old *corev1.Pod) bool { return !isBack(old) }) {
			sim.violate("escapes a hold: Workload %s is admitted with the Pods of Workload %s, which Kueue held back", w.Name, hold.name)
		}
	}
}

func (sim *simulation) countEdits() int64 {
	return sim.modelServing().Generation + sim.kueue.history.holds.queueChanges
}
