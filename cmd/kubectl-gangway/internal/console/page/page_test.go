package page

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/adminclient"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/modellist"
	"github.com/gangway-serving/gangway/internal/testing/fixture"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/spending"
)

var tags = regexp.MustCompile(`<[^>]*>`)

// wantText checks what a person reads in a view.
func (s *scene) wantText(t *testing.T, v View, patterns ...string) {
	t.Helper()
	text := strings.Join(strings.Fields(tags.ReplaceAllString(s.html(t, v), " ")), " ")
	for _, pattern := range patterns {
		if !regexp.MustCompile(pattern).MatchString(text) {
			t.Errorf("no match of %s in:\n%s", pattern, text)
		}
	}
}

func TestModels(t *testing.T) {
	s := newScene(t)
	s.wantText(t, s.models().View(s.frame), `^\(2\) Models .* 2 of 6 models need attention`, "GPUs 218 serving, of 260 requested",
		"Cache hits deepseek-v3 .* Rollout stalled 5 /6 240 .* the rollout has made no progress for 30m0s.* ServingGroups are at revision \\S+ You can check the Pods of the new revision",
		`mistral-small .* Image pull failed 1 /2 4 \d+ \d+ \d+ms \d+% Pod .* You can correct the image or the pull secret embeddings`)

	s.frame.Models = s.frame.Models[2:3]
	s.wantText(t, s.models().View(s.frame), "All models are ready Models 1 ")
	latest := s.traffic.Latest().Models[s.frame.Models[0].Meter]
	latest.ErrorsPerSecond = latest.RequestsPerSecond / 4
	s.wantText(t, s.models().View(s.frame), "All models are ready, but 25% of the requests fail .* Ready 25% fail")
	latest.RefusedPerSecond = latest.RequestsPerSecond / 2
	s.wantText(t, s.models().View(s.frame), "Ready 25% fail 50% return 4xx")

	s.traffic.Err = errors.New("the control plane is gone")
	s.wantText(t, s.models().View(s.frame), "Traffic was last updated at "+clock(s.frame.Now)+": the control plane is gone")
}

func TestTheGPUsOfAModelIncludeItsSurge(t *testing.T) {
	ms := single("llm", 4).Obj()
	ms.Status.Roles = []workloadv1alpha1.RoleStatus{{Name: "server", Replicas: 5}}
	s := &scene{}
	s.frame.Models = []modellist.Model{modellist.NewModel(ms)}
	s.wantText(t, Models{}.View(s.frame), "of 10 requested", "/4 10 with 2 extra ")
}

func TestAnEngineMayNotReportItsCacheHits(t *testing.T) {
	s := newScene(t)
	m := s.frame.Models[2]
	s.traffic.Latest().Models[m.Meter].CachedTokensPerSecond = 0
	s.wantText(t, s.models().View(s.frame), m.Name+` [^%]* \d+ms none reported`)
	s.wantText(t, s.model(m.Name).View(s.frame), "Cache hits none reported")
}

func TestReadyModelsAreNoComfortWithoutGangway(t *testing.T) {
	s := &scene{inspections: map[string]modellist.Inspection{}}
	f := fixture.New(t, single("llm", 1)).Converge()
	f.Leader = &coordinationv1.Lease{Spec: coordinationv1.LeaseSpec{RenewTime: new(metav1.NewMicroTime(f.Now.Add(-time.Hour)))}}
	s.add(t, f)
	s.wantText(t, s.models().View(s.frame), "Gangway is not running, so these states may be out of date No manager replica has renewed Lease .* kubectl get pods")

	f.Pod("llm-0-server-0-0").Starting(f.Now).Waiting("ImagePullBackOff", "no such image")
	f.Reconcile()
	s.frame.Models = nil
	s.add(t, f)
	s.wantText(t, s.models().View(s.frame), "No manager replica has renewed Lease .* Image pull failed .* You can correct the image")
}

