package page

import (
	"cmp"
	"context"
	"math"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/modellist"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/traffichistory"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/fixture"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/plan/explain"
)

// scene is a cluster with models in many states, and three minutes of their traffic.
type scene struct {
	frame       Frame
	traffic     traffichistory.Reading
	inspections map[string]modellist.Inspection
}

func withGPUs(name string, replicas, workers int32, gpus string) workloadv1alpha1.Role {
	return gangwaytesting.MakeRole(name).Replicas(replicas).Workers(workers).Limit("nvidia.com/gpu", gpus).Obj()
}

func disaggregated(name string, groups int32) *gangwaytesting.ModelServingWrapper {
	return gangwaytesting.MakeModelServing(name).Replicas(groups).Role(withGPUs("prefill", 2, 1, "4")).Role(withGPUs("decode", 3, 1, "4"))
}

func single(name string, groups int32) *gangwaytesting.ModelServingWrapper {
	return gangwaytesting.MakeModelServing(name).Replicas(groups).Role(withGPUs("server", 1, 0, "2"))
}

func kubectl(namespace string, args ...string) string {
	return "kubectl " + strings.Join(args, " ") + " -n " + namespace
}

func newScene(t *testing.T) *scene {
	s := &scene{inspections: map[string]modellist.Inspection{}, frame: Frame{Context: "prod-eu", Kubectl: kubectl, Now: fixture.StartTime.Add(4 * time.Hour)}}
	crashing := fixture.New(t, single("mistral-small", 2)).Converge()
	crashing.Pod("mistral-small-1-server-0-0").Starting(crashing.Now).Waiting("ImagePullBackOff", `Back-off pulling image "vllm/vllm-openai:v0.63.0"`)
	crashing.Reconcile()
	s.add(t, crashing)

	rolling := fixture.New(t, disaggregated("deepseek-v3", 6)).Converge()
	rolling.SetImage("registry.example/llm:2")
	rolling.Converge() // Its three rounds take hours, and replace no group yet.
	s.add(t, rolling)

	for name, groups := range map[string]int32{"qwen3-coder": 4, "llama-70b": 3, "embeddings": 1, "sql-lora": 0} {
		s.add(t, fixture.New(t, single(name, groups)).Converge())
	}
	slices.SortFunc(s.frame.Models, func(a, b modellist.Model) int {
		return cmp.Or(cmp.Compare(a.Phase.Tone, b.Phase.Tone), cmp.Compare(a.Name, b.Name))
	})
	s.measure(90)
	return s
}

// smallCluster has one node with two GPUs.
type smallCluster struct{ *kubetest.Cache }

func (smallCluster) Inventory(context.Context, string) (nodeinventory.Inventory, error) {
	node := corev1.Node{Status: corev1.NodeStatus{
		Conditions:  []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}},
		Allocatable: corev1.ResourceList{"nvidia.com/gpu": resource.MustParse("2"), corev1.ResourcePods: resource.MustParse("110")},
	}}
	return nodeinventory.Inventory{Cluster: capacity.New([]corev1.Node{node}, nil), AllPods: true}, nil
}

func (s *scene) add(t testing.TB, f *fixture.Fixture) {
	t.Helper()
	found, err := modellist.Inspect(t.Context(), smallCluster{&kubetest.Cache{}}, evidence.Model{ModelServing: &f.Snapshot, Observed: f.Observed})
	if err != nil {
		t.Fatal(err)
	}
	m := modellist.NewModel(f.ModelServing)
	s.frame.Models, s.inspections[m.Name] = append(s.frame.Models, m), found
}

// measure gives each model that has replicas a number of samples, which end now.
func (s *scene) measure(samples int) {
	for i := range samples {
		g := adminapi.Traffic{Gateway: "ai/llm"}
		for j, m := range s.frame.Models {
			load := float64(m.Replicas) * (3 + math.Sin(float64(i)/9+float64(j)) + 0.2*math.Sin(float64(i*(j+2))/3))
			if load == 0 {
				continue
			}
			g.Models = append(g.Models, adminapi.Model{
				Name: m.Meter, Open: int(4 * load), Waiting: max(0, int(4*load)-70), RequestsPerSecond: load / 2,
				InputTokensPerSecond: 900 * load, CachedTokensPerSecond: 900 * load * (0.8 - load/90), OutputTokensPerSecond: 110 * load,
				TimeToFirstToken: &adminapi.Latency{Mean: 0.05 + load/60, P95: 0.1 + load/25},
			})
		}
		s.traffic.Gateways = []adminapi.Traffic{g}
		at := s.frame.Now.Add(time.Duration(i-samples+1) * 2 * time.Second)
		s.traffic.History = append(s.traffic.History, traffichistory.Sample{Time: at, Models: traffichistory.ByModel(s.traffic.Gateways)})
	}
}

func (s *scene) models() Models {
	v := Models{Traffic: s.traffic, Causes: map[modelinfo.ID][]explain.Finding{}}
	for _, m := range s.frame.Models {
		v.Causes[m.ID] = s.inspections[m.Name].Why.Findings
	}
	return v
}

func (s *scene) model(name string) Model {
	m := s.frame.Models[slices.IndexFunc(s.frame.Models, func(m modellist.Model) bool { return m.Name == name })]
	return Model{Model: m, Traffic: s.traffic, Inspection: s.inspections[name]}
}

func (s *scene) html(t testing.TB, v View) string {
	t.Helper()
	w := httptest.NewRecorder()
	Write(w, s.frame, v)
	if w.Code == http.StatusInternalServerError {
		t.Fatal(w.Body)
	}
	return w.Body.String()
}
