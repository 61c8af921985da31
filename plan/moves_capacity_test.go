package plan_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/intstr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/explain"
)

const (
	eccError    = "RuntimeError: CUDA error: uncorrectable ECC error encountered"
	bucketError = "botocore.exceptions.EndpointConnectionError: Could not connect to the endpoint URL"
)

func gpuRole(name string) *gangwaytesting.RoleWrapper {
	return gangwaytesting.MakeRole(name).Limit("nvidia.com/gpu", "1").Request("nvidia.com/gpu", "1")
}

func gpuModel(roles ...*gangwaytesting.RoleWrapper) *gangwaytesting.ModelServingWrapper {
	ms := gangwaytesting.MakeModelServing("ms").Replicas(1)
	for _, role := range roles {
		ms.Role(role.Obj())
	}
	return likeServe(ms)
}

// newFullFixture returns a model in a cluster whose only other GPU is in use.
func newFullFixture(t *testing.T, ms *gangwaytesting.ModelServingWrapper) movingFixture {
	t.Helper()
	f := newMovingFixture(t, ms)
	for _, p := range f.Pods {
		f.Nodes[p.Spec.NodeName] = nodeWithGPUs(p.Spec.NodeName, "1")
	}
	f.addJob("spare")
	return f
}

// addJob adds a Pod of another workload that needs one GPU. Without a node, it waits.
func (f movingFixture) addJob(node string) {
	resources := corev1.ResourceRequirements{Limits: corev1.ResourceList{"nvidia.com/gpu": resource.MustParse("1")}}
	*f.foreign = append(*f.foreign, corev1.Pod{Spec: corev1.PodSpec{NodeName: node, Containers: []corev1.Container{{Resources: resources}}}})
}

// failToStart crashes a Ready engine, and then fails its next three startups.
func (f movingFixture) failToStart(pod, message string) {
	for range 1 + 3 {
		f.exitWith(pod, message)
		f.next()
	}
}

// createPending carries out plans until they create Pods, which the scheduler then refuses. It returns their names.
func (f movingFixture) createPending() (created []string) {
	for i := 0; i < 2 && created == nil; i++ {
		for _, sequence := range f.next().Sequences {
			for _, a := range slices.Concat(sequence.Stages...) {
				if pod, isPod := a.Object.(*corev1.Pod); isPod && a.Verb == action.Create {
					f.Pods = append(f.Pods, gangwaytesting.WrapPod(pod, f.now).Unschedulable(f.now, "Insufficient nvidia.com/gpu").Obj())
					created = append(created, pod.Name)
				}
			}
		}
	}
	return created
}

// schedule gives a pending Pod a new node.
func (f movingFixture) schedule(pod, node string) *gangwaytesting.PodWrapper {
	f.Nodes[node] = nodeWithGPUs(node, "1")
	p := f.pod(pod)
	p.Status.Conditions = nil
	return p.Scheduled(f.now, node).Starting(f.now)
}

func (f movingFixture) expectNoCordon() {
	f.t.Helper()
	if answer := fmt.Sprint(explain.ModelServing(f.Snapshot, explain.Observed{Now: f.now})); strings.Contains(answer, "cordon") {
		f.t.Errorf("why advises a cordon: %s", answer)
	}
}

func (f movingFixture) expectStartsFailing(reason, text string) {
	f.t.Helper()
	c := meta.FindStatusCondition(f.ModelServing.Status.Conditions, workloadv1alpha1.ConditionStartsFailing)
	if c == nil || c.Reason != reason || !strings.Contains(c.Message, text) {
		f.t.Errorf("condition %+v, want the reason %s and %q", c, reason, text)
	}
}

func TestAReplicaRestartsInPlaceUntilAnotherNodeHasCapacity(t *testing.T) {
	f := newFullFixture(t, gpuModel(gpuRole("a")))
	f.addJob("")
	f.failToStart(failingPod, eccError)
	f.expectMoves("NoCapacity")
	f.expectStartsFailing("NoCapacity", eccError)
	f.expectWhy("restarts in place and keeps its GPUs", eccError, "set or raise maxSurge")
	f.expectNoCordon()
	before := f.ModelServing.Status
	if p := f.next(); len(writes(p)) > 0 || !equality.Semantic.DeepEqual(before, p.Status) || p.RequeueAfter != time.Minute {
		t.Errorf("writes %v, next plan after %v, status %+v", writes(p), p.RequeueAfter, p.Status)
	}

	// The waiting job may be about to get the first free GPU.
	f.Nodes["added"] = nodeWithGPUs("added", "1")
	f.expectRemovals("")
	f.Nodes["added"] = nodeWithGPUs("added", "2")
	f.expectRemovals("ms-0/a-0/Recovery")
}

