package console

import (
	"fmt"
	"runtime"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// BenchmarkConsole has 500 models with 10,000 Pods in 11 namespaces. One has 8,000 Pods, and ten cannot pull an image. The
// times end when the HTML is there, so a tab adds up to 0.7 seconds to those of changes.
func BenchmarkConsole(b *testing.B) {
	large, teams := server.Namespace(b, nil), make([]string, 10)
	for i := range teams {
		teams[i] = server.Namespace(b, nil)
	}
	store(b, large, "large", 1000, 8, false)
	for i := range 499 {
		groups := int32(1)
		if i == 0 {
			groups = 2
		}
		store(b, teams[i%len(teams)], fmt.Sprint("model-", i), groups, 4, i < 10)
	}
	flags := []string{"--kubeconfig=" + server.KubeConfig(b, "admin", "system:masters")}
	largeView, smallView := "/models/"+large+"/ms/large", "/models/"+teams[0]+"/ms/model-10"
	measure := func(unit string, step func()) {
		start, cpu := time.Now(), gangwaytesting.CPUTime()
		step()
		b.ReportMetric(float64(time.Since(start).Milliseconds()), "ms-"+unit)
		b.ReportMetric(float64((gangwaytesting.CPUTime() - cpu).Milliseconds()), "ms-cpu-"+unit)
	}
	remove := func(obj client.Object) {
		if err := server.Client.Delete(b.Context(), obj, client.GracePeriodSeconds(0)); err != nil {
			b.Fatal(err)
		}
	}
	heap := func(unit string) {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		b.ReportMetric(float64(stats.HeapAlloc)/(1<<20), "MiB-"+unit)
	}

	var c running
	measure("first-view", func() {
		c = run(b, flags...)
		c.await(b, "/", "10 of 500 models need attention")
	})
	c.await(b, "/", "correct the image")
	measure("change-in-list", func() {
		remove(gangwaytesting.MakeModelServing("model-9").Namespace(teams[9]).Obj())
		c.await(b, "/", "9 of 499 models need attention")
	})
	measure("first-large", func() { c.await(b, largeView, "8,000 ready") })
	measure("change-in-large", func() {
		remove(&corev1.Pod{Namespace: large, Name: "large-500-server-0-3"})
		c.await(b, largeView, "large-500-server-0-3: Missing")
	})

	// A tab fetches about 5,000 views in an hour.
	c.await(b, smallView, "4 ready")
	heap("before")
	for i := range 5000 {
		view := smallView
		if i%50 == 0 {
			view = "/"
		}
		if err := c.shows(b.Context(), view, "model-10"); err != nil {
			b.Fatal(err)
		}
	}
	heap("after")
	b.ReportMetric(0, "ns/op")
}
