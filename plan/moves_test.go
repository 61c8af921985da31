package plan_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	estimate "github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/capacity/moveroom"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
)

const failingPod = "ms-0-a-0-0"

// movingFixture is a model whose Pods each run on the node "of-POD", beside the node "spare".
type movingFixture struct {
	*fixture
	// foreign has the Pods of other workloads.
	foreign *[]corev1.Pod
}

func newMovingFixture(t *testing.T, ms *gangwaytesting.ModelServingWrapper) movingFixture {
	t.Helper()
	f := movingFixture{newReadyFixture(t, ms), &[]corev1.Pod{}}
	for _, p := range f.Pods {
		f.pod(p.Name).Spec.NodeName = "of-" + p.Name
	}
	f.Nodes = map[string]*corev1.Node{"spare": nodeWithGPUs("spare", "1")}
	return f
}

func nodeWithGPUs(name, gpus string) *corev1.Node {
	offers := corev1.ResourceList{corev1.ResourcePods: resource.MustParse("110"), "nvidia.com/gpu": resource.MustParse(gpus)}
	return &corev1.Node{Name: name, Status: corev1.NodeStatus{Allocatable: offers}}
}

// checkCapacity does what the manager does before a plan.
func (f movingFixture) checkCapacity() {
	f.t.Helper()
	var nodes []corev1.Node
	for _, name := range slices.Sorted(maps.Keys(f.Nodes)) {
		nodes = append(nodes, *f.Nodes[name])
	}
	pods := slices.Clone(*f.foreign)
	for _, p := range f.Pods {
		pods = append(pods, *p)
	}
	read := func() (estimate.View, error) {
		return estimate.View{Cluster: estimate.New(nodes, pods), Pods: pods}, nil
	}
	var err error
	if f.Moves, err = moveroom.Confirm(f.ModelServing, f.Pods, f.Nodes, read); err != nil {
		f.t.Fatal(err)
	}
}

// next carries out a plan. If that plan asks the manager to check the capacity, next also carries out the following plan.
func (f movingFixture) next() plan.Plan {
	f.t.Helper()
	f.checkCapacity()
	p := f.fixture.next()
	isUnchecked := func(r workloadv1alpha1.FailedStartsStatus) bool { return r.State == "" && modelinfo.NeedsCapacity(&r) }
	if p.RequeueAfter == time.Millisecond && slices.ContainsFunc(p.Status.FailedStarts, isUnchecked) {
		f.checkCapacity()
		return f.fixture.next()
	}
	return p
}

func (f movingFixture) expectRemovals(want string) plan.Plan {
	f.t.Helper()
	p := f.next()
	if got := removalsOf(p); got != want {
		f.t.Errorf("removals %q, want %q", got, want)
	}
	return p
}

// likeServe lets the kubelet restart a crashed engine, and a replica move all the same.
func likeServe(ms *gangwaytesting.ModelServingWrapper) *gangwaytesting.ModelServingWrapper {
	ms.Spec.Template.LeaveFailingNodes = new(true)
	return ms.RecoveryPolicy(workloadv1alpha1.RecoverNone)
}

// exit ends the run of an engine after 4 seconds. An engine in its back-off is restarted first.
func (f movingFixture) exit(name string) { f.exitWith(name, "") }

func (f movingFixture) exitWith(name, message string) {
	p := f.pod(name)
	c, began := &p.Status.ContainerStatuses[0], metav1.NewTime(f.now)
	if c.State.Running != nil {
		began = c.State.Running.StartedAt
	} else {
		c.RestartCount++
	}
	f.now = f.now.Add(4 * time.Second)
	c.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{ExitCode: 1, Message: message, StartedAt: began, FinishedAt: metav1.NewTime(f.now)}
	p.NotReady(f.now).Waiting("CrashLoopBackOff", "")
}

// crash lets engines exit in turn, and the manager see each exit twice. The first crash of a Ready engine is no failed start.
func (f movingFixture) crash(times int, pods ...string) {
	for range times {
		for _, name := range pods {
			f.exit(name)
			f.next()
			f.next()
		}
	}
}

