package source

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/spec/drain"
	"github.com/gangway-serving/gangway/internal/spec/readiness"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestACachedPodShowsWhetherItHasLostItsReadiness(t *testing.T) {
	now := time.Now()
	for _, restarts := range []bool{false, true} {
		pod := &gangwaytesting.PodWrapper{}
		pod.Spec.Containers = []corev1.Container{{Name: "server"}}
		pod.Ready(now.Add(-time.Hour)).NotReady(now.Add(-time.Minute))
		if restarts {
			pod.Restarted(now)
		}
		// A cache can transform an object more than once.
		for range 2 {
			if _, err := strip(pod.Obj()); err != nil || readiness.IsLost(pod.Obj()) == restarts {
				t.Errorf("with a restart: %t, the cache has %+v, %v", restarts, pod.Status, err)
			}
		}
	}
}

func TestACachedPodShowsItsDrainHook(t *testing.T) {
	for name, want := range map[string]bool{drain.EnvPodIP: true, "HOME": false} {
		pod := &corev1.Pod{Spec: corev1.PodSpec{Containers: []corev1.Container{{Env: []corev1.EnvVar{{Name: name}}}}}}
		if _, err := strip(pod); err != nil || drain.HasHook(pod) != want {
			t.Errorf("with %s, the cache has %+v, %v", name, pod.Spec, err)
		}
	}
}
