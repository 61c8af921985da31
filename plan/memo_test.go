package plan_test

import (
	"reflect"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// replaceFirst changes an object as a cache does.
func replaceFirst[T interface{ DeepCopy() T }](objects []T) T {
	objects[0] = objects[0].DeepCopy()
	return objects[0]
}

func TestMemoNoticesChanges(t *testing.T) {
	rest, now := newLargeSnapshot(t, 3)
	for name, change := range map[string]func(*state.Snapshot){
		"Pod fails":      func(s *state.Snapshot) { replaceFirst(s.Pods).Status.Phase = corev1.PodFailed },
		"Pod is deleted": func(s *state.Snapshot) { s.Pods = s.Pods[1:] },
		"Pod is added": func(s *state.Snapshot) {
			s.Pods = append(s.Pods, s.Pods[0])
			replaceFirst(s.Pods).Name = "large-1-decode-0-7"
		},
		"label":   func(s *state.Snapshot) { delete(replaceFirst(s.Pods).Labels, names.LabelRole) },
		"Service": func(s *state.Snapshot) { replaceFirst(s.Services).Spec.Selector = nil },
		"PodGroup": func(s *state.Snapshot) {
			pg := replaceFirst(gangtest.PodGroups(s.Gangs))
			pg.Spec.MinMember++
			s.Gangs[0] = pg
		},
		"revision": func(s *state.Snapshot) { s.Revisions = nil },
		"Volcano":  func(s *state.Snapshot) { s.Schedulers.Volcano.Support.NamespaceQueue = "other" },
		"queue": func(s *state.Snapshot) {
			s.ModelServing.Annotations = map[string]string{names.AnnotationQueue: "other"}
		},
		"gang policy": func(s *state.Snapshot) {
			s.ModelServing.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{MinRoleReplicas: map[string]int32{"decode": 1}}
		},
		"removal": func(s *state.Snapshot) {
			s.ModelServing.Status.Removals = []workloadv1alpha1.RemovalStatus{{Group: "large-1", CreatedUntil: metav1.NewTime(now)}}
		},
	} {
		t.Run(name, func(t *testing.T) {
			s, memo := deepCopy(rest), &plan.Memo{}
			memo.Compute(s, now)
			s.ModelServing = s.ModelServing.DeepCopy()
			change(&s)
			want := plan.Compute(s, now)
			if len(want.Before)+len(want.Sequences) == 0 {
				t.Fatal("the change needs no write")
			}
			for pass := range 2 {
				if got := memo.Compute(s, now); !reflect.DeepEqual(got, want) {
					t.Errorf("pass %d:\n%s\nwant:\n%s", pass, render(got), render(want))
				}
			}
		})
	}
}

func TestMemoLeavesOnlyTheSickGroupToRead(t *testing.T) {
	s, now := newLargeSnapshot(t, 3)
	var memo plan.Memo
	memo.Compute(s, now)
	healthy := slices.Clone(s.Pods)
	replaceFirst(s.Pods).Status.Conditions = nil
	for _, want := range []int{8, 0} {
		memo.Compute(s, now)
		if got := len(memo.Unread(s).Pods); got != want {
			t.Errorf("%d Pods are left to read, want %d", got, want)
		}
		s.Pods = healthy
	}
}
