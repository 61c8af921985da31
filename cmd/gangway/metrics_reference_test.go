package main

import (
	"maps"
	"os"
	"path/filepath"
	"testing"

	crmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// libraryMetrics are the useful metrics of the libraries, with their meaning for Gangway.
var libraryMetrics = map[string]string{
	"controller_runtime_reconcile_errors_total":     "Number of failed reconciliations. The manager retries each one.",
	"controller_runtime_reconcile_panics_total":     "Number of reconciliations that panicked. Any panic indicates a bug.",
	"controller_runtime_reconcile_time_seconds":     "Duration of one reconciliation.",
	"controller_runtime_reconcile_total":            "Number of reconciliations.",
	"controller_runtime_webhook_latency_seconds":    "Time to process an admission request. The API server waits at most 5 seconds.",
	"controller_runtime_webhook_panics_total":       "Number of admission requests that caused a panic. Any panic indicates a bug.",
	"controller_runtime_webhook_requests_in_flight": "Number of admission requests being processed.",
	"controller_runtime_webhook_requests_total":     "Number of admission requests. The `code` label is always `200`, even for failed requests.",
	"leader_election_master_status":                 "Equals 1 if the replica is the leader, and 0 otherwise. The `name` label is the Lease name, `gangway`.",
	"rest_client_requests_total":                    "Number of requests to the API server, including reads.",
	"workqueue_depth":                               "Number of objects waiting for reconciliation.",
	"workqueue_longest_running_processor_seconds":   "Elapsed time of the longest-running reconciliation.",
	"workqueue_queue_duration_seconds":              "Time that objects wait for reconciliation.",
}

// docs/metrics.md has a table of Gangway's metrics and one of library metrics. Run this test with -update to
// write them.
func TestMetricsReferenceIsUpToDate(t *testing.T) {
	root, err := gangwaytesting.Root()
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(root, "docs/metrics.md")
	page, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	metrics := gangwaytesting.RegisteredMetrics(t, crmetrics.Registry)
	own, libraries := map[string]string{}, maps.Clone(libraryMetrics)
	for name, m := range metrics {
		if gangwaytesting.IsOwnMetric(name) {
			own[name] = m.Family.GetHelp()
		}
	}
	for name := range libraries {
		if _, exists := metrics[name]; !exists {
			t.Errorf("the libraries have no metric %s", name)
		}
	}
	text := gangwaytesting.ReplaceMetricsTable(t, string(page), "## Manager metrics", metrics, own)
	text = gangwaytesting.ReplaceMetricsTable(t, text, "## Library metrics", metrics, libraries)
	gangwaytesting.Golden(t, file, []byte(text))
}

func TestMetricsFollowTheConventions(t *testing.T) {
	gangwaytesting.LintMetrics(t, gangwaytesting.RegisteredMetrics(t, crmetrics.Registry))
}
