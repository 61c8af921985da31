package vllm

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/apiserverdefaults"
	"github.com/gangway-serving/gangway/plan/route"
)

func TestTransitionTimeChangesOnlyWithTheStatus(t *testing.T) {
	s := readySnapshot()
	s.VLLMService.Status = Compute(s, now).Status
	s.Route.Tenure = route.ForVLLMService(s.VLLMService).Tenure
	later := now.Add(time.Hour)
	if diff := cmp.Diff(s.VLLMService.Status, Compute(s, later).Status); diff != "" {
		t.Errorf("an hour later without a change (-want +got):\n%s", diff)
	}
	s.PVC = nil
	got := Compute(s, later)
	for conditionType, want := range map[string]time.Time{"StorageReady": later, "Ready": later, "Available": now} {
		if c := meta.FindStatusCondition(got.Status.Conditions, conditionType); !c.LastTransitionTime.Time.Equal(want) {
			t.Errorf("%s: lastTransitionTime %s, want %s", conditionType, c.LastTransitionTime, want)
		}
	}
}

func TestEventsReportTransitions(t *testing.T) {
	s := readySnapshot()
	s.VLLMService.Status = Compute(s, now).Status
	if got := Compute(s, now).Events; len(got) != 0 {
		t.Errorf("Events without a change: %v", got)
	}
	s.PVC = nil
	missing := action.Event{
		Type: corev1.EventTypeWarning, Reason: "PVCNotFound", Field: "status.conditions{StorageReady}",
		Message: `PersistentVolumeClaim "models" does not exist in namespace "team"; create it, or correct storage.pvcName`,
	}
	p := Compute(s, now)
	if diff := cmp.Diff([]action.Event{missing}, p.Events); diff != "" {
		t.Errorf("the claim was deleted (-want +got):\n%s", diff)
	}
	s.VLLMService.Status = p.Status
	s.PVC = &corev1.PersistentVolumeClaim{Status: corev1.PersistentVolumeClaimStatus{Phase: corev1.ClaimBound}}
	want := []action.Event{
		{Type: corev1.EventTypeNormal, Reason: "PVCBound", Message: `PersistentVolumeClaim "models" is bound`, Field: "status.conditions{StorageReady}"},
		{Type: corev1.EventTypeNormal, Reason: "Ready", Message: "2 of 2 replicas are Ready", Field: "status.conditions{Ready}"},
	}
	if diff := cmp.Diff(want, Compute(s, now).Events); diff != "" {
		t.Errorf("the claim exists again (-want +got):\n%s", diff)
	}
}

func TestStatusAfterReportsFailedWrites(t *testing.T) {
	empty := func(s *Snapshot) {
		s.Deployment, s.ServiceMonitor, s.Route.Service, s.Route.HTTPRoute = nil, nil, nil, nil
	}
	fault := func(obj action.Object, kind action.FaultKind) action.Fault {
		return action.Fault{Action: action.Action{Verb: action.Create, Object: obj}, Kind: kind, Message: "details"}
	}
	v := readySnapshot().VLLMService
	tests := map[string]struct {
		fault      action.Fault
		conditions map[string]string
		phase      v1alpha1.VLLMServicePhase
	}{
		"the Deployment is rejected": {
			fault(Deployment(v), action.Refused), map[string]string{"DeploymentReady": "CreateFailed", "Ready": "CreateFailed"}, "Failed",
		},
		"the Deployment has a name conflict": {
			fault(Deployment(v), action.NameConflict), map[string]string{"DeploymentReady": "NameConflict", "Ready": "NameConflict"}, "Failed",
		},
		"the Deployment exceeds a quota, which may be raised": {
			fault(Deployment(v), action.QuotaExceeded), map[string]string{"DeploymentReady": "CreateFailed", "Ready": "CreateFailed"}, "Pending",
		},
		"the Service is rejected": {
			fault(route.Service(readySnapshot().Route), action.Refused), map[string]string{"RouteReady": "CreateFailed", "Ready": "CreateFailed"}, "Failed",
		},
		"the HTTPRoute is rejected": {
			fault(route.HTTPRoute(readySnapshot().Route), action.Refused), map[string]string{"RouteReady": "CreateFailed"}, "Pending",
		},
		"the ServiceMonitor is rejected": {
			fault(ServiceMonitor(v), action.Refused), map[string]string{"MonitoringReady": "CreateFailed"}, "Pending",
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			s := readySnapshot(empty)
			status, _ := Compute(s, now).StatusAfter(s, []action.Fault{tc.fault}, now)
			for conditionType, reason := range tc.conditions {
				c := meta.FindStatusCondition(status.Conditions, conditionType)
				if c == nil || c.Status != metav1.ConditionFalse || c.Reason != reason || c.Message != "details" {
					t.Errorf("%s is %+v, want False %s with the API server's message", conditionType, c, reason)
				}
			}
			if status.Phase != tc.phase {
				t.Errorf("the phase is %q, want %q", status.Phase, tc.phase)
			}
		})
	}
	s := readySnapshot(empty)
	p := Compute(s, now)
	status, events := p.StatusAfter(s, nil, now)
	if diff := cmp.Diff([]any{p.Status, p.Events}, []any{status, events}); diff != "" {
		t.Errorf("without faults (-plan +StatusAfter):\n%s", diff)
	}
}