func TestAModelInAStalledRollout(t *testing.T) {
	s := newScene(t)
	v := s.model("deepseek-v3")
	v.Inspection.Pods["deepseek-v3-0-decode-0-0"] = modellist.Pod{IP: "fd00::1", IsEarlier: true}
	for _, sequences := range []int{3, 4} { // It is on two Gateways.
		v.Backends = append(v.Backends, adminapi.Backend{Load: []adminapi.ServerLoad{{Server: "[fd00::1]:80", Sequences: sequences, Avoided: sequences == 3}}})
	}
	s.wantText(t, v.View(s.frame), "Why the rollout has made no progress .* 0 of 6 .* 60 Pods 50 ready, earlier revision 10 not scheduled deepseek-v3-0", "deepseek-v3-4 Outdated .* deepseek-v3-5 Starting",
		"open sequences deepseek-v3-0-decode-0-0 avoided 7 ")
}

func TestOnlyTheFirstOfManyModelsHaveARow(t *testing.T) {
	s := &scene{}
	for i := range 500 {
		s.frame.Models = append(s.frame.Models, modellist.NewModel(single(fmt.Sprintf("model-%03d", i), 1).Obj()))
	}
	s.wantText(t, Models{}.View(s.frame), "model-099 [^0-9]* 0 /1 2 [^0-9]* Showing the first 100. Show all 500$")
	s.wantText(t, Models{ShowsAll: true}.View(s.frame), "model-499")
	s.wantText(t, Models{Filter: "499 new"}.View(s.frame), "Cache hits model-499 ")
}

func TestUsage(t *testing.T) {
	s := &scene{frame: Frame{Kubectl: kubectl, Now: time.Date(2026, 2, 10, 0, 0, 0, 0, time.UTC)}}
	used := spending.Totals{Requests: 1500, Input: 2_000_000, Cached: 500_000, Output: 999_999, Cost: spending.Money{Units: 1200}}
	var gateways []adminclient.GatewayUsage
	for _, name := range []string{"a/llm", "b/llm"} {
		g := adminclient.GatewayUsage{Gateway: name}
		g.Stored, g.Rows = true, []spending.Row{{Day: "2026-02-03", Client: "<b>eve", Model: "a/qwen", Totals: used}}
		g.Budgets = []spending.Budget{{Client: "<b>eve", Per: spending.Month, Cost: spending.Money{Units: 1000}, Spent: used}}
		gateways = append(gateways, g)
	}
	v := Usage{Month: spending.Month.Start(s.frame.Now), Sums: Sums{ByDay: gateways, ByClient: gateways, ByModel: gateways, Failures: errors.New("c/llm is gone")}}
	s.wantText(t, v.View(s.frame), "Usage in February 2026 ‹ Earlier The totals are incomplete: c/llm is gone Cost 2,400.00 .* Requests 3,000 .* 4M 25% from the prefix cache",
		"Budgets &lt;b&gt;eve spent 1200.00 of 1000 this month · Gateway a/llm", "&lt;b&gt;eve Gateway b/llm 1,500 2M 25% 1M 1,200.00")
	if html := s.html(t, v.View(s.frame)); !strings.Contains(html, `title="February 3: 2,400.00"`) || strings.Contains(html, "March") {
		t.Errorf("the days are wrong:\n%s", html)
	}
	s.frame.Now = s.frame.Now.AddDate(0, 1, 0)
	s.wantText(t, v.View(s.frame), "Later ›", " 25 Clients ") // No budgets stand between the plot and the table.
}

func TestShortNumbers(t *testing.T) {
	for n, want := range map[float64]string{0: "0", 0.001: "0", 0.033: "0.03", 7.875: "7.88", 999.4: "999", 999.6: "1k", 12_345: "12.3k", 999_999: "1M", 4e12: "4T"} {
		if got := short(n); got != want {
			t.Errorf("%v is %q, want %q", n, got, want)
		}
	}
}
