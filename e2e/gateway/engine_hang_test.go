package gateway

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func (f *fleet) avoidsAFrozenEngine(t *testing.T, pod *corev1.Pod) {
	t.Helper()
	signalEngine(t, pod, syscall.SIGSTOP)
	frozen := time.Now()
	f.waitChecked(t, pod, "silent", "hung")
	t.Logf("all data planes avoid the engine %s after it froze", time.Since(frozen).Round(100*time.Millisecond))
	for i := range 12 {
		// New connections go to each data plane in turn, and new prompts to each server.
		err := f.client(t).stream(t.Context(), fmt.Sprint("question ", i), 1, func(string) {})
		if err != nil {
			t.Errorf("request %d: %v", i, err)
		}
	}
}

// waitOnlyReplaced waits until the model serves again with a new Pod for the victim, and checks that it has kept the others.
func (f *fleet) waitOnlyReplaced(t *testing.T, victim *corev1.Pod, before []corev1.Pod, reason string) {
	t.Helper()
	waitReplaced(t, victim, reason)
	f.waitServed(t)
	for _, p := range before {
		kept := slices.ContainsFunc(f.pods(t), func(now corev1.Pod) bool { return now.UID == p.UID })
		if kept == (p.UID == victim.UID) {
			t.Errorf("Pod %s is kept: %t", p.Name, kept)
		}
	}
}

// waitChecked waits until all data planes have one of the results for a Pod.
func (f *fleet) waitChecked(t *testing.T, pod *corev1.Pod, results ...string) {
	t.Helper()
	gangwaytesting.Eventually(t, fmt.Sprint(pod.Name, " is ", results), func(ctx context.Context) error {
		planes, err := dataPlanes(ctx, f.GetNamespace())
		for _, address := range planes {
			r, err := modelserver.Request(ctx, clientFor(address), http.MethodGet, urlOf("http", address, ir.AdminPort)+"/metrics", "")
			if err != nil || !slices.ContainsFunc(results, func(result string) bool {
				return strings.Contains(string(r.Body), fmt.Sprintf(`result=%q,server="%s:`, result, pod.Status.PodIP))
			}) {
				return cmp.Or(err, fmt.Errorf("not for data plane %s", address))
			}
		}
		return err
	})
}
