package forecast_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/names"
)

func routed(groups int32) *workloadv1alpha1.ModelServing {
	ms := serving(groups).Obj()
	gangwaytesting.ChangeSpec(ms, "route", "30")
	return ms
}

func TestOwnGatewayChangesNoStep(t *testing.T) {
	in := apply(settled(t, routed(3)), setImage(newImage))
	want, err := forecast.Run(in)
	if err != nil {
		t.Fatal(err)
	}
	in.Snapshot.Route.HTTPRoute = gangwaytesting.ReportedRoute(in.Snapshot.ModelServing, &podreport.Report{})
	got, err := forecast.Run(in)
	if diff := cmp.Diff(want.Steps, got.Steps); err != nil || diff != "" {
		t.Errorf("%v; steps (-want +got):\n%s", err, diff)
	}
}

func TestForecastFromAWaitForRequests(t *testing.T) {
	for replicas, deleted := range map[int32]int{1: 3, 2: 0} {
		in := apply(settled(t, routed(2)), func(w *wrapper) {
			w.Replicas(replicas)
		})
		ms, report := in.Snapshot.ModelServing, &podreport.Report{Time: in.Now, Draining: map[string]int{}}
		ms.Status.Removals = []workloadv1alpha1.RemovalStatus{{Group: "llm-1", Reason: "ScaleDown", CreatedUntil: metav1.NewTime(in.Now)}}
		for _, p := range in.Snapshot.Pods {
			if p.Name == "llm-1-prefill-0-0" {
				delete(p.Labels, names.LabelServing)
				p.Annotations[names.AnnotationServedUntil] = in.Now.Format(time.RFC3339)
				report.Draining[podreport.DrainKey(p)] = 1
				ms.Status.OpenRequests = []workloadv1alpha1.OpenRequestsStatus{{Group: "llm-1", Pod: p.Name, Count: 1}}
			}
		}
		in.Snapshot.Route.HTTPRoute = gangwaytesting.ReportedRoute(ms, report)
		if f, err := forecast.Run(in); err != nil || len(f.Deleted) != deleted || len(f.Recreated) > 0 {
			t.Errorf("%d replicas: %v; deleted %v, recreated %v", replicas, err, f.Deleted, f.Recreated)
		}
	}
}
