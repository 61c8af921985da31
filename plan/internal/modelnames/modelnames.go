// Package modelnames determines which model names the Pods of each revision serve. While those names differ from the
// spec, as during a rename, it also decides which names the model's route must keep.
package modelnames

import (
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/pairing"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/revision"
)

func modelOf(ms *workloadv1alpha1.ModelServing, t revision.Template) engine.Model {
	return modelinfo.Template(t).EngineModel(engine.RouteOf(ms))
}

// Entry returns the server that runs in the entry Pods of the named role, as defined by a revision's template.
func Entry(ms *workloadv1alpha1.ModelServing, t revision.Template, name string) *engine.Server {
	role, _ := t.Role(name)
	return modelOf(ms, t).Entry(&role)
}

// ForPairing converts a revision's template to the input of package pairing, which decides whether prefill and decode
// replicas can work together.
func ForPairing(ms *workloadv1alpha1.ModelServing, t revision.Template) *pairing.Revision {
	return &pairing.Revision{Model: modelOf(ms, t), RoleHashes: t.RoleHashes}
}
