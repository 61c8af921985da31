package plan_test

import (
	"maps"
	"slices"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apiequality "k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	volcanogang "github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// checkConverged checks that the cluster matches the spec, and that the status reports it.
func (sim *simulation) checkConverged() {
	ms := sim.modelServing()
	if len(sim.manager.snapshot(ms).Pods) != len(sim.ownedPods()) {
		sim.violate("the caches are not in sync")
	}
	s := sim.manager.snapshot(ms)
	p := plan.Compute(s, sim.now)
	if n := len(p.Before) + len(p.Sequences) + len(p.After); n > 0 {
		sim.violate("after convergence, the plan is not empty:\n%s", render(p))
	}
	if status, _ := p.StatusAfter(s, nil, sim.now); !apiequality.Semantic.DeepEqual(status, ms.Status) {
		sim.violate("after convergence, the status is not up to date (-is +wanted):\n%s", cmp.Diff(ms.Status, status))
	}
	update, create, _, err := revision.Resolve(ms, s.Revisions)
	if err != nil || create {
		sim.violate("after convergence, the update revision does not exist: %v", err)
		return
	}
	if sim.kueue.isEnabled {
		sim.checkKueueAtRest()
	}
	sim.checkPods(ms, update)
	sim.checkPercentagePartitions(&pass{snapshot: s, plan: p})
	sim.checkConvergedStatus(ms, update)
	sim.checkHistory(ms, update)
}

func (sim *simulation) checkPods(ms *workloadv1alpha1.ModelServing, update *appsv1.ControllerRevision) {
	target, err := revision.Decode(update)
	if err != nil {
		sim.violate("%v", err)
		return
	}
	existing := sim.podsByReplica()
	replicas, partition, _ := budget(&ms.Spec)
	groups := slices.Sorted(maps.Keys(existing))
	if len(groups) > replicas || (len(groups) < replicas && roleReplicasPerGroup(&ms.Spec) > 0) {
		sim.violate("after convergence, %d groups are wanted, but %v exist", replicas, groups)
	}
	paused := ms.Spec.RolloutStrategy != nil && ms.Spec.RolloutStrategy.Paused
	wantedServices, wantedGroups := map[string]bool{}, map[string]bool{}
	for _, p := range sim.ownedPods() {
		if reason := sim.failures.toReplace[p.UID]; reason != "" {
			sim.violate("after convergence, Pod %s was not replaced %s", p.Name, reason)
		}
		if hangs := sim.isFrozen(p) && sim.getsRequests(p); !exceptHangUnreported.Applies(hangs && sim.gateway.silent) && hangs {
			sim.violate("after convergence, the engine of Pod %s still hangs", p.Name)
		}
	}
	for _, g := range groups {
		hash := sim.newest(existing[g])
		t, ok := sim.template(hash)
		if !ok {
			sim.violate("after convergence, group %d is of revision %s, which does not exist", g, hash)
			return
		}
		roles := t.Template
		if byRole(&ms.Spec) && !paused {
			roles = target
		}
		wanted, got := wantedReplicas(ms, roles), map[string]int{}
		for id, r := range existing[g] {
			sim.checkLabels(r.pods)
			got[r.role]++
			sim.checkReplica(g, id, r, wantedServices)
			for _, p := range r.pods {
				sim.checkPodRevision(ms, p, update, target, partition, paused)
			}
		}
		if byRole(&ms.Spec) && paused {
			wanted = sim.rolesOf(sim.groups[g])
		}
		if diff := cmp.Diff(wanted, got); diff != "" {
			sim.violate("after convergence, role replicas of group %d (-wanted +existing):\n%s", g, diff)
		}
		wantedGroups[names.Group(modelServingName, g)] = true
		if pg, ok := sim.stores[podGroups].objects[names.Group(modelServingName, g)].(*schedulingv1beta1.PodGroup); ok && sim.gangWanted() && !byRole(&ms.Spec) {
			t.Hash = hash
			if updated, changed := volcanogang.Reconcile(pg, volcanogang.Desired(ms, gangtest.Template(ms, t.Template), g, sim.gang.Volcano.Support)); changed {
				sim.violate("after convergence, PodGroup %s is not as wanted (-is +wanted):\n%s", pg.Name, cmp.Diff(pg, updated))
			}
		}
	}
	// A group without Pods also has a PodGroup. A replacement group keeps the position of the group that it replaced.
	for position := 0; len(wantedGroups) < replicas; position++ {
		name := names.Group(modelServingName, position)
		for _, s := range ms.Status.StandIns {
			if s.RoleID == "" && int(s.Position) == position {
				name = s.Group
			}
		}
		wantedGroups[name] = true
	}
	if ms.Spec.GatewayRef != nil {
		wantedServices[names.Service(ms.Name)] = true
	}
	if !sim.gangWanted() {
		wantedGroups = map[string]bool{}
	}
	if diff := cmp.Diff(wantedServices, sim.namesOf(services)); diff != "" {
		sim.violate("after convergence, Services (-wanted +existing):\n%s", diff)
	}
	if diff := cmp.Diff(wantedGroups, sim.namesOf(podGroups)); diff != "" {
		sim.violate("after convergence, PodGroups (-wanted +existing):\n%s", diff)
	}
}

// rolesOf returns how many replicas of each role a group should have while a RoleRollingUpdate is paused.
func (sim *simulation) rolesOf(a *groupRecord) map[string]int {
	wanted := map[string]int{}
	for role := range a.roles {
		if n := sim.roleReplicas[role]; n > 0 {
			wanted[role] = n
		}
	}
	return wanted
}

// wantedReplicas returns how many replicas of each role a group with the revision t should have.
func wantedReplicas(ms *workloadv1alpha1.ModelServing, t revision.Template) map[string]int {
	wanted := map[string]int{}
	for i := range t.Roles {
		if n := revision.RoleReplicas(ms, t, t.Roles[i].Name); n > 0 {
			wanted[t.Roles[i].Name] = n
		}
	}
	return wanted
}

// checkLabels checks that Gangway's labels and annotations have their original values.
func (sim *simulation) checkLabels(pods []*corev1.Pod) {
	for _, p := range pods {
		for annotation, label := range map[string]string{names.AnnotationGroupName: names.LabelGroup, names.AnnotationTaskSpec: names.LabelRole} {
			if is, was := p.Annotations[annotation], originalLabel(p, label); is != was && p.Spec.SchedulerName != corev1.DefaultSchedulerName {
				sim.violate("after convergence, annotation %s of Pod %s is %q, not %q", annotation, p.Name, is, was)
			}
		}
		for _, key := range names.ReservedLabels() {
			is, was := p.Labels[key], originalLabel(p, key)
			if key == names.LabelRevision && byRole(&sim.modelServing().Spec) {
				// Any revision that has the same template for this role is correct.
				if t, _ := sim.template(is); t.RoleHashes[originalLabel(p, names.LabelRole)] == originalLabel(p, names.LabelRoleTemplateHash) {
					continue
				}
			}
			if is != was {
				sim.violate("after convergence, label %s of Pod %s is %q, not %q", key, p.Name, is, was)
			}
		}
	}
}

// checkReplica checks that a role replica's entry Pod and all of its workers exist and are Ready. It adds the Services
// that the replica needs to wantedServices.
func (sim *simulation) checkReplica(g int, id string, r *roleReplicaPods, wantedServices map[string]bool) {
	t, _ := sim.template(r.hash)
	role, _ := t.Role(r.role)
	wanted, got := map[string]bool{}, map[string]bool{}
	for n := range 1 + int(role.WorkerReplicas) {
		wanted[children.PodID{Group: g, Role: r.role, Replica: r.ordinal, Index: n}.Name(modelServingName)] = true
	}
	for _, p := range r.pods {
		got[p.Name] = isReady(p)
		sim.checkContent(p)
	}
	if diff := cmp.Diff(wanted, got); diff != "" {
		sim.violate("after convergence, Pods of role replica %s of group %d, true if Ready (-wanted +existing):\n%s", id, g, diff)
	}
	if role.WorkerReplicas > 0 || slices.ContainsFunc(sim.modelServing().Spec.Template.Roles, func(now workloadv1alpha1.Role) bool {
		return now.Name == r.role && now.WorkerTemplate != nil
	}) {
		if len(t.Plugins) > 0 && t.Plugins[0].Name == "headless-service" {
			wantedServices[r.pods[0].Name+"-discovery"] = true
		}
		wantedServices[names.EntryService(names.Group(modelServingName, g), id)] = true
	}
}

// checkPodRevision checks that a Pod is up to date, unless the rollout is paused or a partition may protect the Pod.
func (sim *simulation) checkPodRevision(ms *workloadv1alpha1.ModelServing, p *corev1.Pod, update *appsv1.ControllerRevision, target revision.Template, partition int, paused bool) {
	if paused {
		return
	}
	if !byRole(&ms.Spec) {
		if got := originalLabel(p, names.LabelRevision); sim.groupPosition(p) >= partition && !isPercentage(groupPartition(&ms.Spec)) && got != update.Labels[names.LabelRevision] {
			sim.violate("after convergence, Pod %s at or above the partition %d is of revision %s, not %s", p.Name, partition, got, update.Name)
		}
		return
	}
	role := originalLabel(p, names.LabelRole)
	for i := range ms.Spec.Template.Roles {
		r := &ms.Spec.Template.Roles[i]
		if r.Name != role || isPercentage(r.Partition) || sim.replicaPosition(p) < protectedOrdinals(r.Partition) {
			continue
		}
		if got, want := originalLabel(p, names.LabelRoleTemplateHash), target.RoleHashes[role]; got != want {
			sim.violate("after convergence, Pod %s is of role template %s, not %s", p.Name, got, want)
		}
	}
}

func (sim *simulation) namesOf(k kind) map[string]bool {
	out := map[string]bool{}
	for name, o := range sim.stores[k].objects {
		if controlledBy(o, sim.modelServing().UID) {
			out[name] = true
		}
	}
	return out
}

func (sim *simulation) checkConvergedStatus(ms *workloadv1alpha1.ModelServing, update *appsv1.ControllerRevision) {
	replicas := ptr.Deref(ms.Spec.Replicas, 1)
	type row struct {
		Generation                     int64
		Replicas, Available            int32
		Ready, AvailableC, Progressing metav1.ConditionStatus
		UpdateRevision                 string
		Recoveries, Removals           int
		Surge                          int32
	}
	conditionOf := func(t string) metav1.ConditionStatus {
		if c := meta.FindStatusCondition(ms.Status.Conditions, t); c != nil {
			return c.Status
		}
		return ""
	}
	want := row{ms.Generation, replicas, replicas, "True", "True", "False", update.Name, 0, 0, 0}
	if ms.Spec.GatewayRef != nil {
		want.Ready = "False" // The simulation has no Gateway that accepts the model's route.
	}
	got := row{
		ms.Status.ObservedGeneration, ms.Status.Replicas, ms.Status.AvailableReplicas,
		conditionOf(workloadv1alpha1.ConditionReady), conditionOf(workloadv1alpha1.ConditionAvailable),
		conditionOf(workloadv1alpha1.ConditionProgressing), ms.Status.UpdateRevision, len(ms.Status.Recoveries),
		len(ms.Status.Removals) + len(ms.Status.InPlaceUpdates), ms.Status.SurgeReplicas,
	}
	if diff := cmp.Diff(want, got); diff != "" {
		sim.violate("after convergence, status (-wanted +is):\n%s", diff)
	}
}

func (sim *simulation) checkHistory(ms *workloadv1alpha1.ModelServing, update *appsv1.ControllerRevision) {
	used := map[string]bool{
		update.Labels[names.LabelRevision]: true,
		hashOf(ms.Status.CurrentRevision):  true,
	}
	used[hashOf(ms.Status.FallbackRevision)], used[hashOf(ms.Status.LastServedRevision)] = true, true
	for _, r := range ms.Status.Roles {
		used[hashOf(r.CurrentRevision)], used[hashOf(r.FallbackRevision)] = true, true
	}
	for _, p := range sim.ownedPods() {
		// When Gangway repairs the label, it can choose another revision with the same template.
		used[originalLabel(p, names.LabelRevision)], used[p.Labels[names.LabelRevision]] = true, true
	}
	for _, o := range sim.stores[podGroups].objects {
		used[o.GetLabels()[names.LabelRevision]] = true
	}
	spare := 0
	for _, o := range sim.stores[revisions].objects {
		// A revision that lost its label after its last Pod was deleted remains until the ModelServing is deleted.
		if controlledBy(o, ms.UID) && !used[o.GetLabels()[names.LabelRevision]] && !exceptUnlabeledRevision.Applies(o.GetLabels()[names.LabelModelServing] == "") {
			spare++
		}
	}
	if limit := int(ptr.Deref(ms.Spec.RevisionHistoryLimit, 10)); spare > limit {
		sim.violate("after convergence, %d revisions are kept beyond those in use, more than %d", spare, limit)
	}
}
