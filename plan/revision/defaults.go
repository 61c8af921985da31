package revision

import (
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/rollout"
)

// The defaults that the vllm and sglang plugins add change from release to release. New defaults reach a role only when
// an edit recreates its Pods anyway.
//
// Comparing the spec with the stored template cannot tell the user's edit from the new defaults. This release's plugins
// therefore complete both the new spec and the spec that the revision was last used for. If the results are equal for a
// role, the edit has not changed that role, and it keeps its stored template. This works without knowing any release's
// defaults.

// edit is a spec that uses the vllm or sglang plugin, and that may not have a revision yet.
type edit struct {
	ms     *workloadv1alpha1.ModelServing
	source source
	// today is the spec's template with this release's defaults.
	today Template
}

// earlierRevision is an existing revision that an edited spec is compared with.
type earlierRevision struct {
	// stored is the template that the revision's Pods use. today is the template that this release's plugins produce
	// from the revision's source.
	stored, today Template
	source        *engineplugin.Source
}

// readEarlier decodes a revision, and completes its source with this release's plugins. If the revision cannot be
// decoded, the result has no roles.
func readEarlier(rev *appsv1.ControllerRevision) earlierRevision {
	stored, err := Decode(rev)
	if err != nil {
		return earlierRevision{}
	}
	e := earlierRevision{stored: stored, today: stored, source: lastSource(rev, stored)}
	e.today.Roles = nil
	for _, written := range e.source.Roles {
		e.today.Roles = append(e.today.Roles, canonicalRole(new(e.source.Complete(written))))
	}
	e.today.RoleHashes = roleHashes(e.today)
	return e
}

// findRevision returns an existing revision whose Pods the spec does not change, or nil. Two revisions can differ in
// their defaults alone, so running revisions are preferred. inUse is the name of the current update revision.
func (e edit) findRevision(owned []*appsv1.ControllerRevision, inUse string) *appsv1.ControllerRevision {
	for _, candidates := range [][]*appsv1.ControllerRevision{e.running(owned), owned} {
		if rev := e.source.find(e.ms, candidates, inUse); rev != nil {
			return rev
		}
		if rev := preferred(candidates, inUse, e.keepsRevision); rev != nil {
			return rev
		}
	}
	return nil
}

// running returns the update, current and fallback revisions that the status names, beginning with the update revision.
func (e edit) running(owned []*appsv1.ControllerRevision) (running []*appsv1.ControllerRevision) {
	status := &e.ms.Status
	named := []string{status.UpdateRevision, status.CurrentRevision, status.FallbackRevision}
	for i := range status.Roles {
		named = append(named, status.Roles[i].CurrentRevision, status.Roles[i].FallbackRevision)
	}
	for _, name := range named {
		name = names.RevisionName(e.ms.Name, name)
		i := slices.IndexFunc(owned, func(r *appsv1.ControllerRevision) bool { return r.Name == name })
		if i >= 0 && !slices.Contains(running, owned[i]) {
			running = append(running, owned[i])
		}
	}
	return running
}

func (e edit) keepsRevision(rev *appsv1.ControllerRevision) bool {
	before := readEarlier(rev)
	hasSameName := func(a, b workloadv1alpha1.Role) bool { return a.Name == b.Name }
	return slices.EqualFunc(before.stored.Roles, e.today.Roles, hasSameName) && len(e.keptRoles(before, false)) == len(e.today.Roles)
}

// template returns the template for a new revision. It uses this release's defaults, except in the roles whose Pods are
// not recreated.
func (e edit) template(owned []*appsv1.ControllerRevision) Template {
	var running []earlierRevision
	for _, rev := range e.running(owned) {
		running = append(running, readEarlier(rev))
	}
	strategy := e.ms.Spec.RolloutStrategy
	isInPlace := strategy != nil && strategy.UpdateMethod == workloadv1alpha1.UpdateInPlace
	if rollout.IsRoleRollingUpdate(&e.ms.Spec) {
		return e.templateByRole(running, isInPlace)
	}
	// A group is recreated as a whole, unless all of its roles are updated in place.
	for _, before := range running {
		kept := e.keptRoles(before, true)
		if isInPlace && len(kept) == len(e.today.Roles) && len(kept) == len(before.stored.Roles) {
			return e.today.withRoles(kept)
		}
	}
	return e.today
}

