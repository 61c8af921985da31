package vllm

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/vllmshutdown"
)

const (
	// endpointSeconds is the time that a Gateway needs to remove the endpoint of a terminating Pod.
	endpointSeconds = 5
	// defaultDrainSeconds is the time for open requests where vLLM is not known to wait for them.
	defaultDrainSeconds = 30
	// defaultShutdownSeconds can be long, because vLLM exits as soon as its last request ends.
	defaultShutdownSeconds = 120
	// exitSeconds is the time for vLLM to stop its processes after the shutdown timeout.
	exitSeconds = 10
)

// termination is how a Pod ends: it sleeps, gets SIGTERM, and waits for open requests.
type termination struct {
	sleepSeconds    int64
	shutdownSeconds int64
	// inExtraArgs: the user passes the flag.
	inExtraArgs bool
}

func newTermination(s *v1alpha1.VLLMServiceSpec, version defaultsVersion) termination {
	arg, inExtraArgs := vllmshutdown.InExtraArgs(s)
	t := termination{sleepSeconds: endpointSeconds, inExtraArgs: inExtraArgs}
	switch {
	case s.ShutdownTimeoutSeconds != nil:
		t.shutdownSeconds = int64(*s.ShutdownTimeoutSeconds)
	case version < defaultsDrain:
	case inExtraArgs:
		t.shutdownSeconds = defaultShutdownSeconds
		if seconds, valid := arg.Seconds(); valid {
			t.shutdownSeconds = seconds
		}
	case vllmshutdown.ImageSupport(s.Image) == vllmshutdown.Supported:
		t.shutdownSeconds = defaultShutdownSeconds
	default:
		// This vLLM may not wait for its requests, so the Pod sleeps longer. It does so without a gatewayRef too, so that
		// adding one restarts no Pod.
		t.sleepSeconds = defaultDrainSeconds
	}
	if ref := s.GatewayRef; ref != nil && ref.DrainSeconds != nil {
		t.sleepSeconds = int64(*ref.DrainSeconds)
	}
	return t
}

// arguments omits a timeout of 0, which is vLLM's default, so that it works with every version.
func (t termination) arguments() []string {
	if t.inExtraArgs || t.shutdownSeconds <= 0 {
		return nil
	}
	return []string{vllmshutdown.Flag, itoa(int32(t.shutdownSeconds))}
}

// lifecycle omits a sleep of 0, which older API servers reject.
func (t termination) lifecycle() *corev1.Lifecycle {
	if t.sleepSeconds <= 0 {
		return nil
	}
	return &corev1.Lifecycle{PreStop: &corev1.LifecycleHandler{Sleep: &corev1.SleepAction{Seconds: t.sleepSeconds}}}
}

func (t termination) gracePeriodSeconds() int64 {
	return max(0, t.sleepSeconds) + max(corev1.DefaultTerminationGracePeriodSeconds, t.shutdownSeconds+exitSeconds)
}
