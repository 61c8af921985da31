package engineplugin

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
)

// completed returns a copy of the server's Pod template with the plugin's additions, such as flags, ports, probes,
// volumes and environment variables.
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
		// Otherwise the Pod uses the node's DNS resolver, which cannot resolve the entry Pod's address.
		pod.DNSPolicy = cmp.Or(pod.DNSPolicy, corev1.DNSClusterFirstWithHostNet)
	}
	// With service links, a Service named "vllm" would set VLLM_PORT=tcp://..., which the engine mistakes for its own
	// setting.
	pod.EnableServiceLinks = cmp.Or(pod.EnableServiceLinks, new(false))
	s.AddVariables(c)
	s.Complete(c)
	pod.TerminationGracePeriodSeconds = cmp.Or(pod.TerminationGracePeriodSeconds, new(engine.GraceSeconds(s.ShutdownSeconds())))
	return template
}

// addProbes gives the container a startup probe and a readiness probe, unless the user has written them. It does not
// add a liveness probe, which would restart a server that is merely slow.
func (s *Server) addProbes(c *corev1.Container, port int32) {
	readiness := engine.Probe(engine.HealthPath, intstr.FromInt32(port))
	readiness.TimeoutSeconds = s.Engine.ProbeTimeoutSeconds
	if s.Has("--ssl-certfile") {
		readiness.HTTPGet.Scheme = corev1.URISchemeHTTPS
	}
	startup := readiness.DeepCopy()
	// The startup probe inherits the user's readiness check below, and an exec probe can be too expensive to run every
	// second.
	if c.ReadinessProbe == nil || c.ReadinessProbe.Exec == nil {
		startup.PeriodSeconds = engine.StartupPeriodSeconds
	}
	startup.FailureThreshold = engine.StartupFailures(startup.PeriodSeconds)
	if s.Pods > 1 {
		startup.FailureThreshold *= 2 // A Pod can spend as long waiting for the replica's other Pods as it spends loading the model.
	}
	if c.ReadinessProbe != nil {
		// The user's probe is the most reliable way to reach this server. A startup probe that cannot reach the server
		// would restart it forever.
		startup.ProbeHandler = *c.ReadinessProbe.ProbeHandler.DeepCopy()
		startup.TimeoutSeconds = max(readiness.TimeoutSeconds, c.ReadinessProbe.TimeoutSeconds)
	}
	c.StartupProbe, c.ReadinessProbe = cmp.Or(c.StartupProbe, startup), cmp.Or(c.ReadinessProbe, readiness)
}
