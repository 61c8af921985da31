package proxy

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

const (
	asAlice = "Authorization: Bearer sk-alice"
	asBob   = "Authorization: Bearer sk-bob"

	tokenEvent = `data: {"choices":[{"delta":{"content":"a"}}]}` + "\n\n"
	doneEvent  = "data: [DONE]\n\n"
)

// addTokenPolicy adds a policy below the others. The key of a client is its name after "sk-".
func addTokenPolicy(s *ir.Snapshot, c tokenpolicy.Config, clients ...string) *ir.Snapshot {
	keys := tokenpolicy.Keys{}
	for _, client := range clients {
		keys[tokenpolicy.Hash("sk-"+client)], c.APIKeys = client, true
	}
	f := ir.Filter{Name: tokenpolicy.Filter, Policy: fmt.Sprint("TokenPolicy/ai/p", len(s.Filters))}
	f.Config, _ = json.Marshal(c)
	f.Secret, _ = json.Marshal(keys)
	s.Filters = append(s.Filters, f)
	route := s.Tables[0].Hosts[0].Routes[0]
	route.Filters = append(route.Filters, ir.FilterRef{Name: f.Name, Policy: f.Policy})
	return s
}

// countingServer takes 10 tokens for each prompt. Like vLLM, it reports those of a stream only if it is asked to. With
// the member stall, it never ends its answer.
func countingServer(w http.ResponseWriter, r *http.Request) {
	var request struct {
		Stream, Stall bool
		Tokens        int             `json:"max_tokens"`
		Options       map[string]bool `json:"stream_options"`
	}
	if data, _ := io.ReadAll(r.Body); r.Method == http.MethodPost && json.Unmarshal(data, &request) != nil {
		w.WriteHeader(http.StatusUnprocessableEntity)
		return
	}
	counts := fmt.Sprintf(`{"choices":[],"usage":{"prompt_tokens":10,"completion_tokens":%d,"prompt_tokens_details":{"cached_tokens":4}}}`, request.Tokens)
	if request.Stream {
		w.Header().Set("Content-Type", "text/event-stream")
		_, _ = io.WriteString(w, strings.Repeat(tokenEvent, request.Tokens))
		w.(http.Flusher).Flush()
	}
	switch {
	case request.Stall:
		<-r.Context().Done()
	case !request.Stream:
		_, _ = io.WriteString(w, counts)
	case request.Options["include_usage"]:
		_, _ = io.WriteString(w, "data: "+counts+"\n\n"+doneEvent)
	default:
		_, _ = io.WriteString(w, doneEvent)
	}
}

func countingSnapshot(t *testing.T) *ir.Snapshot {
	return snapshot(backend(t, http.HandlerFunc(countingServer)))
}

func chatText(body string, headers ...string) string {
	headers = append([]string{"POST /v1/chat/completions HTTP/1.1", "Host: a", fmt.Sprint("Content-Length: ", len(body))}, headers...)
	return strings.Join(headers, "\r\n") + "\r\n\r\n" + body
}

// expectChat sends a request and checks its status.
func (b *bed) expectChat(t *testing.T, status int, body string, headers ...string) (http.Header, string) {
	t.Helper()
	c := b.begin(t, "80", chatText(body, headers...))
	defer c.Close()
	r := expectStatus(t, c, status)
	text, err := io.ReadAll(r.Body)
	if err != nil {
		t.Fatal(err)
	}
	return r.Header, string(text)
}

// tokenTypes are the values of the label type of the metrics of tokens.
var tokenTypes = []string{"input", "output", "cached"}

func ownRegistry(o *Options) { o.Registry = prometheus.NewRegistry() }

// usesStore reads the metric of a bed with ownRegistry.
func (b *bed) usesStore(t *testing.T) bool {
	t.Helper()
	families, err := b.options.Registry.(prometheus.Gatherer).Gather()
	if err != nil {
		t.Fatal(err)
	}
	for _, family := range families {
		if family.GetName() == "gangway_proxy_rate_limit_store_down" {
			return family.GetMetric()[0].GetGauge().GetValue() == 0
		}
	}
	return false
}
