package write

import (
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/served"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

// withOldNames keeps the names in a route that only old Pods serve. A Pod counts until it is deleted, and a replica that is
// about to get such Pods counts too, because a name that the route has lost does not come back.
func withOldNames(o *arbiter.Outcome, in route.Input) route.Input {
	return served.KeepOldNames(in, o.Status.Host, func() (newest engine.Names, pods []engine.Names) {
		seen := map[*state.Revision]bool{nil: true}
		add := func(r *state.Replica, rev *state.Revision) {
			if !seen[rev] && o.View.IsFront(r) {
				seen[rev] = true
				pods = append(pods, namesOf(o, rev, r.Role))
			}
		}
		for _, g := range o.Groups {
			for _, r := range g.Replicas {
				if r.HasPods() {
					add(r, o.Revisions.Get(r.Revision))
				}
			}
			for r := range g.WantedReplicas() {
				add(r.Replica, r.Target())
			}
		}
		return namesOf(o, o.Update, o.View.RequestRole), pods
	})
}

func namesOf(o *arbiter.Outcome, rev *state.Revision, role string) engine.Names {
	return served.Entry(o.ModelServing, rev.Template, role).NamesAt(portOf(o, rev, role))
}
