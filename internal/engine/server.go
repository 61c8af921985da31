package engine

import (
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
)

// Server is what a Pod runs. It is read-only, and shares memory with the Pod or template that it was read from. Reading takes
// some microseconds, so a loop over Pods reads each of their templates once.
type Server struct {
	// Engine is nil if the container shows no sign of one that Gangway knows.
	Engine *Engine
	// Index is that of the server's container.
	Index int
	RoleContext

	template *workloadv1alpha1.PodTemplateSpec
	call     call
}

// RoleContext is what a model says of the Pods of one template. A Pod that is read alone has none.
type RoleContext struct {
	Role     string
	Phase    Phase
	IsWorker bool
	// IsHeadless is true for a worker that takes no requests, which is the usual kind.
	IsHeadless bool
	// Pods is the size of a role replica.
	Pods int
	// TakesRequests is true for the Pods of the role that the model's route leads to, unless they are headless.
	TakesRequests bool
	// ModelPath is the folder of spec.weights, or "".
	ModelPath string
	// HasOwnCluster says that the entry's flags connect the Pods in another way than a plugin would. Only plugins set it.
	HasOwnCluster bool

	// entry is the template of the role's entry Pods.
	entry *workloadv1alpha1.PodTemplateSpec
	// partner is that of the role with the other Phase, or nil.
	partner *workloadv1alpha1.PodTemplateSpec
	// hasNamedPort says that the route names its port, which otherwise follows the ports that the Pods declare.
	hasNamedPort bool
	// tweaks are the variables that a plugin adds to each container.
	tweaks []corev1.EnvVar
}

// Read returns the server of a Pod, or of a template that has all variables of its Pods, such as that of a Deployment.
func Read(pod *corev1.PodSpec) *Server {
	return read(&workloadv1alpha1.PodTemplateSpec{Spec: *pod}, RoleContext{})
}

func read(template *workloadv1alpha1.PodTemplateSpec, place RoleContext) *Server {
	s := &Server{Index: likeliestContainer(template.Spec.Containers), RoleContext: place, template: template}
	c := s.started()
	s.Engine = engineOf(&c)
	s.call = s.Engine.readCall(c, false)
	return s
}

// Read returns the server in one container of a template, for the engine's plugin: where the container has no command, it is
// read with the one that the plugin gives it.
func (e *Engine) Read(template *workloadv1alpha1.PodTemplateSpec, index int, place RoleContext) *Server {
	s := &Server{Engine: e, Index: index, RoleContext: place, template: template}
	s.call = e.readCall(s.started(), true)
	return s
}

// Behind returns the server of a worker with what follows from that of its entry Pod.
func (s *Server) Behind(entry *Server) *Server {
	worker := *s
	worker.HasOwnCluster, worker.IsHeadless = entry.HasOwnCluster, !entry.Ranks().AreOnWorkers() || !s.Ranks().AreOnWorkers()
	worker.TakesRequests = entry.TakesRequests && !worker.IsHeadless
	return &worker
}

// started returns the container with the variables that all of its Pods get, because the arguments can refer to them.
func (s *Server) started() corev1.Container {
	var known []corev1.EnvVar
	if s.Pods > 0 {
		known = append(known, corev1.EnvVar{Name: podmeta.EnvGroupSize, Value: strconv.Itoa(s.Pods)})
	}
	if s.ModelPath != "" {
		known = append(known, corev1.EnvVar{Name: weightsmount.EnvModelPath, Value: s.ModelPath})
	}
	c := *s.Container()
	if len(known)+len(s.tweaks) > 0 {
		c.Env = slices.Concat(known, c.Env, s.tweaks)
	}
	return c
}

// Template returns what the server was read from.
func (s *Server) Template() *workloadv1alpha1.PodTemplateSpec { return s.template }

// Container returns the server's container. It is empty for a Pod without any, which the API server refuses.
func (s *Server) Container() *corev1.Container {
	if len(s.template.Spec.Containers) == 0 {
		return &corev1.Container{}
	}
	return &s.template.Spec.Containers[s.Index]
}

// Arguments returns the words that follow the engine's program. Behind a wrapper, they are all words of the container.
func (s *Server) Arguments() commandline.Command { return s.call.arguments }

// Last returns the last flag with one of the names, which may be abbreviated.
func (s *Server) Last(names ...string) (_ commandline.Flag, found bool) { return s.call.last(names...) }

// Value returns that of the Last flag.
func (s *Server) Value(names ...string) (value string, found bool) { return s.call.value(names...) }

// Has reports whether Value finds a flag.
func (s *Server) Has(names ...string) bool { return s.call.has(names...) }

// IsDirect reports whether command and args call the engine, without a script. The Arguments are then their last entries.
func (s *Server) IsDirect() bool { return s.call.form == direct }

// IsInScript reports whether the text of a script calls the engine.
func (s *Server) IsInScript() bool { return s.call.form == inScript }

// IsModule is true for python -m, which takes no positional model.
func (s *Server) IsModule() bool { return s.call.isModule }

// Command returns that of a direct call: the container's, or the engine's usual one if the container has none.
func (s *Server) Command() []string { return s.call.command }

// HasConfigFile reports whether a file can have more flags. The command line overrides it.
func (s *Server) HasConfigFile() bool { return s.call.hasConfigFile() }

// ShowsAllFlags is false if a file, a program or a variable of a shell can add flags.
func (s *Server) ShowsAllFlags() bool { return s.call.showsAllFlags() }
