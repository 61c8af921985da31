package gateway

import (
	"sync"
	"testing"
	"time"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// This is the control of TestVLLMKeepsServing, and what the documentation says of vLLM before 0.18.
func TestVLLMStreamsHangWithoutADrain(t *testing.T) {
	gangwaytesting.Variant(t)
	const grace = 15 * time.Second
	f := modelServingFleet(t, 1)
	spec := &f.Object.(*workloadv1alpha1.ModelServing).Spec
	spec.GatewayRef.DrainSeconds = new(int32(0))
	spec.Template.Roles[0].EntryTemplate.Spec.TerminationGracePeriodSeconds = new(int64(grace.Seconds()))
	f.deploy(t)
	pod := f.pods(t)[0]
	c := f.client(t)
	deletePod := sync.OnceFunc(func() { remove(t, &pod) })
	var lastToken time.Time
	err := c.stream(t.Context(), "hello", 10000, func(string) {
		lastToken = time.Now()
		deletePod()
	})
	if silence := time.Since(lastToken); err == nil || silence < grace/3 {
		t.Errorf("the stream ended %s after its last token with %v, want it to hang until SIGKILL", silence, err)
	}
}
