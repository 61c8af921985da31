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

// A replica with a hung engine serves no requests, so deleting it costs no capacity. But unlike a container's exit, a
// hang is inferred, and a wrong diagnosis must not take down a whole model at once. maxUnavailable therefore limits how
// many recoveries from hangs can be in progress. Replicas that are down for other reasons, such as a lack of nodes, do
// not count toward that limit, because they may never come back.

// WaitHangs postpones the recovery of a hung engine until earlier recoveries from hangs are complete.
const WaitHangs action.WaitReason = "Hangs"

// admitHang reports whether the back-off and maxUnavailable allow a hung engine to be recovered now. If so, it records
// the recovery. Otherwise, it records what the recovery waits for. It records nothing if the hang is already being
// handled.
func admitHang(o *Outcome, p *Proposal) bool {
	g, unit := p.Group, ""
	if p.Replica != nil {
		unit = p.Replica.ID
	}
	// Several engines in a group can hang, and each of them leads to a proposal to recreate the group. Record the wait
	// only once.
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

// awaitedHangs returns the groups or role replicas whose recoveries from hangs have used up maxUnavailable, so that p
// has to wait. It returns nil if p can proceed.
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

// isRecoveringFromHang reports whether a group or role replica was recreated after a hang and has not come back yet. It
// is false after the progress deadline, so that a recreated replica without nodes does not block other recoveries
// forever.
func isRecoveringFromHang(o *Outcome, g *Group, record *workloadv1alpha1.RecoveryStatus) bool {
	isBack := record.RoleID == "" && o.IsSettled(g)
	for r := range g.WantedReplicas() {
		if slices.Contains(g.Recovery.Pods, r.Entry()) {
			continue
		}
		// A recreated replica that hangs again counts as having come back, even if it fails its probe. Otherwise, its
		// recovery would wait for itself.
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
