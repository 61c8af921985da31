package gang

// Other programs cannot import this package, but they reach a Scheduler through fields such as
// state.GangSupport.Scheduler. This file has the types of plan with which they call its methods.

import (
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/revision"
)

type (
	// Object is any API object.
	Object = action.Object
	// Revision is what the Pods of a ServingGroup are created from.
	Revision = revision.Template
)

// released has the methods of a Scheduler that only other programs call.
type released interface {
	// Gang returns the PodGroups of Volcano for the ServingGroups whose Pods are created from t; nil if they have none.
	Gang(ms *workloadv1alpha1.ModelServing, t Revision) PodGroups
}

// PodGroups builds the one object that makes the Pods of a ServingGroup a gang.
type PodGroups interface {
	// New returns the object for the ServingGroup with an ordinal.
	New(group int) Object
	// Update returns a corrected copy of an observed object, if it needs one.
	Update(current Object) (updated Object, changed bool)
}

// TemplateOf returns the Template of the ServingGroups that have the role replicas of the spec.
func TemplateOf(ms *workloadv1alpha1.ModelServing, t Revision) Template {
	template := Template{Revision: t.Hash}
	for i, role := range t.Roles {
		template.Roles = append(template.Roles, Role{Role: &t.Roles[i], Required: Required(ms, role.Name, revision.RoleReplicas(ms, t, role.Name))})
	}
	return template
}
