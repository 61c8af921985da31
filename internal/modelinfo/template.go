package modelinfo

import (
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
)

// Template describes the Pods of one revision of a ModelServing. A revision.Template can be converted to this type.
type Template struct {
	// SchedulerName is set on every Pod.
	SchedulerName string
	// Roles have their Name, EntryTemplate, WorkerReplicas and WorkerTemplate fields set. A role's Replicas field is
	// not part of the revision's data. It holds the count from the time when this revision was the update revision, or
	// nil if that count is unknown. Use revision.RoleReplicas for the desired number.
	Roles []workloadv1alpha1.Role
	// Plugins are the plugins that take effect, in canonical form.
	Plugins []workloadv1alpha1.PluginSpec
	// Weights holds the fields of spec.weights that determine which files are downloaded. It can be nil.
	Weights *workloadv1alpha1.WeightsSpec
	// Commit is the commit of the weights on the volume, or "" until they have been downloaded. It is not part of the
	// hash, because only the download resolves it. revision.TemplateOf does not set it.
	Commit string
	// Choice says which of the commit's files the Pods get, and holds the commits of additional repositories. It is set
	// together with Commit.
	Choice weightsmount.Choice
	// Hash identifies the revision in the ControllerRevision's name and in its Pods' labels. revision.TemplateOf does
	// not set it.
	Hash string
	// RoleHashes maps each role's name to its value of names.LabelRoleTemplateHash. That hash covers the role's
	// templates, workerReplicas and plugins, the weights and the schedulerName.
	RoleHashes map[string]string
	// FromKthena is true if Kthena created the revision. In that case, the order of its roles is not significant.
	FromKthena bool
}

// EngineModel converts the template to the input from which package engine determines the configuration of the
// revision's servers.
func (t Template) EngineModel(route engine.Route) engine.Model {
	return engine.Model{Roles: t.Roles, Plugins: t.Plugins, Weights: t.Weights, Commit: t.Commit, Route: route}
}
