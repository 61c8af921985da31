package recovery

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/state"
)

var (
	t0  = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	now = t0.Add(time.Hour)
)

// ago returns the time d before now.
func ago(d time.Duration) time.Time { return now.Add(-d) }

func newPod(name string) *gangwaytesting.PodWrapper {
	return gangwaytesting.WrapPod(&corev1.Pod{
		Name: name,
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "server"}}},
	}, t0)
}

func observed(w *gangwaytesting.PodWrapper) *state.Pod {
	p := &state.Pod{Pod: w.Obj()}
	c := p.Condition(corev1.PodReady)
	p.Ready = c != nil && c.Status == corev1.ConditionTrue
	return p
}

// readyPod returns a Pod that became Ready a minute after it was created.
func readyPod(name string) *gangwaytesting.PodWrapper {
	return newPod(name).Starting(t0.Add(10 * time.Second)).Ready(t0.Add(time.Minute))
}

// restartedWhileReady returns a Pod of which a container terminated while the Pod remained Ready.
func restartedWhileReady(name string, when time.Time) *gangwaytesting.PodWrapper {
	w := readyPod(name)
	w.Status.ContainerStatuses[0].RestartCount = 1
	w.Status.ContainerStatuses[0].LastTerminationState.Terminated = &corev1.ContainerStateTerminated{FinishedAt: metav1.NewTime(when)}
	return w
}

func replicaOf(id string, pods ...*gangwaytesting.PodWrapper) Replica {
	r := Replica{ID: id, Size: len(pods), Available: true, Revision: "ms-a"}
	for _, w := range pods {
		p := observed(w)
		r.Available = r.Available && p.Ready && !p.IsTerminating()
		r.Pods = append(r.Pods, p)
	}
	return r
}

func input(policy workloadv1alpha1.RecoveryPolicy, replicas ...Replica) Input {
	in := Input{
		Policy: policy, Deadline: 30 * time.Minute, Group: "ms-0", Revision: "ms-a",
		Replicas: replicas, Now: now, Available: true,
	}
	for _, r := range replicas {
		in.Available = in.Available && r.Available
	}
	return in
}

func record(id string, count int32, last time.Time, change ...func(*workloadv1alpha1.RecoveryStatus)) workloadv1alpha1.RecoveryStatus {
	r := workloadv1alpha1.RecoveryStatus{Group: "ms-0", RoleID: id, Count: count, LastRecoveryTime: metav1.NewTime(last), Revision: "ms-a"}
	for _, c := range change {
		c(&r)
	}
	return r
}

func progressing(since time.Time) func(*workloadv1alpha1.RecoveryStatus) {
	return func(r *workloadv1alpha1.RecoveryStatus) { r.ProgressingSince = new(metav1.NewTime(since)) }
}

func podDeleted(r *workloadv1alpha1.RecoveryStatus) { r.Lost = true }

const (
	byGroup = workloadv1alpha1.RecoverServingGroup
	byRole  = workloadv1alpha1.RecoverRole
	none    = workloadv1alpha1.RecoverNone
)

