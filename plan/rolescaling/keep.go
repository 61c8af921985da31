package rolescaling

import (
	"fmt"
	"slices"

	"k8s.io/utils/ptr"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// Keep protects the replica counts of roles that an adapter scales. It returns the changes that undo an update's edits
// to those counts, and a warning for each change. The old and ms arguments are the ModelServing before and after the
// update. A client-side apply replaces the list of roles, so even a manifest that omits the count resets it. Without
// Keep, Pods would be deleted before the adapter corrects the count.
//
// An update may set the count that the adapter asks for, and may raise the count to minRoleReplicas.
func Keep(ms, old *workloadv1alpha1.ModelServing, adapters []gangwayv1alpha1.RoleScalingAdapter) (changes []Change, warnings []string) {
	// The replica count that an adapter asks for depends on the role's current count and on the groups that are
	// serving, so both are taken from the old ModelServing.
	stored := *ms
	stored.Status, stored.Spec.Template.Roles = old.Status, old.Spec.Template.Roles
	for _, d := range Compute(&stored, adapters) {
		role := d.Adapter.Spec.Role
		i := roleIndex(ms, role)
		if i < 0 || d.Ready.Reason != gangwayv1alpha1.ReasonScaled {
			continue
		}
		sent := ptr.Deref(ms.Spec.Template.Roles[i].Replicas, 1)
		kept := ptr.Deref(old.Spec.Template.Roles[roleIndex(old, role)].Replicas, 1)
		if d.Change != nil && d.Change.To == sent {
			continue
		}
		if gang := ms.Spec.Template.GangPolicy; gang != nil {
			kept = max(kept, min(sent, gang.MinRoleReplicas[role]))
		}
		if sent == kept {
			continue
		}
		changes = append(changes, Change{Role: role, Index: i, From: sent, To: kept})
		warnings = append(warnings, fmt.Sprintf(
			"spec.template.roles[%d].replicas: is %d instead of %d, because RoleScalingAdapter %q scales role %q; to change it, scale or delete the adapter",
			i, kept, sent, d.Adapter.Name, role))
	}
	return changes, warnings
}

func roleIndex(ms *workloadv1alpha1.ModelServing, name string) int {
	return slices.IndexFunc(ms.Spec.Template.Roles, func(r workloadv1alpha1.Role) bool { return r.Name == name })
}
