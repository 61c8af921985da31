package status

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	volcanogang "github.com/gangway-serving/gangway/internal/gang/volcano"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

var (
	t0  = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	now = t0.Add(time.Hour)
)

// fixture is a ModelServing with 2 available groups, each with one prefill replica of an entry and a worker.
type fixture struct {
	ms        *workloadv1alpha1.ModelServing
	revisions *state.Revisions
	pods      map[string]*gangwaytesting.PodWrapper
	podGroups []*schedulingv1beta1.PodGroup
}

func newFixture(t *testing.T) *fixture {
	t.Helper()
	ms := gangwaytesting.MakeModelServing("ms").Replicas(2).Generation(3).
		Role(gangwaytesting.MakeRole("prefill").Workers(1).Obj()).Obj()
	update, _, _, err := revision.Resolve(ms, nil)
	if err != nil {
		t.Fatal(err)
	}
	revisions, err := state.NewRevisions(ms.Name, nil, update)
	if err != nil {
		t.Fatal(err)
	}
	s := &fixture{ms: ms, revisions: revisions, pods: map[string]*gangwaytesting.PodWrapper{}}
	for g := range 2 {
		s.podGroups = append(s.podGroups, volcanogang.Desired(ms, gangtest.Template(ms, revisions.Update.Template), g, gangtest.Volcano().Volcano.Support))
		for n := range 2 {
			id := children.PodID{Group: g, Role: "prefill", Index: n}
			pod := children.Pod(ms, revisions.Update.Template, revisions.Update.Hash, id)
			s.pods[pod.Name] = gangwaytesting.WrapPod(pod, t0).Ready(t0.Add(time.Minute))
		}
	}
	return s
}

// pending resets a Pod to its state before it was scheduled.
func (s *fixture) pending(name string) *gangwaytesting.PodWrapper {
	w := gangwaytesting.WrapPod(s.pods[name].Obj(), t0)
	w.Spec.NodeName = ""
	w.Status = corev1.PodStatus{Phase: corev1.PodPending}
	s.pods[name] = w
	return w
}

// starting resets a Pod to its state before it was Ready.
func (s *fixture) starting(name string) *gangwaytesting.PodWrapper {
	w := s.pending(name).Starting(t0)
	s.pods[name] = w
	return w
}

// input returns the planner's input when it keeps all groups.
func (s *fixture) input(change ...func(*Input)) Input {
	snapshot := state.Snapshot{ModelServing: s.ms, Schedulers: gangtest.Volcano()}
	for _, pg := range s.podGroups {
		snapshot.Gangs = append(snapshot.Gangs, pg)
	}
	for _, w := range s.pods {
		snapshot.Pods = append(snapshot.Pods, w.Obj())
	}
	in := Input{
		ModelServing: s.ms, Now: now, Update: s.revisions.Update, CurrentRevision: s.revisions.Update.Name,
		Replicas: 2, ProgressDeadline: 30 * time.Minute, Schedulers: snapshot.Schedulers,
	}
	for _, g := range state.NewView(snapshot, s.revisions).Groups {
		available := true
		for _, r := range g.Replicas {
			available = available && r.Available
		}
		in.Groups = append(in.Groups, Group{
			Group: g, Kept: true, RevisionName: s.revisions.Update.Name, Updated: true, Available: available, DesiredReplicas: 1,
			ToDelete: func(*state.Replica) bool { return false },
		})
	}
	for _, c := range change {
		c(&in)
	}
	return in
}

// changed returns the input after both changes, which are optional.
func (s *fixture) changed(change func(*fixture), input func(*Input)) Input {
	if change != nil {
		change(s)
	}
	if input == nil {
		return s.input()
	}
	return s.input(input)
}

// summary holds the fields of a condition that users read.
type summary struct {
	Status  metav1.ConditionStatus
	Reason  string
	Message string
}

func summaryOf(st workloadv1alpha1.ModelServingStatus, conditionType string) summary {
	c := meta.FindStatusCondition(st.Conditions, conditionType)
	if c == nil {
		return summary{}
	}
	return summary{c.Status, c.Reason, c.Message}
}

