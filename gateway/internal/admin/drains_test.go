package admin

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
)

func TestTopListsThePodsThatFinishRequests(t *testing.T) {
	report := &podreport.Report{Draining: map[string]int{"qwen-0/uid-0/time": 0, "qwen-1/uid-1/time": 3}}
	route := gangwaytesting.ReportedRoute(gangwaytesting.MakeModelServing("qwen").Namespace("ai").Obj(), report)
	s := &Server{options: Options{Cached: new(kubetest.Cache).Put(route)}}
	drains := []adminapi.Drain{{Model: "ai/qwen", Pod: "qwen-1", Open: 3}}
	for namespace, want := range map[string][]adminapi.Drain{"": drains, "ai": drains, "other": nil} {
		got := adminapi.Traffic{Models: []adminapi.Model{{Name: "ai/provider"}, {Name: "ai/qwen"}}}
		s.addDrains(t.Context(), &got, namespace)
		if diff := cmp.Diff(want, got.Drains); diff != "" || len(got.Problems) > 0 {
			t.Errorf("namespace %q: problems %q; drains (-want +got):\n%s", namespace, got.Problems, diff)
		}
	}
}
