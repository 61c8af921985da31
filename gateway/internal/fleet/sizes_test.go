package fleet

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/names"
)

func serverOfSize(role, slots string) *corev1.Pod {
	pod := server(role+slots, "10.0.0.1")
	pod.Labels[names.LabelRole] = role
	pod.Spec.Containers = []corev1.Container{{Args: []string{"--max-num-seqs", slots}}}
	return pod
}

func TestSizesOfServersAndReplicas(t *testing.T) {
	run(t, func(b *bed) {
		ms := gangwaytesting.MakeModelServing("qwen").Namespace("ai").GatewayRef("llm", "http", "llm.example.com").
			Role(gangwaytesting.MakeRole("prefill").Obj()).Role(gangwaytesting.MakeRole("decode").Replicas(3).Obj()).Obj()
		ms.Spec.GatewayRef.PrefillDecode = &workloadv1alpha1.PrefillDecode{Protocol: workloadv1alpha1.ProtocolVLLM}
		pendingCanary := serverOfSize("decode", "512")
		pendingCanary.Status = corev1.PodStatus{}
		b.servings, b.pods = append(b.servings, ms), []*corev1.Pod{serverOfSize("prefill", "2"), serverOfSize("decode", "16"), pendingCanary}
		b.queue = balancing.Queue{RequestsPerServer: 16, FollowsEngines: true}
		b.publish()
		expect := func(slots int, origin demand.Origin) {
			b.Helper()
			decode := demand.Size{Slots: slots, Origin: origin}
			b.expect("replicas", map[string]demand.Size{
				"": {Slots: 3 * slots, Origin: origin}, "decode": decode, "prefill": {Slots: 2, Origin: demand.VLLMFlag},
			}, b.total().ReplicaSizes)
			for _, target := range []string{qwen, "Service/ai/qwen"} {
				size, err := b.ServerSize(b.Context(), target)
				b.must(err)
				b.expect(target, decode, size)
			}
		}
		expect(16, demand.VLLMFlag)

		b.report("llm", "b", demand.Report{service: {Sizes: [demand.Roles]demand.Size{{Slots: 6, Origin: demand.Measured}}}})
		expect(6, demand.Measured)
		b.expect("advice for the other data plane", 6, b.report("llm", "a", nil)[service].Measured[demand.Main])

		b.queue = balancing.Queue{RequestsPerServer: 32}
		b.publish()
		expect(6, demand.Measured)
		b.queue.RequestsPerServer = 4
		b.publish()
		expect(4, demand.QueueLimit)
	})
}
