package modelstatus

import (
	"cmp"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/explain"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/status"
)

// OfModelServing returns the state of a ModelServing. It runs the planner to find out what Gangway would do next.
func OfModelServing(s state.Snapshot, o explain.Observed) Model {
	ms, x := s.ModelServing, plan.Explain(s, o.Now)
	m := newModel(modelinfo.Of(ms), explain.ModelServing(s, o))
	m.Available, m.Replicas = x.Status.AvailableReplicas, ptr.Deref(ms.Spec.Replicas, 1)
	if m.State == Deleting {
		m.Summary = fmt.Sprintf("%d of its Pods still exist", len(s.Pods))
		m.Parts = existingObjects(s)
		return m
	}
	m.Address = x.Status.Address
	m.Summary = fmt.Sprintf("%d of %d ServingGroups are available", m.Available, m.Replicas)
	m.noteCause(x.Status.Conditions)
	m.Serving = x.Status.ServingReplicas
	if m.Serving > m.Available {
		m.Summary += fmt.Sprintf(", %d serving", m.Serving)
	}
	if m.Replicas == 0 {
		m.Summary = "spec.replicas is 0"
	}
	update := meta.FindStatusCondition(x.Status.Conditions, workloadv1alpha1.ConditionUpdateInProgress)
	isOutdated := func(g plan.GroupState) bool { return g.Wanted && g.Outdated }
	if update != nil && (update.Status == metav1.ConditionTrue || slices.ContainsFunc(x.Groups, isOutdated)) {
		m.Rollout = update.Message
	}
	t := tree{ms: ms, writes: plannedWrites(x.Sequences), blockers: s.Blockers}
	for i := range x.Groups {
		m.Parts = append(m.Parts, t.group(&x.Groups[i]))
	}
	m.sortFindings()
	if len(x.Groups) == 0 {
		m.Parts = existingObjects(s) // The spec is invalid, or replicas is 0.
	}
	if c := meta.FindStatusCondition(x.Status.Conditions, workloadv1alpha1.ConditionRouteReady); c != nil {
		m.Parts = append(m.Parts, routeParts(&s.Route, c)...)
	}
	return m
}

// existingObjects returns a flat list of a ModelServing's Pods, PodGroups and Services. It is used when there are no
// planned ServingGroups to show them under.
func existingObjects(s state.Snapshot) []Part {
	var parts []Part
	for _, p := range s.Pods {
		parts = append(parts, pod(&state.Pod{Pod: p, Ready: podstate.IsReady(p)}, names.Revision(s.ModelServing.Name, p.Labels[names.LabelRevision]), s.Blockers))
	}
	for _, pg := range s.Gangs {
		parts = append(parts, object(action.KindOf(pg), pg, Exists, true))
	}
	for _, service := range s.Services {
		parts = append(parts, object("Service", service, Exists, true))
	}
	slices.SortStableFunc(parts, func(a, b Part) int { return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Name, b.Name)) })
	return parts
}

// plannedWrites returns the verb of each write that the planner is about to make, keyed by the object's "Kind/name".
func plannedWrites(sequences []action.Sequence) map[string]action.Verb {
	verbs := map[string]action.Verb{}
	for _, sequence := range sequences {
		for _, stage := range sequence.Stages {
			for _, a := range stage {
				verbs[action.KindOf(a.Object)+"/"+a.Object.GetName()] = a.Verb
			}
		}
	}
	return verbs
}

// tree builds the tree of Parts for a ModelServing.
type tree struct {
	ms       *workloadv1alpha1.ModelServing
	writes   map[string]action.Verb
	blockers state.Blockers
}

// add appends p to parts. If the planner is about to create or delete the object, p is shown as Missing or Deleting. A
// Part that still has no state after that stands for an object that does not exist, and is omitted.
func (t tree) add(parts *[]Part, p Part) {
	switch t.writes[p.Kind+"/"+p.Name] {
	case action.Create:
		p.State, p.Healthy = Missing, false
	case action.Delete:
		p.State, p.Healthy = Deleting, false
	}
	if p.State != "" {
		*parts = append(*parts, p)
	}
}

// podGroup returns the Part for a PodGroup. It shows the PodGroup as pending only if the ServingGroup has no Pods yet,
// or if some of its Pods are members of the PodGroup. The scheduler never updates the status of a PodGroup that was
// created after the Pods.
func podGroup(pg gang.Object, g *state.Group) Part {
	api := schedulers.APIOf(pg)
	hasMember := slices.ContainsFunc(g.Replicas, func(r *state.Replica) bool {
		return slices.ContainsFunc(r.Pods, func(p *state.Pod) bool { return api.GangOf(p.Pod) == pg.GetName() })
	})
	s := api.State(pg)
	if !s.Running && g.HasPods() && !hasMember {
		return object(api.GangKind().Kind, pg, Exists, true)
	}
	return object(api.GangKind().Kind, pg, State(s.Phase), s.Running)
}

