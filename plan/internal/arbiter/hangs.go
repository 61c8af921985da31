package arbiter

import (
	"cmp"
	"fmt"
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/backoff"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/hungengines"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/recovery"
)

// A unit that hangs serves nobody, so its deletion costs no capacity. But unlike a container that has ended, a hang is a
// judgement, and a wrong one must not take a whole model at once. So maxUnavailable limits the recoveries from hangs that
// are under way. Units that are down for other reasons, such as a lack of nodes, do not count: they may never come back.

// WaitHangs holds back the recovery from a hang until earlier ones are complete.
const WaitHangs action.WaitReason = "Hangs"

// admitHang records the recovery if the back-off and the budget allow it. Otherwise its unit waits.
func admitHang(o *Outcome, p *Proposal) bool {
	g, unit := p.Group, ""
	if p.Replica != nil {
		unit = p.Replica.ID
	}
	// Several engines of a group can hang, and each of them proposes to recreate the group.
	waitsAlready := p.Replica == nil && g.hasPostponedHang
	if g.Gone(p.Hung.Replica) || slices.Contains(g.Recovery.Pods, p.Hung.Entry()) || waitsAlready {
		return false
	}
	next, records := *g.Recovery, backoff.New(g.Recovery.Records)
	wait := action.Wait{RoleID: unit, Cause: hungengines.Cause(p.Hung.Entry().Name)}
	if at := records.NotBefore(unit); o.Clock.IsBefore(at) {
		wait.Reason, wait.Until = action.WaitBackOff, at
	} else if awaited := awaitedHangs(o, p); len(awaited) > 0 {
		wait.Reason, wait.For = WaitHangs, awaited
	}
	g.Recovery = &next
	if wait.Reason != "" {
		g.hasPostponedHang = true
		next.Waits = append(slices.Clip(next.Waits), wait)
		return false
	}
	recordHang(o, p, records, wait.Cause)
	return true
}

func recordHang(o *Outcome, p *Proposal, records backoff.Records, cause string) {
	g, out, revision := p.Group, p.Group.Recovery, o.Revisions.NameOf(o.HashToRecover(p.Group.Group))
	event, verb := recovery.Event{Reason: workloadv1alpha1.EventRoleRecreating}, "recreating"
	if p.Replica == nil {
		records.ForgetReplicas()
		event.Reason, out.Blocked, out.Waits, out.Pending = workloadv1alpha1.EventGroupRecreating, nil, nil, ""
	} else {
		event.RoleID, revision = p.Replica.ID, cmp.Or(o.Revisions.NameOf(p.Replica.Revision), revision)
	}
	record := records.Add(g.Name, event.RoleID, revision, cause, o.Clock.Now)
	record.HungPod = p.Hung.Entry().Name
	if p.Verb == DeletePod {
		verb, out.Pods = "replacing a Pod of", append(slices.Clip(out.Pods), p.Hung.Entry())
	} else if p.Replica != nil {
		record.ProgressingSince = cmp.Or(record.ProgressingSince, new(record.LastRecoveryTime))
	}
	event.Message = fmt.Sprintf("%s %s: %s", verb, facts.DescribeUnit(g.Name, event.RoleID), cause)
	out.Records, out.Events = records.List(), append(slices.Clip(out.Events), event)
}

// awaitedHangs returns the units that have used up the budget of a proposal, or nil if it has room.
func awaitedHangs(o *Outcome, p *Proposal) []string {
	isFull := func(pool *target.Pool, units []string) bool { return len(units) >= max(1, pool.Limits.MaxUnavailable) }
	var groups, replicas []string
	for _, g := range o.Groups {
		for _, record := range g.Recovery.Records {
			switch {
			case !isRecoveringFromHang(o, g, &record):
			case g != p.Group:
				groups = append(groups, g.Name)
			case p.Replica != nil && names.RoleOf(record.RoleID) == p.Replica.Role:
				replicas = append(replicas, g.Name+"/"+record.RoleID)
			}
		}
	}
	groups = slices.Compact(groups)
	if isFull(o.Pool, groups) {
		return groups
	}
	if p.Replica != nil && isFull(p.Replica.Pool, replicas) {
		return replicas
	}
	return nil
}

// isRecoveringFromHang reports whether a unit was recreated after a hang and is not back yet. That ends at the progress
// deadline, so that a replacement without nodes does not hold up the others for ever.
func isRecoveringFromHang(o *Outcome, g *Group, record *workloadv1alpha1.RecoveryStatus) bool {
	isBack := record.RoleID == "" && o.IsSettled(g)
	for r := range g.WantedReplicas() {
		if slices.Contains(g.Recovery.Pods, r.Entry()) {
			continue
		}
		// A replacement that hangs too has come back, even if it now fails its probe. Otherwise it would wait for itself.
		hangsAgain := o.IsHung(r.Replica) && !g.Gone(r.Replica) && !r.Entry().Removing
		switch record.RoleID {
		case r.ID:
			isBack = isBack || hangsAgain || r.IsWhole(g.Gone)
		case "":
			isBack = isBack || hangsAgain
		}
	}
	return record.HungPod != "" && !isBack && o.Clock.IsBefore(record.LastRecoveryTime.Add(o.Deadline))
}
