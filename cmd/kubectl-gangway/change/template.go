package change

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/json"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/plan/revision"
)

// template is the part of a ModelServing's spec that a revision stores. It uses untyped JSON values, because this
// program's Go types could lack a field that a newer Gangway has stored.
type template struct {
	SchedulerName string           `json:"schedulerName,omitempty"`
	Roles         []map[string]any `json:"roles"`
	Weights       map[string]any   `json:"weights,omitempty"`
	// Source holds the roles as the user wrote them. It is nil unless the vllm or sglang engine plugin has expanded the
	// roles.
	Source *source `json:"source,omitempty"`
}

// source mirrors engineplugin.Source, the input of an engine plugin, but keeps the roles as untyped JSON values.
type source struct {
	Plugins []workloadv1alpha1.PluginSpec `json:"plugins"`
	Roles   []map[string]any              `json:"roles"`
	Route   engine.Route                  `json:"route"`
}

// readTemplate decodes the template that a ControllerRevision stores.
func readTemplate(r *appsv1.ControllerRevision) (template, error) {
	var t template
	if err := json.Unmarshal(r.Data.Raw, &t); err == nil && len(t.Roles) > 0 {
		return t, nil
	}
	decoded, err := revision.Decode(r) // Decode also reads the revisions written by Kthena, whose API Gangway supports.
	if err != nil {
		return t, err
	}
	t = template{SchedulerName: decoded.SchedulerName}
	for i := range decoded.Roles {
		role, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&decoded.Roles[i])
		if err != nil {
			return t, fmt.Errorf("convert role %q of ControllerRevision %q: %w", decoded.Roles[i].Name, r.Name, err)
		}
		delete(role, "replicas")
		t.Roles = append(t.Roles, role)
	}
	return t, nil
}

// manifest returns the template of a revision as a fragment of a ModelServing manifest.
func manifest(r *appsv1.ControllerRevision) (map[string]any, error) {
	t, err := readTemplate(r)
	if err != nil {
		return nil, err
	}
	spec := map[string]any{"template": map[string]any{"roles": t.Roles}}
	if t.Weights != nil {
		spec["weights"] = t.Weights
	}
	if t.SchedulerName != "" {
		spec["schedulerName"] = t.SchedulerName
	}
	if decoded, err := revision.Decode(r); err == nil && len(decoded.Plugins) > 0 {
		if spec["plugins"], err = pluginValues(decoded.Plugins); err != nil {
			return nil, err
		}
	}
	return map[string]any{"spec": spec}, nil
}

func pluginValues(all []workloadv1alpha1.PluginSpec) ([]any, error) {
	list := make([]any, len(all))
	for i := range all {
		var err error
		if list[i], err = runtime.DefaultUnstructuredConverter.ToUnstructured(&all[i]); err != nil {
			return nil, fmt.Errorf("convert plugin %q: %w", all[i].Name, err)
		}
	}
	return list, nil
}
