package kueue

import (
	"maps"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// A Pod cannot change its Workload, and a Workload can shrink but not grow. A ServingGroup is therefore arranged in one
// of two ways.
//
// A group that has quota keeps it (keepQuota). Its replicas stay in their Workloads. A replica without Pods takes
// vacant slots (PodSet capacity that no Pod uses) in any of those Workloads, because it may have come back with another
// ordinal. If there are none, the replica queues alone, in a new Workload.
//
// A group that has nothing running, and lacks quota for some required replicas, queues as a whole (queueTogether). Its
// main Workload must then have exactly the required replicas. Every other Workload is deleted, so that no part of the
// group is admitted early.
//
// A Workload that Kueue holds back with a backoff or a deactivation (requeue.go) is not deleted, and an optional
// replica stays in it. If that Workload contains a required replica, the group does not get any new Workload until the
// backoff or deactivation ends.

// arranger implements gang.Gang by assigning a ServingGroup's role replicas to Workloads. Its queue is empty for a
// group that is leaving Kueue.
type arranger struct {
	ms                   *workloadv1alpha1.ModelServing
	queue, priorityClass string
	// target is the revision that the group is moving to.
	target gang.Template
}

// replica is a role replica, along with its current and assigned Workloads.
type replica struct {
	*gang.Replica
	// current is the Workload membership of the replica's existing Pods, or nil if they are not in a Workload.
	current *membership
	// assigned is the Workload membership that the replica keeps or gets, or nil if it has none. shape caches the
	// result of arranger.shapeOf.
	assigned *membership
	shape    shape

	isRequired, waits, isMisplaced bool
}

// isQueued reports whether the replica has Pods and Kueue has admitted none of them, so that it can be recreated at no cost.
func (r *replica) isQueued() bool {
	return len(r.Active) > 0 && !slices.ContainsFunc(r.Active, func(pod *corev1.Pod) bool { return !API.AwaitsQuota(pod) })
}

// isStarted reports whether the replica has a Pod that runs or is about to, in a Workload or outside Kueue. A Pod that is stuck in
// Terminating counts too, because it keeps the main Workload from being replaced.
func (r *replica) isStarted() bool {
	return slices.ContainsFunc(r.Active, func(pod *corev1.Pod) bool { return !API.AwaitsQuota(pod) })
}

func (r *replica) workers() int { return int(r.Template.WorkerReplicas) }

func (a arranger) Arrange(g gang.Group) gang.Layout {
	replicas, workloads := a.placeReplicas(g)
	if g.CreationFails {
		workloads.closeUnfinishedEvictions()
	}
	a.keepReservedNodes(replicas, workloads)

	layout := gang.Layout{Places: make(map[string]gang.Place, len(replicas))}
	for _, r := range replicas {
		place := gang.Place{Waits: r.waits || r.isMisplaced, Misplaced: r.isMisplaced}
		if r.assigned != nil {
			w := workloads.get(r.assigned.workload)
			place.Waits = place.Waits || w.isClosed
			r.assigned.total = w.total()
			layout.UpdatePods = append(layout.UpdatePods, withTotal(r.Active, r.assigned)...)
		}
		if r.assigned != nil && r.Template != nil {
			place.Gang, place.Membership = r.assigned.workload, r.assigned
		}
		layout.Places[r.ID] = place
	}
	for _, name := range slices.Sorted(maps.Keys(workloads)) {
		workloads[name].addWrite(&layout, a.ms, g.Name)
	}
	return layout
}

// placeReplicas assigns a ServingGroup's replicas to Workloads. It uses keepQuota if a replica has started or the
// required replicas have quota. Otherwise it uses queueTogether, unless that would bypass a backoff or deactivation.
func (a arranger) placeReplicas(g gang.Group) ([]*replica, workloads) {
	described := g.Replicas()
	wanted := a.wantedVersions(described)
	replicas, workloads := readReplicas(described), readWorkloads(g.Objects, wanted)
	a.keepQuota(g.Name, replicas, workloads)
	workloads.closeInheritedBackoffs(replicas, a.target.Revision)
	if slices.ContainsFunc(replicas, (*replica).isStarted) || a.hasRequiredQuota(replicas, workloads) {
		return replicas, workloads
	}

	requeued, renewed := readReplicas(described), readWorkloads(g.Objects, wanted)
	if main := renewed[g.Name]; main != nil {
		main.isClosed = main.isClosed || workloads[g.Name].hasInheritedBackoff()
	}
	a.queueTogether(g.Name, requeued, renewed)
	// A main Workload that only has to shrink stays held back, so queuing together does not bypass its backoff or
	// deactivation.
	wouldEscape := func(r *replica) bool {
		return r.isRequired && workloads.holdsBack(r) && (r.assigned.workload != g.Name || renewed[g.Name].isClosed)
	}
	if slices.ContainsFunc(replicas, wouldEscape) {
		for _, r := range replicas {
			r.waits = r.waits || workloads.find(r.assigned) == nil
		}
		return replicas, workloads
	}
	for i, r := range replicas {
		if workloads.holdsBack(r) && r.assigned.workload != g.Name {
			requeued[i], renewed[r.assigned.workload] = r, workloads[r.assigned.workload]
		}
	}
	return requeued, renewed
}

// readReplicas reads each replica's current Workload, and marks the required replicas. For each role that the group
// needs in order to serve, at least one replica is marked. Otherwise, the group could hold quota that it cannot use.
func readReplicas(described []gang.Replica) []*replica {
	replicas, hasRequired := make([]*replica, len(described)), map[string]bool{}
	for i := range described {
		r := &replica{Replica: &described[i]}
		pods := r.Active
		if len(pods) == 0 {
			pods = r.Terminating
		}
		if first := slices.IndexFunc(pods, func(pod *corev1.Pod) bool { return API.GangOf(pod) != "" }); first >= 0 {
			r.current = membershipOf(pods[first])
		}
		if r.Template != nil && r.Required {
			r.isRequired, hasRequired[r.Template.Name] = true, true
		}
		replicas[i] = r
	}
	for _, r := range replicas {
		if r.Template != nil && r.Needed && !hasRequired[r.Template.Name] {
			r.isRequired, hasRequired[r.Template.Name] = true, true
		}
	}
	return replicas
}

// shapeOf returns the shape of a replica's new Pods. It is computed on demand, because a running replica does not need it.
func (a arranger) shapeOf(r *replica) shape {
	if r.shape == (shape{}) {
		r.shape = newShape(r.Template.Name, r.workers(), a.queue, a.priorityClass, r.NewPods())
	}
	return r.shape
}

// matchesCurrent reports whether a replica's new Pods would have the same shape as its existing Pods, so that they
// could reuse the same quota.
func (a arranger) matchesCurrent(r *replica) bool {
	return r.Template != nil && r.current != nil && r.current.shape == a.shapeOf(r)
}

// hasOtherRequest reports whether a replica's new Pods would request something different from Kueue than its existing Pods, for example
// because the model's queue or priority class has changed.
func (a arranger) hasOtherRequest(r *replica) bool {
	return a.queue == "" || r.Template != nil && !a.matchesCurrent(r)
}

func (a arranger) assign(r *replica, workload string) {
	r.assigned = &membership{workload: workload, queue: a.queue, priorityClass: a.priorityClass, shape: a.shapeOf(r)}
}

// keepQuota assigns a ServingGroup's replicas to Workloads without disturbing the replicas that Kueue has admitted.
func (a arranger) keepQuota(group string, replicas []*replica, workloads workloads) {
	var unplaced []*replica
	for _, r := range replicas {
		switch {
		case r.isQueued() && (a.hasOtherRequest(r) || workloads.omits(r)):
			r.isMisplaced = true
		case len(r.Active) > 0:
			r.assigned = r.current // current is nil for a replica that was created outside Kueue. That replica stays outside.
		case a.matchesCurrent(r):
			a.assign(r, r.current.workload)
		case r.current != nil:
			r.waits = true // The replica's old Pods still occupy their slots in the Workload.
		case r.Template != nil:
			unplaced = append(unplaced, r)
		}
		workloads.count(r)
	}
	workloads.closeAbandoned()
	for _, r := range a.returnToHeldWorkloads(group, unplaced, workloads) {
		if name := workloads.findVacancy(a.shapeOf(r).pods(r.workers()), podmeta.ReplicaWorkload(group, r.ID), group); name != "" {
			a.assign(r, name)
			workloads.count(r)
		}
	}
	a.promote(replicas, workloads)
	// An optional replica must not take the quota that a required replica is waiting for.
	lacksQuota := slices.ContainsFunc(replicas, func(r *replica) bool {
		return r.isRequired && !r.isStarted() && !workloads.admits(r)
	})
	for _, r := range unplaced {
		if r.assigned != nil {
			continue
		}
		own := workloads.nameFor(podmeta.ReplicaWorkload(group, r.ID))
		r.waits = workloads.isInUse(own) || lacksQuota && !r.isRequired
		if !r.waits {
			a.assign(r, own)
			workloads.count(r)
		}
	}
}

// promote reserves vacant slots in admitted Workloads for replicas that are still waiting for quota, and marks those
// replicas for recreation. For example, a replacement replica has to queue while the Pods that it replaces are
// terminating, and can take their slots afterward. A replica that Kueue holds back stays where it is, because
// returnToHeldWorkloads would undo the move, and its Pods would be recreated in a loop.
func (a arranger) promote(replicas []*replica, workloads workloads) {
	for _, r := range replicas {
		if r.Template == nil || r.current == nil || r.isStarted() || workloads.admits(r) || workloads.holdsBack(r) {
			continue
		}
		pods := a.shapeOf(r).pods(r.workers())
		if name := workloads.findVacancy(pods); name != "" && workloads[name].observed.isAdmitted() {
			workloads[name].staying.add(pods)
			r.waits, r.isMisplaced = true, len(r.Active) > 0
		}
	}
}

// keepReservedNodes prevents a PodSet from shrinking if topology-aware scheduling has reserved nodes for it. Kueue would release the quota
// but not the nodes, and a PodSet cannot grow again, so replicas that are added to the role later could never use those nodes. The quota is
// still released if a replica with another shape is waiting for it.
func (a arranger) keepReservedNodes(replicas []*replica, workloads workloads) {
	waiting := map[shape]bool{}
	for _, r := range replicas {
		if r.Template != nil && !r.isStarted() && !workloads.admits(r) {
			waiting[a.shapeOf(r)] = true
		}
	}
	for _, w := range workloads {
		if w.observed == nil {
			continue
		}
		for _, set := range w.observed.Status.Admission.PodSetAssignments {
			isOtherWaiting := len(waiting) > 1 || len(waiting) == 1 && !waiting[shapeOfPodSet(set.Name)]
			if set.TopologyAssignment != nil && !isOtherWaiting {
				w.kept = append(w.kept, set.Name)
			}
		}
	}
}

// hasRequiredQuota reports whether keepQuota has assigned as many replicas of each role to admitted Workloads as the
// group requires.
func (arranger) hasRequiredQuota(replicas []*replica, workloads workloads) bool {
	missing := map[string]int{}
	for _, r := range replicas {
		if r.isRequired {
			missing[r.Template.Name]++
		}
		if r.Template != nil && workloads.admits(r) {
			missing[r.Template.Name]--
		}
	}
	return !slices.ContainsFunc(slices.Collect(maps.Values(missing)), func(n int) bool { return n > 0 })
}

// queueTogether assigns the required replicas to the ServingGroup's main Workload, and makes all other replicas wait.
func (a arranger) queueTogether(group string, replicas []*replica, workloads workloads) {
	if workloads[group] == nil && a.isSubmitted(group, replicas) {
		awaitWorkload(group, replicas, workloads)
		return
	}
	required := podCounts{}
	for _, r := range replicas {
		if r.isRequired {
			required.add(a.shapeOf(r).pods(r.workers()))
		}
	}
	// A main Workload that is too large is shrunk instead of replaced, so that it keeps its position in the queue.
	isEnough := func(slots, pods int) bool { return slots >= pods }
	for name, w := range workloads {
		w.isClosed = w.isClosed || name != group || !maps.EqualFunc(w.observed.counts(), required, isEnough)
	}
	main := workloads.get(group)
	for _, r := range replicas {
		isInPlace := r.current == nil || r.current.workload == group && a.matchesCurrent(r)
		if r.isRequired && isInPlace && !main.isClosed {
			a.assign(r, group)
		}
		r.isMisplaced = r.assigned == nil && r.isQueued()
		workloads.count(r)
	}
	workloads.closeAbandoned()
	// Kueue creates the Workload as soon as the number of Pods that it sees reaches the total in their annotationTotal
	// annotation. So no Pod joins until that total is known.
	isReady := !main.isClosed && main.leaving.total() == 0 && maps.Equal(main.staying, required)
	for _, r := range replicas {
		r.waits = r.assigned == nil || !isReady
	}
	main.expected = required.total()
}

// isSubmitted reports whether two conditions hold for the main Workload: all the Pods that annotationTotal announces
// exist, and new Pods would have the same shapes as the existing ones.
func (a arranger) isSubmitted(group string, replicas []*replica) bool {
	var members []*corev1.Pod
	for _, r := range replicas {
		if r.current == nil || r.current.workload != group {
			continue
		}
		if r.Template != nil && !a.matchesCurrent(r) {
			return false
		}
		members = slices.Concat(members, r.Active, r.Terminating)
	}
	total := strconv.Itoa(len(members))
	return len(members) > 0 && !slices.ContainsFunc(members, func(pod *corev1.Pod) bool { return pod.Annotations[annotationTotal] != total })
}

// awaitWorkload makes all replicas wait, so that nothing changes until the main Workload is observed. Kueue may already
// have created that Workload, and would then delete any Pod that joined it.
func awaitWorkload(group string, replicas []*replica, workloads workloads) {
	for _, r := range replicas {
		r.waits = true
		if r.current != nil && r.current.workload == group {
			r.assigned = r.current
		}
		workloads.count(r)
	}
}

// withTotal returns corrected copies of the Pods in m's Workload whose annotationTotal differs from m.total.
func withTotal(pods []*corev1.Pod, m *membership) (updated []*corev1.Pod) {
	total := strconv.Itoa(m.total)
	for _, pod := range pods {
		if pod.DeletionTimestamp == nil && API.GangOf(pod) == m.workload && pod.Annotations[annotationTotal] != total {
			pod = pod.DeepCopy()
			pod.Annotations[annotationTotal] = total
			updated = append(updated, pod)
		}
	}
	return updated
}
