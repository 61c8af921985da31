package status

import (
	"testing"

	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

func TestTheConditionSlotsSaysWhereTheNumberComesFrom(t *testing.T) {
	policy, target := &gangwayv1alpha1.BackendLBPolicy{}, gatewayv1.LocalPolicyTargetReference{Kind: "Service", Name: "chat"}
	policy.Spec.TargetRefs = []gatewayv1.LocalPolicyTargetReferenceWithSectionName{{LocalPolicyTargetReference: target}}
	for _, tc := range []struct {
		size demand.Size
		want string
	}{
		{demand.Size{}, "Unknown: Service chat: no server has reported its concurrency limit yet"},
		{demand.Size{Slots: 20, Origin: demand.VLLMFlag, IsMean: true}, "True: Service chat: a server runs 20 requests on average, from --max-num-seqs"},
		{demand.Size{Slots: 1, Origin: demand.VLLMFlag, IsMean: true}, "True: Service chat: a server runs 1 request on average, from --max-num-seqs"},
		{demand.Size{Slots: 1, Origin: demand.VLLMFlag}, "True: Service chat: each server runs 1 request, from --max-num-seqs"},
		{demand.Guess, "False: Service chat: each server runs 256 requests, a guess, because neither a flag nor the engine states a size. " +
			"Set spec.queue.requestsPerServer"},
	} {
		c := slotsCondition(policy, []demand.Size{tc.size})
		if got := string(c.Status) + ": " + c.Message; got != tc.want {
			t.Errorf("got %q, want %q", got, tc.want)
		}
	}
}
