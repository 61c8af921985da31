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
	// defaultMaxDrainSeconds is the default for gatewayRef.maxDrainSeconds, which is the same as for a ModelServing.
	defaultMaxDrainSeconds = 600
	// frozenSeconds is how long drainHook waits for an engine that makes no progress. The requests of such an engine
	// never finish.
	frozenSeconds = 60
)

// drainHook is a preStop hook script that exits when vLLM's metrics show no open requests. The Pod has to check that
// itself, because a Deployment deletes Pods without asking Gangway, and the kubelet does not cut a running hook short
// when the grace period is lowered.
//
//go:embed drain_hook.py
var drainHook string

// termination describes how a Pod shuts down. The Pod sleeps, waits for open requests, receives SIGTERM, and then lets
// vLLM wait for the remaining requests.
type termination struct {
	sleepSeconds int64
	// maxDrainSeconds limits the time until SIGTERM. It has no effect unless it exceeds sleepSeconds.
	maxDrainSeconds int64
	shutdownSeconds int64
	// inExtraArgs is true if the user passes vLLM's shutdown timeout flag in extraArgs.
	inExtraArgs bool
}

func newTermination(s *v1alpha1.VLLMServiceSpec, waitsForRequests bool) termination {
	arg, inExtraArgs := vllmspec.ShutdownArgument(s)
	t := termination{sleepSeconds: int64(vllmspec.DrainSeconds(s)), inExtraArgs: inExtraArgs}
	switch {
	case s.ShutdownTimeoutSeconds != nil:
		t.shutdownSeconds = int64(*s.ShutdownTimeoutSeconds)
	case inExtraArgs:
		t.shutdownSeconds = engine.ShutdownSeconds
		if seconds, valid := arg.Seconds(); valid {
			t.shutdownSeconds = seconds
		}
	case engine.VLLMShutdownSupport(s.Image) == engine.Supported:
		t.shutdownSeconds = engine.ShutdownSeconds
	}
	if waitsForRequests && t.sleepSeconds > 0 {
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

// arguments returns vLLM's shutdown timeout flag, unless the user already passes it. It omits a timeout of 0, which is
// vLLM's default, so that the arguments work with every vLLM version.
func (t termination) arguments() []string {
	if t.inExtraArgs || t.shutdownSeconds <= 0 {
		return nil
	}
	return []string{engine.VLLMShutdownFlag, itoa(int32(t.shutdownSeconds))}
}

// lifecycle returns the container's preStop hook, which is either the drain script or a sleep. It omits a sleep of 0,
// which older API servers reject.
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
