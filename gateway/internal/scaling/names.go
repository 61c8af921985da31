package scaling

import (
	"fmt"
	"math"
	"slices"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/autoscale"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/rollout"
)

// nameSplit is what follows for a target from revisions that know different names. It is zero at other times.
type nameSplit struct {
	// names has those that only one side knows.
	names [autoscale.Sides][]string
	autoscale.Split
	// division is zero if the number of replicas does not decide which revisions have some.
	division division
	// floor is the number of replicas that stay for the names. tooMany is a number that they need, and that maxReplicas forbids.
	floor, tooMany int
}

// readNameSplit returns that of a target which may have up to most replicas.
func readNameSplit(t target, most int) nameSplit {
	ms := t.modelServing
	if ms == nil || ms.Status.NameSplit == nil {
		return nameSplit{}
	}
	s := nameSplit{names: [...][]string{autoscale.Earlier: ms.Status.NameSplit.Earlier, autoscale.Update: ms.Status.NameSplit.Update}}
	s.division, s.Split = divisionOf(t)
	if s.division.pools > 0 {
		s.floor, s.tooMany = s.findFloor(most)
	}
	return s
}

// divisionOf returns how a rollout divides the replicas of a target. The division is zero if no number of replicas
// would take a revision away.
func divisionOf(t target) (division, autoscale.Split) {
	ms, role := t.modelServing, t.subject.Role
	groups := groupDivision(ms)
	if !rollout.IsRoleRollingUpdate(&ms.Spec) {
		switch {
		case role == "":
			return groups, autoscale.Split{Divide: groups.divide, Step: 1}
		case groups.hasBoth(): // The role grows in the groups of both revisions.
			return division{}, autoscale.Split{Divide: groups.inProportion, Step: 1}
		}
		return division{}, autoscale.Split{}
	}
	for _, status := range ms.Status.Roles {
		switch d, isChanged := roleDivision(ms, status, t.replicas); {
		case isChanged && status.Name == role:
			return d, autoscale.Split{Divide: d.divide, Step: d.pools}
		case role == "" && d.hasBoth() && d.leastForBoth() > 0: // Each group has both revisions.
			return division{}, autoscale.Split{Divide: d.inProportion, Step: 1}
		}
	}
	if role == "" {
		return groups, autoscale.Split{}
	}
	return division{}, autoscale.Split{}
}

// findFloor adds replicas only for a name that has none. So an ordinary rename of one replica, whose surge has the new name,
// costs no GPU. Neither does a partition that was raised to stop a rollout.
func (s nameSplit) findFloor(most int) (floor, tooMany int) {
	d := s.division
	byPartition, oneOfEach := d.leastForBoth(), d.leastWith(2)
	updateLacks := len(s.names[autoscale.Update]) > 0 && d.update == 0
	earlierLacks := len(s.names[autoscale.Earlier]) > 0 && d.earlier == 0 && d.update > 0
	switch {
	case updateLacks && byPartition == 0 && d.hasEarlierCanary:
		floor = min(d.wanted, oneOfEach)
	case updateLacks || earlierLacks:
		floor = byPartition
	case !d.hasBoth():
	case byPartition > 0 && byPartition <= most:
		floor = min(d.wanted, byPartition)
	default:
		floor = min(d.wanted, oneOfEach)
	}
	if floor > most {
		return 0, max(floor, byPartition)
	}
	return floor, 0
}

// requestsFor returns how many of some requests only one side can answer. They are a target's part of the total.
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

// describe returns the first name of each of some sides.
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
			text += fmt.Sprintf(" (with %d more)", len(names)-1)
		}
	}
	return text
}

func (s nameSplit) describeAll() string { return s.describe(autoscale.Earlier, autoscale.Update) }

func (s nameSplit) whyTooMany() *state {
	wayOut := "finish or undo the rollout"
	if s.tooMany > s.division.leastWith(2) {
		wayOut = "lower the partition"
	}
	return failing(gangwayv1alpha1.ReasonNameWithoutReplica,
		"cannot keep a replica of each revision, although only one knows %s: raise maxReplicas to %d, or %s", s.describeAll(), s.tooMany, wayOut)
}

func (s nameSplit) whyFloor() *state {
	return following(gangwayv1alpha1.ReasonNamesDiffer,
		"keeps %d replicas, so that each revision has one, because only one knows %s: to go lower, finish or undo the rollout", s.floor, s.describeAll())
}

func (s nameSplit) whyKept(kept [autoscale.Sides]bool) *state {
	return following(gangwayv1alpha1.ReasonNamesDiffer,
		"keeps the replicas, because fewer could leave too few for the requests for %s, which only one revision knows", s.describe(firstOf(kept)))
}

func (s nameSplit) whyStarved(starved [autoscale.Sides]bool) *state {
	side, wayOut := firstOf(starved), "lower the partition"
	switch {
	case side == autoscale.Earlier:
		wayOut = "raise the partition, or pause the rollout"
	case s.division.paused:
		wayOut = "resume the rollout"
	case s.division.unproven:
		wayOut = "the new revision has to serve first, so check its Pods"
	}
	return following(gangwayv1alpha1.ReasonNamesDiffer,
		"the requests for %s need more replicas, but the next one would get a revision that does not know the name: %s", s.describe(side), wayOut)
}

func firstOf(sides [autoscale.Sides]bool) autoscale.Side {
	return autoscale.Side(slices.Index(sides[:], true))
}