func TestOverwrittenDeploymentUpdateIsNotAProblem(t *testing.T) {
	s := readySnapshot(func(s *Snapshot) {
		s.Deployment.Spec.Template.Spec.Tolerations = []corev1.Toleration{{Key: "policy", Operator: corev1.TolerationOpExists}}
	})
	p := Compute(s, now)
	fault := action.Fault{Action: p.Sequences[0].Stages[0][0], Kind: action.Overwritten, Message: "the cluster's policy"}
	status, _ := p.StatusAfter(s, []action.Fault{fault}, now)
	if c := meta.FindStatusCondition(status.Conditions, "Ready"); c.Status != metav1.ConditionTrue {
		t.Errorf("the Deployment as the policy changes it is rolled out: Ready is %+v", c)
	}
	s.Deployment.Status.UpdatedReplicas = 1
	status, _ = p.StatusAfter(s, []action.Fault{fault}, now)
	if c := meta.FindStatusCondition(status.Conditions, "DeploymentReady"); c.Status != metav1.ConditionFalse {
		t.Errorf("the Deployment is not rolled out: DeploymentReady is %+v", c)
	}
}

func TestPullPolicyMatchesTheAPIServersDefault(t *testing.T) {
	for image, want := range map[string]corev1.PullPolicy{
		"vllm":                              corev1.PullAlways,
		"vllm:latest":                       corev1.PullAlways,
		"registry:5000/vllm":                corev1.PullAlways,
		"registry:5000/vllm:v1":             corev1.PullIfNotPresent,
		"vllm@sha256:0123":                  corev1.PullIfNotPresent,
		"registry:5000/vllm:v1@sha256:0123": corev1.PullIfNotPresent,
	} {
		if got := apiserverdefaults.PullPolicy(image); got != want {
			t.Errorf("pullPolicy(%q) = %s, want %s", image, got, want)
		}
	}
}

func TestNoDecisionReadsAMessage(t *testing.T) {
	s := readySnapshot()
	s.Pods = []*corev1.Pod{ownPod("hung", time.Hour).Ready(now.Add(-time.Minute)).Obj()}
	report, httpRoute := &podreport.Report{Time: now, Hung: []string{podreport.Key(s.Pods[0])}}, s.Route.HTTPRoute
	report.Annotate(httpRoute)
	parent := &httpRoute.Status.Parents[0]
	parent.Conditions = append(parent.Conditions, report.Condition())
	s.VLLMService.Status = Compute(s, now).Status
	planAgain := func() Plan {
		s.Route.Tenure = route.ForVLLMService(s.VLLMService).Tenure
		return Compute(s, now.Add(time.Second))
	}
	want := planAgain()
	if got := namesWritten(want, action.Delete); got != "hung" {
		t.Fatalf("the plan deletes %q", got)
	}

	s.VLLMService.Status.Message = "noise"
	for _, conditions := range [][]metav1.Condition{s.VLLMService.Status.Conditions, parent.Conditions} {
		for i := range conditions {
			conditions[i].Message = "noise"
		}
	}
	if diff := cmp.Diff(want, planAgain()); diff != "" {
		t.Errorf("the plan (-with messages +with noise):\n%s", diff)
	}
}
