// Package engineplugin has the Pod plugins vllm and sglang. They complete the templates of a ModelServing with what follows
// from the rest of the object, and never change what the user wrote.
//
// A revision stores the completed templates. So a change of this package restarts no Pod: it reaches a role when an edit
// recreates its Pods anyway. plan/revision/defaults.go decides that.
package engineplugin

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/plugins"
)

// Source is all that the plugins read of a ModelServing. Revisions store and hash it, so a new field needs omitempty.
type Source struct {
	// Plugins are the valid ones of this package.
	Plugins []workloadv1alpha1.PluginSpec `json:"plugins"`
	// Roles have only their name, their templates and workerReplicas.
	Roles []workloadv1alpha1.Role `json:"roles"`
	// WeightsModel is spec.weights.model.
	WeightsModel string       `json:"weightsModel,omitempty"`
	Route        engine.Route `json:"route,omitzero"`

	// isStable leaves out the defaults that are newer than Gangway 0.7.0; see ExpandStable.
	isStable bool
}

// SourceOf returns nil for a model without these plugins. The result shares memory with ms.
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

// Expand returns a ModelServing with completed templates, and without the plugins that have completed them. The result is
// read-only, because it shares memory with ms.
func Expand(ms *workloadv1alpha1.ModelServing) *workloadv1alpha1.ModelServing {
	return expand(ms, false)
}

// ExpandStable is Expand with a result that depends only on the spec, and not on the release. Use it for hashes that are stored
// outside a revision. Every new default must therefore check isStable.
func ExpandStable(ms *workloadv1alpha1.ModelServing) *workloadv1alpha1.ModelServing {
	return expand(ms, true)
}

func expand(ms *workloadv1alpha1.ModelServing, isStable bool) *workloadv1alpha1.ModelServing {
	source := SourceOf(ms)
	if source == nil {
		return ms
	}
	source.isStable = isStable
	expanded := *WithoutPlugins(ms)
	expanded.Spec.Template.Roles = make([]workloadv1alpha1.Role, len(ms.Spec.Template.Roles))
	for i, role := range ms.Spec.Template.Roles {
		expanded.Spec.Template.Roles[i] = source.Complete(role)
	}
	return &expanded
}

// WithoutPlugins returns a shallow copy of ms without the plugins of this package.
func WithoutPlugins(ms *workloadv1alpha1.ModelServing) *workloadv1alpha1.ModelServing {
	plain := *ms
	plain.Spec.Plugins = slices.DeleteFunc(slices.Clone(ms.Spec.Plugins), plugins.IsEngine)
	return &plain
}

// EntryPorts returns the container ports of a role's completed entry template, for much less than Expand costs.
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

// Complete returns a role with all that the plugins add. The result can share memory with the written role.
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

// CompleteAlone is Complete for a prefill or decode role, without what it gets because of the other one: the use of a network
// device that both have.
func (s *Source) CompleteAlone(written workloadv1alpha1.Role) workloadv1alpha1.Role {
	alone := *s
	alone.Roles = []workloadv1alpha1.Role{written}
	return alone.Complete(written)
}

// PluginOf returns the name of the first plugin that has a role in its scope, or "".
func (s *Source) PluginOf(role string) string {
	for _, p := range s.Plugins {
		if plugins.Applies(p, role, true) {
			return p.Name
		}
	}
	return ""
}

// Servers returns the engine in each template of a role. Either is nil if the plugins leave that template alone.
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

// mustRunEngine reports whether the user certainly means a role, which could otherwise be a router that the scope forgets.
func (s *Source) mustRunEngine(role string) bool {
	namesRole := func(p workloadv1alpha1.PluginSpec) bool {
		return p.Scope != nil && slices.Contains(p.Scope.Roles, role)
	}
	return len(s.Roles) == 1 || s.Route.PhaseOf(role) != "" || slices.ContainsFunc(s.Plugins, namesRole)
}

// removeServing makes a copy of the entry's Pod fit for a headless worker. That answers no requests, so it would fail the probes of the
// engine, and those that a proxy passes on to the engine.
func removeServing(pod *corev1.PodSpec, engineIndex int) {
	pod.Containers[engineIndex].Ports = nil
	for i := range pod.Containers {
		c := &pod.Containers[i]
		c.StartupProbe, c.ReadinessProbe, c.LivenessProbe = nil, nil, nil
	}
	// The startup probe of a native sidecar stays. The engine starts after it, so it cannot depend on the engine.
	for i := range pod.InitContainers {
		c := &pod.InitContainers[i]
		c.ReadinessProbe, c.LivenessProbe = nil, nil
	}
}
