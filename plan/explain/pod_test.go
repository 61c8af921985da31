package explain_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/fixture"
	"github.com/gangway-serving/gangway/plan/explain"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/vllm"
)

func TestPod(t *testing.T) {
	for name, tc := range map[string]struct {
		ms     *gangwaytesting.ModelServingWrapper
		change func(*fixture.Fixture)
		pod    string
		want   string
	}{
		"it is Ready": {
			ms: model(1, 1), change: func(*fixture.Fixture) {}, pod: "ms-0-a-0-0",
			want: `Pod "ms-0-a-0-0" has been Ready for 179m`,
		},
		"it does not fit on a node": {
			ms: model(1, 1).SchedulerName("default-scheduler"),
			change: func(f *fixture.Fixture) {
				w := f.Pod("ms-0-a-0-0")
				w.Spec.NodeName, w.Status = "", corev1.PodStatus{Phase: corev1.PodPending}
				w.Unschedulable(f.Now, "0/5 nodes are available: 5 Insufficient nvidia.com/gpu")
			},
			pod: "ms-0-a-0-0",
			want: `
				Pod "ms-0-a-0-0" is Pending, created 3h ago
				Pod ms-0-a-0-0: Pending
				  why: Pod "ms-0-a-0-0": 0/5 nodes are available: 5 Insufficient nvidia.com/gpu (for 3h)
				  next: waits for the scheduler to place the Pod
				  advice: add nodes, free up resources, or lower the resource requests
			`,
		},
		"its container crashes": {
			ms: model(1, 1),
			change: func(f *fixture.Fixture) {
				w := f.Pod("ms-0-a-0-0")
				w.Status = corev1.PodStatus{}
				w.Starting(f.Now.Add(-time.Hour)).Restarted(f.Now).Waiting("CrashLoopBackOff", "back-off 40s")
			},
			pod: "ms-0-a-0-0",
			want: `
				Pod "ms-0-a-0-0" is not Ready, created 3h ago
				Pod ms-0-a-0-0: not Ready
				  why: Pod "ms-0-a-0-0", container "server": exit code 1: Error; CrashLoopBackOff: back-off 40s (for 60m)
				  next: waits for the kubelet to restart the container after a back-off
				  advice: read its logs: kubectl logs ms-0-a-0-0 -c server --previous
			`,
		},
		"it was recreated after a failure": {
			ms: model(1, 2),
			change: func(f *fixture.Fixture) {
				f.Pod("ms-0-a-1-0").Failed(f.Now, "Evicted", "The node was low on resource: memory.")
				f.AddEvent(f.Pod("ms-0-a-1-0").Obj(), "Pod", "", "Evicted", "The node was low on resource: memory.")
				f.Reconcile()
				f.Now = f.Now.Add(10 * time.Second)
				f.Reconcile()
				f.Now = f.Now.Add(time.Minute)
			},
			pod: "ms-0-a-1-0",
			want: `
				Pod "ms-0-a-1-0" is Pending, created 60s ago
				Pod ms-0-a-1-0: Pending
				  why: ServingGroup "ms-0": 1 of the 2 Pods that its gang requires are scheduled: scheduler "volcano" has not processed them; check that it is running, and that queue "default" exists and is open
				  next: waits for the scheduler to place all required Pods of the gang
				  advice: install and start that scheduler, or set schedulerName to another one
				Pod ms-0-a-1-0: recreated 60s ago
				  why: it was deleted during a recovery: recreating role replica ms-0/a-1: Pod "ms-0-a-1-0" is in phase Failed Evicted
			`,
		},
		"it was recreated by a rollout": {
			ms: model(1, 1),
			change: func(f *fixture.Fixture) {
				f.SetImage("registry.example/llm:2")
				f.Reconcile()
				f.Now = f.Now.Add(10 * time.Second)
				f.Reconcile()
				f.Pod("ms-0-a-0-0").Ready(f.Now)
				f.Now = f.Now.Add(time.Minute)
			},
			pod: "ms-0-a-0-0",
			want: `
				Pod "ms-0-a-0-0" has been Ready for 60s
				Pod ms-0-a-0-0: recreated 60s ago
				  why: Gangway deleted it because the template changed
			`,
		},
		"it was recreated after another model was swapped in": {
			ms: model(1, 1),
			change: func(f *fixture.Fixture) {
				f.AddEvent(f.ModelServing, workloadv1alpha1.ModelServingKind, "spec.template.roles{a}", workloadv1alpha1.EventRoleDeleting, "deleting 1 replica of role a (Withheld)")
				w := f.Pod("ms-0-a-0-0")
				w.CreationTimestamp, w.Status = metav1.NewTime(f.Now), corev1.PodStatus{}
				w.Ready(f.Now)
				f.Now = f.Now.Add(time.Minute)
			},
			pod: "ms-0-a-0-0",
			want: `
				Pod "ms-0-a-0-0" has been Ready for 60s
				Pod ms-0-a-0-0: recreated 60s ago
				  why: Gangway deleted it because an additional unscheduled replica could take the capacity of the model that is being swapped in
			`,
		},
		"a user deletes it": {
			ms:     model(1, 1),
			change: func(f *fixture.Fixture) { f.Pod("ms-0-a-0-0").Terminating(f.Now) },
			pod:    "ms-0-a-0-0",
			want: `
				Pod "ms-0-a-0-0" is terminating
				Pod ms-0-a-0-0: terminating
				  why: something other than Gangway deleted it, such as kubectl or a node drain
				  next: waits for ms-0-a-0-0 to terminate, because the replacements need the same names | creates the missing Pods
				  next: at 15:00:30 | force deletes ms-0-a-0-0 if the node does not respond by then
			`,
		},
		"it does not exist, and waits for the back-off": {
			ms: model(1, 1),
			change: func(f *fixture.Fixture) {
				f.ModelServing.Status.Recoveries = []workloadv1alpha1.RecoveryStatus{{
					Group: "ms-0", RoleID: "a-0", Count: 4, LastRecoveryTime: metav1.NewTime(f.Now.Add(-10 * time.Second)), Revision: f.Revisions[0].Name,
				}}
				f.RemovePod("ms-0-a-0-0")
			},
			pod: "ms-0-a-0-0",
			want: `
				Pod "ms-0-a-0-0" does not exist, but the spec requires it
				Pod ms-0-a-0-0: does not exist
				  why: a Pod of role replica "a-0" was deleted
				  next: at 15:01:10 | recreates role replica a-0, because a Pod of role replica "a-0" was deleted; this is the 5th recovery in a row
			`,
		},
		"it was deleted because the spec wants fewer replicas": {
			ms: model(3, 1),
			change: func(f *fixture.Fixture) {
				f.AddEvent(f.Pod("ms-2-a-0-0").Obj(), "Pod", "", "Killing", "Stopping container server")
				f.ChangeSpec(func(spec *workloadv1alpha1.ModelServingSpec) { spec.Replicas = ptr.To[int32](1) })
				f.Reconcile()
				f.Now = f.Now.Add(time.Minute)
			},
			pod: "ms-2-a-0-0",
			want: `
				Pod "ms-2-a-0-0" no longer exists, and the spec does not require it
				Pod ms-2-a-0-0: does not exist
				  why: Gangway deleted it because the spec requires fewer replicas
				  why: spec.replicas is 1, which does not include ServingGroup ms-2
			`,
		},
		"its ModelServing is being deleted": {
			ms: model(1, 1),
			change: func(f *fixture.Fixture) {
				f.ModelServing.DeletionTimestamp = new(metav1.NewTime(f.Now.Add(-time.Minute)))
			},
			pod: "ms-0-a-0-0",
			want: `
				Pod "ms-0-a-0-0" is Ready
				ModelServing ms: being deleted
				  why: it was deleted 60s ago
				  why: it still has 1 Pod
				  next: waits for the Kubernetes garbage collector to delete the objects that it owns
			`,
		},
		"the spec is invalid": {
			ms: model(1, 1),
			change: func(f *fixture.Fixture) {
				f.ChangeSpec(func(spec *workloadv1alpha1.ModelServingSpec) { spec.Template.Roles[0].WorkerReplicas = 1 })
				f.Pod("ms-0-a-0-0").Failed(f.Now, "Evicted", "The node was low on resource: memory.")
			},
			pod: "ms-0-a-0-0",
			want: `
				Pod "ms-0-a-0-0" is not Ready
				Pod ms-0-a-0-0: not Ready
				  why: Pod "ms-0-a-0-0" is in phase Failed: Evicted: The node was low on resource: memory. (for 0s)
				ModelServing ms: invalid spec, so Gangway makes no changes
				  why: spec.template.roles[a].workerTemplate: required when workerReplicas is above 0; add it or set workerReplicas to 0
				  advice: correct the field shown in the message
			`,
		},
		"it does not exist, and the spec is invalid": {
			ms: model(1, 1),
			change: func(f *fixture.Fixture) {
				f.ChangeSpec(func(spec *workloadv1alpha1.ModelServingSpec) { spec.Template.Roles[0].WorkerReplicas = 1 })
				f.AddEvent(f.Pod("ms-0-a-0-0").Obj(), "Pod", "", "Killing", "Stopping container server")
				f.RemovePod("ms-0-a-0-0")
			},
			pod: "ms-0-a-0-0",
			want: `
				Pod "ms-0-a-0-0" does not exist
				Pod ms-0-a-0-0: does not exist
				  why: no Event shows what deleted it; it was probably something other than Gangway, such as kubectl or a node drain
				ModelServing ms: invalid spec, so Gangway makes no changes
				  why: spec.template.roles[a].workerTemplate: required when workerReplicas is above 0; add it or set workerReplicas to 0
				  advice: correct the field shown in the message
			`,
		},
		"it never existed": {
			ms: model(1, 1), change: func(*fixture.Fixture) {}, pod: "ms-7-a-0-0",
			want: `unknown`,
		},
		"it belongs to another ModelServing": {
			ms: model(1, 1), change: func(*fixture.Fixture) {}, pod: "other-0-a-0-0",
			want: `unknown`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := fixture.New(t, tc.ms).Converge()
			tc.change(f)
			a, known := explain.Pod(f.Snapshot, f.Observed, tc.pod)
			got := format(a)
			if !known {
				got = "unknown"
			}
			if diff := cmp.Diff(trim(tc.want), got); diff != "" {
				t.Errorf("answer (-want +got):\n%s\n%s", diff, got)
			}
		})
	}
}

