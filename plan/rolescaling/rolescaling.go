// Package rolescaling decides how many replicas the roles of a ModelServing have while RoleScalingAdapters scale them.
//
// An autoscaler multiplies the number of Pods that a selector matches by their load. The selector matches the role's
// entry Pods in all ServingGroups, so an adapter counts the role replicas of all groups together. The ModelServing's
// spec holds the count per ServingGroup. That count is rounded up, because with a lower count the load would stay above
// the autoscaler's target. It decreases only as far as the serving groups can still provide the total, so a group that
// is still loading does not take replicas from the others.
package rolescaling

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/names"
)

// Decision holds the writes for one RoleScalingAdapter. The caller makes them in the order of the fields.
type Decision struct {
	Adapter *gangwayv1alpha1.RoleScalingAdapter
	// Initial is the role's current total replica count, to be written to an adapter that has no spec.replicas. Without
	// that field, the API server does not serve the scale subresource.
	Initial *int32
	// Change is the change to make to the ModelServing, or nil if none is needed.
	Change *Change
	// Replicas and Selector are the new values for the adapter's status.
	Replicas int32
	Selector string
	// Ready is the adapter's Ready condition after these writes, without timestamps.
	Ready metav1.Condition
}

// Change is a change to the number of replicas that a role has in each ServingGroup.
type Change struct {
	Role string
	// Index is the position of the role in spec.template.roles.
	Index    int
	From, To int32
}

// Compute returns a Decision for each RoleScalingAdapter of a ModelServing, oldest first. It skips adapters that are
// being deleted. ms is nil if the ModelServing does not exist.
func Compute(ms *workloadv1alpha1.ModelServing, adapters []gangwayv1alpha1.RoleScalingAdapter) []Decision {
	var out []Decision
	for i := range adapters {
		if adapters[i].DeletionTimestamp == nil {
			out = append(out, Decision{Adapter: &adapters[i]})
		}
	}
	slices.SortFunc(out, func(a, b Decision) int {
		return cmp.Or(a.Adapter.CreationTimestamp.Compare(b.Adapter.CreationTimestamp.Time), strings.Compare(a.Adapter.Name, b.Adapter.Name))
	})
	oldest := map[string]string{}
	for i := range out {
		d := &out[i]
		role := d.Adapter.Spec.Role
		if other, ok := oldest[role]; ok {
			d.notReady(gangwayv1alpha1.ReasonOtherAdapter, "the older RoleScalingAdapter %q already scales role %q: delete one of the two", other, role)
			continue
		}
		oldest[role] = d.Adapter.Name
		d.decide(ms)
	}
	return out
}

func (d *Decision) decide(ms *workloadv1alpha1.ModelServing) {
	spec := &d.Adapter.Spec
	if ms == nil || ms.DeletionTimestamp != nil {
		d.notReady(gangwayv1alpha1.ReasonModelServingNotFound, "ModelServing %q does not exist: create it, or delete this RoleScalingAdapter", spec.ModelServing)
		return
	}
	roles := ms.Spec.Template.Roles
	i := roleIndex(ms, spec.Role)
	if i < 0 {
		var existing []string
		for _, r := range roles {
			existing = append(existing, r.Name)
		}
		d.notReady(gangwayv1alpha1.ReasonRoleNotFound, "ModelServing %q has no role %q, only %s: create a RoleScalingAdapter for one of them",
			ms.Name, spec.Role, strings.Join(existing, ", "))
		return
	}
	d.Selector = labels.Set{
		names.LabelModelServing: ms.Name, names.LabelRole: spec.Role, names.LabelEntry: names.EntryValue,
	}.String()
	for _, r := range ms.Status.Roles {
		if r.Name == spec.Role {
			d.Replicas = r.Replicas
		}
	}
	groups, current := int64(ptr.Deref(ms.Spec.Replicas, 1)), ptr.Deref(roles[i].Replicas, 1)
	if groups == 0 {
		d.ready(gangwayv1alpha1.ReasonScaledToZero, "ModelServing %q has no ServingGroups; role %q will be scaled once it has one", ms.Name, spec.Role)
		return
	}
	wanted, whenAllServe := current, current
	if spec.Replicas == nil {
		d.Initial = new(int32(min(groups*int64(current), math.MaxInt32)))
	} else {
		perGroup := func(groups int64) int32 { return int32((int64(*spec.Replicas) + groups - 1) / groups) }
		serving := cmp.Or(int64(ms.Status.ServingReplicas), groups)
		whenAllServe = perGroup(groups)
		// The role's replica count per group rises immediately. It falls only to a value at which the replicas of the
		// serving groups still add up to the adapter's spec.replicas.
		wanted = max(whenAllServe, min(current, perGroup(serving)))
	}
	if wanted != current {
		d.Change = &Change{Role: spec.Role, Index: i, From: current, To: wanted}
	}
	d.ready(gangwayv1alpha1.ReasonScaled, "replicas of role %q in each ServingGroup: %d", spec.Role, wanted)
	if whenAllServe != wanted {
		d.Ready.Message += fmt.Sprintf(", and %d when all %d ServingGroups are serving", whenAllServe, groups)
	}
}

// Reject sets the Ready condition to False after the API server has rejected d.Change with the given message.
func (d *Decision) Reject(message string) {
	d.notReady(gangwayv1alpha1.ReasonUpdateRejected, "role %q keeps %s in each ServingGroup instead of %d: %s",
		d.Change.Role, words.Count(int(d.Change.From), "replica"), d.Change.To, message)
}

func (d *Decision) ready(reason, format string, args ...any) {
	d.set(metav1.ConditionTrue, reason, format, args...)
}

func (d *Decision) notReady(reason, format string, args ...any) {
	d.set(metav1.ConditionFalse, reason, format, args...)
}

func (d *Decision) set(status metav1.ConditionStatus, reason, format string, args ...any) {
	d.Ready = metav1.Condition{Type: gangwayv1alpha1.ConditionReady, Status: status, Reason: reason, Message: fmt.Sprintf(format, args...)}
}
