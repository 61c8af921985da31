package vllm

import (
	_ "embed"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/spec/vllmspec"
)

const (
	// endpointSeconds is the time that a Gateway needs to remove the endpoint of a terminating Pod.
	endpointSeconds = 5
	// defaultDrainSeconds is the time for open requests where vLLM is not known to wait for them.
	defaultDrainSeconds = 30
	// defaultMaxDrainSeconds is the same as for a ModelServing.
	defaultMaxDrainSeconds = 600
	// frozenSeconds is how long drainHook waits for an engine that does no work. The requests of such an engine never end.
	frozenSeconds = 60
)

// drainHook is a preStop hook that ends when vLLM's metrics show no open requests. The Pod has to do that itself: a Deployment
// deletes Pods without asking, and a kubelet does not cut a running hook short when the grace period is lowered.
//
// Its text is part of the Pod template, so any change of it needs a new defaultsVersion.
//
//go:embed drain_hook.py
var drainHook string

// termination is how a Pod ends: it sleeps, waits for open requests, gets SIGTERM, and lets vLLM wait for those that are left.
type termination struct {
	sleepSeconds int64
	// maxDrainSeconds limits the time until SIGTERM, if it is more than sleepSeconds.
	maxDrainSeconds int64
	shutdownSeconds int64
	// inExtraArgs: the user passes the flag.
	inExtraArgs bool
}

func newTermination(s *v1alpha1.VLLMServiceSpec, version defaultsVersion) termination {
	arg, inExtraArgs := vllmspec.ShutdownArgument(s)
	t := termination{sleepSeconds: endpointSeconds, inExtraArgs: inExtraArgs}
	switch {
	case s.ShutdownTimeoutSeconds != nil:
		t.shutdownSeconds = int64(*s.ShutdownTimeoutSeconds)
	case version < defaultsDrain:
	case inExtraArgs:
		t.shutdownSeconds = engine.ShutdownSeconds
		if seconds, valid := arg.Seconds(); valid {
			t.shutdownSeconds = seconds
		}
	case engine.VLLMShutdownSupport(s.Image) == engine.Supported:
		t.shutdownSeconds = engine.ShutdownSeconds
	default:
		// This vLLM may not wait for its requests, so the Pod sleeps longer. It does so without a gatewayRef too, so that
		// adding one restarts no Pod.
		t.sleepSeconds = defaultDrainSeconds
	}
	if ref := s.GatewayRef; ref != nil && ref.DrainSeconds != nil {
		t.sleepSeconds = int64(*ref.DrainSeconds)
	}
	if version.waitsForOpenRequests() && t.sleepSeconds > 0 {
		t.maxDrainSeconds = defaultMaxDrainSeconds
	}
	if ref := s.GatewayRef; ref != nil && ref.MaxDrainSeconds != nil {
		t.maxDrainSeconds = int64(*ref.MaxDrainSeconds)
	}
	return t
}

func (t termination) hasDrainHook() bool { return t.maxDrainSeconds > max(0, t.sleepSeconds) }

// env returns the variables that the preStop hook needs.
func (t termination) env() []corev1.EnvVar {
	if !t.hasDrainHook() {
		return nil
	}
	return []corev1.EnvVar{{Name: podstate.EnvPodIP, ValueFrom: &corev1.EnvVarSource{FieldRef: &corev1.ObjectFieldSelector{FieldPath: "status.podIP"}}}}
}

// arguments omits a timeout of 0, which is vLLM's default, so that it works with every version.
func (t termination) arguments() []string {
	if t.inExtraArgs || t.shutdownSeconds <= 0 {
		return nil
	}
	return []string{engine.VLLMShutdownFlag, itoa(int32(t.shutdownSeconds))}
}

// lifecycle omits a sleep of 0, which older API servers reject.
func (t termination) lifecycle(port int32) *corev1.Lifecycle {
	if t.hasDrainHook() {
		command := []string{"python3", "-c", drainHook, itoa(port), itoa(int32(t.sleepSeconds)), itoa(int32(t.maxDrainSeconds)), itoa(frozenSeconds)}
		return &corev1.Lifecycle{PreStop: &corev1.LifecycleHandler{Exec: &corev1.ExecAction{Command: command}}}
	}
	if t.sleepSeconds <= 0 {
		return nil
	}
	return &corev1.Lifecycle{PreStop: &corev1.LifecycleHandler{Sleep: &corev1.SleepAction{Seconds: t.sleepSeconds}}}
}

func (t termination) gracePeriodSeconds() int64 {
	return max(0, t.sleepSeconds, t.maxDrainSeconds) + engine.GraceSeconds(t.shutdownSeconds)
}
