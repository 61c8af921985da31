package gateway

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// openWindow gives a VLLMService an autoscaler whose window has just begun.
func openWindow(t *testing.T, model metav1.Object) *gangwayv1alpha1.ModelAutoscaler {
	t.Helper()
	inTokyo := time.Now().UTC().Add(9 * time.Hour)
	a := &gangwayv1alpha1.ModelAutoscaler{
		Namespace: model.GetNamespace(), Name: model.GetName(),
		Spec: gangwayv1alpha1.ModelAutoscalerSpec{
			ScaleTargetRef: gangwayv1alpha1.ScaleTargetRef{
				APIVersion: aiinfrav1alpha1.GroupVersion.String(), Kind: aiinfrav1alpha1.VLLMServiceKind, Name: model.GetName(),
			},
			MaxReplicas: 1,
			Schedules: &[]gangwayv1alpha1.ScheduleWindow{
				{Name: "office", From: inTokyo.Format("15:04"), To: inTokyo.Add(time.Hour).Format("15:04"), TimeZone: "Asia/Tokyo", MinReplicas: 1},
			},
		},
	}
	create(t, a)
	return a
}

// No request is sent, so only the watch of the autoscalers and the timers can move the models.
func TestWindowsWakeModels(t *testing.T) {
	t.Parallel()
	p := newPool(t, 1)
	alone := p.addWith(t, "alone", kubernetesVLLM, "{idleSeconds: 2}")
	alone.waitAsleep(t)
	a := openWindow(t, alone)
	alone.waitAwake(t)
	alone.wantWhy(t, `the schedule "office" of ModelAutoscaler "alone" keeps it running`)
	edit(t, a, func(a *gangwayv1alpha1.ModelAutoscaler) { a.Spec.Schedules = nil })
	alone.waitAsleep(t)

	first := p.add(t, "first", kubernetesVLLM)
	a = openWindow(t, first)
	first.waitAwake(t)
	second := p.add(t, "second", kubernetesVLLM)
	openWindow(t, second)
	second.waitSleepsFor(t, workloadv1alpha1.ReasonWaitingForTurn)
	gangwaytesting.Eventually(t, "why names the model in the window", func(context.Context) error {
		out := command(t, "bin/kubectl-gangway", "why", "-n", second.GetNamespace(), second.object)
		if !strings.Contains(out, "a model with an active autoscaler schedule: vllm/first") {
			return fmt.Errorf("it says %s", out)
		}
		return nil
	})
	if err := k8s.Delete(t.Context(), a); err != nil {
		t.Fatal(err)
	}
	first.waitSleepsFor(t, workloadv1alpha1.ReasonGaveWay)
	second.waitAwake(t)
}
