package gang

// External programs cannot import this package, but they can reach a Scheduler through fields of Gangway's released Go
// API, such as state.GangSupport.Scheduler. This file declares the planner types that they need in order to call its
// methods.

import (
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/revision"
)

type (
	// Object is any Kubernetes API object.
	Object = action.Object
	// Revision is the template from which a ServingGroup's Pods are created.
	Revision = revision.Template
)

// released holds the Scheduler methods that only external programs call. They are part of Gangway's released Go API.
type released interface {
	// Gang returns a builder of Volcano PodGroups for the ServingGroups whose Pods are created from t. It returns nil
	// if those groups do not use Volcano PodGroups.
	Gang(ms *workloadv1alpha1.ModelServing, t Revision) PodGroups
}

// PodGroups builds and updates the single PodGroup that makes a ServingGroup's Pods a gang.
type PodGroups interface {
	// New returns the PodGroup for the ServingGroup with the given ordinal.
	New(group int) Object
	// Update returns a corrected copy of an observed PodGroup. changed is false if no correction is needed.
	Update(current Object) (updated Object, changed bool)
}

// TemplateOf returns the gang Template for ServingGroups at revision t that have as many role replicas as the spec asks
// for.
func TemplateOf(ms *workloadv1alpha1.ModelServing, t Revision) Template {
	template := Template{Revision: t.Hash}
	for i, role := range t.Roles {
		template.Roles = append(template.Roles, Role{Role: &t.Roles[i], Required: Required(ms, role.Name, revision.RoleReplicas(ms, t, role.Name))})
	}
	return template
}
