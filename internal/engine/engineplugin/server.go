package engineplugin

import (
	"slices"
	"strings"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
)

// Server is the engine in one template, as the user wrote it. Admission asks it what the plugin has understood.
type Server struct {
	*engine.Server
	// HasCommandOfEntry is true for a worker for which the user has written neither command nor args.
	HasCommandOfEntry bool

	source *Source
	// portOfEntry is set for a worker that takes requests.
	portOfEntry int32
}

// weightsPath stands for the value of MODEL_PATH, which is known only after the download.
const weightsPath = "/" + weightsmount.EnvModelPath

func (s *Source) newServer(role *workloadv1alpha1.Role, template *workloadv1alpha1.PodTemplateSpec, index int, isWorker bool) *Server {
	e, place := engine.Named(s.PluginOf(role.Name)), engine.Model{Roles: s.Roles, Route: s.Route}.RoleContextOf(role, isWorker)
	if s.WeightsModel != "" {
		place.ModelPath = weightsPath
	}
	if s.Route.Protocol != string(e.Protocol) {
		place.Phase = ""
	}
	return &Server{Server: e.Read(template, index, place), source: s}
}

// LacksModel reports whether it is certain that nothing names a model.
func (s *Server) LacksModel() bool {
	return s.source.WeightsModel == "" && s.Server.LacksModel()
}

// ServedNames returns the names that the plugin would give the model. It is empty if the user has written some.
func (s *Server) ServedNames() []string {
	if s.Has(engine.ServedNameFlag) {
		return nil
	}
	names := s.source.Route.Models
	if adapters, _ := s.Adapters(); len(adapters) > 0 {
		names = slices.DeleteFunc(slices.Clone(names), func(name string) bool { return slices.Contains(adapters, name) })
	}
	servesWeights := s.source.WeightsModel != "" && (s.WrittenModel() == "" || strings.HasPrefix(s.WrittenModel(), weightsPath))
	switch {
	case len(names) == 0 && servesWeights:
		return []string{s.source.WeightsModel} // The engine's default would be the path on the volume.
	case len(names) > 1 && s.Has(engine.EnableAdaptersFlag):
		return names[:1] // The others can be adapters that are loaded later, and the base model must not answer for them.
	default:
		return names
	}
}
