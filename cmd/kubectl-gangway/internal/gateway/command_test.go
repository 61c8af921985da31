package gateway

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

const token = "token-0123456789abcdef"

var now = time.Unix(1000, 0)

func page(next string, items ...any) any { return adminapi.Page[any]{Items: items, Continue: next} }

// responses are by the target of the request and the headers to explain.
var responses = map[string]any{
	"/v1/summary?gateway=llm&namespace=ai&problems=false": page("", adminapi.Gateway{
		Name: "ai/llm", Programmed: true, Nodes: adminapi.Count{OK: 1, Total: 2}, Problems: []string{"Data plane b: \x1b[2Jin use"},
	}),
	"/v1/routes?problems=false": page("2", adminapi.Route{Gateway: "ai/llm", Kind: "HTTPRoute", Name: "ai/a", Accepted: true, Backends: []string{"Service/ai/a/80"}}),
	"/v1/routes?continue=2&problems=false": page("", adminapi.Route{
		Gateway: "ai/llm", Kind: "GRPCRoute", Name: "ai/b", Hostnames: []string{"b.example.com"}, Problems: []string{"No hostname matches"},
	}),
	"/v1/nodes?problems=true": page(""),
	"/v1/nodes?problems=false": page("", adminapi.Node{
		Gateway: "ai/llm", Pod: "a", State: adminapi.Synced, Version: "1f", Replica: "replica-0", Changed: now.Add(-time.Minute),
	}),
	"/v1/explain?method=PUT&model=qwen&url=a%2Fv1 A:1,2 B:3": page("", adminapi.Explanation{
		Gateway: "ai/llm", Listener: &adminapi.Listener{Name: "http", Protocol: "HTTP", Port: 80}, Host: "a",
		Route:    &adminapi.Match{Kind: "HTTPRoute", Name: "ai/a", Conditions: []string{"path prefix /v1"}},
		Policies: []adminapi.Policy{{Kind: "TokenPolicy", Name: "ai/keys", Targets: []string{"Gateway/ai/llm"}}},
		Backends: []adminapi.WeightedBackend{{Name: "Service/ai/a/80", Problems: []string{"no server is ready"}}, {
			Name: "Service/ai/b/80", Servers: []string{"10.0.0.2:80"}, PrefillDecode: &adminapi.PrefillDecode{Prefill: []string{"10.0.0.1:80"}},
		}, {
			Name: "Service/ai/d/80", Servers: []string{"10.0.0.6:80", "10.0.0.7:80"}, Ranks: map[string][]int{"10.0.0.6:80": {0}, "10.0.0.7:80": {4, 5, 6, 7}},
		}, {
			Name: "Service/ai/e/80", Servers: []string{"10.0.0.8:80"}, Ranks: map[string][]int{"10.0.0.9:80": {0, 1}},
			Ejections: []adminapi.Ejection{{Server: "10.0.0.8:80", Reason: "silent", Pods: []string{"a", "b"}}},
			Avoided:   []string{"10.0.0.9:80"}, Substitutes: map[string][]string{"first": {"10.0.0.8:80"}},
		}, {
			Name: "Service/ai/c/80", Balancer: "PrefixAware", Choice: "the soonest first token",
			DataPlanes: []adminapi.Backlogs{{Pod: "b", Problem: "b is missing"}, {Pod: "a", Servers: []adminapi.Backlog{
				{Server: "10.0.0.3:80", Sequences: 2, PromptBytes: 48200},
				{Server: "10.0.0.4:80", Sequences: 5, LeastBusy: true},
				{Server: "10.0.0.7:80", Rank: new(5), Sequences: 6},
				{Server: "10.0.0.5:80\x1b[2J", Sequences: 40, PassedOver: true},
			}}},
		}},
		AliasMembers: []adminapi.Candidate{
			{Route: "ai/a", Model: "qwen3", Weight: new(int32(90)), Percent: 100}, {Route: "ai/b", Model: "qwen4", Weight: new(int32(0)), Note: "asleep"},
		},
		Fallback: &adminapi.Fallback{Name: "small", Routes: []adminapi.Candidate{{Route: "ai/small", Percent: 100}}},
		Status:   503, Result: "no backend has a server", Others: []adminapi.Other{{Name: "GRPCRoute ai/b", Reason: "it is for b"}}, Omitted: 2,
	}),
	"/v1/top?model=vllm%2Fqwen4&model=qwen4&window=5s": page("", adminapi.Traffic{Gateway: "ai/llm", Models: []adminapi.Model{
		{Name: "ai/qwen3", Open: 9, RequestsPerSecond: 18.4, TimeToFirstToken: &adminapi.Latency{Mean: 0.21, P95: 0.48}, TimePerOutputToken: &adminapi.Latency{Mean: 0.0125}},
		{
			Name: "ai/qwen4", Open: 1, RequestsPerSecond: 1.6, ErrorsPerSecond: 0.2, RefusedPerSecond: 0.2, LimitedPerSecond: 0.2,
			TimeToFirstToken: &adminapi.Latency{Mean: 0.35, P95: 1.4}, TimePerOutputToken: &adminapi.Latency{Mean: 0.011},
		},
	}, Aliases: []adminapi.SharedAlias{
		{Name: "chat", Host: "llm.example.com", Models: []adminapi.AliasModel{{Name: "ai/qwen3", Weight: 90, Servers: 3, ScalesToZero: true}, {Name: "ai/qwen4", Weight: 10, Servers: 1}}},
		{Name: "code\x1b[2J", Host: "llm.example.com", Models: []adminapi.AliasModel{
			{Name: "ai/asleep", Weight: 30, ScalesToZero: true}, {Name: "ai/down"}, {Name: "ai/qwen4", Weight: 10, Servers: 1},
		}},
		{Name: "unused", Host: "llm.example.com", Models: []adminapi.AliasModel{{Name: "ai/down"}, {Name: "ai/spare", Servers: 1}}},
	}}),
	"/v1/top?window=5s": page("", adminapi.Traffic{Gateway: "ai/llm", Drains: []adminapi.Drain{{Model: "ai/qwen", Pod: "qwen-1-a-0-0", Open: 3}}, Problems: []string{"b is missing"}, Models: []adminapi.Model{{Name: "ai/idle"}, {
		Name: "ai/qwen", Open: 12, RequestsPerSecond: 4, ErrorsPerSecond: 0.2, InputTokensPerSecond: 8000, CachedTokensPerSecond: 6000, OutputTokensPerSecond: 900,
		TimeToFirstToken: &adminapi.Latency{Mean: 0.21, P95: 1.4}, TimePerOutputToken: &adminapi.Latency{Mean: 0.0125},
		Roles:       &adminapi.Roles{PrefillOpen: 2, DecodeOpen: 10, PrefillTime: &adminapi.Latency{Mean: 0.18}, RequestsPerSecond: 4, TransferredPerSecond: 3, NoHandOverPerSecond: 1},
		Autoscalers: []adminapi.Autoscaler{{Name: "qwen-decode", Role: "decode", Serving: 2, Desired: 3, Reason: "ReplicasLoading"}},
		Queue:       &adminapi.Queue{UsedSlots: 8, Wait: &adminapi.Latency{Mean: 0.1, P95: 1.2}},
	}}, Clients: []adminapi.Client{
		{Policy: "ai/open", Model: "ai/qwen", InputTokensPerSecond: 10, OutputTokensPerSecond: 2},
		{Name: "alice", Policy: "ai/keys", Model: "ai/qwen", InputTokensPerSecond: 7000, CachedTokensPerSecond: 5600, OutputTokensPerSecond: 800},
		{Name: "eve\x1b[2J", Policy: "ai/keys", Model: "ai/qwen", InputTokensPerSecond: 990, CachedTokensPerSecond: 400, OutputTokensPerSecond: 98},
	}, Ranks: []adminapi.Rank{
		{Model: "ai/qwen", Pod: "qwen-0-a-0-0", Sequences: 4},
		{Model: "ai/qwen", Pod: "qwen-0-a-0-0", Rank: 1, Sequences: 5},
		{Model: "ai/qwen", Pod: "qwen-2-a-0-0", Sequences: 3},
		{Model: "ai/qwen", Pod: "qwen-2-a-0-0", Rank: 1, Avoided: true},
	}}),
}