func TestAMultiNodeReplicaReusesItsHealthyNodeUnlessAJobWaitsForIt(t *testing.T) {
	for jobs, want := range []string{"Moving of-" + failingPod, "NoCapacity"} {
		f := newFullFixture(t, gpuModel(gangwaytesting.MakeRole("a").Workers(1).Limit("nvidia.com/gpu", "1")))
		*f.foreign = nil
		for range jobs {
			f.addJob("")
		}
		f.failToStart(failingPod, eccError)
		f.expectMoves(want)
	}
}

func TestAGroupIsRecreatedOnlyIfAllOfItsPodsGetNodesAgain(t *testing.T) {
	ms := gpuModel(gpuRole("a"), gpuRole("b")).RecoveryPolicy(workloadv1alpha1.RecoverServingGroup)
	f := newMovingFixture(t, ms)
	f.pod(failingPod).Terminating(f.now)
	f.next()
	f.recreate("broken")
	f.crash(3, failingPod)
	f.expectMoves("NoCapacity")
	f.Nodes["spare"] = nodeWithGPUs("spare", "2")
	f.expectRemovals("ms-0/Recovery")
}

// surgeModels has a model with maxSurge for each kind of replacement, with the replacement's Pod and the units to remove.
var surgeModels = map[string]struct {
	model                      func() *gangwaytesting.ModelServingWrapper
	pod, original, replacement string
}{
	"group": {func() *gangwaytesting.ModelServingWrapper { return gpuModel(gpuRole("a")).MaxSurge("1") }, "ms-1-a-0-0", "ms-0", "ms-1"},
	"role replica": {func() *gangwaytesting.ModelServingWrapper {
		role := gpuRole("a")
		role.MaxSurge = new(intstr.FromInt32(1))
		return gpuModel(role).Rollout(workloadv1alpha1.RoleRollingUpdate)
	}, "ms-0-a-1-0", "ms-0/a-0", "ms-0/a-1"},
}

func TestAReplacementAsksForANodeWhileTheReplicaKeepsItsGPUs(t *testing.T) {
	for name, tc := range surgeModels {
		begin := func(t *testing.T) movingFixture {
			t.Helper()
			f := newFullFixture(t, tc.model())
			f.failToStart(failingPod, eccError)
			if created := f.createPending(); !slices.Equal(created, []string{tc.pod}) {
				t.Fatalf("created %v, want %s", created, tc.pod)
			}
			f.expectAvoided(tc.pod, "of-"+failingPod)
			f.now = f.now.Add(time.Minute)
			f.expectRemovals("")
			f.expectMoves("NoCapacity")
			if ready := meta.FindStatusCondition(f.ModelServing.Status.Conditions, workloadv1alpha1.ConditionReady); !strings.Contains(ready.Message, eccError) {
				t.Errorf("the pending replacement hides the error: %+v", ready)
			}
			f.expectWhy("restarts in place and keeps its GPUs")
			return f
		}
		t.Run(name+"/a node is added", func(t *testing.T) {
			f := begin(t)
			f.schedule(tc.pod, "added")
			f.Nodes["more"] = nodeWithGPUs("more", "1") // This must not start a second move.
			f.expectRemovals("")
			f.expectRemovals("")
			f.expectStartsFailing("Moving", "a replacement replica is starting")
			f.expectWhy("its replacement replica to serve", eccError)

			f.pod(tc.pod).Ready(f.now)
			st := f.expectRemovals(tc.original + "/StandIn").Status
			if len(st.FailedStarts) > 0 || len(st.AvoidedNodes) != 1 || st.AvoidedNodes[0].Node != "of-"+failingPod {
				t.Errorf("failed startups %+v, avoided nodes %+v", st.FailedStarts, st.AvoidedNodes)
			}
			f.removePods(failingPod)
			f.next()
			f.expectWhy("kubectl cordon of-"+failingPod, eccError)
		})
		t.Run(name+"/the replica recovers", func(t *testing.T) {
			f := begin(t)
			f.pod(failingPod).Starting(f.now).Ready(f.now)
			if st := f.expectRemovals(tc.replacement + "/StandIn").Status; len(st.FailedStarts)+len(st.AvoidedNodes) > 0 {
				t.Errorf("failed startups %+v, avoided nodes %+v", st.FailedStarts, st.AvoidedNodes)
			}
		})
		t.Run(name+"/moves are switched off", func(t *testing.T) {
			f := begin(t)
			f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.LeaveFailingNodes = new(false) })
			f.expectRemovals(tc.replacement + "/StandIn")
		})
	}
}

