package write

import (
	"fmt"
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/served"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

// A model has the names of its spec. A name that a rename has dropped stays while its revision gets requests or has replicas to come, also
// through a sleep, because a name that the route has lost does not come back.

// lineup has the names of the revisions of the role that gets requests.
type lineup struct {
	served.Lineup
	// wanted are the revisions of the replicas that the model should have now or, while it sleeps, when it wakes.
	wanted []engine.Names
	// available are the revisions that answer requests now.
	available []engine.Names
}

// addNames returns a route with the old names that stay, and notes what the status says of names.
func (w *Writes) addNames(o *arbiter.Outcome, in route.Input) route.Input {
	if len(in.Models) == 0 {
		return in
	}
	l, models := readLineup(o, &w.Selection), engine.RouteOf(o.ModelServing).Models
	kept := l.KeepNames(in, o.Status.Host, models)
	// Aliases are left out, because each Pod gets them under its own name.
	routed := slices.Concat(models, kept.Models[len(in.Models):])
	w.NameSplit, w.UnservedName = l.split(routed), l.findUnserved(routed, o.Paused)
	return kept
}

// server is a role at a revision.
type server struct {
	revision *state.Revision
	role     string
}

// servers has each server once, in the order in which they were found.
type servers []server

func (all *servers) add(rev *state.Revision, role string) {
	if s := (server{rev, role}); rev != nil && !slices.Contains(*all, s) {
		*all = append(*all, s)
	}
}

func readLineup(o *arbiter.Outcome, selection *Selection) lineup {
	present, available, newestServes := selectedServers(o, selection)
	for _, rev := range o.RevisionsFromZero(o.View.RequestRole) {
		present.add(rev, o.View.RequestRole)
	}
	wanted := wantedServers(o)
	for _, s := range wanted {
		present.add(s.revision, s.role)
	}

	l := lineup{Lineup: served.Lineup{Newest: namesOf(o, o.Update, o.View.RequestRole), NewestServes: newestServes}}
	for _, s := range present {
		known := l.Newest
		if s.revision != o.Update {
			known = namesOf(o, s.revision, s.role)
			l.Earlier = append(l.Earlier, known)
		}
		if slices.Contains(wanted, s) {
			l.wanted = append(l.wanted, known)
		}
		if slices.Contains(available, s) {
			l.available = append(l.available, known)
		}
	}
	return l
}

// selectedServers returns those that get requests, the available ones among them, and whether one of these has the update revision.
func selectedServers(o *arbiter.Outcome, selection *Selection) (selected, available servers, newestServes bool) {
	for _, g := range o.Groups {
		for _, r := range g.Replicas {
			if selection.serving[r.Entry()] != names.EntryValue {
				continue
			}
			selected.add(o.Revisions.Get(r.Revision), r.Role)
			if r.Available {
				available.add(o.Revisions.Get(r.Revision), r.Role)
			}
			newestServes = newestServes || o.IsUpdated(r) && r.Available && hasLabel(r.Entry(), names.LabelServing)
		}
	}
	return selected, available, newestServes
}

func wantedServers(o *arbiter.Outcome) (wanted servers) {
	for _, g := range o.Groups {
		for r := range g.WantedReplicas() {
			if r.Role == o.View.RequestRole || r.Target() != o.Update && o.View.IsFront(r.Replica) {
				wanted.add(r.Target(), r.Role)
			}
		}
	}
	if sleeps := o.Pool.Wanted == 0 && o.View.Route.ScaleToZero != nil; sleeps {
		for _, rev := range o.RevisionsFromZero(o.View.RequestRole) {
			wanted.add(rev, o.View.RequestRole)
		}
	}
	return wanted
}

func namesOf(o *arbiter.Outcome, rev *state.Revision, role string) engine.Names {
	return served.Entry(o.ModelServing, rev.Template, role).NamesAt(portOf(o, rev, role))
}

// allLack reports whether there are revisions, and none of them knows a name.
func (l lineup) allLack(name string, revisions ...engine.Names) bool {
	mayKnow := func(n engine.Names) bool { return !n.Lacks(name, l.Newest) && !n.Lacks(name, l.Earlier...) }
	return len(revisions) > 0 && !slices.ContainsFunc(revisions, mayKnow)
}

// split returns nil if it does not matter for any name which revision a replica has.
func (l lineup) split(routed []string) *workloadv1alpha1.NameSplitStatus {
	var split workloadv1alpha1.NameSplitStatus
	for _, name := range routed {
		lacksIt := func(earlier engine.Names) bool { return l.allLack(name, earlier) }
		switch newestLacksIt := l.allLack(name, l.Newest); {
		case newestLacksIt && len(l.Earlier) > 0 && !l.allLack(name, l.Earlier...):
			split.Earlier = append(split.Earlier, name)
		case !newestLacksIt && slices.ContainsFunc(l.Earlier, lacksIt):
			// An earlier canary may know the name too, but its replicas are those that the update revision will get.
			split.Update = append(split.Update, name)
		}
	}
	if len(split.Earlier)+len(split.Update) == 0 {
		return nil
	}
	return &split
}

// findUnserved describes the first name that none of the wanted or none of the available replicas knows, or returns "".
func (l lineup) findUnserved(routed []string, isPaused bool) string {
	for _, name := range routed {
		if l.allLack(name, l.wanted...) {
			return l.whyUnwanted(name, isPaused)
		}
	}
	// A model can be Ready without some of its replicas, such as the surge of a paused rollout.
	for _, name := range routed {
		if l.allLack(name, l.available...) {
			return fmt.Sprintf("no available Pod knows the name %q, so its requests fail: check the Pods that are not ready", name)
		}
	}
	return ""
}

func (l lineup) whyUnwanted(name string, isPaused bool) string {
	wayOut := "add replicas, or lower the partition"
	if isPaused {
		wayOut = "resume the rollout"
	}
	switch {
	case !l.allLack(name, l.Newest):
		return fmt.Sprintf("no Pod knows the new name %q, because all replicas are kept on an earlier revision: %s", name, wayOut)
	case len(l.Earlier) > 0 && !l.allLack(name, l.Earlier...):
		return fmt.Sprintf("no Pod knows the earlier name %q, so its requests fail; no replica has its revision: make it an alias, or %s", name, wayOut)
	default:
		return served.Refusal(name, l.Newest)
	}
}