// recreate completes the deletions, and starts the new Pods on a node.
func (f movingFixture) recreate(node string) {
	isDeleted := func(p *corev1.Pod) bool { return p.DeletionTimestamp != nil }
	f.Pods = slices.DeleteFunc(f.Pods, isDeleted)
	if len(f.compute().Status.Removals) > 0 { // The other Pods go after the entry.
		f.next()
		f.Pods = slices.DeleteFunc(f.Pods, isDeleted)
	}
	f.Gangs, f.now = nil, f.now.Add(time.Second)
	for _, sequence := range f.next().Sequences {
		for _, a := range slices.Concat(sequence.Stages...) {
			if pod, ok := a.Object.(*corev1.Pod); ok && a.Verb == action.Create {
				f.Pods = append(f.Pods, gangwaytesting.WrapPod(pod, f.now).Scheduled(f.now, node).Starting(f.now).Obj())
			}
		}
	}
	f.next()
}

// expectMoves compares the state of each record, with the nodes that its replica has left.
func (f movingFixture) expectMoves(want string) {
	f.t.Helper()
	var got []string
	for _, r := range f.ModelServing.Status.FailedStarts {
		got = append(got, strings.Fields(r.State)...)
		for _, move := range r.Moves {
			got = append(got, move.Node)
		}
	}
	if strings.Join(got, " ") != want {
		f.t.Fatalf("moves %q, want %q: %+v", got, want, f.ModelServing.Status.FailedStarts)
	}
}

func (f movingFixture) expectAvoided(pod, want string) {
	f.t.Helper()
	if got := f.pod(pod).Annotations["gangway.dev/avoided-nodes"]; got != want {
		f.t.Errorf("Pod %s avoids %q, want %q", pod, got, want)
	}
}

func TestAReplicaMovesAfterThreeFailedStarts(t *testing.T) {
	for _, rollout := range []workloadv1alpha1.RolloutStrategyType{workloadv1alpha1.ServingGroupRollingUpdate, workloadv1alpha1.RoleRollingUpdate} {
		f := newMovingFixture(t, likeServe(oneRole(1).Rollout(rollout)))
		revision := f.ModelServing.Status.UpdateRevision
		f.crash(1+2, failingPod)
		f.expectRemovals("")
		f.expectWhy("Node [of-ms-0-a-0-0] failed startups", "after 3 failed startups")
		f.exit(failingPod)
		if p := f.expectRemovals("ms-0/a-0/Recovery"); !p.StatusFirst || !strings.Contains(fmt.Sprint(p.Events), `on node "of-ms-0-a-0-0"`) {
			t.Errorf("StatusFirst %v, Events %v", p.StatusFirst, p.Events)
		}
		f.recreate("spare")
		f.expectMoves("Moving of-ms-0-a-0-0")
		f.expectAvoided(failingPod, "of-ms-0-a-0-0")
		f.expectWhy("move 1 of at most 3")

		f.pod(failingPod).Ready(f.now)
		st := f.next().Status
		if st.UpdateRevision != revision || st.UpdatedReplicas != 1 || st.FailedStarts != nil || meta.FindStatusCondition(st.Conditions, workloadv1alpha1.ConditionStartsFailing) != nil {
			t.Errorf("the status of the model that serves again: %+v", st)
		}
		f.expectWhy("kubectl cordon of-ms-0-a-0-0")
		f.setReplicas(2)
		f.recreate("spare")
		f.expectAvoided("ms-1-a-0-0", "of-ms-0-a-0-0")
		f.now = f.now.Add(24 * time.Hour)
		f.setReplicas(3)
		f.recreate("spare")
		f.expectAvoided("ms-2-a-0-0", "")
	}
}

