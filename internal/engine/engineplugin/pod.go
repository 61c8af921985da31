package engineplugin

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
)

// completed returns a copy of the server's template with all that the plugin adds.
func (s *Server) completed() *workloadv1alpha1.PodTemplateSpec {
	template := s.Template().DeepCopy()
	pod, c := &template.Spec, &template.Spec.Containers[s.Index]
	if s.IsDirect() {
		c.Command, c.Args = s.commandLine()
	}
	if port := s.Port(); port > 0 {
		c.Ports = s.withPort(c.Ports, port)
		s.addProbes(c, cmp.Or(s.SupervisorPort(), port))
	}
	if !engine.HasSharedMemory(pod.HostIPC, c.VolumeMounts) {
		engine.MountEmptyDir(pod, c, engine.SharedMemoryVolume, engine.SharedMemoryPath, engine.SharedMemory(nil))
	}
	engine.Directories{Engine: s.Engine, Pod: pod, Container: c, Model: cmp.Or(s.WrittenModel(), s.ModelPath)}.Add()
	if pod.HostNetwork {
		// Otherwise the Pod asks the node's resolver, which does not know the address of the entry.
		pod.DNSPolicy = cmp.Or(pod.DNSPolicy, corev1.DNSClusterFirstWithHostNet)
	}
	// With service links, a Service named "vllm" sets VLLM_PORT=tcp://..., which the engine takes for its own setting.
	pod.EnableServiceLinks = cmp.Or(pod.EnableServiceLinks, new(false))
	s.AddVariables(c)
	s.Complete(c)
	pod.TerminationGracePeriodSeconds = cmp.Or(pod.TerminationGracePeriodSeconds, new(engine.GraceSeconds(s.ShutdownSeconds())))
	return template
}

// addProbes adds no liveness probe, which would restart a server that is only slow.
func (s *Server) addProbes(c *corev1.Container, port int32) {
	readiness := engine.Probe(engine.HealthPath, intstr.FromInt32(port))
	readiness.TimeoutSeconds = s.Engine.ProbeTimeoutSeconds
	if s.Has("--ssl-certfile") {
		readiness.HTTPGet.Scheme = corev1.URISchemeHTTPS
	}
	startup := readiness.DeepCopy()
	// The startup probe inherits the user's readiness check below, and a command can be too expensive to run every second.
	if isCheap := c.ReadinessProbe == nil || c.ReadinessProbe.Exec == nil; isCheap && !s.source.isStable {
		startup.PeriodSeconds = engine.StartupPeriodSeconds
	}
	startup.FailureThreshold = engine.StartupFailures(startup.PeriodSeconds)
	if s.Pods > 1 {
		startup.FailureThreshold *= 2 // A Pod can wait as long for the others as it then loads.
	}
	if c.ReadinessProbe != nil {
		// The user knows best how to reach this server, and a startup probe that cannot would restart it for ever.
		startup.ProbeHandler = *c.ReadinessProbe.ProbeHandler.DeepCopy()
		startup.TimeoutSeconds = max(readiness.TimeoutSeconds, c.ReadinessProbe.TimeoutSeconds)
	}
	c.StartupProbe, c.ReadinessProbe = cmp.Or(c.StartupProbe, startup), cmp.Or(c.ReadinessProbe, readiness)
}
