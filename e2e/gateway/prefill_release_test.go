package gateway

import (
	"context"
	"net/http"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// The data planes of 0.2.0 know no roles, and get new settings with each change of a Pod.
func TestOldDataPlanesSendAllRequestsToDecode(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	m := newModel(t, withWorker(time.Second))
	m.gateway.Spec.GatewayClassName = classOfRelease(t, m.Namespace, "1fbed3a")
	role := func(name string) workloadv1alpha1.Role {
		return workloadv1alpha1.Role{Name: name, Replicas: new(int32(1)), EntryTemplate: *m.engine.role.EntryTemplate.DeepCopy()}
	}
	m.Spec.Replicas, m.Spec.Template.Roles = new(int32(1)), []workloadv1alpha1.Role{role(prefillRole), role(decodeRole)}
	m.Spec.GatewayRef.PrefillDecode = &workloadv1alpha1.PrefillDecode{Protocol: workloadv1alpha1.ProtocolVLLM}
	create(t, m.gateway, m.ModelServing)
	waitForServers := func(n int) {
		gangwaytesting.Eventually(t, "the roles settle", func(context.Context) error {
			return gangwaytesting.Equal([]int{n, n}, []int{len(m.servers(t)), len(m.pods(t))})
		})
	}
	waitForServers(2)
	gangwaytesting.Eventually(t, "the model is Ready", func(ctx context.Context) error {
		return m.service().condition(ctx, workloadv1alpha1.ConditionReady, metav1.ConditionTrue, "")
	})
	m.fleet().waitOpen(t, http.MethodGet, "/health", "")

	const decode = "llm-0-decode-0-0"
	s := startStreams(t, m.client(t), streamClients, m.engine.prompt, m.engine.streamTime)
	for _, prefills := range []int32{2, 1} {
		s.waitOpenOn(t, decode)
		m.edit(t, func() { m.role().Replicas = &prefills })
		waitForServers(int(prefills) + 1)
	}
	s.waitOpenOn(t, decode)
	s.wantAllComplete(t)
	if others := s.where(func(r stream) bool { return r.server != decode }); len(others) > 0 {
		t.Errorf("%s has not served %v", decode, others)
	}
}
