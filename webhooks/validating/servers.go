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

// server describes the engine in one Pod template of a ModelServing or VLLMService, along with the paths of the fields
// that configure it. The checks of an engine's command read only this type, so each check applies to both kinds.
type server struct {
	*engine.Server
	// pod is the spec of the first Pod created from the template, including the environment variables that Gangway
	// adds.
	pod *corev1.PodSpec
	// requestPort is the port on which this server should receive requests. For a ModelServing, it is 0 if the model's
	// route does not send requests to this server.
	requestPort int32
	// models are the model names that the route sends to this server.
	models []string
	// hasPlugin is true if the vllm or sglang plugin applies to the server, so that the plugin's rules are checked as
	// well.
	hasPlugin bool

	// podPath is the field path of the template's Pod spec. containerPath is the path of the server's image and
	// resources, and argsPath is the path of its flags.
	podPath, containerPath, argsPath *field.Path
	// service is the VLLMService's spec, or nil for a ModelServing.
	service *aiinfrav1alpha1.VLLMServiceSpec
	// model is the ModelServing as the user wrote it, or nil for a VLLMService. roleIndex is the index of the server's role in it.
	model     *workloadv1alpha1.ModelServing
	roleIndex int
}

// modelServingServers returns a server for each Pod template that the user wrote, after the engine plugins have
// expanded it.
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

// extraArgIndex returns the index of a flag in a VLLMService's spec.extraArgs, which form the end of the engine's
// arguments. It returns -1 for a flag that comes from elsewhere.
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

// pathOf returns the path of the field in which the user wrote a flag.
func (s server) pathOf(flag commandline.Flag) *field.Path {
	if i := s.extraArgIndex(flag); i >= 0 {
		return s.argsPath.Index(i)
	}
	return s.argsPath
}

// sets reports whether the server's container sets the named variable in its env list.
func (s server) sets(name string) bool {
	return len(s.pod.Containers) > 0 && slices.ContainsFunc(s.pod.Containers[s.Index].Env, func(v corev1.EnvVar) bool { return v.Name == name })
}

// hasSidecar reports whether the Pod runs another container, which could proxy requests to the server.
func (s server) hasSidecar() bool {
	return len(s.pod.Containers) > 1 || slices.ContainsFunc(s.pod.InitContainers, func(c corev1.Container) bool { return c.RestartPolicy != nil })
}

// serverWarnings returns the warnings about the engines' command lines, such as startup failures, listen addresses and
// served model names.
func serverWarnings(servers ...server) (warnings []Warning) {
	for _, s := range servers {
		if len(warnings) >= maxErrors {
			break
		}
		for _, failure := range startupFailures(s) {
			warnings = append(warnings, failure.Warning)
		}
		warnings = slices.Concat(warnings, joinedConfigWarnings(s), listenWarnings(s), engineCORSWarnings(s))
	}
	return append(warnings, servedModelWarnings(servers)...)
}
