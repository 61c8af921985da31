package propose

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/unplaced"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

// The rule for further replicas is in package unplaced. This file only describes a model to it.

// findFurther uses this plan's records instead of the stored status, so that a surge or a recovery that begins now is not withheld.
func findFurther(o *outcome) map[facts.UnitName]bool {
	ms := *o.ModelServing
	st := &ms.Status
	st.StandIns, st.SurgeReplicas, st.Groups, st.Recoveries = o.StandIns, int32(o.Pool.Surge), nil, nil
	var pods []*corev1.Pod
	for _, g := range o.Groups {
		if !g.Wanted {
			continue
		}
		st.Recoveries = append(st.Recoveries, g.Recovery.Records...)
		st.Groups = append(st.Groups, workloadv1alpha1.GroupStatus{
			Name: g.Name, MinRoleReplicas: g.Record.MinRoleReplicas, SurgeReplicas: g.Record.SurgeReplicas, Replacement: g.Replacement,
		})
		for _, p := range g.AllPods() {
			pods = append(pods, p.Pod)
		}
	}
	roles := slices.Clone(o.Update.Template.Roles)
	for i := range roles {
		roles[i].Replicas = new(int32(revision.RoleReplicas(&ms, o.Update.Template, roles[i].Name)))
	}
	model := unplaced.Model{ModelServing: &ms, Roles: roles, RoleHashes: o.Update.Template.RoleHashes}
	isFurther := map[facts.UnitName]bool{}
	for _, unit := range model.Units(pods) {
		isFurther[facts.UnitName{Group: unit.Group, RoleID: unit.RoleID}] = unit.IsFurther
	}
	return isFurther
}

// withhold returns the proposals for a further role replica or, with nil, a further group.
func withhold(g *arbiter.Group, r *target.Replica) []proposal {
	replicas, hasGang, isDeleted := g.Replicas, len(g.Gangs) > 0, !g.IsKept()
	if r != nil {
		replicas, hasGang, isDeleted = []*state.Replica{r.Replica}, false, isDeleted || g.Gone(r.Replica)
	}
	// Package unplaced goes by the labels of Pods, which another client may just have changed.
	if facts.HasPod(replicas, facts.HasNode) {
		return nil
	}
	all := []proposal{{Verb: arbiter.Withhold, Reason: arbiter.ReasonWithheld, Group: g, Replica: r}}
	pending := firstActivePod(replicas)
	if !isDeleted && (pending != nil || hasGang) {
		all = append(all, proposal{Verb: arbiter.Delete, Reason: arbiter.ReasonWithheld, Group: g, Replica: r, Pod: pending})
	}
	return all
}

func firstActivePod(replicas []*state.Replica) *corev1.Pod {
	for _, r := range replicas {
		for _, p := range r.Pods {
			if !p.IsTerminating() {
				return p.Pod
			}
		}
	}
	return nil
}
