package moveroom

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// moveTimeout is how long a confirmed move can block all other moves. It matters if a model cannot create its new Pods.
const moveTimeout = 5 * time.Minute

// confirmedMove tracks a replica's move to other nodes from its confirmation until its new Pods exist. Until then,
// reading the cluster would not show the capacity that the move needs.
type confirmedMove struct {
	model types.NamespacedName
	since time.Time
	// leaving contains the UIDs of the moving replica's Pods, and dismissed contains the UIDs of its pending
	// replacement's Pods.
	leaving, dismissed sets.Set[types.UID]
	// wanted is the number of Pods that the model will have after the move.
	wanted int
}

func (c *confirmedMove) hasBegun() bool { return c.leaving != nil }

func (c *confirmedMove) hasExpired(now time.Time) bool { return now.Sub(c.since) >= moveTimeout }

func (c *confirmedMove) begin(ms *workloadv1alpha1.ModelServing, pods []*corev1.Pod, record *workloadv1alpha1.FailedStartsStatus) {
	c.leaving, c.dismissed = uidsOf(podsOf(pods, record.Group, record.RoleID)), uidsOf(waitingReplacement(ms, record, pods))
	for _, pod := range pods {
		if pod.DeletionTimestamp == nil && !c.dismissed.Has(pod.UID) {
			c.wanted++
		}
	}
}

// isComplete reports whether the move's new Pods exist, or the move has ended for another reason. It counts Pods
// instead of matching names, because the names can change.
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

// newMove finds the replica that the planned status begins to move. It returns that replica's FailedStarts record in
// the earlier status, before. It returns nil if no move begins.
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
