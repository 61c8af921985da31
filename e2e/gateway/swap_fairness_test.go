package gateway

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// twoNodeGang needs the GPUs of two other models.
var twoNodeGang = shape{strings.ReplaceAll(withAWorker, "GPUS", fmt.Sprint(gpusPerNode)), "volcano", 2}

// The test is not parallel, because other tests on two cores can delay the proxy Pods' reports by more than the idle time.
func TestSmallModelsDoNotStarveALargeOne(t *testing.T) {
	gangwaytesting.Variant(t)
	// Each small model is idle for less than half of the period, so they are never idle at the same time. A pause must
	// reach the proxy Pods and be confirmed within that idle time, which takes several seconds on a busy machine.
	const period, scaleToZero = 24 * time.Second, "{idleSeconds: 86400, yieldSeconds: 13, holdSeconds: 240}"
	p := newPool(t, 2)
	small := []*pooledModel{p.addWith(t, "a", volcanoPod, scaleToZero), p.addWith(t, "b", kubernetesVLLM, scaleToZero)}
	for _, m := range small {
		m.waitAwake(t)
	}
	large := p.add(t, "large", twoNodeGang)
	large.waitAsleep(t)

	running, stop := context.WithCancel(t.Context())
	var clients sync.WaitGroup
	defer clients.Wait()
	defer stop()
	for _, m := range small {
		m.wantAnswer(t)
	}
	clients.Go(func() {
		ticks := time.NewTicker(period / 2)
		defer ticks.Stop()
		for i := 0; ; i++ {
			select {
			case <-running.Done():
				return
			case <-ticks.C:
				clients.Go(func() { _ = small[i%2].ask(t.Context(), 0) }) // The pool keeps the error.
			}
		}
	})
	large.wantAnswer(t)
	stop()
	clients.Wait()
	p.wantPromisesKept(t)
}

// BenchmarkWaitingModels compares the control plane's CPU time beside 48 busy models, with and without five waiting models.
func BenchmarkWaitingModels(b *testing.B) {
	const busyModels, waitingModels, settleTime, duration = 48, 5, 5 * time.Second, time.Minute
	use(gangway)
	p := newPool(b, busyModels)
	controlPlaneCPUSeconds(b) // If the measurement does not work, fail before the long setup.
	var busy, large []*pooledModel
	for i := range busyModels {
		// A model counts as busy until its yieldSeconds have passed.
		busy = append(busy, p.addWith(b, fmt.Sprint("busy", i), volcanoPod, "{idleSeconds: 86400, yieldSeconds: 86400}"))
	}
	for _, m := range busy {
		m.waitAwake(b)
	}
	for i := range waitingModels {
		large = append(large, p.addWith(b, fmt.Sprint("large", i), twoNodeGang, "{idleSeconds: 86400, yieldSeconds: 1, holdSeconds: 3600}"))
	}
	measure := func() float64 {
		time.Sleep(settleTime)
		before := controlPlaneCPUSeconds(b)
		time.Sleep(duration)
		return controlPlaneCPUSeconds(b) - before
	}

	var atRest, waiting float64
	for b.Loop() {
		for _, m := range large {
			m.waitAsleep(b)
		}
		atRest += measure()
		ctx, stop := context.WithCancel(b.Context())
		var clients sync.WaitGroup
		for _, m := range large {
			m.client.Timeout = 0
			clients.Go(func() { _ = m.ask(ctx, 0) }) // The request waits until it is canceled.
			m.waitSleepsFor(b, workloadv1alpha1.ReasonWaitingForTurn)
		}
		waiting += measure()
		stop()
		clients.Wait()
	}
	b.ReportMetric(1000*waiting/duration.Seconds()/float64(b.N), "millicores-waiting")
	b.ReportMetric(waiting/atRest, "waiting/at-rest")
	b.ReportMetric(0, "ns/op")
}

// controlPlaneCPUSeconds returns the CPU time that all control plane replicas have used.
func controlPlaneCPUSeconds(b *testing.B) (sum float64) {
	b.Helper()
	pods := listPods(b, client.InNamespace(controlPlane.Namespace), client.MatchingLabels{"app.kubernetes.io/component": "gateway"})
	for i := range pods {
		stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", processOf(b, &pods[i], "/gangway-gateway").Pid))
		if err != nil {
			b.Fatal(err)
		}
		// The user and system times are the 12th and 13th fields after the name, in hundredths of a second.
		_, afterName, _ := strings.Cut(string(stat), ") ")
		for _, field := range strings.Fields(afterName)[11:13] {
			ticks, err := strconv.ParseFloat(field, 64)
			if err != nil {
				b.Fatal(err)
			}
			sum += ticks / 100
		}
	}
	if sum == 0 {
		b.Fatal("the control plane has not used any CPU time")
	}
	return sum
}
