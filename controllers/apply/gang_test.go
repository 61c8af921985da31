package apply_test

import (
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/internal/gang/kubernetes"
)

// This API server has no gate GenericWorkload, so it drops the field as an old webhook would.
func TestPodThatLosesItsPodGroupIsReported(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	member, single := b.pod(0, 0), b.pod(1, 0)
	kubernetes.API.Join(member, "ms-0")
	faults := b.do(sequence(create(member, single)))
	events := b.recorder.events
	if len(faults) > 0 || len(events) != 1 || !strings.Contains(events[0], `spec.schedulingGroup of Pod "`+member.Name) {
		t.Errorf("faults %q and Events %q, want one Event about %s", faults, events, member.Name)
	}
}
