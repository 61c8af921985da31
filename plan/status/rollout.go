package status

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
)

// rolloutState describes a rollout's progress, from which the conditions are computed.
type rolloutState struct {
	// updating is true while groups are waiting for the update revision, or are on it but not available yet.
	updating bool
	// waitsFor names what was scaled to zero and thereby stopped the rollout: the ServingGroups or a role's replicas.
	// It is "" otherwise.
	waitsFor string
	// rolling is true if the rollout is in progress and may take steps: it is neither paused nor stopped by scaling to
	// zero, and its weights are available.
	rolling bool
	// resumed is the new status.rolloutResumeTime.
	resumed *metav1.Time
	// deadline is the time by which an active rollout must make progress again. From then on, it is stalled.
	deadline time.Time
	stalled  bool
	// hold is the RolloutStalled condition if the rollout is held because requests to the new revision fail, and nil
	// otherwise. If it is set, rolling is false.
	hold *metav1.Condition
}

// haltReasons are the reasons of the UpdateInProgress condition during which the progress deadline does not run.
var haltReasons = []string{
	workloadv1alpha1.ReasonScaledToZero, workloadv1alpha1.ReasonRolloutPaused, workloadv1alpha1.ReasonNewRevisionFails,
	workloadv1alpha1.ReasonNewPodFails, workloadv1alpha1.ReasonWeightsPending, workloadv1alpha1.ReasonWeightsFailed,
}

// observeRollout returns the state of the rollout. roles are the role statuses in the new status.
func observeRollout(in *Input, roles []workloadv1alpha1.RoleStatus) rolloutState {
	if hold := holdCondition(in); hold != nil {
		return rolloutState{updating: true, hold: hold}
	}
	return observeProgress(in, roles)
}

// observeProgress returns the state of a rollout that is not held because of failing requests.
func observeProgress(in *Input, roles []workloadv1alpha1.RoleStatus) (s rolloutState) {
	was := meta.FindStatusCondition(in.ModelServing.Status.Conditions, workloadv1alpha1.ConditionUpdateInProgress)
	wasUpdating := was != nil && was.Status == metav1.ConditionTrue
	wasFrozen := wasUpdating && was.Reason == workloadv1alpha1.ReasonScaledToZero
	for i := range in.Groups {
		if g := &in.Groups[i]; g.hasStepsLeft() || wasUpdating && g.isComingBack() {
			s.updating = true
		}
	}
	if in.awaitsWeights() {
		// The rollout has not begun, so it has no deadline, and scaling to zero cannot stop it.
		return s
	}
	// A rollout is not finished merely because scaling has removed its old Pods.
	if wasUpdating {
		s.waitsFor = frozenBy(in, roles, s.updating, wasFrozen)
		s.updating = s.updating || s.waitsFor != "" || in.isPausedWithoutOldGroups()
	}
	s.rolling = s.updating && !in.Paused && s.waitsFor == ""
	if !s.rolling {
		return s
	}

	progress := in.Now
	if wasUpdating {
		// A pause does not count as a lack of progress. The condition stays True throughout the pause, so its
		// lastTransitionTime cannot show when the rollout resumed.
		s.resumed = in.ModelServing.Status.RolloutResumeTime.DeepCopy()
		if slices.Contains(haltReasons, was.Reason) || in.hasNewRevision() {
			s.resumed = new(metav1.NewTime(in.Now.Truncate(time.Second)))
		}
		progress = in.lastProgress(ptr.Deref(s.resumed, was.LastTransitionTime).Time)
	}
	s.deadline = progress.Add(in.ProgressDeadline + time.Duration(in.ModelServing.Spec.MinReadySeconds)*time.Second)
	s.stalled = !in.Now.Before(s.deadline)
	return s
}

// hasStepsLeft reports whether the rollout is deleting a group, or has yet to replace some of its Pods.
func (g *Group) hasStepsLeft() bool {
	isDeletedForUpdate := g.Recreating && !g.Recovering && g.Outdated
	return isDeletedForUpdate || g.Kept && g.AwaitsUpdate
}

