package engineplugin

import (
	"slices"
	"strings"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
)

// Server is the inference engine in one Pod template, as the user wrote it. The admission webhook uses it to find out
// how the plugin interprets the template.
type Server struct {
	*engine.Server
	// HasCommandOfEntry is true for a worker that inherits the entry's command and args, because the user has written
	// neither for the worker.
	HasCommandOfEntry bool

	source *Source
	// portOfEntry is the entry Pod's port. It is set only for a worker that serves requests.
	portOfEntry int32
}

// weightsPath is a placeholder for the value of MODEL_PATH, which is known only after the weights are downloaded.
const weightsPath = "/" + weightsmount.EnvModelPath

func (s *Source) newServer(role *workloadv1alpha1.Role, template *workloadv1alpha1.PodTemplateSpec, index int, isWorker bool) *Server {
	e, roleContext := engine.Named(s.PluginOf(role.Name)), engine.Model{Roles: s.Roles, Route: s.Route}.RoleContextOf(role, isWorker)
	if s.WeightsModel != "" {
		roleContext.ModelPath = weightsPath
	}
	if s.Route.Protocol != string(e.Protocol) {
		roleContext.Phase = ""
	}
	return &Server{Server: e.Read(template, index, roleContext), source: s}
}

// LacksModel reports whether it is certain that neither spec.weights nor the engine's command line specifies a model.
func (s *Server) LacksModel() bool {
	return s.source.WeightsModel == "" && s.Server.LacksModel()
}

// ServedNames returns the names under which the plugin would have the engine serve the model. It returns nil if the
// user has written --served-model-name.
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
		return []string{s.source.WeightsModel} // By default, the engine would serve the model under its path on the volume.
	case len(names) > 1 && s.Has(engine.EnableAdaptersFlag):
		return names[:1] // The other names can be adapters that are loaded later, and the base model must not serve their requests.
	default:
		return names
	}
}
