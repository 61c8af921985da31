package status

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
)

func TestReadyReportsTheFirstProblem(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*fixture)
		input  func(*Input)
		want   summary
	}{
		"no problem": {
			want: summary{"True", "AllGroupsAvailable", "2 of 2 ServingGroups are available"},
		},
		"a gang that does not fit, with the scheduler's message": {
			change: func(s *fixture) {
				s.pending("ms-1-prefill-0-0")
				s.pending("ms-1-prefill-0-1")
				s.podGroups[1].Status.Conditions = []schedulingv1beta1.PodGroupCondition{{
					Type: schedulingv1beta1.PodGroupUnschedulableType, Status: corev1.ConditionTrue,
					Message: "2/2 tasks in gang unschedulable: pod group is not ready",
				}}
			},
			want: summary{"False", "GangPending", `ServingGroup "ms-1": 0 of the 2 Pods that its gang requires are scheduled: Volcano reports insufficient capacity in the cluster or in the queue`},
		},
		"a Pod that Kueue has added to the default queue": {
			change: func(s *fixture) {
				p := s.pending("ms-1-prefill-0-0")
				p.Namespace, p.Labels[kueuepod.LabelQueue] = "team", "default"
				p.Spec.SchedulingGates = []corev1.PodSchedulingGate{{Name: kueuepod.Gate}}
			},
			want: summary{"False", "WaitingForQuota", `Pod "ms-1-prefill-0-0" is waiting in Kueue's queue "default"; for Kueue's reason, run kubectl describe workloads -n team`},
		},
		"a Pod without a queue that Kueue has gated": {
			change: func(s *fixture) {
				s.pending("ms-1-prefill-0-0").Spec.SchedulingGates = []corev1.PodSchedulingGate{{Name: kueuepod.Gate}}
			},
			want: summary{"False", "WaitingForQuota", `Kueue has gated Pod "ms-1-prefill-0-0", which has no queue`},
		},
		"a gang that fits in no HyperNode": {
			change: func(s *fixture) {
				s.pending("ms-1-prefill-0-0")
				s.pending("ms-1-prefill-0-1")
				pg := s.podGroups[1]
				pg.Spec.NetworkTopology = &schedulingv1beta1.NetworkTopologySpec{Mode: "hard", HighestTierAllowed: new(1)}
				pg.Spec.SubGroupPolicy = []schedulingv1beta1.SubGroupPolicySpec{
					{NetworkTopology: &schedulingv1beta1.NetworkTopologySpec{Mode: "hard", HighestTierName: "rack"}},
				}
				pg.Status.Conditions = []schedulingv1beta1.PodGroupCondition{{
					Type: schedulingv1beta1.PodGroupUnschedulableType, Status: corev1.ConditionTrue, Message: "not ready",
				}}
			},
			want: summary{"False", "GangPending", `ServingGroup "ms-1": 0 of the 2 Pods that its gang requires are scheduled: not ready; ` +
				`groupPolicy requires one HyperNode of at most tier 1 for the group; rolePolicy requires one HyperNode of at most tier "rack" for each role replica`},
		},
		"Volcano's message from before it scheduled the gang is ignored": {
			change: func(s *fixture) {
				s.starting("ms-1-prefill-0-1")
				s.podGroups[1].Status.Conditions = []schedulingv1beta1.PodGroupCondition{
					{Type: schedulingv1beta1.PodGroupUnschedulableType, Status: corev1.ConditionTrue, Message: "old", LastTransitionTime: metav1.NewTime(t0)},
					{Type: schedulingv1beta1.PodGroupScheduled, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(now)},
				}
			},
			want: summary{"False", "PodsNotReady", `Pod "ms-1-prefill-0-1": its containers are not Ready yet`},
		},
		"a gang that Volcano does not process because its queue does not exist": {
			change: func(s *fixture) {
				s.pending("ms-1-prefill-0-0")
				s.pending("ms-1-prefill-0-1")
				s.podGroups[1].Spec.Queue = "nope"
			},
			want: summary{"False", "GangPending", `ServingGroup "ms-1": 0 of the 2 Pods that its gang requires are scheduled: scheduler "volcano" has not processed them; check that it is running, and that queue "nope" exists and is open`},
		},
		"a Pod that no scheduler processes": {
			change: func(s *fixture) {
				s.podGroups = nil
				s.pending("ms-1-prefill-0-0").Spec.SchedulerName = "other"
			},
			want: summary{"False", "Unschedulable", `Pod "ms-1-prefill-0-0": scheduler "other" has not processed it; check that the scheduler is running`},
		},
		"a PodGroup that requires more Pods than the group has": {
			change: func(s *fixture) {
				s.podGroups[1].Spec.MinMember = 99
				s.pending("ms-1-prefill-0-0")
			},
			want: summary{"False", "GangPending", `ServingGroup "ms-1": its PodGroup requires 99 Pods, but the group has 2; look for a webhook or policy that changes PodGroups`},
		},
		"a Pod whose node was not ready": {
			change: func(s *fixture) {
				w := s.pods["ms-0-prefill-0-0"]
				for i := range w.Status.Conditions {
					if c := &w.Status.Conditions[i]; c.Type == corev1.PodReady {
						c.Status = corev1.ConditionFalse
					}
				}
			},
			want: summary{"False", "PodsNotReady", `Pod "ms-0-prefill-0-0": its containers are Ready, but the Pod is not: a readiness gate is not met, or node "node-0" was not Ready`},
		},
		"a Pod that does not fit, although the minimum of its gang does": {
			change: func(s *fixture) {
				s.podGroups[0].Spec.MinMember = 1
				s.pending("ms-0-prefill-0-1").Unschedulable(t0, "0/5 nodes are available: 5 Insufficient nvidia.com/gpu")
			},
			want: summary{"False", "Unschedulable", `Pod "ms-0-prefill-0-1": 0/5 nodes are available: 5 Insufficient nvidia.com/gpu`},
		},
		"an image that cannot be pulled": {
			change: func(s *fixture) {
				s.starting("ms-0-prefill-0-0").Waiting("ImagePullBackOff", `Back-off pulling image "x:1"`)
			},
			want: summary{"False", "ImagePullFailed", `Pod "ms-0-prefill-0-0", container "server": ImagePullBackOff: Back-off pulling image "x:1"`},
		},
		"the most specific problem comes first, also from a later group": {
			change: func(s *fixture) {
				s.starting("ms-0-prefill-0-0")
				s.starting("ms-1-prefill-0-0").Waiting("ErrImagePull", "no such host")
			},
			want: summary{"False", "ImagePullFailed", `Pod "ms-1-prefill-0-0", container "server": ErrImagePull: no such host`},
		},
		"a container that crashes repeatedly": {
			change: func(s *fixture) {
				s.starting("ms-0-prefill-0-0").Restarted(now).Waiting("CrashLoopBackOff", "back-off 40s restarting failed container")
			},
			want: summary{"False", "CrashLooping", `Pod "ms-0-prefill-0-0", container "server": exit code 1: Error; CrashLoopBackOff: back-off 40s restarting failed container`},
		},
		"an init container that fails": {
			change: func(s *fixture) {
				w := s.pending("ms-0-prefill-0-0").Scheduled(t0, "node-0")
				w.Status.InitContainerStatuses = []corev1.ContainerStatus{{
					Name: "fetch", RestartCount: 2,
					State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff", Message: "back-off 20s"}},
					LastTerminationState: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{
						ExitCode: 3, Reason: "Error", Message: "no such model",
					}},
				}}
			},
			want: summary{"False", "InitContainerFailed", `Pod "ms-0-prefill-0-0", init container "fetch": exit code 3: Error: no such model; CrashLoopBackOff: back-off 20s`},
		},
		"a container that cannot be created": {
			change: func(s *fixture) {
				s.starting("ms-0-prefill-0-0").Waiting("CreateContainerConfigError", `secret "token" not found`)
			},
			want: summary{"False", "ContainerConfigError", `Pod "ms-0-prefill-0-0", container "server": CreateContainerConfigError: secret "token" not found`},
		},
		"a Pod in phase Failed": {
			change: func(s *fixture) {
				s.pods["ms-0-prefill-0-0"].Failed(now, "Evicted", "The node was low on resource: memory.")
			},
			want: summary{"False", "PodFailed", `Pod "ms-0-prefill-0-0" is in phase Failed: Evicted: The node was low on resource: memory.`},
		},
		"an evicted Pod whose containers were killed": {
			change: func(s *fixture) {
				w := s.pods["ms-0-prefill-0-0"].Restarted(now).Failed(now, "Evicted", "The node was low on resource: memory.")
				w.Status.ContainerStatuses[0].State = corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 137, Reason: "Error"}}
			},
			want: summary{"False", "PodFailed", `Pod "ms-0-prefill-0-0" is in phase Failed: Evicted: The node was low on resource: memory.; container "server": exit code 137: Error`},
		},
		"a Pod in phase Succeeded": {
			change: func(s *fixture) {
				s.pods["ms-0-prefill-0-0"].Failed(now, "", "").Status.Phase = corev1.PodSucceeded
			},
			want: summary{"False", "PodFailed", `Pod "ms-0-prefill-0-0" is in phase Succeeded`},
		},
		"a Pod in phase Failed whose recovery is delayed": {
			change: func(s *fixture) {
				s.pods["ms-0-prefill-0-0"].Failed(now, "Evicted", "low on memory")
			},
			input: func(in *Input) {
				in.Groups[0].PendingRecovery = `Pod "ms-0-prefill-0-0" is in phase Failed Evicted; it will be recreated after the back-off`
			},
			want: summary{"False", "PodFailed", `Pod "ms-0-prefill-0-0" is in phase Failed: Evicted: low on memory; Pod "ms-0-prefill-0-0" is in phase Failed Evicted; it will be recreated after the back-off`},
		},
		"a PodGroup that a finalizer keeps": {
			change: func(s *fixture) {
				delete(s.pods, "ms-1-prefill-0-0")
				delete(s.pods, "ms-1-prefill-0-1")
				s.podGroups[1].DeletionTimestamp = new(metav1.NewTime(now.Add(-time.Minute)))
				s.podGroups[1].Finalizers = []string{"example.com/hold"}
			},
			input: func(in *Input) { in.Groups[1].Available = false },
			want:  summary{"False", "PodTerminating", `PodGroup "ms-1" is stuck in Terminating: it still has the finalizers example.com/hold; its replacement needs the same name`},
		},
		"a recovery that is delayed": {
			change: func(s *fixture) { s.starting("ms-0-prefill-0-0") },
			input: func(in *Input) {
				in.Groups[0].PendingRecovery = `Pod "x" was deleted; it will be recreated after the back-off`
			},
			want: summary{"False", "Recovering", `ServingGroup "ms-0": Pod "x" was deleted; it will be recreated after the back-off`},
		},
		"a recovery in progress": {
			change: func(s *fixture) { s.starting("ms-0-prefill-0-0") },
			input: func(in *Input) {
				in.Groups[0].ActiveRecovery = "role replica prefill-0 is being recreated after 2 failures in a row"
			},
			want: summary{"False", "Recovering", `ServingGroup "ms-0": role replica prefill-0 is being recreated after 2 failures in a row`},
		},
		"a terminating Pod whose name is needed": {
			change: func(s *fixture) { s.pods["ms-0-prefill-0-0"].Terminating(now) },
			want:   summary{"False", "PodTerminating", `Pod "ms-0-prefill-0-0" is terminating; its replacement needs the same name`},
		},
		"a group that is being created": {
			change: func(s *fixture) { delete(s.pods, "ms-1-prefill-0-0") },
			input:  func(in *Input) { in.Groups[1].Creates = 1 },
			want:   summary{"False", "GroupsCreating", `ServingGroup "ms-1" is being created`},
		},
		"the kubelet's message about a Pod that is not Ready": {
			change: func(s *fixture) {
				w := s.starting("ms-0-prefill-0-0")
				for i := range w.Status.Conditions {
					if w.Status.Conditions[i].Type == corev1.PodReady {
						w.Status.Conditions[i].Message = "containers with unready status: [server]"
					}
				}
			},
			want: summary{"False", "PodsNotReady", `Pod "ms-0-prefill-0-0": containers with unready status: [server]`},
		},
		"the deletions of a rollout are not a problem": {
			change: func(s *fixture) { s.pods["ms-1-prefill-0-0"].Terminating(now) },
			input: func(in *Input) {
				in.Groups[0].Outdated, in.Groups[0].AwaitsUpdate, in.Groups[0].Updated = true, true, false
			},
			want: summary{"False", "RollingUpdate", `the rollout is waiting for ServingGroup "ms-1" to become available; 1 of 2 ServingGroups are at revision ms-HASH`},
		},
		"a finalizer keeps a Pod during a rollout": {
			change: func(s *fixture) {
				w := s.pods["ms-1-prefill-0-0"].Terminating(now.Add(-time.Minute))
				w.Finalizers = []string{"example.com/hold"}
			},
			input: func(in *Input) {
				in.Groups[0].Outdated, in.Groups[0].AwaitsUpdate, in.Groups[0].Updated = true, true, false
			},
			want: summary{"False", "PodTerminating", `Pod "ms-1-prefill-0-0" is stuck in Terminating: it still has the finalizers example.com/hold; its replacement needs the same name`},
		},
		"a terminating Pod whose kubelet does not respond": {
			change: func(s *fixture) { s.pods["ms-1-prefill-0-0"].Terminating(now.Add(-time.Minute)) },
			want:   summary{"False", "PodTerminating", `Pod "ms-1-prefill-0-0" is stuck in Terminating: the kubelet of node "node-0" has not stopped it; its replacement needs the same name`},
		},
		"an image that cannot be pulled during a rollout": {
			change: func(s *fixture) { s.starting("ms-1-prefill-0-0").Waiting("ErrImagePull", "no such host") },
			input: func(in *Input) {
				in.Groups[0].Outdated, in.Groups[0].AwaitsUpdate, in.Groups[0].Updated = true, true, false
			},
			want: summary{"False", "ImagePullFailed", `Pod "ms-1-prefill-0-0", container "server": ErrImagePull: no such host`},
		},
		"a paused rollout is not a problem": {
			input: func(in *Input) { in.Groups[0].Outdated, in.Groups[0].AwaitsUpdate, in.Paused = true, true, true },
			want:  summary{"True", "AllGroupsAvailable", "2 of 2 ServingGroups are available"},
		},
		"the route is not accepted": {
			input: func(in *Input) {
				in.Route = &metav1.Condition{Type: "RouteReady", Status: "False", Reason: "GatewayNotFound", Message: "Gateway x does not exist"}
			},
			want: summary{"False", "RouteNotReady", "GatewayNotFound: Gateway x does not exist"},
		},
		"scaled to zero, and no Pods are left": {
			change: func(s *fixture) { s.ms.Spec.Replicas = ptr.To[int32](0); clear(s.pods); s.podGroups = nil },
			input:  func(in *Input) { in.Replicas = 0 },
			want:   summary{"True", "ScaledToZero", "spec.replicas is 0 and no Pods are left"},
		},
		"scaled to zero, and Pods are terminating": {
			change: func(s *fixture) {
				s.ms.Spec.Replicas = ptr.To[int32](0)
				for _, w := range s.pods {
					w.Terminating(now)
				}
			},
			input: func(in *Input) {
				in.Replicas = 0
				for i := range in.Groups {
					in.Groups[i].Kept = false
				}
			},
			want: summary{"False", "PodTerminating", `Pod "ms-0-prefill-0-0" is no longer needed and is terminating`},
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newFixture(t)
			in := s.changed(tc.change, tc.input)
			want := tc.want
			want.Message = strings.Replace(want.Message, "ms-HASH", s.revisions.Update.Name, 1)
			if diff := cmp.Diff(want, summaryOf(Report(in).Status, workloadv1alpha1.ConditionReady)); diff != "" {
				t.Errorf("Ready (-want +got):\n%s", diff)
			}
		})
	}
}
