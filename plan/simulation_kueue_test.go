package plan_test

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// This file simulates the Pod controller of Kueue 0.19, and simulation_kueue_queue_test.go simulates its timers and its scheduler.
// Kueue's controllers act at any time, but their own caches are always up to date.

// The simulation spells out Kueue's names instead of importing them, so that it would notice a wrong name in the
// product.
const (
	kueueQueueLabel       = "kueue.x-k8s.io/queue-name"
	kueueGroupLabel       = "kueue.x-k8s.io/pod-group-name"
	kueueTotalAnnotation  = "kueue.x-k8s.io/pod-group-total-count"
	kueuePodSetAnnotation = "kueue.x-k8s.io/role-hash"
	kueueGate             = "kueue.x-k8s.io/admission"
	kueueFinalizer        = "kueue.x-k8s.io/resource-in-use"

	quotaReserved = "QuotaReserved"
	admitted      = "Admitted"
	evicted       = "Evicted"
	podsReady     = "PodsReady"
	lacksPods     = "WaitingForReplacementPods"
	requeued      = "Requeued"

	ampleQuota = 1000
)

// kueueCluster is the state of the simulated Kueue, apart from its Workloads, which are in a store.
type kueueCluster struct {
	isEnabled, isDown bool
	config            kueueConfig
	quota             int
	jobs              kueueJobs
	// isQueued is true for the Workloads in the scheduler's queue. reservedNodes is the number of Pods that each
	// Workload had at its last admission under topology-aware scheduling.
	isQueued      map[types.UID]bool
	reservedNodes map[types.UID]int
	history       kueueHistory
}

// kueueStep carries out a step that starts with "kueue".
//
//	enable             the chart value kueue.enabled is set, and the manager restarts
//	queue NAME|none    the model's queue label changes
//	quota N            the ClusterQueue has quota for N Pods
//	configure OPTION   see kueueConfig
//	job [PRIORITY]     Jobs with one Pod each start to wait in the queue; their default priority is 1, and the model's is 0
//	job-ends           all Jobs end
//	preempt WORKLOAD   Jobs with a higher priority evict an admitted Workload
//	deactivate WORKLOAD, activate WORKLOAD  an administrator sets spec.active
//	down, up           Kueue's controllers stop or resume
//	reconcile GROUP    the Pod controller processes one Pod group once
//	schedule           timeouts and backoffs expire, and the Workloads that fit are admitted
//	collect            the garbage collector deletes the Workloads that have no owner left
func (sim *simulation) kueueStep(f []string) {
	switch k := &sim.kueue; f[0] {
	case "enable":
		*k = kueueCluster{
			isEnabled: true, config: defaultKueueConfig, quota: ampleQuota,
			isQueued: map[types.UID]bool{}, reservedNodes: map[types.UID]int{}, history: newKueueHistory(),
		}
		sim.gang.Kueue = kueue.Scheduler{Enabled: true, Served: true}
		sim.manager = newManager(sim)
	case "queue":
		ms := sim.modelServing().DeepCopy()
		metav1.SetMetaDataLabel(&ms.ObjectMeta, kueueQueueLabel, f[1])
		if f[1] == "none" {
			delete(ms.Labels, kueueQueueLabel)
		}
		sim.storeObject(ms)
		k.history.holds.queueChanges++
	case "quota":
		k.quota = number(f[1])
	case "configure":
		k.config.set(f[1])
	case "job":
		sim.submitJobs(number(append(f, "1")[1]))
	case "job-ends":
		k.jobs = kueueJobs{}
	case "preempt":
		if w := sim.workload(f[1]); w != nil && !k.isDown && holdsQuota(w) && !hasCondition(w, evicted) {
			sim.submitJobs(1)
			sim.evictWorkload(w, reasonPreempted, "Preempted to accommodate a workload due to prioritization in the ClusterQueue")
		}
	case "deactivate", "activate":
		if w := sim.workload(f[1]); w != nil {
			updateObject(sim, w, func(w *kueue.Workload) { w.Spec.Active = new(f[0] == "activate") })
		}
	case "down", "up":
		k.isDown = f[0] == "down"
	case "reconcile":
		sim.reconcilePodGroup(f[1])
	case "schedule":
		sim.scheduleWorkloads()
	case "collect":
		sim.collectWorkloads()
	default:
		panic("no such step: kueue " + f[0])
	}
}