func TestAReplicaMovesAtMostThreeTimes(t *testing.T) {
	f := newMovingFixture(t, likeServe(oneRole(1)))
	f.crash(1+3, failingPod)
	for _, node := range []string{"b", "b", "c"} {
		f.recreate(node)
		f.crash(3, failingPod)
	}
	f.expectMoves("MovingHasNotHelped of-ms-0-a-0-0 b b")
	f.expectWhy("moving did not help", "probably not the cause")
	before := f.ModelServing.Status
	f.crash(5, failingPod)
	if after := f.expectRemovals("").Status; !equality.Semantic.DeepEqual(before, after) {
		t.Errorf("further crashes have changed the status from %+v to %+v", before, after)
	}
	f.setImage(0, "mended")
	f.next()
	f.recreate("c")
	f.expectMoves("")
	f.expectAvoided(failingPod, "")
}

func TestAModelMovesOneReplicaAtATime(t *testing.T) {
	for name, endMove := range map[string]func(movingFixture){
		"the first serves":              func(f movingFixture) { f.pod(failingPod).Ready(f.now) },
		"the first misses its deadline": func(f movingFixture) { f.now = f.now.Add(time.Hour) },
	} {
		t.Run(name, func(t *testing.T) {
			f := newMovingFixture(t, likeServe(oneRole(2)))
			f.crash(1+2, failingPod, "ms-1-a-0-0")
			f.exit(failingPod)
			f.exit("ms-1-a-0-0")
			f.expectRemovals("ms-0/a-0/Recovery")
			f.recreate("b")
			f.expectMoves("Moving of-ms-0-a-0-0 AnotherReplicaMoves")
			endMove(f)
			f.expectRemovals("ms-1/a-0/Recovery")
		})
	}
}

func TestAMoveRecreatesWhatThePolicyRecreates(t *testing.T) {
	for policy, want := range map[workloadv1alpha1.RecoveryPolicy]string{"RoleRecreate": "ms-0/a-0/Recovery", "ServingGroupRecreate": "ms-0/Recovery", "None": ""} {
		f := newMovingFixture(t, twoRoles().RecoveryPolicy(policy))
		f.pod(failingPod).Terminating(f.now)
		f.next()
		f.recreate("broken")
		f.crash(3, failingPod)
		f.expectRemovals(want)
		if want == "" {
			f.expectWhy("kubectl cordon broken", "leaveFailingNodes: true")
		}
	}
}

func TestAMoveStopsNoGroupThatServes(t *testing.T) {
	f := newMovingFixture(t, oneRole(1).RecoveryPolicy(workloadv1alpha1.RecoverServingGroup))
	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.Roles[0].Replicas = new(int32(2)) })
	f.recreate("broken")
	f.crash(3, "ms-0-a-1-0")
	f.expectRemovals("ms-0/a-1/Recovery")
}

func TestThePodThatFailedFirstNamesTheNode(t *testing.T) {
	const entry, worker = failingPod, "ms-0-a-0-1"
	for _, tc := range []struct {
		order []string
		want  string
	}{
		{[]string{worker, entry, entry, worker, entry}, worker},
		{[]string{entry, worker, entry, worker, entry}, entry},
		{[]string{worker, entry, entry, entry}, entry},
	} {
		f := newMovingFixture(t, likeServe(twoRoles()))
		f.crash(1, entry, worker)
		f.crash(1, tc.order...)
		f.expectMoves("Moving of-" + tc.want)
		f.recreate("b")
		f.expectAvoided(entry, "of-"+tc.want)
		f.expectAvoided(worker, "of-"+tc.want)
	}
}

