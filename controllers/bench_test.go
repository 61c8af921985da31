package controllers_test

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"k8s.io/client-go/rest"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/controllers/apply"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/revision"
)

// benchPods is the number of Pods that are created.
const benchPods = 2000

// manyPods is a ModelServing of benchPods Pods in gangs of that size.
func manyPods(size int) *workloadv1alpha1.ModelServing {
	return gangwaytesting.MakeModelServing("ms").Replicas(int32(benchPods / size)).
		Role(gangwaytesting.MakeRole("main").Workers(int32(size - 1)).Port(8000).Obj()).Obj()
}

// BenchmarkCreation compares the rate at which Gangway creates Pods with the rates of two bare clients: one
// creates only the Pods, the other also their PodGroups and Services. All have the same QPS setting and the
// same limit of parallel requests.
//
// With a QPS limit, Gangway must reach 0.8 of the rate for only the Pods. This fails if other load keeps the
// API server below the limit. Without one, the CPUs limit the rate: see docs/benchmarks.md.
func BenchmarkCreation(b *testing.B) {
	for _, c := range []struct {
		name string
		qps  float32
		size int
	}{
		{"qps=100/gang=8", 100, 8},
		{"qps=unlimited/gang=8", -1, 8},
		{"qps=unlimited/gang=100", -1, 100},
	} {
		b.Run(c.name, func(b *testing.B) {
			var onlyPods, allObjects, gangway time.Duration
			for b.Loop() {
				onlyPods += createBare(b, c.qps, c.size, true)
				allObjects += createBare(b, c.qps, c.size, false)
				gangway += createOurs(b, c.qps, c.size)
			}
			ratio := onlyPods.Seconds() / gangway.Seconds()
			b.ReportMetric(float64(benchPods*b.N)/gangway.Seconds(), "pods/s")
			b.ReportMetric(ratio, "ratio-only-pods")
			b.ReportMetric(allObjects.Seconds()/gangway.Seconds(), "ratio-all-objects")
			if c.qps > 0 && ratio < 0.8 {
				b.Errorf("the ratio is %.2f; it must be at least 0.8", ratio)
			}
		})
	}
}

// createBare creates the same Pods as Gangway with a bare client and, unless onlyPods is set, their PodGroups
// and Services.
func createBare(b *testing.B, qps float32, size int, onlyPods bool) time.Duration {
	b.Helper()
	config := rest.CopyConfig(shared.Config)
	config.QPS, config.Burst = qps, int(max(qps, 1))
	c, err := client.New(config, client.Options{Scheme: shared.Environment.Scheme})
	if err != nil {
		b.Fatal(err)
	}
	ms := manyPods(size)
	ms.Namespace = shared.Namespace(b, nil)
	template := revision.TemplateOf(ms)
	work := make(chan client.Object)
	var wg sync.WaitGroup
	began := time.Now()
	for range apply.DefaultParallel {
		wg.Go(func() {
			for obj := range work {
				if err := c.Create(context.Background(), obj); err != nil {
					b.Error(err)
				}
			}
		})
	}
	for g := range benchPods / size {
		if !onlyPods {
			work <- volcano.Desired(ms, gangtest.Template(ms, template), g, volcano.Support{PodGroups: true, SubGroups: true})
			work <- children.EntryService(ms, "main", g, 0)
		}
		for n := range size {
			work <- children.Pod(ms, template, "abc", children.PodID{Group: g, Role: "main", Index: n})
		}
	}
	close(work)
	wg.Wait()
	return time.Since(began)
}

// createOurs creates a ModelServing and takes the time until the last Pod is created.
func createOurs(b *testing.B, qps float32, size int) time.Duration {
	b.Helper()
	ns := shared.Namespace(b, nil)
	env := &testEnv{managerEnv: newManagerEnv(b, shared, ns), ns: ns}
	env.qps = qps
	all := make(chan struct{})
	created := 0
	env.net.onResponse = func(req *http.Request, status int) {
		if req.Method == http.MethodPost && strings.HasSuffix(req.URL.Path, "/pods") && status == http.StatusCreated {
			if created++; created == benchPods {
				close(all)
			}
		}
	}
	env.start()
	defer func() { env.stop() }()
	env.waitForSync() // The bare client has no caches to fill.
	ms := manyPods(size)
	began := time.Now()
	env.create(ms)
	<-all
	return time.Since(began)
}

// BenchmarkRest restarts the manager over 200 ModelServings of 10 Pods each that are at rest, and
// has it resync. The promise is not one write.
func BenchmarkRest(b *testing.B) {
	const many = 200
	env := newTestEnvOn(b, shared)
	env.start()
	var all []*workloadv1alpha1.ModelServing
	for i := range many {
		ms := gangwaytesting.MakeModelServing(fmt.Sprintf("ms-%d", i)).
			Role(gangwaytesting.MakeRole("prefill").Replicas(3).Workers(1).Obj()).
			Role(gangwaytesting.MakeRole("decode").Replicas(2).Workers(1).Obj()).Obj()
		env.create(ms)
		all = append(all, ms)
	}
	for _, ms := range all {
		env.waitForAvailable(ms, 1)
	}
	env.stop()
	env.resync = ptr.To(2 * time.Second)
	var passes, writes int64
	for b.Loop() {
		before, wrote := env.clock.passes.Load(), len(env.net.writes())
		env.start()
		gangwaytesting.Eventually(env, "a start and two resyncs", func(context.Context) error {
			if got := env.clock.passes.Load() - before; got < 3*many {
				return fmt.Errorf("%d passes", got)
			}
			return nil
		})
		env.stop()
		passes += env.clock.passes.Load() - before
		writes += int64(len(env.net.writes()) - wrote)
	}
	b.ReportMetric(float64(passes)/float64(b.N), "passes/op")
	b.ReportMetric(float64(writes)/float64(b.N), "writes/op")
	if writes > 0 {
		b.Errorf("%d writes at rest", writes)
	}
}
