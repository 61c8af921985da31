package engineplugin

import (
	"cmp"
	"slices"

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
		s.addProbes(c, port)
	}
	addSharedMemory(pod, c)
	// With service links, a Service named "vllm" sets VLLM_PORT=tcp://..., which the engine takes for its own setting.
	pod.EnableServiceLinks = cmp.Or(pod.EnableServiceLinks, new(false))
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
	startup.FailureThreshold = engine.StartupFailures(startup.PeriodSeconds)
	if s.Pods > 1 {
		startup.FailureThreshold *= 2 // The entry can wait as long for its workers as it then loads.
	}
	if c.ReadinessProbe != nil {
		// The user knows best how to reach this server, and a startup probe that cannot would restart it for ever.
		startup.ProbeHandler = *c.ReadinessProbe.ProbeHandler.DeepCopy()
		startup.TimeoutSeconds = max(readiness.TimeoutSeconds, c.ReadinessProbe.TimeoutSeconds)
	}
	c.StartupProbe, c.ReadinessProbe = cmp.Or(c.StartupProbe, startup), cmp.Or(c.ReadinessProbe, readiness)
}

// addSharedMemory mounts an emptyDir, or the user's volume of the same name.
func addSharedMemory(pod *corev1.PodSpec, c *corev1.Container) {
	if engine.HasSharedMemory(pod.HostIPC, c.VolumeMounts) {
		return
	}
	const name = engine.SharedMemoryVolume
	if !slices.ContainsFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == name }) {
		pod.Volumes = append(pod.Volumes, corev1.Volume{Name: name, VolumeSource: corev1.VolumeSource{EmptyDir: new(engine.SharedMemory(nil))}})
	}
	c.VolumeMounts = append(c.VolumeMounts, corev1.VolumeMount{Name: name, MountPath: engine.SharedMemoryPath})
}
