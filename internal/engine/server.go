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

// Server describes the inference server that a Pod runs. It is read-only, and shares memory with the Pod or template
// that it was read from. Reading a Server takes a few microseconds, so a loop over Pods should read each template only
// once.
type Server struct {
	// Engine is the engine that the server runs. It is nil if the container shows no sign of an engine that Gangway
	// knows.
	Engine *Engine
	// Index is the index of the server's container in the Pod's containers.
	Index int
	RoleContext

	template *workloadv1alpha1.PodTemplateSpec
	call     call
}

// RoleContext is the information that a model provides about the Pods of one template, such as their role. It is zero
// for a Pod that is read without its model.
type RoleContext struct {
	Role     string
	Phase    Phase
	IsWorker bool
	// IsHeadless is true for a worker Pod that does not accept requests, which is the usual case.
	IsHeadless bool
	// Pods is the number of Pods in a role replica, including the entry Pod.
	Pods int
	// TakesRequests is true if the Pods belong to the role that receives the model's requests, and are not headless
	// workers.
	TakesRequests bool
	// ModelPath is the directory that contains the files of spec.weights, or "" if spec.weights is not set.
	ModelPath string
	// HasOwnCluster is true if the entry Pod's flags connect the Pods differently than a Pod plugin would, such as with
	// Ray. Only plugins set this field.
	HasOwnCluster bool

	// entry is the template of the role's entry Pods.
	entry *workloadv1alpha1.PodTemplateSpec
	// partner is the entry template of the decode role for a prefill role, and vice versa. It is nil for other roles.
	partner *workloadv1alpha1.PodTemplateSpec
	// hasExplicitPort is true if the model's gatewayRef sets a port. Otherwise, the route uses the ports that the Pods
	// declare.
	hasExplicitPort bool
	// tweaks holds the environment variables that the PodTweaks plugin adds to each container.
	tweaks []corev1.EnvVar
}

// Read returns the Server that a Pod runs. It also accepts a template that already contains all environment variables
// of its Pods, such as a Deployment's template.
func Read(pod *corev1.PodSpec) *Server {
	return read(&workloadv1alpha1.PodTemplateSpec{Spec: *pod}, RoleContext{})
}

func read(template *workloadv1alpha1.PodTemplateSpec, roleContext RoleContext) *Server {
	s := &Server{Index: likeliestContainer(template.Spec.Containers), RoleContext: roleContext, template: template}
	c := s.containerWithEnv()
	s.Engine = engineOf(&c)
	s.call = s.Engine.readCall(c, false)
	return s
}

// Read returns the Server in the container at the given index of a template, for use by the engine's Pod plugin. A
// container without a command is read as if it had the command that the plugin will set.
func (e *Engine) Read(template *workloadv1alpha1.PodTemplateSpec, index int, roleContext RoleContext) *Server {
	s := &Server{Engine: e, Index: index, RoleContext: roleContext, template: template}
	s.call = e.readCall(s.containerWithEnv(), true)
	return s
}

// Behind returns a copy of a worker's Server in which the fields that depend on the entry Pod are set: HasOwnCluster,
// IsHeadless and TakesRequests.
func (s *Server) Behind(entry *Server) *Server {
	worker := *s
	worker.HasOwnCluster, worker.IsHeadless = entry.HasOwnCluster, !entry.Ranks().AreOnWorkers() || !s.Ranks().AreOnWorkers()
	worker.TakesRequests = entry.TakesRequests && !worker.IsHeadless
	return &worker
}

// containerWithEnv returns a copy of the server's container that includes the environment variables that Gangway adds
// to all of the template's Pods, because the arguments can refer to them.
func (s *Server) containerWithEnv() corev1.Container {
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

// Template returns the Pod template that the server was read from.
func (s *Server) Template() *workloadv1alpha1.PodTemplateSpec { return s.template }

// Container returns the container that runs the server. It returns an empty container for a Pod without containers,
// which the API server would reject.
func (s *Server) Container() *corev1.Container {
	if len(s.template.Spec.Containers) == 0 {
		return &corev1.Container{}
	}
	return &s.template.Spec.Containers[s.Index]
}

// Arguments returns the command-line words that follow the engine's executable. If a wrapper starts the engine, they
// are all words of the container's command and args.
func (s *Server) Arguments() commandline.Command { return s.call.arguments }

// Last returns the last flag on the command line that has one of the names, or an abbreviation of one.
func (s *Server) Last(names ...string) (_ commandline.Flag, found bool) { return s.call.last(names...) }

// Value returns the value of the last flag on the command line that has one of the names, or an abbreviation of one.
func (s *Server) Value(names ...string) (value string, found bool) { return s.call.value(names...) }

// Has reports whether the command line contains a flag with one of the names, or an abbreviation of one.
func (s *Server) Has(names ...string) bool { return s.call.has(names...) }

// IsDirect reports whether the container's command and args invoke the engine without a script. In that case, the
// Arguments are the last entries of command and args.
func (s *Server) IsDirect() bool { return s.call.form == direct }

// IsInScript reports whether the engine is invoked from an inline shell script in the container's command or args.
func (s *Server) IsInScript() bool { return s.call.form == inScript }

// IsModule reports whether the engine is started with python -m, which does not accept a positional model argument.
func (s *Server) IsModule() bool { return s.call.isModule }

// Command returns the container's command, or the engine's usual command if the container does not set one. It returns
// nil unless IsDirect is true.
func (s *Server) Command() []string { return s.call.command }

// HasConfigFile reports whether the command line names a --config file, which can contain more flags. Flags on the
// command line override the file.
func (s *Server) HasConfigFile() bool { return s.call.hasConfigFile() }

// ShowsAllFlags reports whether the Arguments include all of the engine's flags. It is false if a config file, another
// program or a shell variable can add flags.
func (s *Server) ShowsAllFlags() bool { return s.call.showsAllFlags() }
