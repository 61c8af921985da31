package status

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
)

// addMissingKeepAlives names, in the accepted entries of a BackendLBPolicy with keepAlive, a data plane that ignores that field.
// For such a policy, it returns the time of the next pass.
func (w *Writer) addMissingKeepAlives(ctx context.Context, o client.Object, entries []gatewayv1.RouteParentStatus) (recheck time.Duration, _ error) {
	policy, isBalancing := o.(*gangwayv1alpha1.BackendLBPolicy)
	if !isBalancing || policy.Spec.KeepAlive == nil {
		return 0, nil
	}
	for i, entry := range entries {
		changed := slices.Clone(entry.Conditions)
		accepted := meta.FindStatusCondition(changed, string(gatewayv1.PolicyConditionAccepted))
		if !meta.IsStatusConditionTrue(changed, string(gatewayv1.PolicyConditionAccepted)) || strings.Contains(accepted.Message, conditions.NoKeepAliveOnEnvoyNote) {
			continue
		}
		reports, _, err := w.reports(ctx, ancestorName(entry.ParentRef, policy.Namespace))
		if err != nil {
			return 0, err
		}
		if old := slices.IndexFunc(reports, func(r *discovery.Report) bool { return !r.Load.SendsKeepAlives }); old >= 0 {
			accepted.Message += fmt.Sprintf(". spec.keepAlive has no effect in the data plane %s, which is older than 0.5.0; upgrade it", path.Base(reports[old].Node))
			entries[i].Conditions = changed
		}
	}
	return slotsInterval, nil
}
