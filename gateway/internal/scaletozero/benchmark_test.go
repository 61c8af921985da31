package scaletozero

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// fullCluster is a client.Reader for a cluster whose nodes are filled with one-GPU models. A tenth as many four-GPU models wait.
// It returns objects that are already decoded, so that the benchmark measures the decision instead of the API client.
type fullCluster struct {
	client.Reader
	pass   Pass
	nodes  []corev1.Node
	pods   []corev1.Pod
	models []workloadv1alpha1.ModelServing
	quotas []corev1.ResourceQuota
}

func (c *fullCluster) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	switch l := list.(type) {
	case *corev1.NodeList:
		l.Items = c.nodes
	case *corev1.PodList:
		l.Items = c.pods
	case *workloadv1alpha1.ModelServingList:
		l.Items = c.models
	case *corev1.ResourceQuotaList:
		l.Items = c.quotas
	}
	return nil
}

const benchmarkModel = `
metadata: {name: %[1]s, namespace: team}
spec:
  replicas: 1
  gatewayRef: {name: llm, sectionName: http, host: llm.example.com, models: [%[1]s], scaleToZero: {yieldSeconds: 60}}
  template:
    roles:
    - name: server
      replicas: 1
      entryTemplate:
        spec:
          containers:
          - {name: vllm, image: vllm/vllm-openai, args: [org/%[1]s], resources: {limits: {nvidia.com/gpu: %[2]d, cpu: 4, memory: %[3]dMi}}}`

// add returns the new model. Each has different requests, so that no result can be reused for another model.
func (c *fullCluster) add(b *testing.B, gpus int, use string, conditions ...metav1.Condition) *workloadv1alpha1.ModelServing {
	b.Helper()
	var ms workloadv1alpha1.ModelServing
	if err := yaml.UnmarshalStrict(fmt.Appendf(nil, benchmarkModel, fmt.Sprint("m", len(c.models)), gpus, 8192+len(c.models)), &ms); err != nil {
		b.Fatal(err)
	}
	c.models = append(c.models, ms)
	c.pass = append(c.pass, SwappableModel{
		Model: modelinfo.Of(&ms).ID.Key(), Idle: time.Hour, Yield: time.Minute, Hold: 5 * time.Minute,
		Pool: "team", Conditions: conditions, Reports: []ProxyReport{{State: demand.Active, Use: use, Replica: "leader", Configured: true}},
	})
	return &c.models[len(c.models)-1]
}

// newFullCluster spreads consecutive models over the nodes, so that the greedy selection has to remove many before one node is free.
func newFullCluster(b *testing.B, running int, use demand.Use, now time.Time) *fullCluster {
	b.Helper()
	c := &fullCluster{nodes: make([]corev1.Node, (running+7)/8)}
	gpus := make([]int64, len(c.nodes))
	for i := range running {
		ms := c.add(b, 1, use.Since(now.Add(time.Duration(i)*time.Second-time.Hour)))
		ms.Status.ServingReplicas = 1
		pod := children.Pod(ms, revision.TemplateOf(ms), "", children.PodID{Role: "server"})
		pod.ResourceVersion, pod.Spec.NodeName = "1", fmt.Sprint("node-", i%len(c.nodes))
		pod.Spec.Containers[0].Resources.Requests = pod.Spec.Containers[0].Resources.Limits
		c.pods = append(c.pods, *pod)
		gpus[i%len(c.nodes)]++
	}
	for i := range c.nodes {
		c.nodes[i].Name, c.nodes[i].Status.Allocatable = fmt.Sprint("node-", i), corev1.ResourceList{
			"nvidia.com/gpu": *resource.NewQuantity(gpus[i], resource.DecimalSI),
			"cpu":            resource.MustParse("96"), "memory": resource.MustParse("1Ti"), "pods": resource.MustParse("110"),
		}
	}
	for i := range running / 10 {
		since := now.Add(time.Duration(i)*time.Second - time.Minute)
		waiting := swapstate.State{Phase: swapstate.Waiting, Began: since, WaitsSince: since}
		ms := c.add(b, 4, demand.Wanted.Since(since), *waiting.Condition(), metav1.Condition{Type: names.ConditionIdle, Status: metav1.ConditionTrue})
		ms.Status.Conditions = []metav1.Condition{{Type: workloadv1alpha1.ConditionAsleep, Status: metav1.ConditionTrue}}
	}
	return c
}

func (c *fullCluster) addQuota() {
	hard := corev1.ResourceList{"requests.nvidia.com/gpu": *resource.NewQuantity(int64(len(c.pods)), resource.DecimalSI)}
	c.quotas = []corev1.ResourceQuota{{Namespace: "team", Name: "gpus", Spec: corev1.ResourceQuotaSpec{Hard: hard}}}
}

// measure returns the duration and the allocated bytes of one decision.
func (c *fullCluster) measure(b *testing.B, now time.Time, wantAsked bool) (time.Duration, uint64) {
	b.Helper()
	var before, after runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&before)
	start := gangwaytesting.CPUTime()
	decisions, _, err := c.pass.Decide(b.Context(), c, now)
	took := gangwaytesting.CPUTime() - start
	runtime.ReadMemStats(&after)
	count := func(phase swapstate.Phase) int {
		return len(slices.DeleteFunc(slices.Clone(decisions), func(d Decision) bool { return d.Swap.Phase != phase }))
	}
	waiting := len(c.pods) / 10
	if err != nil || count(swapstate.Waiting) != waiting || wantAsked != (count(swapstate.Asked) == 4*waiting) {
		b.Fatalf("%d models are waiting and %d are asked to yield: %v", count(swapstate.Waiting), count(swapstate.Asked), err)
	}
	return took, after.TotalAlloc - before.TotalAlloc
}

// BenchmarkDecision alternates between 50 running models with 5 waiting, and 500 with 50 waiting.
func BenchmarkDecision(b *testing.B) {
	for _, name := range []string{"busy", "quota", "idle"} {
		b.Run(name, func(b *testing.B) {
			now, use := time.Now(), demand.Busy
			if name == "idle" {
				use = demand.Spare
			}
			clusters := []*fullCluster{newFullCluster(b, 50, use, now), newFullCluster(b, 500, use, now)}
			if name == "quota" {
				clusters[0].addQuota()
				clusters[1].addQuota()
			}
			var took [2]time.Duration
			var allocated uint64
			for b.Loop() {
				for i, c := range clusters {
					t, bytes := c.measure(b, now, name == "idle")
					took[i], allocated = took[i]+t, bytes
				}
			}
			b.ReportMetric(took[1].Seconds()*1000/float64(b.N), "large-cpu-ms")
			b.ReportMetric(float64(allocated)/1e6, "large-MB")
			b.ReportMetric(float64(took[1])/float64(took[0]), "large/small")
		})
	}
}
