package volcano

import "testing"

func TestReasonLeavesOutTheBoilerplate(t *testing.T) {
	const nodes = "0/4 nodes are unavailable: 4 Insufficient cpu."
	const kubernetes = "0/4 nodes are available: 4 Insufficient cpu. preemption: not eligible"
	for message, want := range map[string]string{
		"3/3 tasks in gang unschedulable: pod group is not ready, 3 Pending, 3 minAvailable; Pending: 3 Unschedulable": noReason,
		"2/6 tasks in gang unschedulable: pod group is not ready, 6 Pending, 6 minAvailable; Pending: 2 Unschedulable, 4 Schedulable. " +
			"Origin reason is llama-0-prefill-1-0: " + nodes: nodes,
		"pod group is ready, 1 Pending, 2 Running, 2 minAvailable; Pending: 1 Unschedulable. Origin reason is: queue overused": "queue overused",
		`pod group is not ready, 1 Pending, 1 minAvailable; Pending: 1 Unschedulable; queue "a" is held`:                       noReason + `; queue "a" is held`,
		"Pod team/llama-0-a-0-0 can possibly be assigned to node-1, once minAvailable is satisfied":                            noReason,
		nodes:      nodes,
		kubernetes: kubernetes,
		"":         "",
	} {
		if got := Reason(message); got != want {
			t.Errorf("%q: got %q, want %q", message, got, want)
		}
	}
}
