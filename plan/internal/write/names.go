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

// addRoute plans the route, and notes what the status says of its names.
func (w *Writes) addRoute(o *arbiter.Outcome) {
	in := w.Selection.routeInput(o.View.Route)
	if len(in.Models) == 0 {
		w.Route = route.Decide(in)
		return
	}
	lineup := readLineup(o, &w.Selection)
	*modelnames.ServedRevisionsIn(&in), in.AwaitsWeights = lineup, o.Interim != nil
	w.Route = route.Decide(in)

	// Aliases are left out, because each Pod gets them under its own name.
	old := slices.DeleteFunc(slices.Clone(w.Route.Host.Models), func(name string) bool { return slices.Contains(in.Models, name) })
	routed := slices.Concat(engine.RouteOf(o.ModelServing).Models, old)
	w.NameSplit, w.UnservedName = lineup.Split(routed), lineup.FindUnserved(routed, o.Paused)
	if w.NameSplit != nil {
		w.NameSplit.Divisions = o.Divisions(w.NameSplit)
	}
}

// server is a role at a revision.
type server struct {
	revision *state.Revision
	role     string
}

func readLineup(o *arbiter.Outcome, selection *Selection) modelnames.ServedRevisions {
	namesOf := func(s server) engine.Names {
		return modelnames.Entry(o.ModelServing, s.revision.Template, s.role).NamesAt(portOf(o, s.revision, s.role))
	}
	replicas, newestServes := frontReplicas(o, selection)
	lineup := modelnames.NewServedRevisions(server{o.Update, o.View.RequestRole}, replicas, namesOf)
	lineup.NewestServes = newestServes
	if o.Interim != nil { // The route has the names of that revision, even if a partition has kept it from all replicas.
		lineup.AddWithoutReplicas(namesOf(server{o.Interim, o.View.RequestRole}))
	}
	return lineup
}

// frontReplicas describes the replicas of the role that gets requests.
func frontReplicas(o *arbiter.Outcome, selection *Selection) (replicas []modelnames.Replica[server], newestServes bool) {
	add := func(rev *state.Revision, role string, r modelnames.Replica[server]) {
		if rev != nil && (rev != o.Update || role == o.View.RequestRole) {
			r.Revision = server{rev, role}
			replicas = append(replicas, r)
		}
	}
	for _, g := range o.Groups {
		for _, r := range g.Replicas {
			if selection.valueOf(r.Entry()) == names.EntryValue {
				add(o.Revisions.Get(r.Revision), r.Role, modelnames.Replica[server]{IsAvailable: r.Available, HasServed: r.Entry().HasBeenReady()})
				newestServes = newestServes || servesNewest(o, r)
			}
		}
		for r := range g.WantedReplicas() {
			if r.Role == o.View.RequestRole || o.View.IsFront(r.Replica) {
				add(r.Target(), r.Role, modelnames.Replica[server]{IsWanted: true})
			}
		}
	}
	// A name that the route has lost does not come back, so the revisions with which the model would wake count too.
	sleeps := o.Pool.Wanted == 0 && o.View.Route.ScaleToZero != nil
	for _, rev := range o.RevisionsFromZero(o.View.RequestRole) {
		add(rev, o.View.RequestRole, modelnames.Replica[server]{IsWanted: sleeps})
	}
	if sleeps || o.Held {
		add(o.FallbackFromZero(o.View.RequestRole), o.View.RequestRole, modelnames.Replica[server]{IsWanted: true})
	}
	return replicas, newestServes
}

func servesNewest(o *arbiter.Outcome, r *state.Replica) bool {
	return o.IsUpdated(r) && r.Available && hasLabel(r.Entry(), names.LabelServing)
}
