package modelnames

import (
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
)

// Why does the old name still answer? Because the route keeps it for the Pods of an earlier revision, whose flags list that
// name and not the new name. ServedRevisions.Names has the rules. The name goes with the last replica of that revision, or sooner if another
// model asks for it or the HTTPRoute has no room for it. Package internal/wire/modelrenames sends each request to a Pod that knows its name.

// Replica is a server that gets requests, or is still to come. T identifies its revision.
type Replica[T comparable] struct {
	Revision T
	// IsWanted says that the model should have the replica now or, while it sleeps, when it wakes.
	IsWanted, IsAvailable bool
	// HasServed says that the replica has been Ready, even if it fails a probe now.
	HasServed bool
}

// ServedRevisions says which names the revisions of a model know, and how many replicas each has.
type ServedRevisions struct {
	// newest is the revision of the spec, and earlier are the other revisions with replicas.
	newest  servedRevision
	earlier []servedRevision
	// all has the names of all revisions.
	all []engine.Names
	// NewestServes is true if a Pod with the template of the spec is known to get requests.
	NewestServes bool
}

type servedRevision struct {
	engine.Names
	wanted, available int
	hasServed         bool
}

// NewServedRevisions is for both kinds of model. It calls namesOf once for each revision.
func NewServedRevisions[T comparable](newest T, replicas []Replica[T], namesOf func(T) engine.Names) (l ServedRevisions) {
	var revisions []T
	var members []servedRevision
	for _, r := range append([]Replica[T]{{Revision: newest}}, replicas...) {
		if !slices.Contains(revisions, r.Revision) {
			names := namesOf(r.Revision)
			revisions, members, l.all = append(revisions, r.Revision), append(members, servedRevision{Names: names}), append(l.all, names)
		}
		m := &members[slices.Index(revisions, r.Revision)]
		if r.IsWanted {
			m.wanted++
		}
		if r.IsAvailable {
			m.available++
		}
		m.hasServed = m.hasServed || r.IsAvailable || r.HasServed
	}
	l.newest, l.earlier = members[0], members[1:]
	return l
}

// AddWithoutReplicas adds a revision whose flags only show which names the other revisions lack.
func (l *ServedRevisions) AddWithoutReplicas(names engine.Names) { l.all = append(l.all, names) }

// Route has the names that a model asks for, and the names that it has so far.
type Route struct {
	// Models and Aliases are from the gatewayRef. There is at least one model.
	Models, Aliases []string
	// Routed has the names of the HTTPRoute, and RoutedAliases says what the aliases among them stand for.
	Routed        []string
	RoutedAliases routerules.Aliases
	// Dropped are the names of the HTTPRoute or of status.host that neither this gatewayRef nor another asks for.
	Dropped []string
	// AwaitsWeights is true while the spec can have no Pods, because its weights are not there.
	AwaitsWeights bool
}

// Names returns the dropped names that stay in a route, and what each alias stands for. The first case that applies decides.
func (l ServedRevisions) Names(r Route) (old []string, aliases routerules.Aliases) {
	aliases = routerules.Aliases{}
	for _, name := range slices.Concat(r.Models, r.Aliases, r.Dropped, r.Routed) {
		stoodFor := r.RoutedAliases[name]
		stays, standsFor := false, ""
		switch {
		case r.AwaitsWeights && slices.Contains(r.Routed, name) && !l.allLack(cmp.Or(stoodFor, name), l.earlierThatHaveServed()...):
			// The edit has reached no Pod yet, so a name that is answered stays as it is.
			stays, standsFor = true, stoodFor
		case slices.Contains(r.Dropped, name):
			stays = l.isRenamed(name, r.Models)
		case slices.Contains(r.Models, name):
			if stoodFor != "" && l.awaitsFirstPod(name) {
				standsFor = name // An alias has become a model. As an alias of itself, it reaches the old Pods under their own name.
			}
		case slices.Contains(r.Aliases, name), stoodFor == name:
			standsFor = r.Models[0]
		default:
			// The name moves to another model. It keeps its meaning until the route of that model has it.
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

// earlierThatHaveServed returns the earlier revisions with a replica that has served. If there are none, as in a sleep, it returns all.
func (l ServedRevisions) earlierThatHaveServed() []servedRevision {
	proven := slices.DeleteFunc(slices.Clone(l.earlier), func(m servedRevision) bool { return !m.hasServed })
	if len(proven) == 0 {
		return l.earlier
	}
	return proven
}

// isRenamed reports whether an earlier revision has a dropped name in place of one of the models. Without the old name, its
// Pods would answer nobody. A name that is only withdrawn goes at once.
func (l ServedRevisions) isRenamed(dropped string, models []string) bool {
	return slices.ContainsFunc(l.earlier, func(m servedRevision) bool {
		isNew := func(model string) bool { return m.MayLack(model, l.newest.Names) && !l.newest.Refuses(model) }
		return m.Lists(dropped) && slices.ContainsFunc(models, isNew)
	})
}

// awaitsFirstPod reports whether a name is new in the spec's revision, of which no Pod serves yet.
func (l ServedRevisions) awaitsFirstPod(name string) bool {
	return !l.NewestServes && l.newest.Lists(name) && l.anyMayLack(name, l.earlier...)
}

func (l ServedRevisions) anyMayLack(name string, members ...servedRevision) bool {
	return slices.ContainsFunc(members, func(m servedRevision) bool { return m.MayLack(name, l.all...) })
}

// allLack reports whether there are members, and none of them knows a name.
func (l ServedRevisions) allLack(name string, members ...servedRevision) bool {
	return len(members) > 0 && !slices.ContainsFunc(members, func(m servedRevision) bool { return !m.Lacks(name, l.all...) })
}
