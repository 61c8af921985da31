// Package gangtest provides gang schedulers and gangs for the snapshots that tests build.
package gangtest

import (
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/plan/revision"
)

// Volcano returns the schedulers of a cluster that has the latest Volcano, and no other gang scheduler.
func Volcano() schedulers.Set {
	return WithVolcano(volcano.Support{PodGroups: true, SubGroups: true})
}

// WithVolcano returns the schedulers of a cluster whose only gang scheduler is a Volcano with the given features.
func WithVolcano(support volcano.Support) schedulers.Set {
	return schedulers.Set{Volcano: volcano.Scheduler{Support: support}}
}

// PodGroups returns the gangs that are Volcano PodGroups.
func PodGroups(gangs []gang.Object) (podGroups []*volcano.PodGroup) {
	for _, o := range gangs {
		if pg, isPodGroup := o.(*volcano.PodGroup); isPodGroup {
			podGroups = append(podGroups, pg)
		}
	}
	return podGroups
}

// Template returns the gang template for ServingGroups at revision t that have as many role replicas as the spec asks
// for.
func Template(ms *workloadv1alpha1.ModelServing, t revision.Template) gang.Template {
	template := gang.Template{Revision: t.Hash}
	for i, role := range t.Roles {
		required := gang.Required(ms, role.Name, revision.RoleReplicas(ms, t, role.Name))
		template.Roles = append(template.Roles, gang.Role{Role: &t.Roles[i], Required: required})
	}
	return template
}