func (t tree) group(g *plan.GroupState) Part {
	out := Part{Kind: "ServingGroup", Name: g.Name, State: Available, Healthy: true, Revision: g.RevisionName}
	switch {
	case !g.Wanted:
		out.State, out.Healthy = Deleting, false
	case g.Problem != nil:
		out.State, out.Healthy = State(g.Problem.Reason), false
	case g.Outdated:
		out.State = Outdated
	}
	if g.MainGang() == nil {
		t.add(&out.Parts, Part{Kind: "PodGroup", Name: g.Name})
	}
	for _, pg := range g.AllGangs {
		t.add(&out.Parts, podGroup(pg, g.Group))
	}
	for _, role := range t.roles(g) {
		if p := t.role(g, role); len(p.Parts) > 0 {
			out.Parts = append(out.Parts, p)
			out.Healthy = out.Healthy && p.Healthy
		}
	}
	for _, p := range out.Parts {
		out.Created = oldest(out.Created, p.Created)
	}
	return out
}

// roles returns the role names in the order of the spec, followed by roles that still have replicas in the ServingGroup
// but were removed from the spec.
func (t tree) roles(g *plan.GroupState) []string {
	var all []string
	for i := range t.ms.Spec.Template.Roles {
		all = append(all, t.ms.Spec.Template.Roles[i].Name)
	}
	for _, r := range g.Replicas {
		if !slices.Contains(all, r.Role) {
			all = append(all, r.Role)
		}
	}
	return all
}

func (t tree) role(g *plan.GroupState, role string) Part {
	out := Part{Kind: "Role", Name: role, Healthy: true}
	wanted, ready := 0, 0
	for _, r := range g.WantedReplicas {
		if names.RoleOf(r.ID) != role {
			continue
		}
		p := t.replica(g, r.ID, r.Pods)
		wanted++
		if p.Healthy {
			ready++
		}
		out.Parts = append(out.Parts, p)
	}
	for _, r := range g.OfRole(role) {
		if !slices.ContainsFunc(g.WantedReplicas, func(w plan.ReplicaState) bool { return w.ID == r.ID }) {
			out.Parts = append(out.Parts, t.replica(g, r.ID, 0))
		}
	}
	for _, p := range out.Parts {
		out.Healthy = out.Healthy && p.Healthy
		out.Created = oldest(out.Created, p.Created)
	}
	out.State = State(fmt.Sprintf("%d of %d Ready", ready, wanted))
	switch {
	case wanted == 0 && out.Healthy:
		out.State = Ready
	case wanted == 0:
		out.State = Deleting
	}
	return out
}

// replica returns the Part for a role replica. The size argument is the number of Pods that the replica should have.
// Pods that do not exist are included as Missing.
func (t tree) replica(g *plan.GroupState, id string, size int) Part {
	out := Part{Kind: "RoleReplica", Name: id, State: Ready, Healthy: true}
	service := Part{Kind: "Service", Name: names.EntryService(g.Name, id)}
	discovery := Part{Kind: "Service", Name: names.DiscoveryService(g.Name, id)}
	var pods []*state.Pod // The Pods are sorted by index.
	for _, r := range g.Replicas {
		if r.ID != id {
			continue
		}
		pods = r.Pods
		if r.Service != nil {
			service = object("Service", r.Service, Exists, true)
		}
		if r.DiscoveryService != nil {
			discovery = object("Service", r.DiscoveryService, Exists, true)
		}
	}
	for n := 0; n < size || len(pods) > 0; n++ {
		if len(pods) > 0 && pods[0].Index == n {
			t.add(&out.Parts, pod(pods[0], names.Revision(t.ms.Name, pods[0].Revision()), t.blockers))
			pods = pods[1:]
		} else if n < size {
			out.Parts = append(out.Parts, Part{Kind: "Pod", Name: names.Pod(g.Name, id, n), State: Missing})
		}
	}
	t.add(&out.Parts, service)
	t.add(&out.Parts, discovery)
	for _, p := range out.Parts {
		if !p.Healthy {
			out.State, out.Healthy = NotReady, false
		}
		if p.Kind == "Pod" { // Take the age and revision only from Pods, because a Service remains when its Pods are replaced.
			out.Created, out.Revision = oldest(out.Created, p.Created), cmp.Or(out.Revision, p.Revision)
		}
	}
	return out
}

// pod returns the Part for a Pod. The state of a failing Pod is the reason that the model's conditions would report for
// it.
func pod(p *state.Pod, revision string, blockers state.Blockers) Part {
	out := object("Pod", p.Pod, Ready, p.Ready)
	out.Node, out.Revision = p.Spec.NodeName, revision
	for _, containers := range [...][]corev1.ContainerStatus{p.Status.InitContainerStatuses, p.Status.ContainerStatuses} {
		for i := range containers {
			out.Restarts += containers[i].RestartCount
		}
	}
	reason, _, _ := status.DiagnosePods(blockers, p.Pod)
	switch {
	case p.IsTerminating():
		out.State, out.Healthy = Terminating, false
	case p.Ready:
	case out.Node == "" && !p.IsFinished():
		out.State = Pending
	case p.Updating && (reason == "" || reason == workloadv1alpha1.ReasonPodsNotReady):
		out.State = Updating
	case reason == workloadv1alpha1.ReasonPodsNotReady:
		out.State = NotReady
	default:
		out.State = State(reason)
	}
	return out
}
