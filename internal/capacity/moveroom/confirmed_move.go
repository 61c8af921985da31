package moveroom

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// claimTimeout keeps a model that cannot create its Pods from blocking all other moves.
const claimTimeout = 5 * time.Minute

// confirmedMove follows a confirmed move until its new Pods exist. Until then, no view shows that the move needs capacity.
type confirmedMove struct {
	model types.NamespacedName
	since time.Time
	// leaving are the Pods of the moving replica, and dismissed are those of its pending replacement.
	leaving, dismissed sets.Set[types.UID]
	// wanted is the number of Pods that the model has after the move.
	wanted int
}

func (c *confirmedMove) hasBegun() bool { return c.leaving != nil }

func (c *confirmedMove) hasExpired(now time.Time) bool { return now.Sub(c.since) >= claimTimeout }

func (c *confirmedMove) begin(ms *workloadv1alpha1.ModelServing, pods []*corev1.Pod, record *workloadv1alpha1.FailedStartsStatus) {
	c.leaving, c.dismissed = uidsOf(podsOf(pods, record.Group, record.RoleID)), uidsOf(waitingReplacement(ms, record, pods))
	for _, pod := range pods {
		if pod.DeletionTimestamp == nil && !c.dismissed.Has(pod.UID) {
			c.wanted++
		}
	}
}

// isComplete reports whether the new Pods exist, or the move has ended in another way. It counts Pods because their names can change.
func (c *confirmedMove) isComplete(pods []*corev1.Pod, status *workloadv1alpha1.ModelServingStatus) bool {
	if !slices.ContainsFunc(status.FailedStarts, isMoving) {
		return true
	}
	count := 0
	for _, pod := range pods {
		switch {
		case pod.DeletionTimestamp != nil, c.dismissed.Has(pod.UID) && pod.Spec.NodeName == "":
		case c.leaving.Has(pod.UID):
			return false
		default:
			count++
		}
	}
	return count >= c.wanted
}

func isMoving(record workloadv1alpha1.FailedStartsStatus) bool {
	return record.State == workloadv1alpha1.ReasonMoving
}

// newMove returns the earlier record of the replica that a plan begins to move, or nil.
func newMove(before, planned *workloadv1alpha1.ModelServingStatus) *workloadv1alpha1.FailedStartsStatus {
	for i := range before.FailedStarts {
		old := &before.FailedStarts[i]
		if slices.ContainsFunc(planned.FailedStarts, func(r workloadv1alpha1.FailedStartsStatus) bool {
			return r.Group == old.Group && r.RoleID == old.RoleID && len(r.Moves) > len(old.Moves)
		}) {
			return old
		}
	}
	return nil
}

func addsReplacement(before, planned *workloadv1alpha1.ModelServingStatus) bool {
	return len(planned.StandIns) > len(before.StandIns)
}

func uidsOf(pods []*corev1.Pod) sets.Set[types.UID] {
	uids := sets.New[types.UID]()
	for _, pod := range pods {
		uids.Insert(pod.UID)
	}
	return uids
}