func TestFailuresThatMoveNothing(t *testing.T) {
	for name, fail := range map[string]func(movingFixture){
		"crashes under requests": func(f movingFixture) {
			f.pod(failingPod).Ready(f.now) // No plan sees that it has served.
			f.crash(1, failingPod)
		},
		"a worker downloads": func(f movingFixture) {
			f.pod("ms-0-a-0-1").NotReady(f.now).Waiting("PodInitializing", "")
			f.crash(1, failingPod)
		},
		"the node of a worker is lost": func(f movingFixture) {
			f.Nodes["of-ms-0-a-0-1"] = &corev1.Node{
				Spec:   corev1.NodeSpec{Taints: []corev1.Taint{{Key: corev1.TaintNodeUnreachable}}},
				Status: corev1.NodeStatus{Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionUnknown}}},
			}
			f.crash(1, failingPod)
		},
		"a download fails": func(f movingFixture) {
			f.exit(failingPod)
			st := &f.pod(failingPod).Status
			st.InitContainerStatuses = slices.Clone(st.ContainerStatuses)
			st.InitContainerStatuses[0].Name, st.ContainerStatuses[0].LastTerminationState = "download", corev1.ContainerState{}
			f.next()
		},
		"another container fails": func(f movingFixture) {
			f.pod(failingPod).Status.ContainerStatuses[0].Name = "logs"
			f.crash(1, failingPod)
		},
		"it is switched off": func(f movingFixture) {
			f.ModelServing.Spec.Template.LeaveFailingNodes = new(false)
			f.crash(1, failingPod)
		},
		"an unhealthy device": func(f movingFixture) {
			f.pod(failingPod).Status.ContainerStatuses[0].AllocatedResourcesStatus = []corev1.ResourceStatus{{
				Name: "nvidia.com/gpu", Resources: []corev1.ResourceHealth{{ResourceID: "GPU-0", Health: corev1.ResourceHealthStatusUnhealthy}},
			}}
			f.expectWrites()
			f.expectWhy("Node [of-ms-0-a-0-0] unhealthy device", "GPU-0")
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newMovingFixture(t, likeServe(twoRoles()))
			for range 6 {
				fail(f)
			}
			if records := f.expectRemovals("").Status.FailedStarts; records != nil {
				t.Errorf("records: %+v", records)
			}
		})
	}
}

func TestARouterDoesNotMove(t *testing.T) {
	f := newMovingFixture(t, likeServe(oneRole(1).Role(gangwaytesting.MakeRole("engine").Limit("nvidia.com/gpu", "1").Obj())))
	f.crash(6, failingPod)
	f.expectMoves("")
}

func TestOnlyARevisionThatHasServedMoves(t *testing.T) {
	f := newMovingFixture(t, likeServe(oneRole(1)))
	f.setImage(0, "bad")
	f.next()
	f.recreate("b")
	f.crash(5, failingPod)
	f.expectMoves("RevisionUnproven")
}

func TestAReplicaBehindAPartitionMovesWithItsRevision(t *testing.T) {
	f := newMovingFixture(t, likeServe(oneRole(2).Partition("1")))
	image := f.pod(failingPod).Spec.Containers[0].Image
	f.setImage(0, "canary")
	f.next()
	f.recreate("b")
	f.pod("ms-1-a-0-0").Ready(f.now)
	f.crash(1+3, failingPod)
	f.recreate("c")
	f.expectMoves("Moving of-ms-0-a-0-0")
	if got := f.pod(failingPod).Spec.Containers[0].Image; got != image {
		t.Errorf("image %q, want %q", got, image)
	}
}

func TestAMoveNeedsAnotherNode(t *testing.T) {
	for name, spoil := range map[string]func(*corev1.Node){
		"cordoned": func(n *corev1.Node) { n.Spec.Unschedulable = true },
		"not Ready": func(n *corev1.Node) {
			n.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: "False"}}
		},
		"tainted":      func(n *corev1.Node) { n.Spec.Taints = []corev1.Taint{{Key: "team", Effect: "NoSchedule"}} },
		"not selected": func(n *corev1.Node) { n.Labels = nil },
		"without GPUs": func(n *corev1.Node) { n.Status.Allocatable = nil },
		"its own":      func(n *corev1.Node) { n.Name = "of-" + failingPod },
	} {
		t.Run(name, func(t *testing.T) {
			f := newMovingFixture(t, likeServe(oneRole(1)))
			good, pod := f.Nodes["spare"], &f.pod(failingPod).Spec
			good.Labels = map[string]string{"gpu": "h100"}
			pod.NodeSelector, pod.Containers[0].Resources.Requests = good.Labels, corev1.ResourceList{"nvidia.com/gpu": resource.MustParse("1")}
			f.Nodes["spare"] = good.DeepCopy()
			spoil(f.Nodes["spare"])
			f.crash(1+3, failingPod)
			f.expectMoves("NoOtherNode")
			f.expectWhy("another Ready node")

			// A start that is under way may succeed.
			f.pod(failingPod).Starting(f.now)
			f.Nodes["spare"], f.now = good, f.now.Add(time.Minute)
			f.expectRemovals("")
			f.crash(1, failingPod)
			f.expectMoves("Moving of-ms-0-a-0-0")
		})
	}
}

