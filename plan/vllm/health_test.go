package vllm

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cli-utils/pkg/kstatus/status"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestHealthInOtherTools(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*Snapshot)
		// after changes the VLLMService after the status was computed.
		after func(*v1alpha1.VLLMService)
		want  gangwaytesting.Health
	}{
		"Ready": {want: gangwaytesting.Health{KStatus: status.CurrentStatus, ArgoCD: "Healthy"}},
		"scaled to zero": {
			change: func(s *Snapshot) {
				s.VLLMService.Spec.Replicas, s.Deployment.Spec.Replicas = ptr.To[int32](0), ptr.To[int32](0)
				s.Deployment.Status = appsv1.DeploymentStatus{ObservedGeneration: 7}
			},
			want: gangwaytesting.Health{KStatus: status.CurrentStatus, ArgoCD: "Healthy"},
		},
		"a replica is not Ready": {
			change: func(s *Snapshot) { s.Deployment.Status.ReadyReplicas, s.Deployment.Status.AvailableReplicas = 1, 1 },
			want:   gangwaytesting.Health{KStatus: status.InProgressStatus, ArgoCD: "Progressing"},
		},
		"the rollout of the Deployment makes no progress": {
			change: func(s *Snapshot) {
				s.Deployment.Status.ReadyReplicas, s.Deployment.Status.AvailableReplicas = 1, 1
				s.Deployment.Status.Conditions = []appsv1.DeploymentCondition{{
					Type: appsv1.DeploymentProgressing, Status: corev1.ConditionFalse, Reason: "ProgressDeadlineExceeded",
				}}
			},
			want: gangwaytesting.Health{KStatus: status.InProgressStatus, ArgoCD: "Degraded"},
		},
		"Pods cannot be created": {
			change: func(s *Snapshot) {
				s.Deployment.Status = appsv1.DeploymentStatus{ObservedGeneration: 7, Conditions: []appsv1.DeploymentCondition{{
					Type: appsv1.DeploymentReplicaFailure, Status: corev1.ConditionTrue, Message: "exceeded quota",
				}}}
			},
			want: gangwaytesting.Health{KStatus: status.InProgressStatus, ArgoCD: "Degraded"},
		},
		"the claim of the weights does not exist": {
			change: func(s *Snapshot) { s.VLLMService.Spec.Weights = downloadedSnapshot().VLLMService.Spec.Weights },
			want:   gangwaytesting.Health{KStatus: status.InProgressStatus, ArgoCD: "Degraded"},
		},
		"the Gateway does not exist": {
			change: func(s *Snapshot) { s.Route.Gateway = nil },
			want:   gangwaytesting.Health{KStatus: status.InProgressStatus, ArgoCD: "Progressing"},
		},
		"the spec changed after it was Ready": {
			after: func(v *v1alpha1.VLLMService) { v.Generation++ },
			want:  gangwaytesting.Health{KStatus: status.InProgressStatus, ArgoCD: "Progressing"},
		},
		"being deleted": {
			after: func(v *v1alpha1.VLLMService) { v.DeletionTimestamp = new(metav1.NewTime(now)) },
			want:  gangwaytesting.Health{KStatus: status.TerminatingStatus, ArgoCD: "Progressing"},
		},
		"just created, with the default status of the CRD": {
			after: func(v *v1alpha1.VLLMService) { v.Status = v1alpha1.VLLMServiceStatus{ObservedGeneration: -1} },
			want:  gangwaytesting.Health{KStatus: status.InProgressStatus, ArgoCD: "Progressing"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := readySnapshot()
			if tc.change != nil {
				tc.change(&s)
			}
			s.VLLMService.Status = Compute(s, now).Status
			if tc.after != nil {
				tc.after(s.VLLMService)
			}
			got := gangwaytesting.HealthOf(t, "aiinfra.example.com_VLLMService", s.VLLMService)
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("health (-want +got):\n%s", diff)
			}
		})
	}
}
