package diagnosis

import (
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/plan/state"
)

func TestAutoscalerWithoutTargetIsShownWhereItMayBelong(t *testing.T) {
	ms := gangwaytesting.MakeModelServing("chat").Role(gangwaytesting.MakeRole("decode").Obj()).Obj()
	autoscaler := func(name, kind, target, reason string) *gangwayv1alpha1.ModelAutoscaler {
		a := &gangwayv1alpha1.ModelAutoscaler{Namespace: ms.Namespace, Name: name}
		a.Spec.ScaleTargetRef = gangwayv1alpha1.ScaleTargetRef{Kind: kind, Name: target}
		a.Status.Conditions = []metav1.Condition{{Type: "Ready", Reason: reason}}
		return a
	}
	for _, tt := range []struct {
		kind, target    string
		hasOwn, isShown bool
	}{
		{kind: "RoleScalingAdapter", target: "other"},
		{kind: "RoleScalingAdapter", target: "chat-large"},
		{kind: "RoleScalingAdapter", target: "chat", isShown: true},
		{kind: "RoleScalingAdapter", target: "chat-decode", hasOwn: true, isShown: true},
		{kind: "ModelServing", target: "caht", isShown: true},
		{kind: "ModelServing", target: "caht", hasOwn: true},
		{kind: "VLLMService", target: "other"},
		{kind: "VLLMService", target: "chat", isShown: true},
	} {
		cache := new(kubetest.Cache).Put(autoscaler("stray", tt.kind, tt.target, "TargetNotFound"))
		if tt.hasOwn {
			cache.Put(autoscaler("own", "ModelServing", "chat", "Scaled"))
		}
		var a Result
		err := a.addAutoscalers(t.Context(), cache, evidence.Model{ModelServing: &state.Snapshot{ModelServing: ms}})
		if err != nil || strings.Contains(fmt.Sprint(a.Findings), "stray") != tt.isShown {
			t.Errorf("%+v: got %v and %v", tt, a.Findings, err)
		}
	}
}

func TestMissedWindowIsOverdue(t *testing.T) {
	a := &gangwayv1alpha1.ModelAutoscaler{}
	a.Status.Conditions = []metav1.Condition{{Type: "Ready", Reason: "Asleep"}}
	a.Status.Schedule = &gangwayv1alpha1.ScheduleStatus{NextChange: "2026-01-05T08:00:00+01:00", Message: "no schedule is active"}
	start := time.Date(2026, 1, 5, 7, 0, 0, 0, time.UTC)
	for late, isOverdue := range map[time.Duration]bool{-time.Hour: false, 5 * time.Second: false, 2 * time.Minute: true} {
		got := fmt.Sprint(autoscalerFinding(a, "", start.Add(late)))
		if strings.Contains(got, "check that the control plane") != isOverdue || strings.Contains(got, "no schedule is active") == isOverdue {
			t.Errorf("%s after the start: %s", late, got)
		}
	}
}
