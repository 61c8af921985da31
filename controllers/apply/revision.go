package apply

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/foreignmutations"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// maxRevisionNames is how many names are tried for a ControllerRevision.
const maxRevisionNames = 10

// createRevision creates a ControllerRevision. If an object of another owner has the name, it tries the next
// one with the same hash. StatefulSet and DaemonSet use another hash instead. But the hash is also a label of
// the Pods, so another one would replace them.
func (r *run) createRevision(ctx context.Context, a action.Action) (metav1.Object, bool, *writeFailure) {
	name := a.Object.GetName()
	if r.isChangedByAdmission(ctx, a.Object.(*appsv1.ControllerRevision)) {
		defeat := &foreignmutations.HarmfulChange{Kind: r.kind(a.Object), Name: name, Field: "data"}
		return nil, false, refused(a, defeat.Error())
	}
	for n := 1; ; n++ {
		rev := a.Object.DeepCopyObject().(*appsv1.ControllerRevision)
		written, wrote, fault := r.create(ctx, a, rev.DeepCopy())
		if fault == nil || !fault.otherOwner || n == maxRevisionNames {
			return written, wrote, fault
		}
		rev.Name = names.AlternativeRevision(name, n)
		a.Object = rev
	}
}

// isChangedByAdmission reports whether a policy changes the data of a revision. That looks like a hash collision, and would
// for every other hash, too. So it is checked only after one.
func (r *run) isChangedByAdmission(ctx context.Context, wanted *appsv1.ControllerRevision) bool {
	if ms, _ := r.owner.(*workloadv1alpha1.ModelServing); ms == nil || ms.Status.CollisionCount == nil {
		return false
	}
	probe := wanted.DeepCopy()
	return r.Client.Create(ctx, probe, client.DryRunAll) == nil && !revision.Equal(probe, wanted)
}
