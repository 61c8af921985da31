package apply

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
)

// isForQuotaGang reports whether an action updates or deletes a gang that holds the owner's quota, such as a Kueue
// Workload. Those writes are allowed even though the gang has no controller reference, because the scheduler creates
// it.
func (r *run) isForQuotaGang(a action.Action) bool {
	return a.Verb != action.Create && schedulers.HoldsQuota(a.Object) && a.Object.GetLabels()[names.LabelModelServing] == r.owner.GetName()
}

// update writes obj to the API server. A gang that holds quota, such as a Kueue Workload, is patched, because the cache
// has only some of its fields. Any other object gets a regular update.
func (r *run) update(ctx context.Context, obj client.Object) error {
	api, holdsQuota := schedulers.APIOf(obj).(gang.QuotaAPI)
	if !holdsQuota {
		return r.Client.Update(ctx, obj)
	}
	patch, err := api.JSONPatch(obj)
	if err != nil {
		return fmt.Errorf("encode the patch of %q: %w", obj.GetName(), err)
	}
	return r.Client.Patch(ctx, obj, client.RawPatch(types.JSONPatchType, patch))
}