func TestPodOfVLLMServiceIsTerminating(t *testing.T) {
	pod := gangwaytesting.WrapPod(&corev1.Pod{Name: "qwen-a"}, fixture.StartTime).Terminating(fixture.StartTime.Add(-5 * time.Second)).Obj()
	a, _ := explain.VLLMServicePod(vllm.Snapshot{Pods: []*corev1.Pod{pod}}, explain.Observed{Now: fixture.StartTime}, "qwen-a")
	const want = "Pod \"qwen-a\" is terminating\nPod qwen-a: terminating\n  why: it was deleted 5s ago"
	if diff := cmp.Diff(want, format(a)); diff != "" {
		t.Errorf("answer (-want +got):\n%s", diff)
	}
}

func TestHistoryContainsTheEventsOfThePodAndItsUnits(t *testing.T) {
	f := fixture.New(t, model(2, 2)).Converge()
	f.Pod("ms-0-a-1-0").Failed(f.Now, "Evicted", "")
	f.AddEvent(f.Pod("ms-0-a-1-0").Obj(), "Pod", "", "Evicted", "low on memory")
	f.AddEvent(f.Pod("ms-0-a-0-0").Obj(), "Pod", "", "Pulled", "of another Pod")
	f.AddEvent(f.Gangs[0], "PodGroup", "", "Unschedulable", "0/2 tasks in gang unschedulable: pod group is ready, 2 Binding, 2 minAvailable")
	f.AddEvent(f.Gangs[0], "PodGroup", "", "Unschedulable", "2/2 tasks in gang unschedulable: pod group is not ready, 2 Pending, 2 minAvailable")
	f.Reconcile()
	a, _ := explain.Pod(f.Snapshot, f.Observed, "ms-0-a-1-0")
	var got []string
	for _, e := range a.History {
		got = append(got, e.Object+" "+e.Reason)
	}
	want := []string{"ModelServing ms RoleCreating", "ModelServing ms RoleRunning", "Pod ms-0-a-1-0 Evicted", "PodGroup ms-0 Unschedulable", "ModelServing ms RoleRecreating"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("history (-want +got):\n%s", diff)
	}
}

func TestRejectedPodsOfVLLMServiceAreOneFindingAfterTheCurrentPod(t *testing.T) {
	v := &aiinfrav1alpha1.VLLMService{Name: "qwen"}
	s := vllm.Snapshot{VLLMService: v, Route: route.ForVLLMService(v), Deployment: vllm.Deployment(v)}
	for name, phase := range map[string]corev1.PodPhase{"a": corev1.PodFailed, "b": corev1.PodFailed, "loading": corev1.PodRunning} {
		s.Pods = append(s.Pods, &corev1.Pod{Name: name, Spec: corev1.PodSpec{NodeName: "gpu-1"}, Status: corev1.PodStatus{Phase: phase}})
	}
	a := explain.VLLMService(s, explain.Observed{Now: fixture.StartTime})
	if !strings.Contains(a.Summary, `Pod "loading"`) {
		t.Errorf("the summary is %q", a.Summary)
	}
	if last := a.Findings[len(a.Findings)-1]; strings.Join(last.Names, " ") != "a b" || !strings.Contains(last.Advice, "kubectl cordon gpu-1") {
		t.Errorf("the last finding is %+v", last)
	}
}