func TestReport(t *testing.T) {
	s := newFixture(t)
	s.starting("ms-1-prefill-0-1")
	update := s.revisions.Update.Name
	got := Report(s.input())
	condition := func(t string, s metav1.ConditionStatus, reason, message string) metav1.Condition {
		return metav1.Condition{Type: t, Status: s, ObservedGeneration: 3, LastTransitionTime: metav1.NewTime(now), Reason: reason, Message: message}
	}
	const problem = `Pod "ms-1-prefill-0-1": its containers are not Ready yet`
	want := Output{Status: workloadv1alpha1.ModelServingStatus{
		ObservedGeneration: 3, Replicas: 2, CurrentReplicas: 2, UpdatedReplicas: 2, AvailableReplicas: 1,
		CurrentRevision: update, UpdateRevision: update,
		LabelSelector: "modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=ms,modelserving.volcano.sh/role-id=prefill-0",
		Roles:         []workloadv1alpha1.RoleStatus{{Name: "prefill", Replicas: 2, ReadyReplicas: 1, UpdatedReplicas: 2}},
		Conditions: []metav1.Condition{
			condition("UpdateInProgress", "False", "UpToDate", "no ServingGroup is waiting for revision "+update),
			condition("Available", "False", "PodsNotReady", "1 of 2 ServingGroups are available: "+problem),
			condition("Progressing", "True", "PodsNotReady", problem),
			condition("GangSchedulingReady", "True", "GangScheduled", "the gangs of all ServingGroups are scheduled"),
			condition("Ready", "False", "PodsNotReady", problem),
		},
	}}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("Report (-want +got):\n%s", diff)
	}

	t.Run("an hour later nothing has changed", func(t *testing.T) {
		s.ms.Status = got.Status
		again := Report(s.input(func(in *Input) { in.Now = now.Add(time.Hour) }))
		if diff := cmp.Diff(got, again); diff != "" {
			t.Errorf("Report (-before +after):\n%s", diff)
		}
	})
	t.Run("only conditions with a new status get a new lastTransitionTime", func(t *testing.T) {
		s.pods["ms-1-prefill-0-1"].Ready(now)
		later := now.Add(time.Hour)
		out := Report(s.input(func(in *Input) { in.Now = later }))
		changed := map[string]bool{}
		for _, c := range out.Status.Conditions {
			changed[c.Type] = c.LastTransitionTime.Time.Equal(later)
		}
		want := map[string]bool{"UpdateInProgress": false, "Available": true, "Progressing": true, "GangSchedulingReady": false, "Ready": true}
		if diff := cmp.Diff(want, changed); diff != "" {
			t.Errorf("changed lastTransitionTime (-want +got):\n%s", diff)
		}
		events := []action.Event{{Type: "Normal", Reason: "RoleRunning", Message: "all 2 replicas of role prefill are Ready", Field: "spec.template.roles{prefill}"}}
		if diff := cmp.Diff(events, out.Events); diff != "" {
			t.Errorf("Events (-want +got):\n%s", diff)
		}
	})
}

func TestOnlyCompleteRoleReplicasAreCounted(t *testing.T) {
	s := newFixture(t)
	delete(s.pods, "ms-1-prefill-0-1")
	out := Report(s.input(func(in *Input) {
		in.Groups[0].ToDelete = func(*state.Replica) bool { return true }
	}))
	want := []workloadv1alpha1.RoleStatus{{Name: "prefill"}}
	if diff := cmp.Diff(want, out.Status.Roles); diff != "" {
		t.Errorf("one role replica lacks a Pod and one is deleted: roles (-want +got):\n%s", diff)
	}
}

func TestAllAvailableSince(t *testing.T) {
	at := func(minute int) metav1.Time { return metav1.NewTime(t0.Add(time.Duration(minute) * time.Minute)) }
	conditions := func(available string, since int, update string, sinceUpdate int) []metav1.Condition {
		return []metav1.Condition{
			{Type: "Available", Status: metav1.ConditionStatus(available), LastTransitionTime: at(since)},
			{Type: "UpdateInProgress", Status: metav1.ConditionStatus(update), LastTransitionTime: at(sinceUpdate)},
		}
	}
	for name, tc := range map[string]struct {
		status workloadv1alpha1.ModelServingStatus
		want   time.Time
	}{
		"all groups are available": {workloadv1alpha1.ModelServingStatus{Conditions: conditions("True", 5, "False", 1)}, at(5).Time},
		"a rollout ended later":    {workloadv1alpha1.ModelServingStatus{Conditions: conditions("True", 5, "False", 7)}, at(7).Time},
		"a group is not available": {workloadv1alpha1.ModelServingStatus{Conditions: conditions("False", 5, "False", 1)}, time.Time{}},
		"a rollout is in progress": {workloadv1alpha1.ModelServingStatus{Conditions: conditions("True", 5, "True", 1)}, time.Time{}},
		"surge groups exist":       {workloadv1alpha1.ModelServingStatus{Conditions: conditions("True", 5, "False", 1), SurgeReplicas: 1}, time.Time{}},
		"the status is empty":      {workloadv1alpha1.ModelServingStatus{}, time.Time{}},
	} {
		t.Run(name, func(t *testing.T) {
			if got := AllAvailableSince(&tc.status); !got.Equal(tc.want) {
				t.Errorf("AllAvailableSince is %s, want %s", got, tc.want)
			}
		})
	}
}
