package modelnames

import (
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
)

// After a model is renamed, requests for the old name still succeed. The route keeps that name for the Pods of an
// earlier revision, whose flags list the old name but not the new name. ServedRevisions.Names implements the rules. The
// old name is removed with the last replica of that revision, or sooner if another model asks for the name or the
// HTTPRoute has no space for it. Package internal/wire/modelrenames sends each request to a Pod that knows the
// requested name.

// Replica describes a model server that either receives requests or has not been created yet. The type parameter T is
// the type that identifies a revision.
type Replica[T comparable] struct {
	Revision T
	// IsWanted is true if the model should have the replica now or, if the model is scaled to zero, after its next cold
	// start.
	IsWanted, IsAvailable bool
	// HasServed is true if the replica has been Ready, even if it is failing a probe now.
	HasServed bool
}

// ServedRevisions records which model names each revision of a model serves, and how many replicas each revision has.
type ServedRevisions struct {
	// newest is the revision that matches the spec. earlier contains the other revisions that have replicas.
	newest  servedRevision
	earlier []servedRevision
	// all contains the model names of every revision, including revisions without replicas.
	all []engine.Names
	// NewestServes is true if a Pod with the spec's template is known to receive requests.
	NewestServes bool
}

type servedRevision struct {
	engine.Names
	wanted, available int
	hasServed         bool
}

// NewServedRevisions groups the replicas of a ModelServing or VLLMService by revision. newest is the revision that
// matches the spec. It calls namesOf once for each revision.
func NewServedRevisions[T comparable](newest T, replicas []Replica[T], namesOf func(T) engine.Names) (l ServedRevisions) {
	var revisions []T
	var served []servedRevision
	for _, r := range append([]Replica[T]{{Revision: newest}}, replicas...) {
		if !slices.Contains(revisions, r.Revision) {
			names := namesOf(r.Revision)
			revisions, served, l.all = append(revisions, r.Revision), append(served, servedRevision{Names: names}), append(l.all, names)
		}
		m := &served[slices.Index(revisions, r.Revision)]
		if r.IsWanted {
			m.wanted++
		}
		if r.IsAvailable {
			m.available++
		}
		m.hasServed = m.hasServed || r.IsAvailable || r.HasServed
	}
	l.newest, l.earlier = served[0], served[1:]
	return l
}

// AddWithoutReplicas adds the model names of a revision that has no replicas. They are used only to determine which
// names the other revisions lack.
func (s *ServedRevisions) AddWithoutReplicas(names engine.Names) { s.all = append(s.all, names) }

// Route contains the model names that a model's spec asks for, and the names that its HTTPRoute currently matches.
type Route struct {
	// Models and Aliases are the names from the gatewayRef. Models is never empty.
	Models, Aliases []string
	// Routed lists the names that the HTTPRoute matches. RoutedAliases maps the aliases among them to their model
	// names.
	Routed        []string
	RoutedAliases routerules.Aliases
	// Dropped lists the model names that are in the HTTPRoute or in status.host, but that are not requested by the
	// gatewayRef of this model or of another model.
	Dropped []string
	// AwaitsWeights is true while no Pods can be created for the spec, because its weights are not downloaded yet.
	AwaitsWeights bool
}

// Names returns the names that the route must keep although the spec has dropped them, and the model name to which each
// alias resolves. For each name, the first matching case below applies.
func (s ServedRevisions) Names(r Route) (old []string, aliases routerules.Aliases) {
	aliases = routerules.Aliases{}
	for _, name := range slices.Concat(r.Models, r.Aliases, r.Dropped, r.Routed) {
		stoodFor := r.RoutedAliases[name]
		stays, standsFor := false, ""
		switch {
		case r.AwaitsWeights && slices.Contains(r.Routed, name) && !s.allLack(cmp.Or(stoodFor, name), s.earlierInUse()...):
			// The edit has not reached any Pod yet, so a name that the old Pods serve stays as it is.
			stays, standsFor = true, stoodFor
		case slices.Contains(r.Dropped, name):
			stays = s.isRenamed(name, r.Models)
		case slices.Contains(r.Models, name):
			if stoodFor != "" && s.awaitsFirstPod(name) {
				standsFor = name // A former alias is now a model name. Making it an alias of itself lets its requests reach the old Pods under the name that those Pods know.
			}
		case slices.Contains(r.Aliases, name), stoodFor == name:
			standsFor = r.Models[0]
		default:
			// The name is moving to another model. It keeps its meaning until that model's route matches it.
			standsFor = stoodFor
		}
		if stays && slices.Contains(r.Dropped, name) && !slices.Contains(old, name) {
			old = append(old, name)
		}
		if standsFor != "" {
			aliases[name] = standsFor
		}
	}
	return old, aliases
}

// earlierInUse returns the earlier revisions that have a replica which has served. If there are none, it returns those
// with a wanted replica, because they will start next. If there are none of those either, it returns all earlier revisions.
func (s ServedRevisions) earlierInUse() []servedRevision {
	if proven := slices.DeleteFunc(slices.Clone(s.earlier), func(m servedRevision) bool { return !m.hasServed }); len(proven) > 0 {
		return proven
	}
	if wanted := slices.DeleteFunc(slices.Clone(s.earlier), func(m servedRevision) bool { return m.wanted == 0 }); len(wanted) > 0 {
		return wanted
	}
	return s.earlier
}

// isRenamed reports whether a name that the spec has dropped was renamed: an earlier revision serves that name instead
// of one of the new names in the models argument. Without the old name, that revision's Pods could not serve any
// request. In contrast, a name that was simply removed leaves the route at once.
func (s ServedRevisions) isRenamed(dropped string, models []string) bool {
	return slices.ContainsFunc(s.earlier, func(m servedRevision) bool {
		isNew := func(model string) bool { return m.MayLack(model, s.newest.Names) && !s.newest.Refuses(model) }
		return m.Lists(dropped) && slices.ContainsFunc(models, isNew)
	})
}

// awaitsFirstPod reports whether a model name is new in the spec's revision, and no Pod of that revision is serving
// yet.
func (s ServedRevisions) awaitsFirstPod(name string) bool {
	return !s.NewestServes && s.newest.Lists(name) && s.anyMayLack(name, s.earlier...)
}

func (s ServedRevisions) anyMayLack(name string, revisions ...servedRevision) bool {
	return slices.ContainsFunc(revisions, func(m servedRevision) bool { return m.MayLack(name, s.all...) })
}

// allLack reports whether none of the given revisions serves a model name. It returns false if no revisions are given.
func (s ServedRevisions) allLack(name string, revisions ...servedRevision) bool {
	return len(revisions) > 0 && !slices.ContainsFunc(revisions, func(m servedRevision) bool { return !m.Lacks(name, s.all...) })
}
