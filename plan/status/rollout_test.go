package status

import (
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
)

// Both groups have the new revision, so a message that began with their count would read as success.
func TestARolloutLeadsWithWhatIsWrong(t *testing.T) {
	const (
		noImage   = `Pod "ms-1-prefill-0-0", container "server": ErrImagePull: no such host`
		waits     = `the rollout is waiting for ServingGroup "ms-1" to become available`
		isStalled = "the rollout has made no progress for 1m0s: "
	)
	for name, tc := range map[string]struct {
		lacksImage, isLate, isPaused bool
		// hasSurge says that enough other groups are available.
		hasSurge bool
		// update and ready are the beginnings of the messages of these conditions.
		update, ready string
	}{
		"a group starts":              {update: waits, ready: waits},
		"a group never becomes Ready": {isLate: true, update: isStalled + `Pod "ms-1-prefill-0-0": `, ready: isStalled + `Pod "ms-1-prefill-0-0": `},
		"a surge fails":               {lacksImage: true, hasSurge: true, update: waits, ready: noImage + "; " + waits},
		"a surge has stalled":         {lacksImage: true, hasSurge: true, isLate: true, update: isStalled + noImage, ready: isStalled + noImage},
		"a pause":                     {isPaused: true, update: "the rollout is paused", ready: `Pod "ms-1-prefill-0-0": `},
	} {
		t.Run(name, func(t *testing.T) {
			s := newFixture(t)
			in := s.changed(func(s *fixture) {
				s.ms.Status.UpdateRevision = s.revisions.Update.Name
				s.ms.Status.Conditions = []metav1.Condition{{Type: workloadv1alpha1.ConditionUpdateInProgress, Status: metav1.ConditionTrue, LastTransitionTime: metav1.NewTime(now)}}
				pod := s.starting("ms-1-prefill-0-0")
				if tc.lacksImage {
					pod.Waiting("ErrImagePull", "no such host")
				}
			}, nil)
			in.ProgressDeadline, in.Paused = time.Minute, tc.isPaused
			if tc.isLate {
				in.Now = now.Add(time.Hour)
			}
			if tc.hasSurge {
				in.Replicas = 1
			}
			out := Report(in)
			messageOf := func(condition string) string {
				return meta.FindStatusCondition(out.Status.Conditions, condition).Message
			}
			update := messageOf(workloadv1alpha1.ConditionUpdateInProgress)
			if !strings.HasPrefix(update, tc.update) || !strings.Contains(update, " ServingGroups are at revision ") {
				t.Errorf("UpdateInProgress says %q, want %q and the count", update, tc.update)
			}
			if ready := messageOf(workloadv1alpha1.ConditionReady); !strings.HasPrefix(ready, tc.ready) {
				t.Errorf("Ready says %q, want it to begin with %q", ready, tc.ready)
			}
			hasEvent := slices.ContainsFunc(out.Events, func(e action.Event) bool { return e.Message == update })
			if progressing := messageOf(workloadv1alpha1.ConditionProgressing); tc.isLate && (!hasEvent || progressing != update) {
				t.Errorf("Progressing says %q and the Events %v, want %q in both", progressing, out.Events, update)
			}
		})
	}
}
