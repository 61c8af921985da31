package engine

import (
	"path"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// This file has what the Pod of any engine needs: probes, shared memory and time to stop. These values are in the Pod template of
// each VLLMService, so a change of one needs a new version of the defaults in plan/vllm, or an upgrade would restart those Pods.

// StartupSeconds is how long a large model may take to load.
const StartupSeconds int32 = 30 * 60

// StartupPeriodSeconds is the period of the startup probe. A cold start waits half a period on average after the engine is ready.
// The readiness probe adds no delay, because the kubelet runs it as soon as the startup probe succeeds.
//
// Frequent probes are cheap. vLLM refuses connections until it is ready, SGLang returns 503 without generating a token, and the
// kubelet rate-limits the Events.
const StartupPeriodSeconds int32 = 1

// The defaults of a probe.
const (
	HealthPath                  = "/health"
	ProbePeriodSeconds    int32 = 10
	ProbeTimeoutSeconds   int32 = 5
	ProbeFailureThreshold int32 = 3
)

// Probe returns a probe with those defaults.
func Probe(urlPath string, port intstr.IntOrString) *corev1.Probe {
	return &corev1.Probe{
		ProbeHandler:     corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{Path: urlPath, Port: port, Scheme: corev1.URISchemeHTTP}},
		PeriodSeconds:    ProbePeriodSeconds,
		TimeoutSeconds:   ProbeTimeoutSeconds,
		SuccessThreshold: 1,
		FailureThreshold: ProbeFailureThreshold,
	}
}

// StartupFailures returns the failureThreshold with which a startup probe waits for StartupSeconds.
func StartupFailures(periodSeconds int32) int32 {
	return max(1, (StartupSeconds+periodSeconds-1)/periodSeconds)
}

// The processes of an engine exchange data in /dev/shm, of which a container gets only 64 MiB by default.
const (
	SharedMemoryVolume = "dshm"
	SharedMemoryPath   = "/dev/shm"
)

// HasSharedMemory reports whether a container already has more than that default.
func HasSharedMemory(hostIPC bool, mounts []corev1.VolumeMount) bool {
	return hostIPC || slices.ContainsFunc(mounts, func(m corev1.VolumeMount) bool { return path.Clean(m.MountPath) == SharedMemoryPath })
}

// SharedMemory returns the volume for SharedMemoryPath. Without a size, only the Pod's memory limits it.
func SharedMemory(size *resource.Quantity) corev1.EmptyDirVolumeSource {
	return corev1.EmptyDirVolumeSource{Medium: corev1.StorageMediumMemory, SizeLimit: size}
}

const (
	// ShutdownSeconds is the default time for open requests after SIGTERM. It can be long, because an engine exits as soon as
	// its last request ends.
	ShutdownSeconds = 120
	// ExitSeconds is the time for an engine to stop its processes after that.
	ExitSeconds = 10
)

// GraceSeconds returns the time from SIGTERM to SIGKILL for an engine that waits for its open requests.
func GraceSeconds(shutdownSeconds int64) int64 {
	return max(corev1.DefaultTerminationGracePeriodSeconds, shutdownSeconds+ExitSeconds)
}
