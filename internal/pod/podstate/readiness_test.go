package podstate_test

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/pod/podstate"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestOnlyAServerThatHasLoadedLosesItsReadiness(t *testing.T) {
	at := func(seconds int) time.Time { return time.Date(2026, 1, 1, 0, 0, seconds, 0, time.UTC) }
	starting := func() *gangwaytesting.PodWrapper {
		p := &gangwaytesting.PodWrapper{}
		p.Spec.Containers = []corev1.Container{{Name: "first"}, {Name: "second"}}
		return p.Starting(at(0))
	}
	ready := func() *gangwaytesting.PodWrapper { return starting().Ready(at(1)) }
	helperIsBack := ready().NotReady(at(100)).Restarted(at(200))
	helperIsBack.Status.ContainerStatuses[0].Ready = true
	for name, c := range map[string]struct {
		pod  *gangwaytesting.PodWrapper
		want bool
	}{
		"it has no status":                     {&gangwaytesting.PodWrapper{}, false},
		"it loads":                             {starting(), false},
		"it restarts while it loads":           {starting().Restarted(at(100)), false},
		"it is Ready":                          {ready(), false},
		"it fails its probe":                   {ready().NotReady(at(2)), true},
		"it has restarted":                     {ready().Restarted(at(100)), false},
		"the kubelet is late to say so":        {ready().Restarted(at(100)).Ready(at(100)).NotReady(at(103)), false},
		"it fails its probe, and restarts":     {ready().NotReady(at(100)).Restarted(at(200)), false},
		"it waits for its restart":             {ready().NotReady(at(100)).Waiting("CrashLoopBackOff", ""), false},
		"it fails its probe after a restart":   {ready().Restarted(at(100)).Ready(at(200)).NotReady(at(300)), true},
		"another container restarts meanwhile": {helperIsBack, true},
		"it terminates":                        {ready().NotReady(at(100)).Terminating(at(100)), false},
		"it was evicted":                       {ready().Failed(at(100), "Evicted", ""), false},
	} {
		if got := podstate.HasLostReadiness(c.pod.Obj()); got != c.want {
			t.Errorf("%s: %t, want %t", name, got, c.want)
		}
	}
}
