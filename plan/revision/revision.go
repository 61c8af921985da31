// Package revision stores a ModelServing's Pod templates in ControllerRevisions, and reads them back, so that Pods can
// be created from older versions during a rollout.
//
// A revision's hash must never change, because it is in the labels of running Pods and a different hash would restart
// them. The hash is therefore computed on a canonical form without defaults. If a stored revision is semantically equal
// to the spec, it is reused, even if a newer Gangway computes a different hash.
package revision

import (
	"encoding/json"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/spec/plugins"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/download"
	"github.com/gangway-serving/gangway/plan/internal/weights"
	"github.com/gangway-serving/gangway/plan/names"
)

// Template holds the fields that determine the Pods of a ServingGroup. It is read-only, because it may
// share memory with the object that it was read from.
//
// The fields are described at [modelinfo.Template].
type Template modelinfo.Template

// Role returns the role with the given name, and false if the template has no such role.
func (t Template) Role(name string) (workloadv1alpha1.Role, bool) {
	for i := range t.Roles {
		if t.Roles[i].Name == name {
			return t.Roles[i], true
		}
	}
	return workloadv1alpha1.Role{}, false
}

// TemplateOf returns the current spec's template in canonical form, including what the vllm and sglang plugins add to
// it.
func TemplateOf(ms *workloadv1alpha1.ModelServing) Template {
	ms = engineplugin.Expand(ms)
	t := Template{SchedulerName: ms.Spec.SchedulerName, Plugins: plugins.Effective(ms.Spec.Plugins)}
	for i := range ms.Spec.Template.Roles {
		t.Roles = append(t.Roles, canonicalRole(&ms.Spec.Template.Roles[i]))
		t.Roles[i].Replicas = new(ptr.Deref(ms.Spec.Template.Roles[i].Replicas, 1))
	}
	t.Weights = weights.Source(ms.Spec.Weights)
	t.RoleHashes = roleHashes(t)
	return t
}

// PodSettings returns a value that changes whenever the user edits the Pods of ms. Unlike a Template, it has none of
// the defaults of the vllm and sglang plugins, so its hash is the same in every release.
func PodSettings(ms *workloadv1alpha1.ModelServing) any {
	roles := TemplateOf(engineplugin.WithoutPlugins(ms)).RoleHashes
	if source := engineplugin.SourceOf(ms); source != nil {
		return []any{roles, contextOf(source)}
	}
	return roles
}

// RoleReplicas returns the desired number of replicas of a role in a group with template t. It is the
// value of the current spec or, for a role that was removed from the spec, the recorded value. It is 0
// for a role that t does not have.
func RoleReplicas(ms *workloadv1alpha1.ModelServing, t Template, role string) int {
	old, ok := replicasOf(t.Roles, role)
	if !ok {
		return 0
	}
	if n, ok := replicasOf(ms.Spec.Template.Roles, role); ok {
		return n
	}
	return old
}

// replicasOf returns the replica count of the named role. It avoids copying the roles, because they are large and a
// plan looks them up several times for each group.
func replicasOf(roles []workloadv1alpha1.Role, name string) (n int, found bool) {
	for i := range roles {
		if roles[i].Name == name {
			return int(ptr.Deref(roles[i].Replicas, 1)), true
		}
	}
	return 0, false
}

// data is the format of a ControllerRevision's data. It is hashed, so a new field needs omitempty.
type data struct {
	SchedulerName string                        `json:"schedulerName,omitempty"`
	Roles         []roleData                    `json:"roles"`
	Plugins       []workloadv1alpha1.PluginSpec `json:"plugins,omitempty"`
	Weights       *workloadv1alpha1.WeightsSpec `json:"weights,omitempty"`
}

type roleData struct {
	Name           string                            `json:"name,omitempty"`
	EntryTemplate  *workloadv1alpha1.PodTemplateSpec `json:"entryTemplate"`
	WorkerReplicas int32                             `json:"workerReplicas,omitempty"`
	WorkerTemplate *workloadv1alpha1.PodTemplateSpec `json:"workerTemplate,omitempty"`
}

// serialize returns the bytes from which a revision's hash is computed. The roles must be in canonical form.
// Semantically equal templates give equal bytes: the order of lists matters, but the order of maps, explicit defaults
// and empty objects do not.
func serialize(t Template) ([]byte, error) {
	d := data{SchedulerName: t.SchedulerName, Plugins: t.Plugins, Weights: t.Weights, Roles: make([]roleData, 0, len(t.Roles))}
	for i := range t.Roles {
		r := &t.Roles[i]
		d.Roles = append(d.Roles, roleData{
			Name: r.Name, EntryTemplate: &r.EntryTemplate,
			WorkerReplicas: r.WorkerReplicas, WorkerTemplate: r.WorkerTemplate,
		})
	}
	return canonicalJSON(d)
}

// Decode reads the template from a ControllerRevision that Gangway or Kthena created. It returns an error if the data
// has another format.
func Decode(rev *appsv1.ControllerRevision) (Template, error) {
	var d data
	if err := json.Unmarshal(rev.Data.Raw, &d); err != nil {
		return Template{}, fmt.Errorf("decode data of ControllerRevision %q: %w", rev.Name, err)
	}
	fromKthena := len(d.Roles) == 0
	if fromKthena {
		d = decodeKthena(rev.Data.Raw)
		if len(d.Roles) == 0 {
			return Template{}, fmt.Errorf("decode data of ControllerRevision %q: there are no roles", rev.Name)
		}
	}
	d.addInherited(rev)
	replicas := RecordedReplicas(rev)
	t := Template{SchedulerName: d.SchedulerName, Plugins: plugins.Effective(d.Plugins), Hash: rev.Labels[names.LabelRevision], FromKthena: fromKthena}
	for i := range d.Roles {
		r := &d.Roles[i]
		if r.EntryTemplate == nil {
			return Template{}, fmt.Errorf("decode data of ControllerRevision %q: role %q has no entryTemplate", rev.Name, r.Name)
		}
		role := workloadv1alpha1.Role{
			Name: r.Name, EntryTemplate: *r.EntryTemplate,
			WorkerReplicas: r.WorkerReplicas, WorkerTemplate: r.WorkerTemplate,
		}
		role = canonicalRole(&role)
		if n, ok := replicas[r.Name]; ok {
			role.Replicas = new(n)
		}
		t.Roles = append(t.Roles, role)
	}
	t.Weights = weights.Source(d.Weights)
	commit, choice := rev.Annotations[names.AnnotationWeightsCommit], weightsmount.RecordedChoice(rev)
	if t.Weights != nil && download.IsCommit(commit) && choice.Additional.Cover(t.Weights) {
		t.Commit, t.Choice = commit, choice
	}
	t.RoleHashes = roleHashes(t)
	return t, nil
}
