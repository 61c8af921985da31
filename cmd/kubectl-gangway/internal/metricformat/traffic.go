// Package metricformat formats traffic and usage data as text, so that kubectl gangway top, kubectl gangway usage and
// the console present it in the same way.
package metricformat

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

// Percent formats part as a percentage of whole. It returns "-" if whole is zero.
func Percent(part, whole float64) string {
	if whole == 0 {
		return "-"
	}
	return fmt.Sprintf("%.3g%%", 100*part/whole)
}

// Seconds formats a latency that is given in seconds, for example as 210ms or 1.4s.
func Seconds(seconds float64) string {
	if seconds < 0.9995 {
		return fmt.Sprintf("%.3gms", 1000*seconds)
	}
	return fmt.Sprintf("%.1fs", seconds)
}

// Latency formats the mean and the 95th percentile of a latency. Both are "-" if nothing was measured.
func Latency(l *adminapi.Latency) (mean, p95 string) {
	if l == nil {
		return "-", "-"
	}
	return Seconds(l.Mean), Seconds(l.P95)
}

// BusiestFirst returns a copy of clients sorted by tokens per second, with the highest first.
func BusiestFirst(clients []adminapi.Client) []adminapi.Client {
	return slices.SortedStableFunc(slices.Values(clients), func(a, b adminapi.Client) int {
		return cmp.Compare(b.InputTokensPerSecond+b.OutputTokensPerSecond, a.InputTokensPerSecond+a.OutputTokensPerSecond)
	})
}

// Warnings returns a warning for each problem that makes a Gateway's traffic data incomplete, and for each server or
// backend that fails its health check.
func Warnings(g adminapi.Traffic) (warnings []string) {
	for _, problem := range g.Problems {
		warnings = append(warnings, fmt.Sprintf("Gateway %s: %s", g.Gateway, problem))
	}
	for _, c := range g.Checks {
		warnings = append(warnings, fmt.Sprintf("Gateway %s: %s", g.Gateway, describeCheck(c)))
	}
	return warnings
}

var checkResults = map[string]string{
	"refused":     "rejects its health check, so a hang would not be detected; check healthCheck.apiKeySecret and model",
	"unavailable": "is unavailable and receives no new requests",
	"silent":      "is not producing tokens and receives no new requests",
	"hung":        "has not produced a token within healthCheck.replaceAfter, and is replaced if all proxy Pods agree",
}

func describeCheck(c adminapi.Check) string {
	if c.Result == adminapi.BackendIsDown {
		return c.Backend + " is down: its servers are unresponsive or failing, so requests go to its fallback or to other models with the same alias; " +
			"check the logs of its Pods"
	}
	text := fmt.Sprintf("server %s of %s %s", c.Server, c.Backend, cmp.Or(checkResults[c.Result], "is "+c.Result))
	if c.Code != "" {
		text += " (status " + c.Code + ")"
	}
	return text
}