// The end-to-end tests run the commands with a real control plane.
func TestOutput(t *testing.T) {
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		response := responses[strings.Join(append([]string{r.RequestURI}, r.Header.Values(adminapi.ExplainHeader)...), " ")]
		if response == nil || r.Header.Get(adminapi.TokenHeader) != token {
			w.WriteHeader(http.StatusNotFound)
			response = adminapi.Error{Error: "there is no " + r.RequestURI}
		}
		_ = json.NewEncoder(w).Encode(response)
	}))
	defer api.Close()
	file := filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(file, []byte(token+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	t.Setenv("KUBECONFIG", os.DevNull)
	var out bytes.Buffer
	for _, line := range []string{
		"gateway status llm -n ai", "gateway routes", "gateway nodes", "gateway nodes --problems", "gateway nodes --problems -o json", "gateway nodes x",
		"gateway explain a/v1 -X put -H A:1,2 -H B:3 --model=qwen", "top", "top vllm/qwen4",
	} {
		fmt.Fprintln(&out, "$", line)
		o := cli.NewOptions(genericiooptions.IOStreams{Out: &out, ErrOut: &out})
		o.Clock = clocktesting.NewFakePassiveClock(now)
		root := &cobra.Command{SilenceErrors: true, SilenceUsage: true}
		o.AddFlags(root)
		root.AddCommand(NewCommand(o), NewTop(o))
		args := append(strings.Fields(line), "--server="+api.URL, "--admin-url="+api.URL, "--admin-token-file="+file, "--gangway-namespace=gangway")
		fmt.Fprintf(&out, "exit code %d\n\n", cli.Execute(t.Context(), root, args, &out))
	}
	gangwaytesting.Golden(t, "testdata/output.txt", out.Bytes())
}
