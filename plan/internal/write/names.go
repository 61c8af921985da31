package write

import (
	"slices"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/modelnames"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

// addRoute plans the model's Service and HTTPRoute, and records what the status reports about the routed model names.
func (w *Writes) addRoute(o *arbiter.Outcome) {
	in := w.Selection.routeInput(o.View.Route)
	if len(in.Models) == 0 {
		w.Route = route.Decide(in)
		return
	}
	revisions := readServedRevisions(o, &w.Selection)
	in.ServedRevisions, in.AwaitsWeights = revisions, o.Interim != nil
	w.Route = route.Decide(in)

	// Aliases are left out, because the Gateway rewrites an alias to the name that each Pod serves.
	old := slices.DeleteFunc(slices.Clone(w.Route.Host.Models), func(name string) bool { return slices.Contains(in.Models, name) })
	routed := slices.Concat(engine.RouteOf(o.ModelServing).Models, old)
	w.NameSplit, w.UnservedName = revisions.Split(routed), revisions.FindUnserved(routed, o.Paused)
	if w.NameSplit != nil {
		w.NameSplit.Divisions = o.Divisions(w.NameSplit)
	}
}

// roleRevision identifies a role's template in one revision, which determines the model names that its servers accept.
type roleRevision struct {
	revision *state.Revision
	role     string
}

func readServedRevisions(o *arbiter.Outcome, selection *Selection) modelnames.ServedRevisions {
	namesOf := func(s roleRevision) engine.Names {
		return modelnames.Entry(o.ModelServing, s.revision.Template, s.role).NamesAt(portOf(o, s.revision, s.role))
	}
	replicas, newestServes := frontReplicas(o, selection)
	revisions := modelnames.NewServedRevisions(roleRevision{o.Update, o.View.RequestRole}, replicas, namesOf)
	revisions.NewestServes = newestServes
	if o.Interim != nil { // The route uses the interim revision's names, even if a partition has kept that revision from every replica.
		revisions.AddWithoutReplicas(namesOf(roleRevision{o.Interim, o.View.RequestRole}))
	}
	return revisions
}

// frontReplicas describes the existing and wanted replicas of the role that receives requests. newestServes is true if
// an updated replica is available and has the serving label.
func frontReplicas(o *arbiter.Outcome, selection *Selection) (replicas []modelnames.Replica[roleRevision], newestServes bool) {
	add := func(rev *state.Revision, role string, r modelnames.Replica[roleRevision]) {
		if rev != nil && (rev != o.Update || role == o.View.RequestRole) {
			r.Revision = roleRevision{rev, role}
			replicas = append(replicas, r)
		}
	}
	for _, g := range o.Groups {
		for _, r := range g.Replicas {
			if selection.valueOf(r.Entry()) == names.EntryValue {
				add(o.Revisions.Get(r.Revision), r.Role, modelnames.Replica[roleRevision]{IsAvailable: r.Available, HasServed: r.Entry().HasBeenReady()})
				newestServes = newestServes || servesNewest(o, r)
			}
		}
		for r := range g.WantedReplicas() {
			if r.Role == o.View.RequestRole || o.View.IsFront(r.Replica) {
				add(r.Target(), r.Role, modelnames.Replica[roleRevision]{IsWanted: true})
			}
		}
	}
	// A model name that the route has dropped does not come back. So also count the revisions that a cold start would
	// use, in order to keep their names.
	isScaledToZero := o.Pool.Wanted == 0 && o.View.Route.ScaleToZero != nil
	for _, rev := range o.RevisionsFromZero(o.View.RequestRole) {
		add(rev, o.View.RequestRole, modelnames.Replica[roleRevision]{IsWanted: isScaledToZero})
	}
	if isScaledToZero || o.Held {
		add(o.FallbackFromZero(o.View.RequestRole), o.View.RequestRole, modelnames.Replica[roleRevision]{IsWanted: true})
	}
	return replicas, newestServes
}

func servesNewest(o *arbiter.Outcome, r *state.Replica) bool {
	return o.IsUpdated(r) && r.Available && hasLabel(r.Entry(), names.LabelServing)
}
