package apply

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/foreignmutations"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/revision"
)

// maxRevisionNames is how many names are tried for a ControllerRevision.
const maxRevisionNames = 10

// createRevision creates a ControllerRevision. If another owner's object has the name, it tries an alternative name
// with the same hash. StatefulSets and DaemonSets change the hash instead, but here the hash is also a Pod label, so
// changing it would replace the Pods.
func (r *run) createRevision(ctx context.Context, a action.Action) (metav1.Object, bool, *writeFailure) {
	name := a.Object.GetName()
	if r.isChangedByAdmission(ctx, a.Object.(*appsv1.ControllerRevision)) {
		harmful := &foreignmutations.HarmfulChange{Kind: r.kind(a.Object), Name: name, Field: "data"}
		return nil, false, refused(a, harmful.Error())
	}
	for n := 1; ; n++ {
		rev := a.Object.DeepCopyObject().(*appsv1.ControllerRevision)
		written, wrote, failure := r.create(ctx, a, rev.DeepCopy())
		if failure == nil || !failure.otherOwner || n == maxRevisionNames {
			return written, wrote, failure
		}
		rev.Name = podmeta.AlternativeRevision(name, n)
		a.Object = rev
	}
}

// isChangedByAdmission uses a dry run to report whether an admission policy changes a ControllerRevision's data. Such a
// change looks like a hash collision, and would recur with any new hash. It is therefore enough to run the check after
// the status has recorded a collision.
func (r *run) isChangedByAdmission(ctx context.Context, wanted *appsv1.ControllerRevision) bool {
	if ms, _ := r.owner.(*workloadv1alpha1.ModelServing); ms == nil || ms.Status.CollisionCount == nil {
		return false
	}
	probe := wanted.DeepCopy()
	return r.Client.Create(ctx, probe, client.DryRunAll) == nil && !revision.Equal(probe, wanted)
}
