package discovery

import (
	"testing"

	"k8s.io/apimachinery/pkg/types"
)

func TestADataPlaneThatReadsNothingIsToldThatItHasLostMessages(t *testing.T) {
	var all inboxes
	llm := types.NamespacedName{Namespace: "ai", Name: "llm"}
	sender, frozen := all.add(llm), all.add(llm)
	for i := range byte(inboxSize) {
		all.pass(llm, sender, []byte{i})
	}
	if d := <-frozen; d.Peers != 0 || d.Message != nil {
		t.Errorf("its next delivery is %+v, want one without peers", d)
	}
	if d := <-frozen; d.Peers != 1 || d.Message[0] != inboxSize-1 {
		t.Errorf("the delivery after that is %+v, want the newest message", d)
	}
	all.remove(llm, sender)
	all.remove(llm, frozen)
	if len(all.byGateway) > 0 {
		t.Errorf("%v is left", all.byGateway)
	}
}