func TestFailedStartsFromBeforeAnUpgradeDoNotCount(t *testing.T) {
	f := newMovingFixture(t, likeServe(oneRole(1)))
	for range 10 {
		f.exit(failingPod)
	}
	f.now = f.now.Add(time.Minute)
	f.expectRemovals("")
	f.crash(2, failingPod)
	f.expectMoves("")
	f.crash(1, failingPod)
	f.expectMoves("Moving of-ms-0-a-0-0")
}

func TestFailedStartsCountAcrossASleep(t *testing.T) {
	f := newMovingFixture(t, likeServe(oneRole(1)))
	f.crash(1+2, failingPod)
	reportIdle(&f.Snapshot, metav1.ConditionTrue)
	f.expectRemovals("ms-0/ScaleDown")
	f.recreate("")
	reportIdle(&f.Snapshot, metav1.ConditionFalse)
	f.recreate("of-" + failingPod)
	f.expectMoves("")
	f.crash(1, failingPod)
	f.expectMoves("Moving of-ms-0-a-0-0")
}

func TestAMovedReplicaKeepsItsRecordUnderAnotherOrdinal(t *testing.T) {
	f := newMovingFixture(t, likeServe(oneRole(2)))
	f.pod(failingPod).DeletionCost("-1")
	f.setReplicas(1)
	f.next()
	f.recreate("")
	f.crash(1+3, "ms-1-a-0-0")
	f.recreate("b")
	f.expectMoves("Moving of-ms-1-a-0-0")
	f.expectAvoided(f.Pods[0].Name, "of-ms-1-a-0-0")
}

func TestPodsThatGetNoDeviceMove(t *testing.T) {
	for _, ms := range []*gangwaytesting.ModelServingWrapper{oneRole(1), likeServe(oneRole(1))} {
		f := newMovingFixture(t, ms)
		f.pod(failingPod).Terminating(f.now)
		f.next()
		for range 3 {
			f.recreate("broken")
			f.pod(failingPod).Failed(f.now, "UnexpectedAdmissionError", "no healthy devices")
			f.next()
			f.now = f.now.Add(40 * time.Second) // The back-off of the third recovery.
			f.next()
		}
		f.expectMoves("Moving broken")
	}
}

func TestSettingLeaveFailingNodesReplacesNoPod(t *testing.T) {
	f := newReadyFixture(t, twoRoles())
	for _, value := range []*bool{new(false), new(true), nil} {
		f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.LeaveFailingNodes = value })
		f.carryOut()
	}
}

func TestAnEditForgetsTheNodesOfAReplicaThatFailedOnSeveral(t *testing.T) {
	for moves, want := range map[int]int{1: 1, 2: 0} {
		f := newMovingFixture(t, likeServe(oneRole(1)))
		f.crash(1, failingPod)
		for i := range moves {
			f.crash(3, failingPod)
			f.recreate(fmt.Sprint("node-", i))
		}
		f.ModelServing.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Image = "corrected"
		f.next()
		f.recreate("spare")
		if st := f.ModelServing.Status; len(st.FailedStarts) > 0 || len(st.AvoidedNodes) != want {
			t.Errorf("after %d moves, the model avoids %v and has the records %v, want %d nodes", moves, st.AvoidedNodes, st.FailedStarts, want)
		}
	}
}
