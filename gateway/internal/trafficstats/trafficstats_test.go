package trafficstats

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

// sampleOf returns the metrics of a data plane after n rounds of 10 good requests, 2 failed ones, 3 refused ones and a limited one.
func sampleOf(t *testing.T, second int64, route string, n int) sample {
	t.Helper()
	var text strings.Builder
	for _, name := range []string{tokens, firstToken, duration} {
		fmt.Fprintf(&text, "# TYPE %s histogram\n", name)
	}
	fmt.Fprintf(&text, "# TYPE %[1]s gauge\n%[1]s{model=\"ai/qwen\",route=%q} 3\n", openRequests, route)
	for _, line := range []struct {
		name, label string
		value       int
	}{
		{duration + "_count", `error_type=""`, 10},
		{duration + "_count", `error_type="5xx"`, 2},
		{duration + "_count", `error_type="4xx"`, 3},
		{duration + "_count", `error_type="429"`, 1},
		{tokens + "_sum", `gen_ai_token_type="input"`, 400},
		{tokens + "_sum", `gen_ai_token_type="cached"`, 100},
		{tokens + "_sum", `gen_ai_token_type="output"`, 50},
		{firstToken + "_bucket", `le="1"`, 9},
		{firstToken + "_bucket", `le="2"`, 10},
		{firstToken + "_bucket", `le="+Inf"`, 10},
		{firstToken + "_count", "", 10},
		{firstToken + "_sum", "", 6},
	} {
		fmt.Fprintf(&text, "%s{model=\"ai/qwen\",route=%q,%s} %d\n", line.name, route, line.label, n*line.value)
	}
	s, err := decode(strings.NewReader(text.String()), time.Unix(second, 0))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestRatesOfDataPlanesAddUp(t *testing.T) {
	sum := &Sum{}
	// Each has one round per second. The second one restarts, and the third has no series at first.
	sum.add(sampleOf(t, 0, "a/chat", 100), sampleOf(t, 2, "a/chat", 102))
	sum.add(sampleOf(t, 0, "a/chat", 100), sampleOf(t, 4, "a/chat", 4))
	sum.add(sample{time: time.Unix(1, 0)}, sampleOf(t, 2, "b/chat", 1))
	for namespace, n := range map[string]float64{"": 3, "ai": 3, "a": 2, "b": 1} {
		want := []adminapi.Model{{
			Name: "ai/qwen", Open: 3 * int(n), RequestsPerSecond: 16 * n, RefusedPerSecond: 3 * n, ErrorsPerSecond: 2 * n, LimitedPerSecond: n,
			InputTokensPerSecond: 400 * n, CachedTokensPerSecond: 100 * n, OutputTokensPerSecond: 50 * n,
			TimeToFirstToken: &adminapi.Latency{Mean: 0.6, P95: 1.5},
		}}
		if diff := cmp.Diff(want, sum.Models(namespace), cmpopts.EquateApprox(1e-9, 0)); diff != "" {
			t.Errorf("namespace %q (-want +got):\n%s", namespace, diff)
		}
	}
}

func TestRolesOfAModel(t *testing.T) {
	after := func(seconds int) sample {
		text := fmt.Sprintf("# TYPE %s gauge\n# TYPE %s histogram\n# TYPE %s counter\n", roleOpen, roleDuration, outcomes)
		add := func(name, labels string, value int) {
			text += fmt.Sprintf("%s{model=\"ai/qwen\",%s} %d\n", name, labels, value)
		}
		add(roleOpen, `role="prefill"`, 2)
		add(roleOpen, `role="decode"`, 9)
		for labels, each := range map[string]int{`role="prefill",error_type=""`: 1, `role="prefill",error_type="5xx"`: 3, `role="decode",error_type=""`: 20} {
			add(roleDuration+"_count", labels, seconds)
			add(roleDuration+"_sum", labels, each*seconds)
		}
		for outcome, rate := range map[string]int{"transferred": 4, "no_hand_over": 3, "no_prefill": 2, "short_prompt": 1} {
			add(outcomes, fmt.Sprintf("outcome=%q", outcome), rate*seconds)
		}
		s, err := decode(strings.NewReader(text), time.Unix(int64(seconds), 0))
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	sum := &Sum{}
	sum.add(after(10), after(15))
	want := &adminapi.Roles{
		PrefillOpen: 2, DecodeOpen: 9, PrefillTime: &adminapi.Latency{Mean: 2},
		RequestsPerSecond: 10, TransferredPerSecond: 4, NoHandOverPerSecond: 3, NoPrefillPerSecond: 2,
	}
	if diff := cmp.Diff(want, sum.Models("")[0].Roles, cmpopts.EquateApprox(1e-9, 0)); diff != "" {
		t.Error(diff)
	}
}

func TestIdleModelHasNoLatency(t *testing.T) {
	sum := &Sum{}
	sum.add(sampleOf(t, 0, "a/chat", 7), sampleOf(t, 3, "a/chat", 7))
	if diff := cmp.Diff([]adminapi.Model{{Name: "ai/qwen", Open: 3}}, sum.Models("")); diff != "" {
		t.Error(diff)
	}
}

func TestOtherMetricsAreAnError(t *testing.T) {
	for text, want := range map[string]string{"envoy_server_live 1\n": "Envoy", "<html>\n": "read its metrics"} {
		if _, err := decode(strings.NewReader(text), time.Time{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}

func TestFailedChecksAreListedOnce(t *testing.T) {
	var text strings.Builder
	for _, labels := range [][]any{{"ai", "a", "working", ""}, {"ai", "b", "busy", "429"}, {"ai", "c", "silent", ""}, {"other", "d", "refused", "401"}} {
		fmt.Fprintf(&text, checks+`{backend="ModelServing/%s/qwen/80",server=%q,result=%q,code=%q} 1`+"\n", labels...)
	}
	last, err := decode(strings.NewReader(text.String()), time.Unix(1, 0))
	if err != nil {
		t.Fatal(err)
	}
	sum := &Sum{}
	sum.add(sample{}, last)
	sum.add(sample{}, last)
	for namespace, want := range map[string]string{
		"":   "[{ModelServing/ai/qwen/80 c silent } {ModelServing/other/qwen/80 d refused 401}]",
		"ai": "[{ModelServing/ai/qwen/80 c silent }]",
	} {
		if got := fmt.Sprint(sum.Checks(namespace)); got != want {
			t.Errorf("namespace %q: %s, want %s", namespace, got, want)
		}
	}
}

func TestQueuesOfDataPlanesAddUp(t *testing.T) {
	sum := &Sum{}
	s, err := decode(strings.NewReader(fmt.Sprintf(`# TYPE %[1]s gauge
%[1]s{model="ai/qwen"} 3
# TYPE %[2]s histogram
%[2]s_bucket{model="ai/qwen",priority="0",le="4"} 1
%[2]s_count{model="ai/qwen",priority="0"} 1
%[2]s_sum{model="ai/qwen",priority="0"} 4
%[2]s_bucket{model="ai/qwen",priority="1",le="4"} 1
%[2]s_count{model="ai/qwen",priority="1"} 1
%[2]s_sum{model="ai/qwen",priority="1"} 2
`, usedSlots, queueWait)), time.Unix(5, 0))
	if err != nil {
		t.Fatal(err)
	}
	sum.add(sample{time: time.Unix(0, 0)}, s)
	sum.add(sample{time: time.Unix(0, 0)}, s)
	want := []adminapi.Model{{Name: "ai/qwen", Queue: &adminapi.Queue{UsedSlots: 6, Wait: &adminapi.Latency{Mean: 3, P95: 3.8}}}}
	if diff := cmp.Diff(want, sum.Models(""), cmpopts.EquateApprox(1e-9, 0)); diff != "" {
		t.Error(diff)
	}
}

func TestAModelThatIsDownIsAmongTheChecks(t *testing.T) {
	s, err := decode(strings.NewReader(`# TYPE gangway_proxy_upstream_down gauge
gangway_proxy_upstream_down{backend="Service/ai/big/80"} 1
gangway_proxy_upstream_down{backend="Service/ai/small/80"} 0
gangway_proxy_fallbacks_total{aiservice="",model="ai/idle"} 0
`), time.Time{})
	if got := fmt.Sprint(s.checks, len(s.series), err); got != "[{Service/ai/big/80  down }] 0 <nil>" {
		t.Errorf("got %s", got)
	}
}
