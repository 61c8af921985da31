// Package engineplugin implements the vllm and sglang Pod plugins. They complete a ModelServing's Pod templates with
// the settings that can be derived from the rest of the object, such as flags, ports and probes. They never override
// what the user wrote.
//
// A revision stores the completed templates, so a change to this package does not restart Pods. The change reaches a
// role only when an edit recreates the role's Pods anyway. That logic is in plan/revision/defaults.go.
package engineplugin

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/plugins"
)

// Source holds the parts of a ModelServing that the plugins read. Revisions store and hash it, so a new field must be
// omitempty.
type Source struct {
	// Plugins are the model's valid vllm and sglang plugins.
	Plugins []workloadv1alpha1.PluginSpec `json:"plugins"`
	// Roles are the model's roles, with only the name, the templates and workerReplicas set.
	Roles []workloadv1alpha1.Role `json:"roles"`
	// WeightsModel is the value of spec.weights.model.
	WeightsModel string       `json:"weightsModel,omitempty"`
	Route        engine.Route `json:"route,omitzero"`
}

// SourceOf extracts the plugins' input from ms. It returns nil if ms has no valid vllm or sglang plugin. The result
// shares memory with ms.
func SourceOf(ms *workloadv1alpha1.ModelServing) *Source {
	engines := plugins.Engines(ms.Spec.Plugins)
	if len(engines) == 0 {
		return nil
	}
	s := &Source{Plugins: engines, Route: engine.RouteOf(ms)}
	for i := range ms.Spec.Template.Roles {
		r := &ms.Spec.Template.Roles[i]
		s.Roles = append(s.Roles, workloadv1alpha1.Role{
			Name: r.Name, EntryTemplate: r.EntryTemplate, WorkerReplicas: r.WorkerReplicas, WorkerTemplate: r.WorkerTemplate,
		})
	}
	if ms.Spec.Weights != nil {
		s.WeightsModel = ms.Spec.Weights.Model
	}
	return s
}

// Expand returns ms with its Pod templates completed by the vllm and sglang plugins, and with those plugins removed
// from the spec. The result must not be modified, because it shares memory with ms.
func Expand(ms *workloadv1alpha1.ModelServing) *workloadv1alpha1.ModelServing {
	source := SourceOf(ms)
	if source == nil {
		return ms
	}
	expanded := *WithoutPlugins(ms)
	expanded.Spec.Template.Roles = make([]workloadv1alpha1.Role, len(ms.Spec.Template.Roles))
	for i, role := range ms.Spec.Template.Roles {
		expanded.Spec.Template.Roles[i] = source.Complete(role)
	}
	return &expanded
}

// WithoutPlugins returns a shallow copy of ms without the vllm and sglang plugins.
func WithoutPlugins(ms *workloadv1alpha1.ModelServing) *workloadv1alpha1.ModelServing {
	plain := *ms
	plain.Spec.Plugins = slices.DeleteFunc(slices.Clone(ms.Spec.Plugins), plugins.IsEngine)
	return &plain
}

// EntryPorts returns the container ports that a role's entry template has after the plugins complete it. It is much
// cheaper than calling Expand.
func EntryPorts(ms *workloadv1alpha1.ModelServing, role *workloadv1alpha1.Role) (numbers []int32) {
	var entry *Server
	if source := SourceOf(ms); source != nil {
		entry = source.entry(role)
	}
	for i := range role.EntryTemplate.Spec.Containers {
		ports := role.EntryTemplate.Spec.Containers[i].Ports
		if entry != nil && entry.Index == i {
			ports = entry.withPort(ports, entry.Port())
		}
		for _, p := range ports {
			numbers = append(numbers, p.ContainerPort)
		}
	}
	return numbers
}

// Complete returns the role that the user wrote, with the plugins' additions applied to its templates. The result can
// share memory with written.
func (s *Source) Complete(written workloadv1alpha1.Role) workloadv1alpha1.Role {
	completed := written
	entry, worker := s.Servers(&written)
	if worker != nil {
		completed.WorkerTemplate = worker.completed()
	}
	if entry != nil {
		completed.EntryTemplate = *entry.completed()
	}
	return completed
}