// isComingBack reports whether a group is being recreated, or is up to date but not yet as available as the cluster's
// capacity allows.
func (g *Group) isComingBack() bool {
	isBack := g.Available || g.Settled
	return g.Recreating || g.Kept && !g.Outdated && !isBack
}

// isPausedWithoutOldGroups reports whether a rollout is paused and unfinished although no outdated groups are left. A
// scale-up would then still create groups with the current revision.
func (in *Input) isPausedWithoutOldGroups() bool {
	isUnfinished := !in.hasNewRevision() && in.CurrentRevision != in.Update.Name
	return in.Paused && isUnfinished && in.outdatedGroups() == 0
}

// frozenBy returns what was scaled to zero and must be scaled up before a rollout can continue, such as
// "ServingGroups". It returns "" if nothing blocks the rollout in that way.
func frozenBy(in *Input, roles []workloadv1alpha1.RoleStatus, hasOtherWork, wasFrozen bool) string {
	isSameRollout := !in.hasNewRevision()
	if isSameRollout && in.Replicas == 0 {
		return "ServingGroups"
	}
	spec := in.ModelServing.Spec.Template.Roles
	hasReplicas := func(role workloadv1alpha1.Role) bool { return ptr.Deref(role.Replicas, 1) != 0 }
	allAtZero := isSameRollout && !slices.ContainsFunc(spec, hasReplicas)
	for i, role := range roles {
		if !hasReplicas(spec[i]) && (allAtZero || needsRole(in, role, hasOtherWork, wasFrozen)) {
			return "replicas of role " + role.Name
		}
	}
	return ""
}

// needsRole reports whether the rollout cannot make progress until a role with zero replicas is scaled up again.
func needsRole(in *Input, role workloadv1alpha1.RoleStatus, hasOtherWork, wasFrozen bool) bool {
	isUnproven := role.FallbackRevision != ""
	switch {
	case role.CurrentRevision == "":
		return isUnproven // The rollout replaces entire groups, and a group without this role cannot prove that the new revision works.
	case hasOtherWork:
		return false
	case isUnproven:
		return true
	}
	hadReplicas := slices.ContainsFunc(in.ModelServing.Status.Roles, func(old workloadv1alpha1.RoleStatus) bool {
		return old.Name == role.Name && old.Replicas > 0
	})
	isUnfinished := role.CurrentRevision != in.Update.Name && !in.hasNewRevision()
	return isUnfinished && (hadReplicas || wasFrozen)
}

func (in *Input) outdatedGroups() (n int) {
	for i := range in.Groups {
		if in.Groups[i].Kept && in.Groups[i].Outdated {
			n++
		}
	}
	return n
}

func (in *Input) hasNewRevision() bool {
	return in.ModelServing.Status.UpdateRevision != in.Update.Name && in.ModelServing.Status.UpdateRevision != in.Update.Hash
}

// lastProgress returns the last time at which a Pod was deleted or updated, or a Pod of the update revision was created,
// downloaded weights or became Ready, but not a time before start.
func (in *Input) lastProgress(start time.Time) time.Time {
	last := start
	progress := func(t time.Time) {
		if t.After(last) {
			last = t
		}
	}
	for _, u := range in.Base.InPlaceUpdates {
		progress(u.Time.Time)
	}
	for i := range in.Groups {
		for _, replica := range in.Groups[i].Replicas {
			for _, p := range replica.Pods {
				if p.DeletionTimestamp != nil {
					progress(p.DeletionTimestamp.Time)
				}
				if p.Revision() != in.Update.Hash {
					continue
				}
				progress(initcontainer.AfterDownload(p.Pod, p.CreationTimestamp.Time, in.Now))
				if p.Ready {
					progress(p.ReadySince())
				}
			}
		}
	}
	return last
}
