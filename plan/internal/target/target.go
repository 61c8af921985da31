// Package target decides what a model should have. It deletes nothing.
//
// A unit is a ServingGroup or a role replica. A pool is a set of units that can stand in for each other: the groups of a
// model, or the replicas of one role in one group. Three questions are asked of every pool, and each is answered by a
// function that takes values and returns a value:
//
//	position.Decide  which position does each unit have?
//	size.Decide      how many units are there, and which ones come or go?
//	version.Decide   which revision does each unit get?
//
// groups.go asks them for the groups, and roles.go for the role replicas. To find out why a Pod has its revision, start
// at revisions.go.
//
// Only this package knows the type of the rollout (strategy.go). Later stages see units that are Due.
package target

import (
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/spec/coordination"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target/position"
	"github.com/gangway-serving/gangway/plan/state"
)

// input is what holds for all pools of a model. Nothing changes it.
type input struct {
	*facts.Model
	strategy     Strategy
	policies     policies
	fallbacks    fallbacks
	coordination *coordination.Policy
	// standIns is status.standIns, by pool and ordinal.
	standIns map[poolName]map[int]position.Record
}

// Decide returns the targets of a model.
func Decide(f *facts.Model, strategy Strategy) *Model {
	m := decide(f, strategy, keptOrdinalPartitions(f, strategy))
	// This applies only to the first plan after an upgrade; see upgrade.go.
	if found := findOrdinalPartitions(m); len(found) > 0 {
		return decide(f, strategy, append(m.OrdinalPartitions, found...))
	}
	return m
}

func decide(f *facts.Model, strategy Strategy, byOrdinal []workloadv1alpha1.OrdinalPartitionStatus) *Model {
	observed := observeGroups(f, strategy)
	sleep := sleepCondition(f, strategy, observed)
	wanted := int(ptr.Deref(f.Spec.Replicas, 1))
	if isAsleep(sleep) {
		wanted = 0
	}
	roleCoordination, coordinationErrors := strategy.coordination(f)
	in := &input{
		Model: f, strategy: strategy, coordination: roleCoordination,
		policies:  readPolicies(f, strategy, observed, wanted, byOrdinal),
		fallbacks: strategy.findFallbacks(f, observed),
		standIns:  readStandIns(f),
	}

	// The revision of a group says which roles it has, so the groups must be final before their roles are looked at.
	pool, groups := decideGroups(in, observed, wanted)
	trial := newTrial(in.fallbacks, pool)
	limitUnprovenGroups(in, &trial, groups)

	standIns := standInRecords(f, poolName{}, pool.positions)
	for _, g := range groups {
		standIns = append(standIns, decideRoles(in, g)...)
		strategy.markLeftovers(f, g)
		prioritize(f, g, len(standIns) > 0)
		g.Split = findSplit(in, g)
		coordinate(in, g)
		awaitDependencies(in, g)
	}
	limitUnprovenReplicas(in, &trial, groups)
	for _, g := range groups {
		keepPairs(in, &trial, g)
	}

	return &Model{
		Model: f, Strategy: strategy, Groups: groups, Pool: pool, Trial: trial, Sleep: sleep, StandIns: standIns,
		Coordination: roleCoordination, CoordinationErrors: coordinationErrors, OrdinalPartitions: byOrdinal,
		policies: in.policies, gangs: map[gangKey]gang.Gang{}, missingNames: map[*state.Revision]int{},
	}
}