func TestAQuotaThatRejectsTheReplacementDoesNotHideTheCrash(t *testing.T) {
	for name, tc := range surgeModels {
		t.Run(name, func(t *testing.T) {
			f := newFullFixture(t, tc.model())
			f.failToStart(failingPod, eccError)
			for range 3 {
				f.checkCapacity()
				p := f.compute()
				var faults []action.Fault
				for _, sequence := range p.Sequences {
					for _, a := range slices.Concat(sequence.Stages...) {
						if _, isPod := a.Object.(*corev1.Pod); isPod && a.Verb == action.Create {
							faults = append(faults, action.Fault{Action: a, Kind: action.QuotaExceeded, Message: "exceeded quota: gpus"})
						}
					}
				}
				f.ModelServing.Status, _ = p.StatusAfter(f.Snapshot, faults, f.now)
			}
			answer := explain.ModelServing(f.Snapshot, explain.Observed{Now: f.now})
			if !strings.Contains(answer.Summary, eccError) || strings.Contains(fmt.Sprint(answer), "raise the quota") {
				t.Errorf("why blames the quota: %+v", answer)
			}
			f.expectWhy("a quota rejects the replacement replica", "exceeded quota: gpus", "add a node")

			f.Nodes["added"] = nodeWithGPUs("added", "1")
			f.expectRemovals("ms-0/a-0/Recovery")
		})
	}
}

func TestAReplacementWithFewerGPUsDoesNotTakeOver(t *testing.T) {
	f := newFullFixture(t, gpuModel(gpuRole("a").Replicas(2)).MaxSurge("1").MinRoleReplicas("a", 1))
	f.failToStart(failingPod, eccError)
	f.createPending()
	f.schedule("ms-1-a-0-0", "added").Ready(f.now)
	f.now = f.now.Add(time.Minute)
	f.expectRemovals("")
	f.schedule("ms-1-a-1-0", "more").Ready(f.now)
	f.expectRemovals("ms-0/StandIn")
}

func TestAReplicaWithoutAnotherNodeGetsAReplacementUnlessItIsPinned(t *testing.T) {
	for nodeName, want := range map[string]int{"": 1, "of-" + failingPod: 0} {
		role := gpuRole("a").Entry(func(template *workloadv1alpha1.PodTemplateSpec) { template.Spec.NodeName = nodeName })
		f := newMovingFixture(t, gpuModel(role).MaxSurge("1"))
		delete(f.Nodes, "spare")
		f.failToStart(failingPod, eccError)
		f.expectMoves("NoOtherNode")
		if created := f.createPending(); len(created) != want {
			t.Errorf("with nodeName %q, the plans created %v", nodeName, created)
		}
	}
}

func TestAMoveKeepsItsError(t *testing.T) {
	for message, advisesCordon := range map[string]bool{eccError: true, bucketError: false, "vllm: error: unrecognized arguments: --fast": false} {
		f := newMovingFixture(t, likeServe(oneRole(1)))
		expect := func() {
			t.Helper()
			f.expectWhy("failed with exit code 1: " + message)
			if advisesCordon {
				f.expectWhy("kubectl cordon of-" + failingPod)
			} else {
				f.expectNoCordon()
			}
		}
		for range 1 + 2 {
			f.exitWith(failingPod, message)
			f.next()
		}
		expect()
		f.exitWith(failingPod, message)
		f.next()
		f.recreate("spare")
		f.expectStartsFailing("Moving", message)
		expect()
		f.pod(failingPod).Ready(f.now)
		f.next()
		expect()
	}
}

func TestAMissingSecretIsNotBlamedOnTheNode(t *testing.T) {
	f := newMovingFixture(t, likeServe(oneRole(1)))
	f.crash(1+1, failingPod)
	f.pod(failingPod).Waiting("CreateContainerConfigError", `secret "hf-token" not found`)
	f.expectWhy(`secret "hf-token" not found`)
	f.expectNoCordon()
}

func TestTheErrorOfAMoveIsShortPrintableText(t *testing.T) {
	f := newMovingFixture(t, likeServe(oneRole(1)))
	f.crash(1+2, failingPod)
	f.exitWith(failingPod, "RuntimeError: "+strings.Repeat("é", 4000))
	f.pod(failingPod).Status.ContainerStatuses[0].LastTerminationState.Terminated.Reason = "\x1b[2J" + strings.Repeat("é", 100)
	text := f.next().Status.FailedStarts[0].Moves[0].Error
	if len(text) > 600 || !strings.Contains(text, "RuntimeError") || strings.ContainsRune(text, '\x1b') || strings.ToValidUTF8(text, "") != text {
		t.Errorf("the error has %d bytes: %q", len(text), text)
	}
}
