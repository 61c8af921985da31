package engines

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/tidwall/gjson"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"github.com/gangway-serving/gangway/e2e/internal/sdks"
	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/demand/exchange"
)

// rollout has an old vLLM that works, and a new vLLM whose reasoning parser fails every request. Both store their responses.
type rollout struct{ old, broken *server }

func TestAFailedResponsesRequestIsRetriedAndBilledOnce(t *testing.T) {
	withVLLM(t, func(t *testing.T) {
		env := []string{"VLLM_ENABLE_RESPONSES_API_STORE=1"}
		r := rollout{
			old:    vllm.start(t, env),
			broken: vllm.start(t, env, "--reasoning-parser-plugin="+inRoot(t, "e2e/engines/testdata/broken_parser.py"), "--reasoning-parser=broken"),
		}
		for _, streams := range []bool{false, true} {
			for _, language := range []sdks.Language{sdks.Go, sdks.Python} {
				t.Run(fmt.Sprint(language, "/stream=", streams), func(t *testing.T) { r.testRetry(t, language, streams) })
			}
			t.Run(fmt.Sprint("a server tool/stream=", streams), func(t *testing.T) { r.testNoRetry(t, streams) })
		}
	})
}

// newGateway returns a data plane that alternates between the servers, so that one of two requests meets the broken server.
func (r rollout) newGateway(t *testing.T) *billedModel {
	return withPrice(t, r.old, func(config *ir.Snapshot) {
		config.Endpoints = configurationFor(t, r.old, r.broken).Endpoints
		config.Backends[0].Balancing = &balancing.Settings{
			Type: balancing.RoundRobin, Versions: &balancing.Versions{Comparison: "next", New: []string{r.broken.address()}},
		}
	})
}

func (r rollout) testRetry(t *testing.T, language sdks.Language, streams bool) {
	b := r.newGateway(t)
	contradictions, before := b.gateway.followContradictions(t), b.counters(t)
	var told tokens
	var ids []string
	for !slices.Contains(b.attempts(t), 2) {
		if b.sent == 2 {
			t.Fatalf("no request was retried: %q", b.accessLog(t))
		}
		call := sdks.Call{Address: b.gateway.address(), API: sdks.Responses, Body: json.RawMessage(sdkBodies[sdks.Responses]), Stream: streams}
		results, err := language.Run(t.Context(), map[string]sdks.Call{"call": call})
		if err != nil {
			t.Fatal(err)
		}
		b.sent++
		told, ids = told.plus(expectOneResponse(t, results["call"])), append(ids, gjson.GetBytes(results["call"].Whole, "id").Str)
	}
	bill, done := b.usage(t), b.counters(t).minus(before)
	if bill.Requests != int64(b.sent) || tokensOf(bill.Totals) != told || told.input != done.input || told.output != done.output {
		t.Errorf("the bill is %+v, the client was told %+v, and the old server has done %+v", bill, told, done)
	}
	for _, id := range ids {
		if stored := b.gateway.ask(t, http.MethodGet, "/v1/responses/"+id, ""); stored.Status != http.StatusOK {
			t.Errorf("fetch the stored response: %+v", stored)
		}
	}
	gangwaytesting.Eventually(t, "the failure counts against the new version", func(context.Context) error {
		return gangwaytesting.Equal(int64(1), contradictions.Load())
	})
}

// expectOneResponse checks that the client got nothing from the failed attempt, and returns the usage that it was told.
func expectOneResponse(t *testing.T, result sdks.Result) tokens {
	t.Helper()
	if err := isAnswer(result, ""); err != nil {
		t.Fatal(err)
	}
	whole := gjson.ParseBytes(result.Whole)
	for i, event := range result.Events {
		id := gjson.GetBytes(event, "response.id")
		if gjson.GetBytes(event, "sequence_number").Int() != int64(i) || id.Exists() && id.Str != whole.Get("id").Str {
			t.Errorf("event %d of the response %s is %s", i, whole.Get("id"), event)
		}
	}
	usage := whole.Get("usage")
	return tokens{usage.Get("input_tokens").Int(), usage.Get("input_tokens_details.cached_tokens").Int(), usage.Get("output_tokens").Int()}
}

func (r rollout) testNoRetry(t *testing.T, streams bool) {
	b, completed := r.newGateway(t), 0
	body := fmt.Sprintf(`{"stream":%t,"tools":[{"type":"web_search_preview"}],"tool_choice":"none",%s`, streams, sdkBodies[sdks.Responses][1:])
	for range 2 {
		b.sent++
		response, err := b.gateway.open(t.Context(), http.MethodPost, "/v1/responses", body)
		if err != nil {
			t.Fatal(err)
		}
		text, _ := io.ReadAll(response.Body) // The stream of the broken server can end early.
		_ = response.Body.Close()
		if bytes.Contains(text, []byte(`"output_tokens":4`)) {
			completed++
		}
	}
	if attempts := b.attempts(t); completed != 1 || !slices.Equal(attempts, []int64{1, 1}) {
		t.Errorf("%d requests were completed with the attempts %v, want only the one that went to the old server", completed, attempts)
	}
}

// attempts returns how often each request was sent, according to the access log.
func (b *billedModel) attempts(t *testing.T) (attempts []int64) {
	t.Helper()
	for _, line := range b.accessLog(t)[:b.sent] {
		attempts = append(attempts, gjson.Get(line, "attempts").Int())
	}
	return attempts
}

// followContradictions acts as the control plane. It returns the number of failures that the data plane last reported against the
// new version.
func (d *dataPlane) followContradictions(t *testing.T) *atomic.Int64 {
	t.Helper()
	contradictions, controlPlane := new(atomic.Int64), grpc.NewServer()
	exchange.Register(controlPlane, func(_ context.Context, stream exchange.Stream) error {
		for {
			var message exchange.Message
			if err := stream.Receive(&message); err != nil {
				return err
			}
			if evidence := message.Report[modelName].Evidence; evidence != nil {
				contradictions.Store(int64(evidence.New.Contradictions))
			}
			if err := stream.Send(demand.Advice{}); err != nil {
				return err
			}
		}
	})
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	go func() { _ = controlPlane.Serve(listener) }() // It ends with Stop.
	t.Cleanup(controlPlane.Stop)
	connection, err := grpc.NewClient(listener.Addr().String(), grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = connection.Close() })
	go d.proxy.ReportLoad(t.Context(), connection, "ai/llm")
	return contradictions
}
