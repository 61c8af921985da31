package invariantexceptions

import "testing"

func TestTheReportShowsHowOftenEachExceptionApplies(t *testing.T) {
	t.Cleanup(func() { all = nil })
	starting := New("the Pod is starting")
	New("the model is paused")
	for _, condition := range []bool{true, false, false, false} {
		if got := starting.Applies(condition); got != condition {
			t.Errorf("Applies(%t) = %t", condition, got)
		}
	}
	want := " 25.000%         1 of 4          the Pod is starting\n" +
		"  0.000%         0 of 0          the model is paused\n"
	if got := table(); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}