func (e edit) templateByRole(running []earlierRevision, isInPlace bool) Template {
	// Later entries in the map overwrite earlier ones. The order of the loops therefore prefers a role that needs no
	// new image. Among such roles, it prefers the one from the update revision.
	roles := map[string]workloadv1alpha1.Role{}
	for _, takesImages := range []bool{isInPlace, false} {
		for _, before := range slices.Backward(running) {
			maps.Copy(roles, e.keptRoles(before, takesImages))
		}
	}
	route := e.source.spec.Route
	e.stayOnNetwork(roles, route.PrefillRole, route.DecodeRole)
	e.stayOnNetwork(roles, route.DecodeRole, route.PrefillRole)
	if !sharesTransport(e.today.withRoles(roles), route) && sharesTransport(e.today, route) {
		// Restarting both roles does less harm than a prefill/decode pair that cannot communicate.
		delete(roles, route.PrefillRole)
		delete(roles, route.DecodeRole)
	}
	return e.today.withRoles(roles)
}

// keptRoles returns the stored templates of the roles that the edit does not change. If takesImages is true, it also
// returns the roles in which only the images change, with the new images.
func (e edit) keptRoles(before earlierRevision, takesImages bool) map[string]workloadv1alpha1.Role {
	kept := map[string]workloadv1alpha1.Role{}
	for i := range e.today.Roles {
		name := e.today.Roles[i].Name
		stored, exists := before.stored.Role(name)
		switch {
		case !exists:
			continue
		case before.today.RoleHashes[name] == e.today.RoleHashes[name]:
		case takesImages && before.today.DiffersOnlyInImages(e.today, name):
			stored = *withImages(&stored, &e.today.Roles[i])
		default:
			continue
		}
		// If a user writes one of the new defaults into the spec, the plugins' output does not change, but the user
		// still wants the Pods to get that value.
		if hasAdditions(stored, writtenRole(before.source, name), writtenRole(e.source.spec, name)) {
			kept[name] = stored
		}
	}
	return kept
}

// stayOnNetwork keeps a recreated prefill or decode role compatible with a partner role whose Pods stay. If the
// partner's stored template does not use their shared network device yet, the recreated role must not use it either. In
// that case, stayOnNetwork adds the recreated role to the roles map, with a template that does not use the device.
func (e edit) stayOnNetwork(roles map[string]workloadv1alpha1.Role, recreated, partner string) {
	_, bothStay := roles[recreated]
	_, exists := e.today.Role(recreated)
	stored, partnerStays := roles[partner]
	if bothStay || !exists || !partnerStays {
		return
	}
	alone := func(name string) workloadv1alpha1.Role {
		return canonicalRole(new(e.source.spec.CompleteAlone(writtenRole(e.source.spec, name))))
	}
	today, _ := e.today.Role(partner)
	if !hasAdditions(stored, alone(partner), today) {
		roles[recreated] = alone(recreated)
	}
}

// sharesTransport returns false if the prefill and decode roles are known to transfer the KV cache in different ways.
func sharesTransport(t Template, route engine.Route) bool {
	model := modelinfo.Template(t).EngineModel(route)
	prefill, _ := t.Role(route.PrefillRole)
	decode, _ := t.Role(route.DecodeRole)
	a, b := model.Entry(&prefill).Transport(), model.Entry(&decode).Transport()
	return a == b || a == "" || b == ""
}

func writtenRole(s *engineplugin.Source, name string) workloadv1alpha1.Role {
	role, _ := Template{Roles: s.Roles}.Role(name)
	return role
}

// withRoles returns a copy of t in which the roles named in others have their Pod templates replaced.
func (t Template) withRoles(others map[string]workloadv1alpha1.Role) Template {
	t.Roles = slices.Clone(t.Roles)
	for i := range t.Roles {
		if other, found := others[t.Roles[i].Name]; found {
			t.Roles[i].EntryTemplate, t.Roles[i].WorkerTemplate = other.EntryTemplate, other.WorkerTemplate
		}
	}
	t.RoleHashes = roleHashes(t)
	return t
}