func TestDecide(t *testing.T) {
	grace := func(in Input, d time.Duration) Input { in.Grace = d; return in }
	allReadySince := func(in Input, since time.Time) Input { in.AllReadySince = since; return in }
	// readyAgain returns a Pod that became Ready again a minute after a container terminated.
	readyAgain := func(name string, end time.Time) *gangwaytesting.PodWrapper {
		return readyPod(name).Restarted(end).Ready(end.Add(time.Minute))
	}
	withRecords := func(in Input, r ...workloadv1alpha1.RecoveryStatus) Input { in.Records = r; return in }
	type records = []workloadv1alpha1.RecoveryStatus
	restarted := func(name string, when time.Time) *gangwaytesting.PodWrapper { return readyPod(name).Restarted(when) }
	withDeletedPod := func(r Replica) Replica { r.PodDeleted, r.Available = true, false; return r }

	for name, tc := range map[string]struct {
		in   Input
		want Output
	}{
		"no failure": {
			input(byRole, replicaOf("a-0", readyPod("a"), readyPod("b"))), Output{},
		},
		"RoleRecreate: a restart after the role replica was Ready recreates it": {
			input(byRole, replicaOf("a-0", restarted("a", ago(time.Second)), readyPod("b")), replicaOf("b-0", readyPod("c"))),
			Output{
				Replicas: []string{"a-0"},
				Records:  records{record("a-0", 1, now, progressing(now))},
				Events:   []Event{{"RoleRecreating", `recreating role replica ms-0/a-0: container "server" of Pod "a" restarted`, "a-0"}},
				Next:     now.Add(30 * time.Minute),
			},
		},
		"ServingGroupRecreate: the same recreates the group": {
			input(byGroup, replicaOf("a-0", restarted("a", ago(time.Second)), readyPod("b")), replicaOf("b-0", readyPod("c"))),
			Output{
				Group:   true,
				Records: records{record("", 1, now)},
				Events:  []Event{{"GroupRecreating", `recreating ServingGroup ms-0: container "server" of Pod "a" restarted`, ""}},
			},
		},
		"None: the same does nothing": {
			input(none, replicaOf("a-0", restarted("a", ago(time.Second)), readyPod("b"))), Output{},
		},
		"a restart before the Pod was first Ready is no failure": {
			input(byRole, replicaOf("a-0", newPod("a").Starting(ago(time.Minute)).Restarted(ago(time.Second)), readyPod("b"))), Output{},
		},
		"a restart before all Pods of the role replica were Ready is no failure": {
			input(byRole, replicaOf("a-0", restarted("a", ago(time.Second)), newPod("b").Starting(t0))), Output{},
		},
		"ServingGroupRecreate: a restart before all role replicas were Ready is no failure": {
			input(byGroup, replicaOf("a-0", restarted("a", ago(time.Second))), replicaOf("b-0", newPod("b").Starting(t0))), Output{},
		},
		"ServingGroupRecreate: the same with a role replica that was created later": {
			input(byGroup, replicaOf("a-0", restarted("a", ago(time.Second))), replicaOf("b-0", gangwaytesting.WrapPod(newPod("b").Obj(), ago(time.Minute)))), Output{},
		},
		"ServingGroupRecreate: the same with a worker that was created later": {
			input(byGroup, replicaOf("a-0", restarted("a", ago(time.Second)), gangwaytesting.WrapPod(newPod("b").Obj(), ago(time.Minute)))), Output{},
		},
		"ServingGroupRecreate: a restart after a role was scaled up is a failure": {
			input(byGroup, replicaOf("a-0", restarted("a", ago(time.Second))), replicaOf("b-0", readyPod("b")),
				replicaOf("b-1", gangwaytesting.WrapPod(newPod("c").Obj(), ago(time.Minute)))),
			Output{
				Group:   true,
				Records: records{record("", 1, now)},
				Events:  []Event{{"GroupRecreating", `recreating ServingGroup ms-0: container "server" of Pod "a" restarted`, ""}},
			},
		},
		"an init container in a crash loop is no failure": {
			input(byRole, replicaOf("a-0", newPod("a").Starting(ago(time.Hour)).Waiting("CrashLoopBackOff", "back-off 5m0s"))), Output{},
		},
		"an unready Pod with an old restart is no failure": {
			input(byRole, replicaOf("a-0", readyPod("a").Restarted(ago(50*time.Minute)).Ready(ago(49*time.Minute)).NotReady(ago(time.Second)))), Output{},
		},
		"an unready Pod without a restart is no failure": {
			input(byRole, replicaOf("a-0", readyPod("a").NotReady(ago(time.Second)))), Output{},
		},
		"a record from the future counts from now": {
			withRecords(input(byRole, replicaOf("a-0", restarted("a", ago(time.Second)))), record("a-0", 2, now.Add(time.Hour))),
			Output{
				Blocked: map[string]bool{"a-0": true},
				Pending: `container "server" of Pod "a" restarted; it will be recreated after the back-off`,
				Records: records{record("a-0", 2, now)},
				Next:    now.Add(20 * time.Second),
				Waits:   []action.Wait{{Reason: action.WaitBackOff, RoleID: "a-0", Until: now.Add(20 * time.Second), Cause: `container "server" of Pod "a" restarted`}},
			},
		},
		"a restart waits for the grace period": {
			grace(input(byRole, replicaOf("a-0", restarted("a", ago(20*time.Second)))), time.Minute),
			Output{
				Blocked: map[string]bool{"a-0": true},
				Pending: `container "server" of Pod "a" restarted; it will be recreated after the grace period`,
				Next:    now.Add(40 * time.Second),
				Waits:   []action.Wait{{Reason: action.WaitGracePeriod, RoleID: "a-0", Until: now.Add(40 * time.Second), Cause: `container "server" of Pod "a" restarted`}},
			},
		},
		"a Pod that is Ready again within the grace period has not failed": {
			grace(input(byRole, replicaOf("a-0", restarted("a", ago(20*time.Second)).Ready(ago(time.Second)))), time.Minute), Output{},
		},
		"a restart without a change of readiness is a failure": {
			input(byRole, replicaOf("a-0", restartedWhileReady("a", ago(time.Minute)))),
			Output{
				Replicas: []string{"a-0"},
				Records:  records{record("a-0", 1, now, progressing(now))},
				Events:   []Event{{"RoleRecreating", `recreating role replica ms-0/a-0: container "server" of Pod "a" restarted`, "a-0"}},
				Next:     now.Add(30 * time.Minute),
			},
		},
		"with a grace period, a restart without a change of readiness is no failure": {
			grace(input(byRole, replicaOf("a-0", restartedWhileReady("a", ago(time.Minute)))), time.Minute), Output{},
		},
		"an old restart without a change of readiness is no failure, so that a change of the grace period restarts no Pods": {
			input(byRole, replicaOf("a-0", restartedWhileReady("a", ago(20*time.Minute)))), Output{},
		},
		"an unobserved restart after all groups were Ready is a failure": {
			allReadySince(input(byRole, replicaOf("a-0", readyAgain("a", ago(2*time.Minute)), readyPod("b"))), ago(20*time.Minute)),
			Output{
				Replicas: []string{"a-0"},
				Records:  records{record("a-0", 1, now, progressing(now))},
				Events:   []Event{{"RoleRecreating", `recreating role replica ms-0/a-0: container "server" of Pod "a" restarted`, "a-0"}},
				Next:     now.Add(30 * time.Minute),
			},
		},
		"ServingGroupRecreate: an unobserved restart after all groups were Ready recreates the group": {
			allReadySince(input(byGroup, replicaOf("a-0", readyAgain("a", ago(2*time.Minute))), replicaOf("b-0", readyPod("b"))), ago(20*time.Minute)),
			Output{
				Group:   true,
				Records: records{record("", 1, now)},
				Events:  []Event{{"GroupRecreating", `recreating ServingGroup ms-0: container "server" of Pod "a" restarted`, ""}},
			},
		},
		"None: an unobserved restart does nothing": {
			allReadySince(input(none, replicaOf("a-0", readyAgain("a", ago(2*time.Minute)))), ago(20*time.Minute)), Output{},
		},
		"with a grace period, an unobserved restart is no failure": {
			grace(allReadySince(input(byRole, replicaOf("a-0", readyAgain("a", ago(2*time.Minute)))), ago(20*time.Minute)), time.Minute), Output{},
		},
		"an unobserved restart is no failure if the groups may not have been Ready before": {
			input(byRole, replicaOf("a-0", readyAgain("a", ago(2*time.Minute)))), Output{},
		},
		"an unobserved restart before all groups were Ready is no failure": {
			allReadySince(input(byRole, replicaOf("a-0", readyAgain("a", ago(2*time.Minute)))), ago(time.Minute)), Output{},
		},
		"an unobserved restart within ReadinessLag is no failure": {
			allReadySince(input(byRole, replicaOf("a-0", readyAgain("a", ago(2*time.Minute)))), ago(2*time.Minute+4*time.Second)), Output{},
		},
		"an unobserved restart is no failure if a Pod of the role replica is newer": {
			allReadySince(input(byRole, replicaOf("a-0", readyAgain("a", ago(2*time.Minute)),
				gangwaytesting.WrapPod(newPod("b").Obj(), ago(10*time.Minute)).Ready(ago(9*time.Minute)))), ago(20*time.Minute)), Output{},
		},
		"an unobserved restart is a failure if a Pod of another role replica is newer": {
			allReadySince(input(byRole, replicaOf("a-0", readyAgain("a", ago(2*time.Minute))),
				replicaOf("a-1", gangwaytesting.WrapPod(newPod("b").Obj(), ago(10*time.Minute)).Ready(ago(9*time.Minute)))), ago(20*time.Minute)),
			Output{
				Replicas: []string{"a-0"},
				Records:  records{record("a-0", 1, now, progressing(now))},
				Events:   []Event{{"RoleRecreating", `recreating role replica ms-0/a-0: container "server" of Pod "a" restarted`, "a-0"}},
				Next:     now.Add(30 * time.Minute),
			},
		},
		"ServingGroupRecreate: an unobserved restart is no failure if a Pod of the group is newer": {
			allReadySince(input(byGroup, replicaOf("a-0", readyAgain("a", ago(2*time.Minute))),
				replicaOf("a-1", gangwaytesting.WrapPod(newPod("b").Obj(), ago(10*time.Minute)).Ready(ago(9*time.Minute)))), ago(20*time.Minute)), Output{},
		},
		"an old unobserved restart is no failure": {
			allReadySince(input(byRole, replicaOf("a-0", readyAgain("a", ago(11*time.Minute)))), ago(20*time.Minute)), Output{},
		},
		"a new Pod without restarts has not failed": {
			allReadySince(input(byRole, replicaOf("a-0", readyPod("a"))), ago(20*time.Minute)), Output{},
		},
		"an unready Pod with an old unobserved restart is no failure": {
			allReadySince(input(byRole, replicaOf("a-0", readyAgain("a", ago(50*time.Minute)).NotReady(ago(time.Second)))), ago(55*time.Minute)), Output{},
		},
		"after the grace period, the role replica is recreated": {
			grace(input(byRole, replicaOf("a-0", restarted("a", ago(time.Minute)))), time.Minute),
			Output{
				Replicas: []string{"a-0"},
				Records:  records{record("a-0", 1, now, progressing(now))},
				Events:   []Event{{"RoleRecreating", `recreating role replica ms-0/a-0: container "server" of Pod "a" restarted`, "a-0"}},
				Next:     now.Add(30 * time.Minute),
			},
		},
		"the grace period does not apply to a deleted Pod": {
			grace(input(byRole, replicaOf("a-0", readyPod("a").Terminating(ago(time.Second)), readyPod("b"))), time.Minute),
			Output{
				Replicas: []string{"a-0"},
				Records:  records{record("a-0", 1, now, progressing(now))},
				Events:   []Event{{"RoleRecreating", `recreating role replica ms-0/a-0: Pod "a" was deleted`, "a-0"}},
				Next:     now.Add(30 * time.Minute),
			},
		},
		"the grace period does not apply to a Pod in phase Failed": {
			grace(input(byGroup, replicaOf("a-0", readyPod("a").Failed(ago(time.Second), "Evicted", "")), replicaOf("b-0", readyPod("b"))), time.Minute),
			Output{
				Group:   true,
				Records: records{record("", 1, now)},
				Events:  []Event{{"GroupRecreating", `recreating ServingGroup ms-0: Pod "a" is in phase Failed Evicted`, ""}},
			},
		},
		"a Pod that was deleted unobserved is a failure": {
			input(byRole, withDeletedPod(replicaOf("a-0", readyPod("b")))),
			Output{
				Replicas: []string{"a-0"},
				Records:  records{record("a-0", 1, now, progressing(now))},
				Events:   []Event{{"RoleRecreating", `recreating role replica ms-0/a-0: a Pod of role replica "a-0" was deleted`, "a-0"}},
				Next:     now.Add(30 * time.Minute),
			},
		},
		"a role replica that Gangway is removing has not failed": {
			input(byGroup, func() Replica {
				r := replicaOf("a-0", readyPod("a").Terminating(ago(time.Second)), readyPod("b"))
				r.Removing = true
				return r
			}()), Output{},
		},
		"the second recovery waits 10 s": {
			withRecords(input(byRole, replicaOf("a-0", restarted("a", ago(time.Second)))), record("a-0", 1, ago(4*time.Second), progressing(ago(4*time.Second)))),
			Output{
				Blocked: map[string]bool{"a-0": true},
				Records: records{record("a-0", 1, ago(4*time.Second), progressing(ago(4*time.Second)))},
				Pending: `container "server" of Pod "a" restarted; it will be recreated after the back-off`,
				Next:    now.Add(6 * time.Second),
				Waits:   []action.Wait{{Reason: action.WaitDeadline, Until: ago(4 * time.Second).Add(30 * time.Minute)}, {Reason: action.WaitBackOff, RoleID: "a-0", Until: now.Add(6 * time.Second), Cause: `container "server" of Pod "a" restarted`}},
			},
		},
		"the third waits 20 s from the second": {
			withRecords(input(byGroup, replicaOf("a-0", restarted("a", ago(time.Second)))), record("", 2, ago(20*time.Second))),
			Output{
				Group:   true,
				Records: records{record("", 3, now)},
				Events:  []Event{{"GroupRecreating", `recreating ServingGroup ms-0: container "server" of Pod "a" restarted`, ""}},
			},
		},
		"a deletion during the back-off is recorded": {
			withRecords(input(byRole, replicaOf("a-0", readyPod("a").Terminating(ago(time.Second)))), record("a-0", 1, ago(4*time.Second), progressing(ago(4*time.Second)))),
			Output{
				Blocked: map[string]bool{"a-0": true},
				Records: records{record("a-0", 1, ago(4*time.Second), progressing(ago(4*time.Second)), podDeleted)},
				Pending: `Pod "a" was deleted; it will be recreated after the back-off`,
				Next:    now.Add(6 * time.Second),
				Waits:   []action.Wait{{Reason: action.WaitDeadline, Until: ago(4 * time.Second).Add(30 * time.Minute)}, {Reason: action.WaitBackOff, RoleID: "a-0", Until: now.Add(6 * time.Second), Cause: `Pod "a" was deleted`}},
			},
		},
		"a recorded deletion is recovered after the back-off": {
			withRecords(input(byRole, Replica{ID: "a-0", Size: 1}), record("a-0", 1, ago(10*time.Second), progressing(ago(10*time.Second)), podDeleted)),
			Output{
				Replicas: []string{"a-0"},
				Records:  records{record("a-0", 2, now, progressing(ago(10*time.Second)))},
				Events:   []Event{{"RoleRecreating", `recreating role replica ms-0/a-0: a Pod of role replica "a-0" was deleted`, "a-0"}},
				Next:     ago(10 * time.Second).Add(30 * time.Minute),
				Waits:    []action.Wait{{Reason: action.WaitDeadline, Until: ago(10 * time.Second).Add(30 * time.Minute)}},
			},
		},
		"a group that is not available at the deadline is recreated": {
			withRecords(input(byRole, replicaOf("a-0", newPod("a").Starting(ago(30*time.Minute)))), record("a-0", 3, ago(20*time.Minute), progressing(ago(30*time.Minute)))),
			Output{
				Group:   true,
				Records: records{record("", 1, now)},
				Events:  []Event{{"RecoveryEscalated", "recreating ServingGroup ms-0: role replica a-0 is still not Ready 30m0s after it was recreated", ""}},
			},
		},
		"before the deadline, nothing is recreated": {
			withRecords(input(byRole, replicaOf("a-0", newPod("a").Starting(ago(20*time.Minute)))), record("a-0", 1, ago(20*time.Minute), progressing(ago(20*time.Minute)))),
			Output{
				Records: records{record("a-0", 1, ago(20*time.Minute), progressing(ago(20*time.Minute)))},
				Next:    now.Add(10 * time.Minute),
				Waits:   []action.Wait{{Reason: action.WaitDeadline, Until: now.Add(10 * time.Minute)}},
			},
		},
		"an available group is no longer progressing": {
			withRecords(input(byRole, replicaOf("a-0", newPod("a").Starting(ago(20*time.Minute)).Ready(ago(time.Minute)))), record("a-0", 1, ago(20*time.Minute), progressing(ago(40*time.Minute)))),
			Output{
				Records: records{record("a-0", 1, ago(20*time.Minute))},
				Next:    now.Add(9 * time.Minute),
			},
		},
		"the records are deleted after 10 minutes of being Ready": {
			withRecords(input(byRole, replicaOf("a-0", newPod("a").Starting(ago(20*time.Minute)).Ready(ago(10*time.Minute)))), record("a-0", 4, ago(20*time.Minute))),
			Output{},
		},
		"a recovery ends although another role replica is not Ready": {
			withRecords(input(byRole, replicaOf("a-0", newPod("a").Starting(ago(20*time.Minute)).Ready(ago(15*time.Minute))), replicaOf("b-0", newPod("b").Starting(ago(time.Minute)))),
				record("a-0", 4, ago(20*time.Minute), progressing(ago(20*time.Minute)))),
			Output{},
		},
		"the records of a role replica that is no longer wanted are deleted": {
			withRecords(input(byRole, replicaOf("a-0", readyPod("a"))), record("a-7", 4, ago(time.Minute))), Output{},
		},
		"None: only the Pod in phase Failed is replaced": {
			input(none, replicaOf("a-0", readyPod("a").Failed(ago(time.Second), "Evicted", ""), readyPod("b"))),
			Output{
				Pods:    []*state.Pod{{Pod: &corev1.Pod{Name: "a"}}},
				Records: records{record("a-0", 1, now)},
				Events:  []Event{{"RoleRecreating", `replacing a Pod of role replica ms-0/a-0: Pod "a" is in phase Failed Evicted`, "a-0"}},
			},
		},
		"None: the second replacement waits for the back-off": {
			withRecords(input(none, replicaOf("a-0", readyPod("a").Failed(ago(time.Second), "Evicted", ""), readyPod("b"))), record("a-0", 1, ago(time.Second))),
			Output{
				Records: records{record("a-0", 1, ago(time.Second))},
				Pending: `Pod "a" is in phase Failed Evicted; it will be replaced after the back-off`,
				Next:    now.Add(9 * time.Second),
				Waits:   []action.Wait{{Reason: action.WaitBackOff, RoleID: "a-0", Until: now.Add(9 * time.Second), Cause: `Pod "a" is in phase Failed Evicted`}},
			},
		},
		"None: a deleted Pod is no failure": {
			input(none, replicaOf("a-0", readyPod("a").Terminating(ago(time.Second)), readyPod("b"))), Output{},
		},
	} {
		t.Run(name, func(t *testing.T) {
			got := Decide(tc.in)
			byName := cmp.Comparer(func(a, b *state.Pod) bool { return a.Name == b.Name })
			if diff := cmp.Diff(tc.want, got, byName, cmpopts.EquateEmpty()); diff != "" {
				t.Errorf("Decide (-want +got):\n%s", diff)
			}
		})
	}
}
