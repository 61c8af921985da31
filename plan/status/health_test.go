package status

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cli-utils/pkg/kstatus/status"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// kstatus, which Flux and other tools use, must agree with Ready.
func TestHealthInOtherTools(t *testing.T) {
	rollout := func(in *Input) {
		in.Groups[0].Outdated, in.Groups[0].AwaitsUpdate, in.Groups[0].Updated = true, true, false
	}
	missingWeights := &metav1.Condition{Type: workloadv1alpha1.ConditionWeightsReady, Status: metav1.ConditionFalse, Message: "details"}
	for name, tc := range map[string]struct {
		change func(*fixture)
		input  func(*Input)
		// after changes the ModelServing after the status was computed.
		after func(*workloadv1alpha1.ModelServing)
		ready string // reason
		want  gangwaytesting.Health
	}{
		"Ready": {
			ready: "AllGroupsAvailable", want: gangwaytesting.Health{KStatus: status.CurrentStatus, ArgoCD: "Healthy"},
		},
		"scaled to zero": {
			change: func(s *fixture) { s.ms.Spec.Replicas = ptr.To[int32](0); clear(s.pods); s.podGroups = nil },
			input:  func(in *Input) { in.Replicas = 0 },
			ready:  "ScaledToZero", want: gangwaytesting.Health{KStatus: status.CurrentStatus, ArgoCD: "Healthy"},
		},
		"Pods are starting": {
			change: func(s *fixture) { s.starting("ms-0-prefill-0-0") },
			ready:  "PodsNotReady", want: gangwaytesting.Health{KStatus: status.InProgressStatus, ArgoCD: "Progressing"},
		},
		"a rollout is in progress": {
			input: rollout,
			ready: "RollingUpdate", want: gangwaytesting.Health{KStatus: status.InProgressStatus, ArgoCD: "Progressing"},
		},
		"a rollout is paused": {
			input: func(in *Input) { rollout(in); in.Paused = true },
			ready: "AllGroupsAvailable", want: gangwaytesting.Health{KStatus: status.CurrentStatus, ArgoCD: "Suspended"},
		},
		"a rollout is stalled": {
			change: func(s *fixture) {
				s.ms.Status.UpdateRevision = s.revisions.Update.Name
				s.ms.Status.Conditions = []metav1.Condition{{Type: "UpdateInProgress", Status: "True", LastTransitionTime: metav1.NewTime(t0)}}
			},
			input: func(in *Input) { rollout(in); in.ProgressDeadline = time.Minute },
			ready: "RolloutStalled", want: gangwaytesting.Health{KStatus: status.InProgressStatus, ArgoCD: "Degraded"},
		},
		"a rollout waits for its weights": {
			input: func(in *Input) { rollout(in); in.Weights = missingWeights },
			ready: "WeightsPending", want: gangwaytesting.Health{KStatus: status.InProgressStatus, ArgoCD: "Progressing"},
		},
		"the download of the weights has failed": {
			input: func(in *Input) { rollout(in); in.Weights, in.WeightsFailed = missingWeights, true },
			ready: "WeightsFailed", want: gangwaytesting.Health{KStatus: status.InProgressStatus, ArgoCD: "Degraded"},
		},
		"a gang is pending": {
			change: func(s *fixture) {
				s.pending("ms-1-prefill-0-0")
				s.pending("ms-1-prefill-0-1")
				s.podGroups[1].Status.Conditions = []schedulingv1beta1.PodGroupCondition{{
					Type: schedulingv1beta1.PodGroupUnschedulableType, Status: corev1.ConditionTrue, Message: "pod group is not ready",
				}}
			},
			ready: "GangPending", want: gangwaytesting.Health{KStatus: status.InProgressStatus, ArgoCD: "Progressing"},
		},
		"an image cannot be pulled": {
			change: func(s *fixture) { s.starting("ms-0-prefill-0-0").Waiting("ErrImagePull", "no such host") },
			ready:  "ImagePullFailed", want: gangwaytesting.Health{KStatus: status.InProgressStatus, ArgoCD: "Degraded"},
		},
		"the spec is invalid": {
			after: func(ms *workloadv1alpha1.ModelServing) { ms.Status, _ = InvalidSpec(ms, "details", now) },
			ready: "InvalidSpec", want: gangwaytesting.Health{KStatus: status.InProgressStatus, ArgoCD: "Degraded"},
		},
		"the spec changed after it was Ready": {
			after: func(ms *workloadv1alpha1.ModelServing) { ms.Generation++ },
			ready: "AllGroupsAvailable", want: gangwaytesting.Health{KStatus: status.InProgressStatus, ArgoCD: "Progressing"},
		},
		"being deleted": {
			after: func(ms *workloadv1alpha1.ModelServing) { ms.DeletionTimestamp = new(metav1.NewTime(now)) },
			ready: "AllGroupsAvailable", want: gangwaytesting.Health{KStatus: status.TerminatingStatus, ArgoCD: "Progressing"},
		},
		"just created, with the default status of the CRD": {
			after: func(ms *workloadv1alpha1.ModelServing) {
				ms.Status = workloadv1alpha1.ModelServingStatus{ObservedGeneration: -1}
			},
			want: gangwaytesting.Health{KStatus: status.InProgressStatus, ArgoCD: "Progressing"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newFixture(t)
			in := s.changed(tc.change, tc.input)
			s.ms.Status = Report(in).Status
			if tc.after != nil {
				tc.after(s.ms)
			}
			if reason := summaryOf(s.ms.Status, workloadv1alpha1.ConditionReady).Reason; reason != tc.ready {
				t.Errorf("the reason of Ready is %q, want %q", reason, tc.ready)
			}
			got := gangwaytesting.HealthOf(t, "workload.serving.volcano.sh_ModelServing", s.ms)
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("health (-want +got):\n%s", diff)
			}
		})
	}
}
