package monitoring

import (
	"encoding/json"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

type rule struct{ Alert, Expr string }

// component has alert rules and a dashboard in a folder, and a heading in the runbook.
type component struct{ name, dir, runbook string }

func forComponents(t *testing.T, test func(*testing.T, component)) {
	t.Helper()
	for _, c := range []component{{"gangway", "./", "## Alerts"}, {"gangway-gateway", "../gateway-monitoring/", "## Alerts of the Gateway"}} {
		t.Run(c.name, func(t *testing.T) { test(t, c) })
	}
}

func readRules(t *testing.T, c component) []rule {
	t.Helper()
	var file struct{ Groups []struct{ Rules []rule } }
	if err := yaml.Unmarshal(read(t, c.dir+"rules.yaml"), &file); err != nil {
		t.Fatal(err)
	}
	var rules []rule
	for _, g := range file.Groups {
		rules = append(rules, g.Rules...)
	}
	if len(rules) == 0 {
		t.Fatal("there are no rules")
	}
	return rules
}

func read(t *testing.T, file string) []byte {
	t.Helper()
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// Users of the Prometheus operator apply the rules as a PrometheusRule. Run this test with -update to write it.
func TestPrometheusRuleHasTheRules(t *testing.T) { forComponents(t, testPrometheusRuleHasTheRules) }

func testPrometheusRuleHasTheRules(t *testing.T, c component) {
	header := `# Generated from rules.yaml: go test ./config/monitoring -update
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: ` + c.name + `
  namespace: gangway-system
  labels:
    app.kubernetes.io/name: gangway
spec:
`
	_, groups, found := strings.Cut(string(read(t, c.dir+"rules.yaml")), "\ngroups:\n")
	if !found {
		t.Fatal("rules.yaml has no groups")
	}
	got := header + "  groups:\n" + regexp.MustCompile(`(?m)^(.)`).ReplaceAllString(groups, "  $1")
	gangwaytesting.Golden(t, c.dir+"prometheus_rule.yaml", []byte(got))
}

func TestEachAlertHasATestAndARunbookEntry(t *testing.T) {
	forComponents(t, testEachAlertHasATestAndARunbookEntry)
}

func testEachAlertHasATestAndARunbookEntry(t *testing.T, c component) {
	tests := string(read(t, c.dir+"rules_test.yaml"))
	var alerts, entries []string
	for _, r := range readRules(t, c) {
		alerts = append(alerts, r.Alert)
		if !strings.Contains(tests, `ALERTS{alertname="`+r.Alert+`",alertstate="firing",`) {
			t.Errorf("no test in rules_test.yaml expects the alert %s", r.Alert)
		}
	}
	_, section, _ := strings.Cut(string(read(t, "../../docs/runbook.md")), "\n"+c.runbook+"\n")
	section, _, _ = strings.Cut(section, "\n## ")
	for _, entry := range regexp.MustCompile(`(?m)^### (\w+)\n\w`).FindAllStringSubmatch(section, -1) {
		entries = append(entries, entry[1])
	}
	if !slices.Equal(alerts, entries) {
		t.Errorf("the alerts are\n%q, but docs/runbook.md has\n%q", alerts, entries)
	}
}

// Tests of cmd/gangway compare docs/metrics.md with the registered metrics, and check the one of the API server, so
// the metrics exist.
func TestQueriesUseDocumentedMetrics(t *testing.T) { forComponents(t, testQueriesUseDocumentedMetrics) }

func testQueriesUseDocumentedMetrics(t *testing.T, c component) {
	documented := map[string]bool{
		"up": true, "apiserver_admission_webhook_rejection_count": true, "process_cpu_seconds_total": true, "process_resident_memory_bytes": true,
	}
	for _, heading := range []string{"## Manager metrics", "## Library metrics", "## Control plane metrics", "## Proxy metrics"} {
		for _, row := range gangwaytesting.MarkdownTable(t, "docs/metrics.md", heading) {
			name := strings.Trim(row[0], "`")
			documented[name] = true
			if row[1] == "histogram" {
				documented[name+"_sum"], documented[name+"_count"], documented[name+"_bucket"] = true, true, true
			}
		}
	}
	queries := map[string]string{}
	for _, r := range readRules(t, c) {
		queries["alert "+r.Alert] = r.Expr
	}
	var dashboard struct {
		Panels []struct {
			Title   string
			Targets []struct{ Expr, RefID string }
		}
	}
	if err := json.Unmarshal(read(t, c.dir+"dashboard.json"), &dashboard); err != nil {
		t.Fatal(err)
	}
	for _, p := range dashboard.Panels {
		for _, target := range p.Targets {
			queries["panel "+p.Title+", query "+target.RefID] = target.Expr
		}
	}
	for _, source := range slices.Sorted(maps.Keys(queries)) {
		metrics := metricsOf(queries[source])
		if len(metrics) == 0 {
			t.Errorf("%s has no metric: %s", source, queries[source])
		}
		for _, m := range metrics {
			if !documented[m] {
				t.Errorf("%s: docs/metrics.md has no metric %s", source, m)
			}
		}
	}
}

var (
	notMetrics = regexp.MustCompile(`\{[^}]*\}|\[[^]]*\]|offset \w+|\b(?:by|on|ignoring|without) *\([^)]*\)`)
	identifier = regexp.MustCompile(`[a-zA-Z_:][a-zA-Z0-9_:]*\b *\(?`)
	keywords   = []string{"and", "or", "unless", "bool"}
)

// metricsOf returns the names of the metrics in a query.
func metricsOf(query string) []string {
	var metrics []string
	for _, word := range identifier.FindAllString(notMetrics.ReplaceAllString(query, ""), -1) {
		word = strings.TrimSpace(word)
		if !strings.HasSuffix(word, "(") && !slices.Contains(keywords, word) {
			metrics = append(metrics, word)
		}
	}
	return metrics
}
