package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"testing"
	"time"

	"github.com/go-logr/logr"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/gangway-serving/gangway/config"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

var (
	releaseProgram  = flag.String("release", "", "the manager of a release, for BenchmarkCost")
	checkoutProgram = flag.String("checkout", "", "the manager of this checkout, for BenchmarkCost")
)

// BenchmarkCost compares the CPU time and the memory of two managers for a model with groups of 2 Pods. Both have default
// flags but for the leader election, and the API server calls their webhooks.
func BenchmarkCost(b *testing.B) {
	if *releaseProgram == "" || *checkoutProgram == "" {
		b.Skip("there is no -release or -checkout; run make bench-manager")
	}
	log.SetLogger(logr.Discard())
	for _, groups := range []int32{500, 5000} {
		var release map[string]float64
		b.Run(fmt.Sprintf("pods=%d/release", 2*groups), func(b *testing.B) { release = measureCost(b, groups, *releaseProgram) })
		b.Run(fmt.Sprintf("pods=%d/checkout", 2*groups), func(b *testing.B) {
			checkout := measureCost(b, groups, *checkoutProgram)
			for unit, was := range release {
				b.ReportMetric(checkout[unit]/was, "ratio-"+unit)
			}
		})
	}
}

// startInstalled runs a manager as an installation does, but on local addresses. It returns the ID of the process when the
// API server calls the Pod webhook in ns.
func startInstalled(b *testing.B, api *kubetest.APIServer, program, ns string) int {
	address := gangwaytesting.FreeAddress(b)
	must(b, api.Client.Create(b.Context(), &corev1.Namespace{Name: namespace}))
	configurations, err := config.WebhookConfigurations(namespace)
	must(b, err)
	redirect := func(target *admissionregistrationv1.WebhookClientConfig, timeoutSeconds *int32) {
		target.Service, target.URL = nil, new("https://"+address+*target.Service.Path)
		*timeoutSeconds = 30 // On a busy machine, the controller would skip the webhook.
	}
	validating, mutating := configurations[0].(*validatingConfiguration), configurations[1].(*mutatingConfiguration)
	for i := range validating.Webhooks {
		redirect(&validating.Webhooks[i].ClientConfig, validating.Webhooks[i].TimeoutSeconds)
	}
	for i := range mutating.Webhooks {
		redirect(&mutating.Webhooks[i].ClientConfig, mutating.Webhooks[i].TimeoutSeconds)
	}
	must(b, errors.Join(api.Client.Create(b.Context(), validating), api.Client.Create(b.Context(), mutating)))

	manager := exec.CommandContext(b.Context(), program,
		"--kubeconfig="+api.KubeConfig(b, "system:serviceaccount:"+namespace+":gangway", "system:masters"),
		"--leader-elect=false", // On a busy machine, it would lose the Lease and exit.
		"--webhook-host=127.0.0.1", "--webhook-bind-address="+address,
		"--health-probe-bind-address="+gangwaytesting.FreeAddress(b), "--metrics-bind-address="+gangwaytesting.FreeAddress(b))
	manager.Env = []string{} // Without the GOGC of the tests.
	must(b, manager.Start())
	b.Cleanup(func() { _ = manager.Wait() })
	awaitPodResponse(b, api.Client, ns, "must be controlled by its ModelServing")
	return manager.Process.Pid
}

func measureCost(b *testing.B, groups int32, program string) map[string]float64 {
	api, err := kubetest.StartAPIServer(kubetest.APIServerOptions{})
	must(b, err)
	b.Cleanup(func() { must(b, api.Stop()) })
	ns := api.Namespace(b, nil)
	pid := startInstalled(b, api, program, ns)
	kubelet := kubetest.StartKubelet(b, api, ns, time.Now)

	ms := gangwaytesting.MakeModelServing("llm").Replicas(0).Role(gangwaytesting.MakeRole("main").Workers(1).Port(8000).Obj()).Obj()
	ms.Namespace, ms.UID = ns, ""
	// cpuAt returns the CPU time of the manager when it has reported so many groups and is idle.
	cpuAt := func(available int32) float64 {
		gangwaytesting.EventuallyWithin(b, 30*time.Minute, "the available groups", func(ctx context.Context) error {
			if err := api.Client.Get(ctx, client.ObjectKeyFromObject(ms), ms); err != nil {
				return err
			}
			return gangwaytesting.Equal([]any{ms.Generation, available}, []any{ms.Status.ObservedGeneration, ms.Status.AvailableReplicas})
		})
		return idleCPU(b, pid)
	}
	must(b, api.Client.Create(b.Context(), ms))
	started := cpuAt(0)
	must(b, api.Client.Patch(b.Context(), ms, client.RawPatch("application/merge-patch+json", fmt.Appendf(nil, `{"spec": {"replicas": %d}}`, groups))))
	available := cpuAt(groups)
	const changes = 30
	var changed float64
	for i := range int32(changes) {
		kubelet.SetReady("llm-0-main-0-0", i%2 == 1)
		changed = cpuAt(groups - 1 + i%2)
	}
	cost := map[string]float64{
		"apply-ms": available - started, "change-ms": (changed - available) / changes,
		"peak-MiB": procSum(b, pid, "status", `VmHWM:\s+(\d+)`) / 1024,
		"rest-MiB": procSum(b, pid, "status", `VmRSS:\s+(\d+)`) / 1024,
	}
	for unit, value := range cost {
		b.ReportMetric(value, unit)
	}
	return cost
}

// idleCPU returns the CPU time of a process in milliseconds, once that stands still.
func idleCPU(b *testing.B, pid int) float64 {
	last := -1.0
	for range time.Tick(300 * time.Millisecond) {
		now := 10 * procSum(b, pid, "stat", `\) (?:\S+ ){11}(\d+) (\d+)`)
		if now == last {
			break
		}
		last = now
	}
	return last
}

// procSum adds the numbers that a pattern captures in a file of a process.
func procSum(b *testing.B, pid int, file, pattern string) (sum float64) {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/%s", pid, file))
	must(b, err)
	for _, field := range regexp.MustCompile(pattern).FindStringSubmatch(string(text))[1:] {
		n, err := strconv.ParseFloat(field, 64)
		must(b, err)
		sum += n
	}
	return sum
}
