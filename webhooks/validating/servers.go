package validating

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/webhooks/internal/firstpod"
)

// server is that of one template of either kind of model, with the fields in which a user changes it. The checks of an engine's
// command read nothing else, so each of them applies to both kinds.
type server struct {
	*engine.Server
	// pod is the first one of the template, with all of its variables.
	pod *corev1.PodSpec
	// requestPort is where the model's route sends requests, or 0 if it sends none to this server.
	requestPort int32
	// models are the names that the route has for it.
	models []string
	// hasPlugin says that the rules of the plugins vllm and sglang apply as well.
	hasPlugin bool

	// podPath has the containers of the template. containerPath has the server's image and resources, and argsPath its flags.
	podPath, containerPath, argsPath *field.Path
	// service is nil for a ModelServing.
	service *aiinfrav1alpha1.VLLMServiceSpec
	// model is the ModelServing as the user wrote it, or nil for a VLLMService. roleIndex is the index of the server's role in it.
	model     *workloadv1alpha1.ModelServing
	roleIndex int
}

// modelServingServers returns those of the templates that the user has written, as the plugins complete them.
func modelServingServers(written *workloadv1alpha1.ModelServing) (servers []server) {
	ms, source := engineplugin.Expand(written), engineplugin.SourceOf(written)
	model, routePort := engine.ModelOf(ms), route.ForModelServing(ms).Backend.Port
	for i := range model.Roles[:min(len(model.Roles), maxErrors)] {
		role := &model.Roles[i]
		add := func(read *engine.Server, template string, podIndex int) {
			podPath := field.NewPath("spec", "template", "roles").Index(i).Child(template, "spec")
			containerPath := podPath.Child("containers").Index(read.Index)
			s := server{
				Server: read, pod: &firstpod.OfRole(ms, role, podIndex).Spec, hasPlugin: source != nil && source.PluginOf(role.Name) != "",
				podPath: podPath, containerPath: containerPath, argsPath: containerPath.Child("args"), model: written, roleIndex: i,
			}
			if ms.Spec.GatewayRef != nil && !read.IsWorker && (read.TakesRequests || read.Phase != "") {
				s.requestPort, s.models = read.RequestPort(routePort, nil), model.Route.Models
			}
			servers = append(servers, s)
		}
		add(model.Entry(role), "entryTemplate", 0)
		if worker := model.Worker(role); worker != nil && written.Spec.Template.Roles[i].WorkerTemplate != nil {
			add(worker, "workerTemplate", 1)
		}
	}
	return servers
}

func vllmServer(spec *aiinfrav1alpha1.VLLMServiceSpec) server {
	pod, path := firstpod.OfVLLMService(&aiinfrav1alpha1.VLLMService{Spec: *spec}), field.NewPath("spec")
	s := server{Server: engine.Read(pod), pod: pod, podPath: path, containerPath: path, argsPath: path.Child("extraArgs"), service: spec}
	s.requestPort = s.RequestPort(0, nil)
	if spec.GatewayRef != nil {
		s.models = ptr.Deref(spec.GatewayRef.Models, nil)
	}
	return s
}

// extraArgIndex returns the index in extraArgs of one of the Arguments, which end with them. It is negative for any other.
func (s server) extraArgIndex(flag commandline.Flag) int {
	if s.service == nil {
		return -1
	}
	i := flag.Index - len(s.Arguments().Words) + len(s.service.ExtraArgs)
	if i < 0 || s.IsInScript() && s.service.ExtraArgs[i] != flag.Words[0] {
		return -1
	}
	return i
}

// pathOf returns the field in which a flag is written.
func (s server) pathOf(flag commandline.Flag) *field.Path {
	if i := s.extraArgIndex(flag); i >= 0 {
		return s.argsPath.Index(i)
	}
	return s.argsPath
}

// sets reports whether the server's container has a variable in env.
func (s server) sets(name string) bool {
	return len(s.pod.Containers) > 0 && slices.ContainsFunc(s.pod.Containers[s.Index].Env, func(v corev1.EnvVar) bool { return v.Name == name })
}

// hasSidecar reports whether another container runs beside the server, and so could pass requests on to it.
func (s server) hasSidecar() bool {
	return len(s.pod.Containers) > 1 || slices.ContainsFunc(s.pod.InitContainers, func(c corev1.Container) bool { return c.RestartPolicy != nil })
}

// serverWarnings checks all that the command of an engine says.
func serverWarnings(servers ...server) (warnings []Warning) {
	for _, s := range servers {
		if len(warnings) >= maxErrors {
			break
		}
		for _, fault := range startFaults(s) {
			warnings = append(warnings, fault.Warning)
		}
		warnings = slices.Concat(warnings, joinedConfigWarnings(s), listenWarnings(s), engineCORSWarnings(s))
	}
	return append(warnings, servedModelWarnings(servers)...)
}
