package discovery

import (
	"testing"

	"k8s.io/apimachinery/pkg/types"
)

func TestADataPlaneThatReadsNothingLosesItsOldestMessages(t *testing.T) {
	var all inboxes
	llm := types.NamespacedName{Namespace: "ai", Name: "llm"}
	sender, frozen := all.add(llm), all.add(llm)
	for i := range byte(2 * inboxSize) {
		all.pass(llm, sender, []byte{i})
	}
	if d := <-frozen; d.Peers != 1 || d.Message[0] != inboxSize {
		t.Errorf("its next delivery is %+v", d)
	}
	all.remove(llm, sender)
	all.remove(llm, frozen)
	if len(all.byGateway) > 0 {
		t.Errorf("%v is left", all.byGateway)
	}
}
