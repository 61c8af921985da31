package vllm

import (
	"math"
	"testing"

	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
)

func TestProgressDeadlineCoversTheStartupBudget(t *testing.T) {
	tests := map[string]struct {
		startup *v1alpha1.Probe
		want    int32
	}{
		"by default: 30 minutes and 10 more": {nil, 2400},
		"the startup probe is disabled":      {&v1alpha1.Probe{Enabled: new(false)}, 2400},
		"a startup probe with its own values": {
			&v1alpha1.Probe{InitialDelaySeconds: ptr.To[int32](60), PeriodSeconds: ptr.To[int32](30), FailureThreshold: ptr.To[int32](10)}, 960,
		},
		"a startup probe that exceeds int32": {
			&v1alpha1.Probe{PeriodSeconds: ptr.To[int32](100_000), FailureThreshold: ptr.To[int32](100_000)}, math.MaxInt32,
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			v := &v1alpha1.VLLMService{Spec: v1alpha1.VLLMServiceSpec{StartupProbe: tc.startup}}
			if got := progressDeadlineSeconds(v); got != tc.want {
				t.Errorf("%d seconds, want %d", got, tc.want)
			}
		})
	}
}

func TestStartupProbeRunsEverySecondUnlessTheUserTimesIt(t *testing.T) {
	type timing struct{ period, failures int32 }
	for name, tc := range map[string]struct {
		startup *v1alpha1.Probe
		want    timing
	}{
		"the default":          {nil, timing{1, 1800}},
		"the user's path":      {&v1alpha1.Probe{Path: "/ping"}, timing{1, 1800}},
		"the user's period":    {&v1alpha1.Probe{PeriodSeconds: new(int32(30))}, timing{30, 60}},
		"the user's threshold": {&v1alpha1.Probe{FailureThreshold: new(int32(720))}, timing{10, 720}},
	} {
		c := podSpec(&v1alpha1.VLLMService{Spec: v1alpha1.VLLMServiceSpec{StartupProbe: tc.startup}}, false).Containers[0]
		if got := (timing{c.StartupProbe.PeriodSeconds, c.StartupProbe.FailureThreshold}); got != tc.want || c.ReadinessProbe.PeriodSeconds != 10 {
			t.Errorf("%s: got %v and the readiness probe %v, want %v", name, got, c.ReadinessProbe, tc.want)
		}
	}
}
