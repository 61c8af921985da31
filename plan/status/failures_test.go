package status

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/route"
)

func TestInvalidSpecKeepsTheLabelSelector(t *testing.T) {
	ms := newFixture(t).ms
	in := newFixture(t).input()
	in.CountByLabel = true
	byLabel := Report(in).Status.LabelSelector
	for stored, want := range map[string]string{"": scaleSelector(ms), byLabel: byLabel} {
		ms.Status.LabelSelector = stored
		if st, _ := InvalidSpec(ms, "details", now); st.LabelSelector != want {
			t.Errorf("the selector %q became %q, want %q", stored, st.LabelSelector, want)
		}
	}
}

func TestFaultKeepsTransitionTimeOfUnchangedStatus(t *testing.T) {
	s := newFixture(t)
	s.ms.Status.Conditions = []metav1.Condition{{Type: "Ready", Status: "False", Reason: "CreateFailed", LastTransitionTime: metav1.NewTime(t0)}}
	planned := Report(s.input()).Status
	if got := summaryOf(planned, "Ready").Status; got != metav1.ConditionTrue {
		t.Fatalf("planned Ready is %s", got)
	}
	pod := &corev1.Pod{Name: "ms-2-prefill-0-0"}
	faults := []action.Fault{{Action: action.Action{Verb: action.Create, Object: pod}, Kind: action.QuotaExceeded, Message: "exceeded quota"}}
	st, events := WithFaults(s.ms, planned, faults, route.Output{}, now)
	want := metav1.Condition{Type: "Ready", Status: "False", ObservedGeneration: 3, LastTransitionTime: metav1.NewTime(t0), Reason: "CreateFailed", Message: "exceeded quota"}
	if diff := cmp.Diff(want, *meta.FindStatusCondition(st.Conditions, "Ready")); diff != "" {
		t.Errorf("Ready (-want +got):\n%s", diff)
	}
	if len(events) > 0 {
		t.Errorf("Events %v", events)
	}
}

func TestWithFaults(t *testing.T) {
	pod := &corev1.Pod{Name: "ms-0-prefill-0-0"}
	fault := func(verb action.Verb, o action.Object, kind action.FaultKind, message string) action.Fault {
		return action.Fault{Action: action.Action{Verb: verb, Object: o}, Kind: kind, Message: message}
	}
	quota := fault(action.Create, pod, action.QuotaExceeded, "exceeded quota: gpus")
	type result struct {
		Ready      summary
		Events     []string
		Collisions int32
	}
	unchanged := summary{"False", "GroupsCreating", "planned"}
	for name, tc := range map[string]struct {
		faults []action.Fault
		before string
		want   result
	}{
		"no faults": {want: result{Ready: unchanged}},
		"an exceeded quota": {
			faults: []action.Fault{quota},
			want:   result{summary{"False", "CreateFailed", "exceeded quota: gpus"}, []string{"CreateFailed"}, 0},
		},
		"the same quota again causes no Event": {
			faults: []action.Fault{quota}, before: "CreateFailed",
			want: result{Ready: summary{"False", "CreateFailed", "exceeded quota: gpus"}},
		},
		"several equal faults are counted": {
			faults: []action.Fault{quota, quota, quota},
			want:   result{summary{"False", "CreateFailed", "exceeded quota: gpus (and 2 more)"}, []string{"CreateFailed"}, 0},
		},
		"a name conflict comes before a quota": {
			faults: []action.Fault{quota, fault(action.Create, pod, action.NameConflict, "already exists")},
			want:   result{summary{"False", "NameConflict", "already exists"}, []string{"NameConflict"}, 0},
		},
		"a webhook that is not available": {
			faults: []action.Fault{fault(action.Create, pod, action.Transient, "failed calling webhook")},
			want:   result{summary{"False", "CreateFailed", "failed calling webhook"}, []string{"CreateFailed"}, 0},
		},
		"an update conflict is retried and not reported": {
			faults: []action.Fault{fault(action.Update, &schedulingv1beta1.PodGroup{}, action.Transient, "the object has been modified")},
			want:   result{Ready: unchanged},
		},
		"a hash collision increases collisionCount": {
			faults: []action.Fault{fault(action.Create, &appsv1.ControllerRevision{}, action.HashCollision, "has other content")},
			want:   result{Ready: unchanged, Collisions: 1},
		},
		"a ControllerRevision without a free name is a name conflict": {
			faults: []action.Fault{fault(action.Create, &appsv1.ControllerRevision{}, action.NameConflict, "already exists")},
			want:   result{summary{"False", "NameConflict", "already exists"}, []string{"NameConflict"}, 0},
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newFixture(t)
			s.ms.Status.Conditions = []metav1.Condition{{Type: "Ready", Status: "False", Reason: tc.before, LastTransitionTime: metav1.NewTime(t0)}}
			planned := *s.ms.Status.DeepCopy()
			set(&planned, 3, now, condition("Ready", false, "GroupsCreating", "planned"))
			st, events := WithFaults(s.ms, planned, tc.faults, route.Output{}, now)
			got := result{Ready: summaryOf(st, "Ready"), Collisions: ptr.Deref(st.CollisionCount, 0)}
			for _, e := range events {
				got.Events = append(got.Events, e.Reason)
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("WithFaults (-want +got):\n%s", diff)
			}
			if at := meta.FindStatusCondition(st.Conditions, "Ready").LastTransitionTime; !at.Time.Equal(t0) {
				t.Errorf("Ready is still False, but its lastTransitionTime changed to %s", at)
			}
		})
	}
}
