package status

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
)

func TestGangSchedulingReady(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*fixture)
		input  func(*Input)
		reason string
		event  bool
	}{
		"scheduled": {reason: "GangScheduled"},
		"another scheduler": {
			change: func(s *fixture) { s.ms.Spec.SchedulerName = "default-scheduler" },
			reason: "SchedulerHasNoGangs",
		},
		"no Volcano": {
			input:  func(in *Input) { in.Schedulers.Volcano.Support.PodGroups = false },
			reason: "VolcanoNotInstalled",
		},
		"a new Pod that the scheduler has not processed yet": {
			change: func(s *fixture) {
				s.pending("ms-0-prefill-0-1").CreationTimestamp = metav1.NewTime(now.Add(-29 * time.Second))
			},
			reason: "GroupsCreating",
		},
		"a Pod that the scheduler has not processed in time": {
			change: func(s *fixture) { s.pending("ms-0-prefill-0-1") },
			reason: "GangPending", event: true,
		},
		"a gang that does not fit": {
			change: func(s *fixture) { s.pending("ms-0-prefill-0-1").Unschedulable(t0, "0/1 nodes are available") },
			reason: "GangPending", event: true,
		},
		"a gang whose last Pod was created a moment ago": {
			change: func(s *fixture) {
				s.pending("ms-0-prefill-0-1").Unschedulable(t0, "pod group is not ready").CreationTimestamp = metav1.NewTime(now.Add(-2 * time.Second))
			},
			reason: "GroupsCreating",
		},
		"a gang that lacks a Pod": {
			change: func(s *fixture) {
				s.pending("ms-0-prefill-0-1").Unschedulable(t0, "pod group is not ready")
				delete(s.pods, "ms-0-prefill-0-0")
			},
			reason: "GroupsCreating",
		},
		"a gang that did not fit before either": {
			change: func(s *fixture) {
				s.pending("ms-0-prefill-0-1").Unschedulable(t0, "0/2 nodes are available")
				s.ms.Status.Conditions = []metav1.Condition{{Type: "GangSchedulingReady", Status: "False", Reason: "GangPending"}}
			},
			reason: "GangPending",
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newFixture(t)
			in := s.changed(tc.change, tc.input)
			out := Report(in)
			if got := summaryOf(out.Status, workloadv1alpha1.ConditionGangSchedulingReady).Reason; got != tc.reason {
				t.Errorf("reason %q, want %q", got, tc.reason)
			}
			reported := slices.ContainsFunc(out.Events, func(e action.Event) bool { return e.Reason == "GangPending" })
			if reported != tc.event {
				t.Errorf("Event GangPending: %v, want %v", reported, tc.event)
			}
		})
	}
}

func TestRolloutIsReported(t *testing.T) {
	rolling := metav1.Condition{Type: "UpdateInProgress", Status: "True", Reason: "RollingUpdate", LastTransitionTime: metav1.NewTime(t0)}
	outdated := func(in *Input) {
		in.Groups[0].Outdated, in.Groups[0].AwaitsUpdate, in.Groups[0].Updated = true, true, false
	}
	type result struct {
		Reason string
		Events []string
		Next   time.Time
	}
	for name, tc := range map[string]struct {
		change func(*fixture)
		input  func(*Input)
		want   result
	}{
		"started": {
			input: outdated,
			want:  result{"RollingUpdate", []string{"RolloutStarted"}, now.Add(30 * time.Minute)},
		},
		"in progress": {
			change: func(s *fixture) {
				s.ms.Status.Conditions = []metav1.Condition{rolling}
				s.ms.Status.UpdateRevision = s.revisions.Update.Name
				s.pods["ms-1-prefill-0-0"].CreationTimestamp = metav1.NewTime(now.Add(-10 * time.Minute))
			},
			input: outdated,
			want:  result{"RollingUpdate", nil, now.Add(20 * time.Minute)},
		},
		"changed to another revision": {
			change: func(s *fixture) {
				s.ms.Status.Conditions = []metav1.Condition{rolling}
				s.ms.Status.UpdateRevision = "ms-other"
			},
			input: outdated,
			want:  result{"RollingUpdate", []string{"RolloutStarted"}, now.Add(30 * time.Minute)},
		},
		"no progress before the deadline": {
			change: func(s *fixture) {
				s.ms.Status.Conditions = []metav1.Condition{rolling}
				s.ms.Status.UpdateRevision = s.revisions.Update.Name
			},
			input: outdated,
			want:  result{"RolloutStalled", []string{"RolloutStalled"}, time.Time{}},
		},
		"paused: never stalled": {
			change: func(s *fixture) {
				s.ms.Status.Conditions = []metav1.Condition{rolling}
				s.ms.Status.UpdateRevision = s.revisions.Update.Name
			},
			input: func(in *Input) { outdated(in); in.Paused = true },
			want:  result{"RolloutPaused", nil, time.Time{}},
		},
		"the last group is not available yet": {
			change: func(s *fixture) {
				s.ms.Status.Conditions = []metav1.Condition{rolling}
				s.ms.Status.UpdateRevision = s.revisions.Update.Name
				s.starting("ms-0-prefill-0-0").CreationTimestamp = metav1.NewTime(now)
			},
			want: result{"RollingUpdate", nil, now.Add(30 * time.Minute)},
		},
		"completed": {
			change: func(s *fixture) {
				s.ms.Status.Conditions = []metav1.Condition{rolling}
				s.ms.Status.UpdateRevision = s.revisions.Update.Name
			},
			want: result{"UpToDate", []string{"RolloutCompleted"}, time.Time{}},
		},
		"a group that becomes unavailable does not start a rollout": {
			change: func(s *fixture) { s.pods["ms-0-prefill-0-0"].NotReady(now) },
			want:   result{"UpToDate", nil, time.Time{}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newFixture(t)
			s.ms.Status.Roles = []workloadv1alpha1.RoleStatus{{Name: "prefill", ReadyReplicas: 2}}
			in := s.changed(tc.change, tc.input)
			out := Report(in)
			got := result{Reason: summaryOf(out.Status, workloadv1alpha1.ConditionUpdateInProgress).Reason, Next: out.RequeueAt}
			for _, e := range out.Events {
				got.Events = append(got.Events, e.Reason)
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
