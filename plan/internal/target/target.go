// Package target decides which ServingGroups and role replicas a model should have, and which revision each of them
// gets. It only describes that state. Later stages decide what may be deleted to reach it.
//
// # Terms
//
// A unit is a ServingGroup or a role replica. A pool is a set of interchangeable units: the groups of a model, or the
// replicas of one role in one group. The update revision matches the spec, and the current revision is the revision
// that the rollout is leaving. A unit is due if the rollout has to replace it. The rollout type determines whether
// groups or role replicas become due (strategy.go), so later stages do not need to know the type.
//
// The update revision is unproven until a unit has served with it for minReadySeconds. Until then, only a limited
// number of units get it (unproven.go). The others use a fallback, which is an older revision that is known to work
// (fallback.go).
//
// # The algorithm
//
// Decide takes four steps for the pool of groups (groups.go). A group's revision determines its roles, so the groups
// come first. Decide then takes the same steps for each role in each group (roles.go).
//
//  1. Position (positions.go). A unit's position is usually its ordinal. A replacement replica, which starts while the
//     original still exists, gets a new ordinal and the original's position. Scaling and partitions count positions.
//  2. Size (sizes.go). The pool has as many units as the spec wants, plus the rollout's surge. A scale-down removes the
//     least useful units.
//  3. Revision (revisions.go). A unit with Pods keeps their revision. A unit without Pods gets the update revision,
//     unless a pause or a partition keeps it on an older revision.
//  4. Gates (gates.go). Five ordered rules can give a unit without Pods an older revision instead.
//
// The last step is needed because a rollout is not the only source of new Pods. Recoveries and scale-ups create Pods
// too, and no budget limits them. Without the gates, every Pod that failed during a bad rollout would come back with
// the bad revision.
//
// Packages position, size and version contain the rules for the first three steps, as functions of plain values.
package target

import (
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/state"
)

// Decide returns the ServingGroups and role replicas that a model should have, with the revision for each.
func Decide(f *facts.Model, strategy Strategy) *Model {
	m := decide(f, strategy, keptOrdinalPartitions(f, strategy), nil)
	// Only the first plan after an upgrade from Gangway 0.2 or earlier can find new percentage partitions that must
	// keep their old, ordinal-based meaning; see upgrade.go.
	if found := findOrdinalPartitions(m); len(found) > 0 {
		m = decide(f, strategy, append(m.OrdinalPartitions, found...), nil)
	}
	// Only the complete target state shows whether something needs the capacity of a group or replica on standby; see
	// standby.go.
	if releases := findReleases(m); len(releases) > 0 {
		m = decide(f, strategy, m.OrdinalPartitions, releases)
	}
	return m
}

func decide(f *facts.Model, strategy Strategy, byOrdinal []workloadv1alpha1.OrdinalPartitionStatus, releases []Release) *Model {
	m := &Model{
		Model: f, Strategy: strategy, Groups: make([]*Group, len(f.View.Groups)), OrdinalPartitions: byOrdinal, Releases: releases,
		recordedPositions: readPositions(f), gangs: map[gangKey]gang.Gang{}, missingNames: map[*state.Revision]int{},
	}
	for i, observed := range f.View.Groups {
		m.Groups[i] = newGroup(m, observed)
	}
	m.ScaleToZeroCondition = scaleToZeroCondition(m)
	wanted := int(ptr.Deref(f.Spec.Replicas, 1))
	if isScaledToZero(m.ScaleToZeroCondition) {
		wanted = 0
	}
	m.Coordination, m.CoordinationErrors = strategy.coordination(f)
	m.policies = readPolicies(m, wanted)
	m.Unproven.fallbacks = findFallbacks(m)

	decideGroups(m, wanted)
	for _, g := range m.Groups {
		decideRoles(m, g)
		strategy.markLeftovers(m, g)
		prioritize(m, g)
	}
	// All role replicas pass through the gates together, because role dependencies, the limits for an unproven revision
	// and prefill/decode pairs span several pools.
	if strategy.RollsRoles() {
		applyGates(m, m.rolledReplicas)
	}
	return m
}
