package facts

import (
	"cmp"
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/util/validation"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/plugins"
	"github.com/gangway-serving/gangway/plan/internal/templatematch"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

// restoredNumber is the revision number of a ControllerRevision that was rebuilt from its Pods. It makes that revision
// older than all others.
const restoredNumber = 0

// IsRestored reports whether a revision was rebuilt from its Pods. The status might not mention such a revision,
// because it could not name the revision while that was lost.
func IsRestored(rev *state.Revision) bool { return rev != nil && rev.Number == restoredNumber }

// RestoredInUse returns a rebuilt revision that outdated Pods of a role still use, or nil if there is none. An empty
// role means any role.
func (m *Model) RestoredInUse(role string) *state.Revision {
	if !slices.ContainsFunc(m.History.Objects, func(o *appsv1.ControllerRevision) bool { return o.Revision == restoredNumber }) {
		return nil
	}
	for _, g := range m.View.Groups {
		for _, r := range g.Replicas {
			if own := m.Revisions.Get(r.Revision); IsRestored(own) && (role == "" || r.Role == role) && !m.IsUpdated(r) {
				return own
			}
		}
	}
	return nil
}

// restoreRevisions rebuilds the missing ControllerRevisions that Pods refer to, as far as the running Pods reveal their
// templates. Without its revision, a group that a partition or a pause keeps from being updated could never replace a
// lost Pod.
func (m *Model) restoreRevisions() (restored []*appsv1.ControllerRevision) {
	lost := map[string][]*state.Group{}
	for _, g := range m.View.Groups {
		for _, r := range g.Replicas {
			if g.HasUnknownPods && r.ActivePods > 0 && !slices.Contains(lost[r.Revision], g) && m.isLost(r.Revision) {
				lost[r.Revision] = append(lost[r.Revision], g)
			}
		}
	}
	for _, hash := range slices.Sorted(maps.Keys(lost)) {
		if rev := m.restoreRevision(hash, lost[hash]); rev != nil {
			restored = append(restored, rev)
		}
	}
	return restored
}

// isLost reports whether the revision with the given hash is missing and can be recreated: it is not the update
// revision, no ControllerRevision has the hash, and the hash is valid in a name.
func (m *Model) isLost(hash string) bool {
	hasHash := func(o *appsv1.ControllerRevision) bool { return m.Revisions.HashOf(o.Name) == hash }
	return hash != m.Update.Hash && !slices.ContainsFunc(m.History.Objects, hasHash) && len(validation.IsDNS1123Label(hash)) == 0
}

// restoreRevision rebuilds the ControllerRevision with the given hash from the Pods in groups. It returns nil unless
// the Pods reveal a template for every role that has replicas in the spec, and have no role that the spec lacks.
func (m *Model) restoreRevision(hash string, groups []*state.Group) *appsv1.ControllerRevision {
	ms := m.DeepCopy()
	// Leave out the weights and these plugins, because the Pods already contain what they add.
	ms.Spec.Weights = nil
	ms.Spec.Plugins = slices.DeleteFunc(ms.Spec.Plugins, func(p workloadv1alpha1.PluginSpec) bool { return p.Name == plugins.PodTweaks || plugins.IsEngine(p) })
	replicas, most := map[string][]*state.Replica{}, map[string]int32{}
	for _, g := range groups {
		count := map[string]int32{}
		for _, r := range g.Replicas {
			if r.ActivePods == 0 {
				continue
			}
			count[r.Role]++
			if r.Revision == hash {
				ms.Spec.SchedulerName = r.Pods[0].Spec.SchedulerName
			}
			replicas[r.Role], most[r.Role] = append(replicas[r.Role], r), max(most[r.Role], count[r.Role])
		}
	}
	for i := range ms.Spec.Template.Roles {
		role := &ms.Spec.Template.Roles[i]
		observed := replicas[role.Name]
		delete(replicas, role.Name)
		if len(observed) == 0 && role.Replicas != nil && *role.Replicas == 0 {
			continue
		}
		// Prefer the replicas of the lost revision. After a RoleRollingUpdate, however, a role may have only replicas
		// of other revisions.
		isOther := func(r *state.Replica) bool { return r.Revision != hash }
		if own := slices.DeleteFunc(slices.Clone(observed), isOther); len(own) > 0 {
			observed = own
		}
		role.Replicas = new(most[role.Name])
		if !m.restoreRole(role, observed) {
			return nil
		}
	}
	rev, _, _, err := revision.Resolve(ms, nil)
	if err != nil || len(replicas) > 0 {
		return nil
	}
	rev.Name, rev.Revision = names.Revision(m.Name, hash), restoredNumber
	return revision.RestoreLabels(m.Name, rev)
}

// restoreRole derives a role's templates from its running Pods. It returns false if the Pods disagree, or if no entry
// Pod is running, or no worker although the role has workers.
func (m *Model) restoreRole(role *workloadv1alpha1.Role, replicas []*state.Replica) bool {
	var entry, worker *workloadv1alpha1.PodTemplateSpec
	size := 0
	for _, r := range replicas {
		for _, p := range r.Pods {
			if p.IsTerminating() || p.Status.Phase != corev1.PodRunning {
				continue
			}
			seen := &worker
			if p.Index == 0 {
				seen = &entry
			}
			template := templatematch.Template(p.Pod, essentialPod(r, p, m.Update), r.Group.Name)
			own := cmp.Or(p.GroupSize(), len(r.Pods))
			agrees := cmp.Or(size, own) == own && equality.Semantic.DeepEqual(cmp.Or(*seen, template), template)
			if template == nil || !agrees {
				return false
			}
			*seen, size = template, own
		}
	}
	if entry == nil || size > 1 && worker == nil {
		return false
	}
	role.EntryTemplate, role.WorkerTemplate, role.WorkerReplicas = *entry, worker, int32(size-1)
	return true
}