// CompleteAlone is like Complete, but treats a prefill or decode role as the model's only role. It thus omits the
// settings that depend on the other role, namely the use of a network device that both roles have.
func (s *Source) CompleteAlone(written workloadv1alpha1.Role) workloadv1alpha1.Role {
	alone := *s
	alone.Roles = []workloadv1alpha1.Role{written}
	return alone.Complete(written)
}

// PluginOf returns the name of the first plugin whose scope includes a role, or "" if there is none.
func (s *Source) PluginOf(role string) string {
	for _, p := range s.Plugins {
		if plugins.Applies(p, role, true) {
			return p.Name
		}
	}
	return ""
}

// Servers returns the inference engine in a role's entry template and in its worker template. Each result is nil if the
// plugins do not modify that template.
func (s *Source) Servers(role *workloadv1alpha1.Role) (entry, worker *Server) {
	entry = s.entry(role)
	if entry == nil || role.WorkerReplicas <= 0 {
		return entry, nil
	}
	template, index := role.WorkerTemplate.DeepCopy(), entry.Index
	if template == nil {
		template = role.EntryTemplate.DeepCopy()
		if !entry.Ranks().AreOnWorkers() {
			removeServing(&template.Spec, index)
		}
	} else {
		index = entry.Engine.FindContainer(template.Spec.Containers, true)
	}
	if index < 0 {
		return entry, nil
	}
	c := &template.Spec.Containers[index]
	hasCommandOfEntry := role.WorkerTemplate == nil || len(c.Command)+len(c.Args) == 0
	if hasCommandOfEntry {
		c.Command, c.Args = entry.Container().Command, entry.Container().Args
	}
	worker = s.newServer(role, template, index, true)
	worker.Server, worker.HasCommandOfEntry = worker.Behind(entry.Server), hasCommandOfEntry
	if !worker.IsHeadless {
		worker.portOfEntry = entry.Port()
	}
	return entry, worker
}

func (s *Source) entry(role *workloadv1alpha1.Role) *Server {
	e := engine.Named(s.PluginOf(role.Name))
	if e == nil {
		return nil
	}
	index := e.FindContainer(role.EntryTemplate.Spec.Containers, s.mustRunEngine(role.Name))
	if index < 0 {
		return nil
	}
	entry := s.newServer(role, &role.EntryTemplate, index, false)
	entry.HasOwnCluster = entry.Pods > 1 && entry.Layout().HasOwnCluster
	return entry
}

// mustRunEngine reports whether the user clearly intends a role to run the engine: it is the only role, it is the
// prefill or decode role, or a plugin's scope names it. Any other role could be a router that the user forgot to
// exclude from the scope.
func (s *Source) mustRunEngine(role string) bool {
	namesRole := func(p workloadv1alpha1.PluginSpec) bool {
		return p.Scope != nil && slices.Contains(p.Scope.Roles, role)
	}
	return len(s.Roles) == 1 || s.Route.PhaseOf(role) != "" || slices.ContainsFunc(s.Plugins, namesRole)
}

// removeServing adapts a copy of the entry's Pod spec for a headless worker, by removing the engine's ports and the
// probes. A headless worker does not serve requests, so it would fail the engine's probes, as well as probes that a
// proxy sidecar forwards to the engine.
func removeServing(pod *corev1.PodSpec, engineIndex int) {
	pod.Containers[engineIndex].Ports = nil
	for i := range pod.Containers {
		c := &pod.Containers[i]
		c.StartupProbe, c.ReadinessProbe, c.LivenessProbe = nil, nil, nil
	}
	// A native sidecar keeps its startup probe. The engine starts only after that probe passes, so the probe cannot
	// depend on the engine.
	for i := range pod.InitContainers {
		c := &pod.InitContainers[i]
		c.ReadinessProbe, c.LivenessProbe = nil, nil
	}
}
