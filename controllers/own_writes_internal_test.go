package controllers

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/controllers/apply"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/state"
)

func TestWriteIsPendingUntilSnapshotShowsIt(t *testing.T) {
	pod := func(uid types.UID, version string) *corev1.Pod {
		return &corev1.Pod{Name: "pod", UID: uid, ResourceVersion: version}
	}
	terminating := pod("1", "50")
	terminating.DeletionTimestamp, terminating.DeletionGracePeriodSeconds = &metav1.Time{Time: time.Unix(0, 0)}, ptr.To[int64](30)
	forced := pod("1", "50")
	forced.DeletionTimestamp, forced.DeletionGracePeriodSeconds = terminating.DeletionTimestamp, ptr.To[int64](0)
	for name, c := range map[string]struct {
		verb action.Verb
		kind string
		pod  *corev1.Pod
		want bool
	}{
		"created Pod is missing":                            {verb: action.Create},
		"created Pod is shown":                              {verb: action.Create, pod: pod("1", "100"), want: true},
		"created Pod is shown with a later change":          {verb: action.Create, pod: pod("1", "1000"), want: true},
		"the deleted predecessor of a created Pod is shown": {verb: action.Create, pod: pod("0", "99")},
		"created Pod was replaced":                          {verb: action.Create, pod: pod("2", "101"), want: true},
		"updated Pod is shown without the update":           {verb: action.Update, pod: pod("1", "99")},
		"updated Pod is shown":                              {verb: action.Update, pod: pod("1", "100"), want: true},
		"updated Pod was deleted":                           {verb: action.Update, want: true},
		"updated Pod was replaced":                          {verb: action.Update, pod: pod("2", "99"), want: true},
		"deleted Pod is shown without deletionTimestamp":    {verb: action.Delete, pod: pod("1", "50")},
		"deleted Pod is shown terminating":                  {verb: action.Delete, pod: terminating, want: true},
		"deleted Pod is missing":                            {verb: action.Delete, want: true},
		"deleted Pod was replaced":                          {verb: action.Delete, pod: pod("2", "50"), want: true},
		"force deleted Pod is shown with a grace period":    {verb: action.ForceDelete, pod: terminating},
		"force deleted Pod has a finalizer":                 {verb: action.ForceDelete, pod: forced, want: true},
		"force deleted Pod is missing":                      {verb: action.ForceDelete, want: true},
		"kind that a snapshot does not list":                {verb: action.Create, kind: "HTTPRoute", want: true},
		"a Pod of the same name does not show a Service":    {verb: action.Create, kind: kindService, pod: pod("1", "100")},
		"resourceVersion is no number":                      {verb: action.Create, pod: pod("1", "x"), want: true},
	} {
		t.Run(name, func(t *testing.T) {
			kind := kindPod
			if c.kind != "" {
				kind = c.kind
			}
			ms := &workloadv1alpha1.ModelServing{Name: "ms", UID: "ms"}
			own := newOwnWrites()
			own.record(ms, []apply.Written{{
				Kind: kind, Verb: c.verb, Name: "pod", UID: "1", ResourceVersion: "100",
			}})
			s := state.Snapshot{ModelServing: ms}
			if c.pod != nil {
				s.Pods = []*corev1.Pod{c.pod}
			}
			for range 2 { // A missing write stays pending.
				if pending := own.missingIn(s); (pending == nil) != c.want {
					t.Errorf("pending: %+v", pending)
				}
			}
			if c.want && len(own.of) > 0 {
				t.Errorf("a write that the snapshot shows is still tracked: %+v", own.of)
			}
		})
	}
}

func TestStatusIsPendingUntilSnapshotShowsIt(t *testing.T) {
	at := func(uid types.UID, version string) *workloadv1alpha1.ModelServing {
		return &workloadv1alpha1.ModelServing{Name: "ms", UID: uid, ResourceVersion: version}
	}
	for name, c := range map[string]struct {
		shown *workloadv1alpha1.ModelServing
		want  bool
	}{
		"before the update":                 {shown: at("1", "99")},
		"after the update":                  {shown: at("1", "100"), want: true},
		"after a later change":              {shown: at("1", "101"), want: true},
		"another ModelServing of that name": {shown: at("2", "50"), want: true},
	} {
		t.Run(name, func(t *testing.T) {
			own := newOwnWrites()
			own.recordStatus(at("1", "100"))
			if pending := own.missingIn(state.Snapshot{ModelServing: c.shown}); (pending == nil) != c.want {
				t.Errorf("pending: %+v", pending)
			}
		})
	}
}
