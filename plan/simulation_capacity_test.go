package plan_test

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// capacity is the simulation's own count of the groups and role replicas that can serve requests. It is computed
// independently of the planner's package plan/state.
type capacity struct {
	// complete is the number of role replicas whose Pods are all Ready, by group ordinal and role name.
	complete map[int]map[string]int
	// serving maps the ordinal of each serving group to the hash of its newest revision.
	serving map[int]string
	// entries are the entry Pods of the complete role replicas.
	entries []*corev1.Pod
}

// capacityOf computes the capacity that the given Pods provide. It leaves out a role replica if gone is true for one of
// its Pods, or if one of its Pods is waiting for an in-place update.
func (sim *simulation) capacityOf(ms *workloadv1alpha1.ModelServing, all []*corev1.Pod, gone func(*corev1.Pod) bool) capacity {
	c := capacity{complete: map[int]map[string]int{}, serving: map[int]string{}}
	for g, replicas := range sim.byReplica(all) {
		complete, present := map[string]int{}, map[string]bool{}
		var layouts [][]workloadv1alpha1.Role
		for _, r := range replicas {
			present[r.role] = !byRole(&ms.Spec)
			if !sim.available(r) || slices.ContainsFunc(r.pods, func(p *corev1.Pod) bool { return gone(p) || awaitsImages(&ms.Status, p) }) {
				continue
			}
			complete[r.role]++
			c.entries = append(c.entries, r.pods[slices.IndexFunc(r.pods, isEntry)])
			t, _ := sim.template(r.hash)
			hashes := sim.roleHashes(ms)
			if byRole(&ms.Spec) || maps.Equal(t.RoleHashes, hashes) {
				layouts = append(layouts, ms.Spec.Template.Roles)
			}
			if t.RoleHashes[r.role] != hashes[r.role] || !byRole(&ms.Spec) && !maps.Equal(t.RoleHashes, hashes) {
				layouts = append(layouts, t.Roles)
			}
		}
		c.complete[g] = complete
		isDecode := func(p *corev1.Pod) bool { return groupOf(p) == g && isFront(ms, p) }
		canServe := func(p *corev1.Pod) bool { return isDecode(p) && !sim.lacksPartner(ms, p, c.entries) }
		if slices.ContainsFunc(c.entries, isDecode) && !slices.ContainsFunc(c.entries, canServe) {
			continue
		}
		for _, roles := range layouts {
			if !slices.ContainsFunc(roles, func(r workloadv1alpha1.Role) bool {
				return complete[r.Name] == 0 && sim.isNeeded(ms, r.Name) && (present[r.Name] || ptr.Deref(r.Replicas, 1) > 0)
			}) {
				c.serving[g] = sim.newest(replicas)
			}
		}
	}
	return c
}

// roleHashes returns the template hash of each role in the spec. The hashes are slow to compute, so they are cached for
// each generation.
func (sim *simulation) roleHashes(ms *workloadv1alpha1.ModelServing) map[string]string {
	key := string(ms.UID) + "/" + strconv.FormatInt(ms.Generation, 10)
	if sim.specHashes[key] == nil {
		sim.specHashes[key] = revision.TemplateOf(ms).RoleHashes
	}
	return sim.specHashes[key]
}

func (sim *simulation) isNeeded(ms *workloadv1alpha1.ModelServing, role string) bool {
	return !isOptional(&ms.Spec, role) && sim.replicasOf(ms, role) > 0
}

func isOptional(spec *workloadv1alpha1.ModelServingSpec, role string) bool {
	if spec.Template.GangPolicy == nil {
		return false
	}
	n, isSet := spec.Template.GangPolicy.MinRoleReplicas[role]
	return isSet && n == 0
}

// replicasOf returns a role's replica count in the spec. If the spec no longer has the role, it returns the last count
// that the manager recorded.
func (sim *simulation) replicasOf(ms *workloadv1alpha1.ModelServing, role string) int {
	for _, r := range ms.Spec.Template.Roles {
		if r.Name == role {
			return int(ptr.Deref(r.Replicas, 1))
		}
	}
	return sim.roleReplicas[role]
}

// liveCapacity returns the current capacity of the cluster, without the Pods that Gangway is removing.
func (sim *simulation) liveCapacity() capacity {
	ms := sim.modelServing()
	return sim.capacityOf(ms, sim.ownedPods(), func(p *corev1.Pod) bool { return isRemoving(&ms.Status, p) })
}

// expect carries out an "expect" step, which reports a violation unless a count equals N. The forms are:
//
//   - "serving N" counts the serving groups.
//   - "ready|pods|requests|standby|restarted N [TEXT]" counts the Pods in that state whose name, image or weights
//     contain TEXT.
//   - "jobs N" counts the download Jobs created so far.
//   - "updated N" checks status.updatedReplicas.
//   - "condition 0|1 TYPE REASON" checks whether a condition has that reason.
//   - "events N TEXT" counts the Events so far that contain TEXT.
func (sim *simulation) expect(f []string) {
	got := 0
	for _, p := range sim.ownedPods() {
		is := map[string]bool{"ready": isReady(p), "pods": p.DeletionTimestamp == nil, "requests": sim.getsRequests(p)}
		is["standby"] = p.Annotations[podreport.AnnotationStandby] != ""
		is["restarted"] = isReady(p) && p.Status.ContainerStatuses[0].RestartCount > 0
		if is[f[0]] && strings.Contains(p.Name+" "+p.Spec.Containers[0].Image+" "+weightsOf(p), strings.Join(f[2:], " ")) {
			got++
		}
	}
	switch st := &sim.modelServing().Status; f[0] {
	case "serving":
		got = len(sim.liveCapacity().serving)
	case "jobs":
		got = sim.volume.jobs
	case "updated":
		got = int(st.UpdatedReplicas)
	case "condition":
		if c := meta.FindStatusCondition(st.Conditions, f[2]); c != nil && c.Reason == f[3] {
			got = 1
		} else if c != nil {
			sim.log("%s has the reason %s: %s", c.Type, c.Reason, c.Message)
		}
	case "events":
		for _, e := range sim.events {
			if strings.Contains(e.Reason+" "+e.Message, strings.Join(f[2:], " ")) {
				got++
			}
		}
	}
	if got != number(f[1]) {
		sim.violate("expected %s, but there are %d", strings.Join(f, " "), got)
	}
}

// getsRequests reports whether a Pod is a ready endpoint of the Service that the model's route points to.
func (sim *simulation) getsRequests(p *corev1.Pod) bool {
	service, ok := sim.stores[services].objects[names.Service(modelServingName)].(*corev1.Service)
	return ok && isReady(p) && labels.SelectorFromValidatedSet(service.Spec.Selector).Matches(labels.Set(p.Labels))
}

func isEntry(p *corev1.Pod) bool { return originalLabel(p, names.LabelEntry) != "" }

// isFront reports whether a Pod is an entry Pod of the first role, which is the role that receives requests in the
// simulation.
func isFront(ms *workloadv1alpha1.ModelServing, p *corev1.Pod) bool {
	return isEntry(p) && originalLabel(p, names.LabelRole) == ms.Spec.Template.Roles[0].Name
}
