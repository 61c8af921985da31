// Package modelnames says what the Pods of a revision serve, and what the route needs while that differs from the spec.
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

// Entry returns the server of the entry Pods of a role in a revision.
func Entry(ms *workloadv1alpha1.ModelServing, t revision.Template, name string) *engine.Server {
	role, _ := t.Role(name)
	return modelOf(ms, t).Entry(&role)
}

// ForPairing describes a revision to package pairing.
func ForPairing(ms *workloadv1alpha1.ModelServing, t revision.Template) *pairing.Revision {
	return &pairing.Revision{Model: modelOf(ms, t), RoleHashes: t.RoleHashes}
}

// Carrier takes ServedRevisions to package route inside of a released type, which embeds it and so gains no exported name.
type Carrier struct{ lineup ServedRevisions }

func (c *Carrier) carried() *ServedRevisions { return &c.lineup }

// ServedRevisionsIn returns the place of the ServedRevisions in a value that embeds a Carrier.
func ServedRevisionsIn(value interface{ carried() *ServedRevisions }) *ServedRevisions {
	return value.carried()
}
