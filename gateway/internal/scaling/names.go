package scaling

import (
	"fmt"
	"math"
	"slices"

	"k8s.io/utils/ptr"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/autoscale"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// nameSplit describes the constraints on scaling a target while its revisions serve different model names. It is zero
// at other times.
type nameSplit struct {
	// names lists, for each side of the rollout (earlier and update), the model names that only that side serves.
	names    [autoscale.Sides][]string
	division division
	// floor is the replica count that must remain so that every name is served. If maxReplicas does not allow that
	// count, floor is 0 and tooMany contains the count instead.
	floor, tooMany int
}

// readNameSplit reads from a target's status how a rollout divides its model names between revisions. most is the
// target's maximum replica count.
func readNameSplit(t target, most int) nameSplit {
	ms := t.modelServing
	if ms == nil || ms.Status.NameSplit == nil {
		return nameSplit{}
	}
	s := nameSplit{names: [...][]string{autoscale.Earlier: ms.Status.NameSplit.Earlier, autoscale.Update: ms.Status.NameSplit.Update}}
	divisions := ms.Status.NameSplit.Divisions
	if len(divisions) == 0 {
		// A status that Gangway 0.6 stored does not say how many replicas are needed to serve all model names. Keep
		// all replicas until the manager has updated it.
		s.floor = min(t.replicas, most)
		return s
	}
	s.division = division{wanted: t.replicas, pools: 1}
	if t.subject.Role != "" {
		s.division.pools = max(1, int(ptr.Deref(ms.Spec.Replicas, 1)))
	}
	if i := slices.IndexFunc(divisions, func(d workloadv1alpha1.DivisionStatus) bool { return d.Role == t.subject.Role }); i >= 0 {
		s.division.DivisionStatus = divisions[i]
	}
	s.floor = s.division.leastWith(int(s.division.MinReplicas))
	if s.floor > most {
		s.floor, s.tooMany = 0, s.floor
	}
	return s
}

// requestsFor estimates how many of a scaling target's requests can be served by only one side of the rollout (the old
// or the new replicas). The requests argument is the part of total that belongs to this target.
func (s nameSplit) requestsFor(requests demand.Requests, total demand.Total) (only [autoscale.Sides]int) {
	all := total.Demand()
	if all == 0 {
		return only
	}
	for side, names := range s.names {
		named := 0
		for _, name := range names {
			named += total.ByName[name]
		}
		only[side] = int(math.Round(float64(requests.Demand()) * float64(min(named, all)) / float64(all)))
	}
	return only
}

// describe formats, for a message, the model names that only the given sides of the rollout serve. For each side, it
// gives the first name and the number of further names.
func (s nameSplit) describe(sides ...autoscale.Side) (text string) {
	for _, side := range sides {
		names := s.names[side]
		if len(names) == 0 {
			continue
		}
		if text != "" {
			text += " and "
		}
		text += fmt.Sprintf("%q", names[0])
		if len(names) > 1 {
			text += fmt.Sprintf(" (and %d more)", len(names)-1)
		}
	}
	return text
}

func (s nameSplit) describeAll() string { return s.describe(autoscale.Earlier, autoscale.Update) }

func (s nameSplit) whyTooMany() *readyCondition {
	remedy := "finish or undo the rollout"
	if s.division.Partition != nil && s.tooMany > s.division.leastWith(2) {
		remedy = "lower the partition"
	}
	return failing(gangwayv1alpha1.ReasonNameWithoutReplica,
		"cannot keep a replica of each revision, although only one revision serves %s: raise maxReplicas to %d, or %s", s.describeAll(), s.tooMany, remedy)
}

func (s nameSplit) whyFloor() *readyCondition {
	return following(gangwayv1alpha1.ReasonNamesDiffer,
		"keeping %d replicas so that each revision has one, because only one revision serves %s: to scale down further, finish or undo the rollout", s.floor, s.describeAll())
}

func (s nameSplit) whyKept(kept [autoscale.Sides]bool) *readyCondition {
	return following(gangwayv1alpha1.ReasonNamesDiffer,
		"not scaling down, because that could leave too few replicas for %s, which only one revision serves", s.describe(firstOf(kept)))
}

func (s nameSplit) whyStarved(starved [autoscale.Sides]bool) *readyCondition {
	side, remedy := firstOf(starved), "lower the partition"
	switch {
	case side == autoscale.Earlier:
		remedy = "raise the partition, or pause the rollout"
	case s.division.Growth == workloadv1alpha1.GrowthPaused:
		remedy = "resume the rollout"
	case s.division.Growth == workloadv1alpha1.GrowthUnproven:
		remedy = "the new revision must serve first, so check its Pods"
	}
	return following(gangwayv1alpha1.ReasonNamesDiffer,
		"requests for %s need more replicas, but the next replica would run a revision that does not serve that name: %s", s.describe(side), remedy)
}

func firstOf(sides [autoscale.Sides]bool) autoscale.Side {
	return autoscale.Side(slices.Index(sides[:], true))
}