// runKueue lets each of Kueue's controllers act once, and reports whether anything changed.
func (sim *simulation) runKueue() bool {
	if !sim.kueue.isEnabled {
		return false
	}
	before := sim.kueueEvents()
	for _, name := range sim.podGroupNames() {
		sim.reconcilePodGroup(name)
	}
	sim.collectWorkloads()
	sim.scheduleWorkloads()
	return sim.kueueEvents() > before
}

func (sim *simulation) kueueEvents() int {
	return len(sim.stores[pods].events) + len(sim.stores[workloads].events)
}

// podGroupNames returns the sorted names of Kueue's Pod groups: the existing Workloads, and the Workloads that Kueue
// has yet to create for labeled Pods.
func (sim *simulation) podGroupNames() []string {
	all := slices.Collect(maps.Keys(sim.stores[workloads].objects))
	for _, o := range sim.stores[pods].objects {
		if name := o.GetLabels()[kueueGroupLabel]; name != "" {
			all = append(all, name)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

func (sim *simulation) workload(name string) *kueue.Workload {
	w, _ := sim.stores[workloads].objects[name].(*kueue.Workload)
	return w
}

func (sim *simulation) workloads() (all []*kueue.Workload) {
	for _, o := range sim.stores[workloads].list() {
		all = append(all, o.(*kueue.Workload))
	}
	return all
}

// membersOf returns the Pods in the named Kueue Pod group, sorted by name.
func (sim *simulation) membersOf(name string) (members []*corev1.Pod) {
	for _, o := range sim.stores[pods].objects {
		if o.GetLabels()[kueueGroupLabel] == name {
			members = append(members, o.(*corev1.Pod))
		}
	}
	slices.SortFunc(members, func(a, b *corev1.Pod) int { return cmp.Compare(a.Name, b.Name) })
	return members
}

func hasCondition(w *kueue.Workload, conditionType string) bool {
	return meta.IsStatusConditionTrue(w.Status.Conditions, conditionType)
}

func holdsQuota(w *kueue.Workload) bool { return hasCondition(w, quotaReserved) }

func isGated(p *corev1.Pod) bool {
	return slices.Contains(p.Spec.SchedulingGates, corev1.PodSchedulingGate{Name: kueueGate})
}

// isSuspended reports whether a Pod is gated or has failed. Kueue does not need to stop such a Pod.
func isSuspended(p *corev1.Pod) bool { return isGated(p) || p.Status.Phase == corev1.PodFailed }

// podSetsOf counts the given Pods by PodSet. A terminating Pod still counts toward its PodSet, but a failed Pod does
// not.
func podSetsOf(members []*corev1.Pod) map[string]int {
	counts := map[string]int{}
	for _, p := range members {
		if p.Status.Phase != corev1.PodFailed {
			counts[p.Annotations[kueuePodSetAnnotation]]++
		}
	}
	return counts
}

func podSetSizes(w *kueue.Workload) map[string]int {
	counts := map[string]int{}
	for _, set := range w.Spec.PodSets {
		counts[set.Name] = set.Count
	}
	return counts
}

func sum(counts map[string]int) (total int) {
	for _, n := range counts {
		total += n
	}
	return total
}

// hasRunningPod reports whether any of the Pods is running. It ignores Pods that are still terminating a whole grace
// period after their deletion deadline.
func (sim *simulation) hasRunningPod(members []*corev1.Pod) bool {
	return slices.ContainsFunc(members, func(p *corev1.Pod) bool {
		isOverdue := p.DeletionTimestamp != nil && sim.now.Sub(p.DeletionTimestamp.Time) > time.Duration(*p.DeletionGracePeriodSeconds)*time.Second
		return p.Status.Phase == corev1.PodRunning && !isOverdue
	})
}

// setCondition sets a condition on the named Workload, and reports whether that changed the Workload.
func (sim *simulation) setCondition(name, conditionType string, isTrue bool, reason, message string) bool {
	w := sim.workload(name).DeepCopy()
	c := metav1.Condition{Type: conditionType, Status: metav1.ConditionFalse, Reason: reason, Message: message, LastTransitionTime: sim.timestamp()}
	if isTrue {
		c.Status = metav1.ConditionTrue
	}
	changed := meta.SetStatusCondition(&w.Status.Conditions, c)
	if changed {
		sim.storeObject(w)
	}
	return changed
}

// reconcilePodGroup reconciles one Pod group once. It takes the same steps in the same order as Kueue's Pod controller.
func (sim *simulation) reconcilePodGroup(name string) {
	w, members := sim.workload(name), sim.membersOf(name)
	switch {
	case sim.kueue.isDown:
	case len(members) == 0:
		sim.removeFinalizer(name)
	case w == nil:
		if !slices.ContainsFunc(members, isSuspended) {
			sim.stopPods(members, "there is no Workload")
		}
		if !sim.hasRunningPod(members) {
			sim.createWorkload(name, members)
		}
	default:
		kept, excess := matchPods(w, members)
		if len(kept) == 0 {
			sim.replaceWorkload(w, members)
			return
		}
		sim.addOwners(w, kept)
		sim.deleteMembers(excess, "its Workload has no place for it")
		sim.reconcileWorkload(name, kept)
	}
}

// matchPods returns the Pods that fit into a Workload, and the Pods that exceed the size of their PodSet. Like Kueue,
// it ignores Pods whose PodSet is not in the Workload, and prefers to keep admitted Pods and older Pods.
func matchPods(w *kueue.Workload, members []*corev1.Pod) (kept, excess []*corev1.Pod) {
	rank := map[bool]int{true: 1}
	free := podSetSizes(w)
	for _, p := range slices.SortedStableFunc(slices.Values(members), func(a, b *corev1.Pod) int {
		return cmp.Or(rank[isGated(a)]-rank[isGated(b)], a.CreationTimestamp.Compare(b.CreationTimestamp.Time))
	}) {
		set := p.Annotations[kueuePodSetAnnotation]
		switch n, isKnown := free[set]; {
		case !isKnown || p.Status.Phase == corev1.PodFailed:
		case n > 0:
			kept = append(kept, p)
			free[set]--
		default:
			excess = append(excess, p)
		}
	}
	// A failed Pod stays in the group until another Pod has taken its place.
	for _, p := range members {
		if set := p.Annotations[kueuePodSetAnnotation]; p.Status.Phase == corev1.PodFailed && free[set] > 0 {
			kept = append(kept, p)
			free[set]--
		}
	}
	return kept, excess
}

// composePodSets returns the PodSets of a Workload for the given Pods, and deletes any Pods beyond the group's total
// count. It returns nil unless the Pods that have not failed agree on their queue and total count, and at least that
// many exist.
func (sim *simulation) composePodSets(members []*corev1.Pod) (sets []kueue.PodSet) {
	total := members[0].Annotations[kueueTotalAnnotation]
	active := slices.DeleteFunc(slices.Clone(members), func(p *corev1.Pod) bool { return p.Status.Phase == corev1.PodFailed })
	disagrees := func(p *corev1.Pod) bool {
		return p.Annotations[kueueTotalAnnotation] != total || p.Labels[kueueQueueLabel] != members[0].Labels[kueueQueueLabel]
	}
	if len(active) < number(total) || slices.ContainsFunc(active, disagrees) {
		return nil
	}
	slices.SortStableFunc(active, func(a, b *corev1.Pod) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	sim.deleteMembers(active[number(total):], "its group has more Pods than its total")
	counts := podSetsOf(active[:number(total)])
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		sets = append(sets, kueue.PodSet{Name: name, Count: counts[name]})
	}
	return sets
}

func (sim *simulation) createWorkload(name string, members []*corev1.Pod) {
	sets := sim.composePodSets(members)
	if sets == nil {
		return
	}
	w := &kueue.Workload{
		Name: name, Finalizers: []string{kueueFinalizer},
		Spec: kueue.WorkloadSpec{QueueName: members[0].Labels[kueueQueueLabel], PodSets: sets},
	}
	for _, p := range members {
		w.OwnerReferences = append(w.OwnerReferences, podOwner(p))
	}
	sim.log("  Kueue creates Workload %s %v", name, sets)
	sim.checkQueuedTogether(members)
	sim.createObject(w)
	sim.kueue.isQueued[w.UID] = true
	sim.kueue.history.founders[w.UID], sim.kueue.history.holds.edits[w.UID] = members, sim.countEdits()
}

// replaceWorkload deletes or rewrites a Workload that matches none of its group's Pods, as Kueue does.
func (sim *simulation) replaceWorkload(w *kueue.Workload, members []*corev1.Pod) {
	sim.checkMismatch(w, members)
	isRunning := !slices.ContainsFunc(members, isSuspended)
	if isRunning {
		sim.stopPods(members, "its Workload does not match")
	}
	if isRunning || holdsQuota(w) {
		sim.stores[workloads].remove(w.Name)
	} else if sets := sim.composePodSets(members); sets != nil {
		updateObject(sim, w, func(w *kueue.Workload) {
			w.Spec.QueueName, w.Spec.PodSets = members[0].Labels[kueueQueueLabel], sets
		})
	}
}

func podOwner(p *corev1.Pod) metav1.OwnerReference {
	return metav1.OwnerReference{APIVersion: "v1", Kind: "Pod", Name: p.Name, UID: p.UID}
}

// addOwners makes the given Pods owners of a Workload. A Pod's reference replaces the reference to an earlier Pod with
// the same name.
func (sim *simulation) addOwners(w *kueue.Workload, members []*corev1.Pod) {
	owners := slices.Clone(w.OwnerReferences)
	for _, p := range members {
		if i := slices.IndexFunc(owners, func(ref metav1.OwnerReference) bool { return ref.Name == p.Name }); i >= 0 {
			owners[i] = podOwner(p)
		} else {
			owners = append(owners, podOwner(p))
		}
	}
	// Kueue writes the references only if their number has grown.
	if len(owners) > len(w.OwnerReferences) {
		updateObject(sim, w, func(w *kueue.Workload) { w.OwnerReferences = owners })
	}
}

// reconcileWorkload takes Kueue's next step for a Workload that matches its Pods: it updates a condition, stops the
// Pods, or removes their scheduling gates. Like Kueue, it returns as soon as it has changed a condition.
func (sim *simulation) reconcileWorkload(name string, members []*corev1.Pod) {
	w := sim.workload(name)
	lacks := sum(podSetsOf(members)) < sum(podSetSizes(w))
	switch {
	case lacks != hasCondition(w, lacksPods):
		sim.setCondition(name, lacksPods, lacks, map[bool]string{true: "PodsFailed", false: "PodsReady"}[lacks], "")
	case w.DeletionTimestamp != nil:
		sim.deleteMembers(members, "its Workload is deleted")
		sim.removeFinalizer(name)
	case sim.updatePodsReady(w, members):
	case hasCondition(w, evicted):
		sim.stopPods(members, "")
		if holdsQuota(w) && !sim.hasRunningPod(members) {
			sim.finishEviction(w)
		}
	case !slices.ContainsFunc(members, isSuspended):
		if !hasCondition(w, admitted) {
			sim.stopPods(members, "its Workload is not admitted")
		}
	case hasCondition(w, admitted):
		for _, p := range members {
			if isGated(p) {
				updateObject(sim, p, func(p *corev1.Pod) { p.Spec.SchedulingGates = nil })
			}
		}
	}
}

// updatePodsReady updates the PodsReady condition, which waitForPodsReady watches, and reports whether the condition
// changed. A terminating Pod can still count as Ready.
func (sim *simulation) updatePodsReady(w *kueue.Workload, members []*corev1.Pod) bool {
	first := sim.membersOf(w.Name)[0]
	areReady := len(members) >= number(first.Annotations[kueueTotalAnnotation]) && !slices.ContainsFunc(members, func(p *corev1.Pod) bool {
		return !slices.ContainsFunc(p.Status.Conditions, func(c corev1.PodCondition) bool { return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue })
	})
	was := ptr.Deref(meta.FindStatusCondition(w.Status.Conditions, podsReady), metav1.Condition{})
	switch {
	case !hasCondition(w, admitted):
		return sim.setCondition(w.Name, podsReady, false, reasonWaitForStart, "")
	case areReady && (was.Reason == reasonWaitForRecovery || was.Reason == "Recovered"):
		return sim.setCondition(w.Name, podsReady, true, "Recovered", "")
	case areReady:
		return sim.setCondition(w.Name, podsReady, true, "Started", "")
	case was.Status == metav1.ConditionTrue || was.Reason == reasonWaitForRecovery:
		return sim.setCondition(w.Name, podsReady, false, reasonWaitForRecovery, "")
	default:
		return sim.setCondition(w.Name, podsReady, false, reasonWaitForStart, "")
	}
}

// stopPods deletes the Pods that are neither gated nor failed, on behalf of Kueue. mistake is empty for an eviction,
// and otherwise describes what Gangway should have prevented.
func (sim *simulation) stopPods(members []*corev1.Pod, mistake string) {
	sim.deleteMembers(slices.DeleteFunc(slices.Clone(members), isSuspended), mistake)
}

// deleteMembers deletes Pods on behalf of Kueue. mistake is empty for an eviction, and otherwise describes what Gangway
// should have prevented.
func (sim *simulation) deleteMembers(members []*corev1.Pod, mistake string) {
	for _, p := range members {
		if p.DeletionTimestamp != nil {
			continue
		}
		sim.log("  Kueue deletes Pod %s", p.Name)
		sim.recordDeletionByKueue(p, mistake)
		stopped := corev1.PodCondition{Type: "TerminationTarget", Status: corev1.ConditionTrue}
		if mistake == "" {
			eviction := meta.FindStatusCondition(sim.workload(p.Labels[kueueGroupLabel]).Status.Conditions, evicted)
			stopped.Reason, stopped.Message = "WorkloadEvictedDueTo"+eviction.Reason, eviction.Message
		}
		updateObject(sim, p, func(p *corev1.Pod) { p.Status.Conditions = append(p.Status.Conditions, stopped) })
		sim.delete(pods, sim.pod(p.Name), false)
	}
}

// removeFinalizer removes Kueue's finalizer from the named Workload, which completes a pending deletion. The finalizer
// never comes back, because Kueue adds it only when it creates a Workload.
func (sim *simulation) removeFinalizer(name string) {
	switch w := sim.workload(name); {
	case w == nil:
	case w.DeletionTimestamp != nil:
		sim.stores[workloads].remove(name)
	case len(w.Finalizers) > 0:
		updateObject(sim, w, func(w *kueue.Workload) { w.Finalizers = nil })
	}
}

func (sim *simulation) deleteWorkload(w *kueue.Workload) {
	if len(w.Finalizers) == 0 {
		sim.stores[workloads].remove(w.Name)
	} else if w.DeletionTimestamp == nil {
		updateObject(sim, w, func(w *kueue.Workload) { w.DeletionTimestamp = new(sim.timestamp()) })
	}
}

// collectWorkloads simulates the garbage collector. It deletes the Workloads that have no owner left, and removes
// references to owners that no longer exist from the other Workloads.
func (sim *simulation) collectWorkloads() {
	isGone := func(ref metav1.OwnerReference) bool {
		p := sim.pod(ref.Name)
		return ref.UID != sim.modelServing().UID && (p == nil || p.UID != ref.UID)
	}
	for _, w := range sim.workloads() {
		switch left := slices.DeleteFunc(slices.Clone(w.OwnerReferences), isGone); {
		case len(left) == 0:
			sim.deleteWorkload(w)
		case len(left) < len(w.OwnerReferences):
			updateObject(sim, w, func(w *kueue.Workload) { w.OwnerReferences = left })
		}
	}
}

// observeWorkloads adds to a snapshot the Workloads that controllers/gather would find: those with the model's label,
// and those that one of the model's Pods owns.
func (sim *simulation) observeWorkloads(s *state.Snapshot) {
	if !sim.kueue.isEnabled {
		return
	}
	for name, o := range sim.stores[workloads].cached {
		isMember := func(p *corev1.Pod) bool { return p.Labels[kueueGroupLabel] == name }
		isOwner := func(p *corev1.Pod) bool {
			return slices.ContainsFunc(o.GetOwnerReferences(), func(ref metav1.OwnerReference) bool { return ref.Name == p.Name })
		}
		if o.GetLabels()[names.LabelModelServing] == modelServingName || slices.ContainsFunc(s.Pods, isMember) && slices.ContainsFunc(s.Pods, isOwner) {
			s.Gangs = append(s.Gangs, o)
		}
	}
}

// writeWorkload applies one of the manager's actions to a Workload, with the same checks as controllers/apply and
// Kueue's webhook.
func (sim *simulation) writeWorkload(a action.Action, w *kueue.Workload) response {
	s, current := sim.stores[workloads], sim.workload(w.Name)
	defer func() { s.ownWrites = len(s.events) }()
	switch {
	case a.Verb == action.Create || w.Labels[names.LabelModelServing] != modelServingName:
		sim.violate("refused write: %s Workload %s, which has the labels %v", a.Verb, w.Name, w.Labels)
	case a.Verb == action.Delete:
		if current != nil && current.UID == w.UID {
			sim.checkPodSetSizes(current, nil)
			sim.recordDeletedHold(w)
			sim.deleteWorkload(current)
		}
	case current == nil:
		return response{action.Transient, fmt.Sprintf("Workload %q not found", w.Name)}
	case current.ResourceVersion != w.ResourceVersion:
		return response{action.Transient, fmt.Sprintf("Workload %q: %s", w.Name, conflictMessage)}
	default:
		onlyShrinks := func(is, was kueue.PodSet) bool { return is.Name == was.Name && is.Count <= was.Count }
		if holdsQuota(current) && !slices.EqualFunc(w.Spec.PodSets, current.Spec.PodSets, onlyShrinks) {
			sim.violate("refused write: the PodSets of admitted Workload %s change from %v to %v", w.Name, current.Spec.PodSets, w.Spec.PodSets)
		}
		sim.checkPodSetSizes(current, podSetSizes(w))
		sim.storeObject(w.DeepCopy())
	}
	return success
}
