package vllm

import (
	"cmp"
	"math"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/plan/names"
)

// startupProbe returns the startup probe, which is enabled by default.
func startupProbe(v *aiinfrav1alpha1.VLLMService) *corev1.Probe {
	p := v.Spec.StartupProbe
	if !enabled(p, true) {
		return nil
	}
	own, period := ptr.Deref(p, aiinfrav1alpha1.Probe{}), engine.ProbePeriodSeconds
	// Keep the longer period if the user has set failureThreshold, because a shorter period would allow less time for
	// startup.
	if own.FailureThreshold == nil {
		period = engine.StartupPeriodSeconds
	}
	own.PeriodSeconds = cmp.Or(own.PeriodSeconds, &period)
	return probe(&own, 0, engine.StartupFailures(*own.PeriodSeconds))
}

// readinessProbe returns the readiness probe, which is enabled by default.
func readinessProbe(v *aiinfrav1alpha1.VLLMService) *corev1.Probe {
	if !enabled(v.Spec.ReadinessProbe, true) {
		return nil
	}
	return probe(v.Spec.ReadinessProbe, 0, engine.ProbeFailureThreshold)
}

// livenessProbe returns the liveness probe, which is disabled by default. The kubelet starts it after the startup probe
// has succeeded. Without a startup probe, it is delayed by the time allowed for startup, because it would otherwise
// restart the container while the model loads.
func livenessProbe(v *aiinfrav1alpha1.VLLMService) *corev1.Probe {
	if !enabled(v.Spec.LivenessProbe, false) {
		return nil
	}
	var initialDelay int32
	if !enabled(v.Spec.StartupProbe, true) {
		initialDelay = engine.StartupSeconds
	}
	return probe(v.Spec.LivenessProbe, initialDelay, engine.ProbeFailureThreshold)
}

func enabled(p *aiinfrav1alpha1.Probe, byDefault bool) bool {
	if p == nil {
		return byDefault
	}
	return ptr.Deref(p.Enabled, byDefault)
}

func probe(p *aiinfrav1alpha1.Probe, initialDelay, failureThreshold int32) *corev1.Probe {
	if p == nil {
		p = &aiinfrav1alpha1.Probe{}
	}
	out := engine.Probe(cmp.Or(p.Path, engine.HealthPath), intstr.FromString(names.PortHTTP))
	out.InitialDelaySeconds = ptr.Deref(p.InitialDelaySeconds, initialDelay)
	out.PeriodSeconds = ptr.Deref(p.PeriodSeconds, out.PeriodSeconds)
	out.TimeoutSeconds = ptr.Deref(p.TimeoutSeconds, out.TimeoutSeconds)
	out.FailureThreshold = ptr.Deref(p.FailureThreshold, failureThreshold)
	return out
}

// progressDeadlineSeconds returns how long the Deployment's rollout may go without progress: the time allowed for
// startup, plus ten minutes for scheduling and pulling the image.
func progressDeadlineSeconds(v *aiinfrav1alpha1.VLLMService) int32 {
	const beforeStart = 10 * 60
	p := startupProbe(v)
	if p == nil {
		return engine.StartupSeconds + beforeStart
	}
	seconds := int64(p.InitialDelaySeconds) + int64(p.PeriodSeconds)*int64(p.FailureThreshold) + beforeStart
	return int32(min(seconds, math.MaxInt32))
}
