package engine

import (
	"path"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// This file defines what the Pod of any engine needs: probes, shared memory and time to shut down.

// StartupSeconds is how long a large model may take to load.
const StartupSeconds int32 = 30 * 60

// StartupPeriodSeconds is the period of the startup probe. On average, a cold start waits for half a period after the
// engine is ready. The readiness probe does not add a delay, because the kubelet runs it as soon as the startup probe
// succeeds.
//
// Frequent probes are cheap. vLLM refuses connections until it is ready, SGLang returns 503 without generating a token,
// and the kubelet rate-limits the Events.
const StartupPeriodSeconds int32 = 1

// These are the default settings for an engine's probes.
const (
	HealthPath                  = "/health"
	ProbePeriodSeconds    int32 = 10
	ProbeTimeoutSeconds   int32 = 5
	ProbeFailureThreshold int32 = 3
)

// Probe returns an HTTP GET probe with the default period, timeout and failure threshold.
func Probe(urlPath string, port intstr.IntOrString) *corev1.Probe {
	return &corev1.Probe{
		HTTPGet:          &corev1.HTTPGetAction{Path: urlPath, Port: port, Scheme: corev1.URISchemeHTTP},
		PeriodSeconds:    ProbePeriodSeconds,
		TimeoutSeconds:   ProbeTimeoutSeconds,
		SuccessThreshold: 1,
		FailureThreshold: ProbeFailureThreshold,
	}
}

// StartupFailures returns the failureThreshold that makes a startup probe with the given period wait for
// StartupSeconds.
func StartupFailures(periodSeconds int32) int32 {
	return max(1, (StartupSeconds+periodSeconds-1)/periodSeconds)
}

// These constants define the volume that enlarges /dev/shm. An engine's processes exchange data there, and a container
// gets only 64 MiB by default.
const (
	SharedMemoryVolume = "dshm"
	SharedMemoryPath   = "/dev/shm"
)

// HasSharedMemory reports whether a container already replaces the default 64 MiB of /dev/shm, through hostIPC or a
// volume mount.
func HasSharedMemory(hostIPC bool, mounts []corev1.VolumeMount) bool {
	return hostIPC || slices.ContainsFunc(mounts, func(m corev1.VolumeMount) bool { return path.Clean(m.MountPath) == SharedMemoryPath })
}

// SharedMemory returns the in-memory volume to mount at SharedMemoryPath. If size is nil, only the Pod's memory limit
// restricts the volume.
func SharedMemory(size *resource.Quantity) corev1.EmptyDirVolumeSource {
	return corev1.EmptyDirVolumeSource{Medium: corev1.StorageMediumMemory, SizeLimit: size}
}

const (
	// ShutdownSeconds is how long an engine waits for in-flight requests after SIGTERM by default. It can be long,
	// because an engine exits as soon as its last request ends.
	ShutdownSeconds = 120
	// ExitSeconds is the time that an engine gets to stop its processes after it has waited for in-flight requests.
	ExitSeconds = 10
)

// GraceSeconds returns the termination grace period for an engine that waits up to shutdownSeconds for its in-flight
// requests.
func GraceSeconds(shutdownSeconds int64) int64 {
	return max(corev1.DefaultTerminationGracePeriodSeconds, shutdownSeconds+ExitSeconds)
}
