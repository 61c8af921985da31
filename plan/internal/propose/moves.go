package propose

import (
	"fmt"
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/backoff"
	"github.com/gangway-serving/gangway/plan/internal/badnodemoves"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/recovery"
)

// Package badnodemoves decides when to move a replica off a node on which it keeps failing to start. A move is treated
// as a recovery, so the replica keeps its revision under a pause or a partition, and free nodes are reserved for it.

// recreateForMove returns the recovery proposal that moves a replica off a node on which it keeps failing to start.
func recreateForMove(o *outcome, g *arbiter.Group, e *badnodemoves.Entry) proposal {
	r, out := e.Replica, *g.Recovery
	p := proposal{Verb: arbiter.Delete, Reason: arbiter.ReasonRecovery, Group: g, Replica: r, Recovery: &out, Move: e}
	event, hash := recovery.Event{Reason: workloadv1alpha1.EventRoleRecreating, RoleID: r.ID}, r.Revision
	records := backoff.New(out.Records)
	// If the group is serving, do not recreate all of it because of a replica that was added to it.
	if g.IsDeleted() || o.RecreatesGroups() && !o.IsGroupLoaded(g.Observed, nil) {
		p.Replica, event, hash = nil, recovery.Event{Reason: workloadv1alpha1.EventGroupRecreating}, o.HashToRecover(g.Group)
		records.ForgetReplicas()
	}
	if isRecorded := g.Gone(r.Replica) || slices.Contains(out.Pods, e.Failure.Pod); !isRecorded {
		records.Add(g.Name, event.RoleID, o.Revisions.NameOf(hash), e.Failure.Exit, o.Clock.Now)
	}
	event.Message = fmt.Sprintf("moving %s: %s: %s", facts.DescribeUnit(g.Name, event.RoleID), e.Cause(), e.Failure.Exit)
	out.Records, out.Events = records.List(), append(slices.Clip(out.Events), event)
	return p
}
