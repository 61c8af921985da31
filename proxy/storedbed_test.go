package proxy

import (
	"compress/gzip"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/openai/openai-go/v3"
	"github.com/openai/openai-go/v3/option"
	sdk "github.com/openai/openai-go/v3/responses"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// store is a server with the Responses API. As vLLM, it knows only its own responses, and quotes an id that it refuses.
type store struct {
	// idSize is the number of random bytes in an id.
	idSize int
	// compresses makes it ignore Accept-Encoding.
	compresses bool
	// fails is the status of all answers, unless it is 0.
	fails    atomic.Int32
	requests atomic.Int32
	lastURI  atomic.Value

	mu        sync.Mutex
	responses map[string]*storedResponse
}

type storedResponse struct {
	ID       string  `json:"id"`
	Object   string  `json:"object"`
	Status   string  `json:"status"`
	Previous *string `json:"previous_response_id"`
	// Instructions are the inputs of the conversation.
	Instructions string `json:"instructions"`
}

func newStore() *store { return &store{idSize: 16, responses: map[string]*storedResponse{}} }

// newStores returns servers with their addresses.
func newStores(t *testing.T, n int) (stores []*store, endpoints []ir.Endpoint) {
	for range n {
		s := newStore()
		stores, endpoints = append(stores, s), append(endpoints, backend(t, s))
	}
	return stores, endpoints
}

func (s *store) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s.requests.Add(1)
	s.lastURI.Store(r.RequestURI)
	var request struct {
		Input              string
		Previous           *string `json:"previous_response_id"`
		Stream, Background bool
	}
	if data, _ := io.ReadAll(r.Body); len(data) > 0 && json.Unmarshal(data, &request) != nil {
		w.WriteHeader(http.StatusUnprocessableEntity)
		return
	}
	var out io.Writer = w
	w.Header().Set("Content-Type", "application/json")
	if s.compresses {
		w.Header().Set("Content-Encoding", "gzip")
		compressed := gzip.NewWriter(w)
		defer compressed.Close()
		out = compressed
	}
	refuse := func(status int, format string, args ...any) {
		w.WriteHeader(status)
		fmt.Fprintf(out, `{"error":{"message":%q,"type":"invalid_request_error","code":%d}}`, fmt.Sprintf(format, args...), status)
	}
	rest, known := strings.CutPrefix(r.URL.Path, "/v1/responses")
	if !known {
		rest, known = strings.CutPrefix(r.URL.Path, "/base/responses") // That of addProvider.
	}
	id, action, _ := strings.Cut(strings.TrimPrefix(rest, "/"), "/")
	if id == "input_tokens" {
		id, action = "", id
	}
	if request.Previous != nil {
		id = *request.Previous
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	response := s.responses[id]
	switch status := int(s.fails.Load()); {
	case status != 0:
		refuse(status, "The engine is dead.")
		return
	case !known:
		refuse(http.StatusNotFound, "Not Found")
		return
	case id != "" && response == nil:
		refuse(http.StatusNotFound, "Response with id '%s' not found.", id)
		return
	case action == "cancel" && response.Status != "queued":
		refuse(http.StatusBadRequest, "Cannot cancel a synchronous response.")
		return
	}
	switch r.Method + " " + action {
	case "POST ":
		random := make([]byte, s.idSize)
		rand.Read(random)
		created := &storedResponse{fmt.Sprintf("resp_%x", random), "response", "completed", request.Previous, request.Input}
		if response != nil {
			created.Instructions = response.Instructions + " " + request.Input
		}
		if request.Background {
			created.Status = "queued"
		}
		response, s.responses[created.ID] = created, created
	case "POST cancel":
		response.Status = "cancelled"
	case "POST input_tokens":
		fmt.Fprintf(out, `{"object":"response.input_tokens","input_tokens":%d}`, len(response.Instructions))
		return
	case "GET input_items":
		fmt.Fprintf(out, `{"object":"list","data":[{"type":"message","id":"msg_%s"}],"has_more":false}`, response.Instructions)
		return
	case "DELETE ":
		delete(s.responses, id)
	}
	text, _ := json.Marshal(response)
	if !request.Stream {
		_, _ = out.Write(text)
		return
	}
	w.Header().Set("Content-Type", "text/event-stream")
	after, err := strconv.Atoi(r.URL.Query().Get("starting_after"))
	for n, name := range []string{"response.created", "response.in_progress", "response.completed"} {
		if err != nil || n > after {
			fmt.Fprintf(out, "event: %s\ndata: {\"type\":%[1]q,\"sequence_number\":%d,\"response\":%s}\n\n", name, n, text)
		}
	}
}

// ownIDs returns those of the server's responses.
func (s *store) ownIDs() (ids []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for id := range s.responses {
		ids = append(ids, id)
	}
	return ids
}

func requestsOf(stores ...*store) (n int32) {
	for _, s := range stores {
		n += s.requests.Load()
	}
	return n
}

// storing makes all backends but the picker those of models, and adds the key of a Gateway.
func storing(s *ir.Snapshot) *ir.Snapshot {
	for i := range s.Backends {
		s.Backends[i].Model = s.Backends[i].Name != "picker"
	}
	s.Filters = append(s.Filters, ir.Filter{Name: balancing.ResponsesFilter, Policy: "Gateway/demo/llm", Secret: []byte("uid")})
	return s
}

// addModel adds a route for a name before the others. Without endpoints, its backend must exist.
func addModel(s *ir.Snapshot, name ir.Value, backend string, endpoints ...ir.Endpoint) *ir.Route {
	route := &ir.Route{Name: name.Value, Match: all, Backends: []ir.WeightedBackend{{Backend: backend, Weight: 1}}}
	route.Match.Headers = []ir.NamedValue{{Name: "x-gateway-model-name", Value: name}}
	host := &s.Tables[0].Hosts[0]
	host.Routes = append([]*ir.Route{route}, host.Routes...)
	if len(endpoints) > 0 {
		s.Backends = append(s.Backends, ir.Backend{Name: backend, Protocol: ir.HTTP1})
		s.Endpoints = append(s.Endpoints, ir.Endpoints{Backend: backend, Addresses: endpoints})
	}
	return route
}

func exactly(name string) ir.Value { return ir.Value{Kind: ir.Exact, Value: name} }

// responsesClient is OpenAI's, for one model.
type responsesClient struct {
	sdk.ResponseService
	t     *testing.T
	model string
}

func (b *bed) responses(t *testing.T, model string, options ...option.RequestOption) *responsesClient {
	options = append([]option.RequestOption{option.WithBaseURL("http://llm.example.com/v1"), option.WithHTTPClient(b.client(t)), option.WithMaxRetries(0)}, options...)
	return &responsesClient{openai.NewClient(options...).Responses, t, model}
}

func (c *responsesClient) params(input, previous string) sdk.ResponseNewParams {
	p := sdk.ResponseNewParams{Model: c.model, Input: sdk.ResponseNewParamsInputUnion{OfString: openai.String(input)}}
	if previous != "" {
		p.PreviousResponseID = openai.String(previous)
	}
	return p
}

func (c *responsesClient) create(input, previous string, options ...option.RequestOption) *sdk.Response {
	c.t.Helper()
	r, err := c.New(c.t.Context(), c.params(input, previous), options...)
	if err != nil {
		c.t.Fatalf("create a response after %q: %v", previous, err)
	}
	return r
}

func (c *responsesClient) get(id string) (*sdk.Response, error) {
	return c.Get(c.t.Context(), id, sdk.ResponseGetParams{})
}

// wantRefused checks that each operation on a response fails with a status and a part of a message.
func (c *responsesClient) wantRefused(id string, status int, message string) {
	c.t.Helper()
	ctx := c.t.Context()
	_, retrieve := c.get(id)
	_, cancel := c.Cancel(ctx, id)
	_, items := c.InputItems.List(ctx, id, sdk.InputItemListParams{})
	_, previous := c.New(ctx, c.params("next", id))
	for name, err := range map[string]error{"retrieve": retrieve, "cancel": cancel, "input items": items, "previous": previous, "delete": c.Delete(ctx, id)} {
		wantRefusal(c.t, name, err, status, message)
	}
}

func wantRefusal(t *testing.T, what string, err error, status int, message string) {
	t.Helper()
	refusal, ok := errors.AsType[*openai.Error](err)
	if !ok || refusal.StatusCode != status || !strings.Contains(string(refusal.DumpResponse(true)), message) {
		t.Errorf("%s: got %v, want status %d with %q", what, err, status, message)
	}
}

// useAllOperations creates responses with one client, and uses them with another. It repeats that, so that no operation finds
// its server by chance.
func useAllOperations(creator, user *responsesClient) {
	t, ctx := user.t, user.t.Context()
	t.Helper()
	for range 8 {
		first := creator.create("one", "", option.WithJSONSet("background", true)).ID
		if got, err := user.Cancel(ctx, first); err != nil || got.ID != first || got.Status != "cancelled" {
			t.Fatalf("cancel %s: %v: %v", first, got, err)
		}
		var second string
		stream := user.NewStreaming(ctx, user.params("two", first))
		for events := range 3 {
			hasEvent := stream.Next()
			if !hasEvent {
				t.Fatalf("the stream after %s has %d events: %v", first, events, stream.Err())
			}
			got := stream.Current().Response
			if events > 0 && got.ID != second || got.PreviousResponseID != first {
				t.Fatalf("an event of %s after %s has %s", second, first, got.RawJSON())
			}
			second = got.ID
		}
		stream.Close()
		got, err := creator.get(second)
		if err != nil || got.ID != second || got.PreviousResponseID != first || got.Instructions.OfString != "one two" {
			t.Fatalf("retrieve %s after %s: %v: %v", second, first, got, err)
		}
		stream = user.GetStreaming(ctx, second, sdk.ResponseGetParams{StartingAfter: openai.Int(1)})
		resumes := stream.Next() && stream.Current().SequenceNumber == 2 && stream.Current().Response.ID == second
		hasMore := stream.Next()
		if !resumes || hasMore {
			t.Fatalf("resume %s: %s: %v", second, stream.Current().RawJSON(), stream.Err())
		}
		if items, err := user.InputItems.List(ctx, first, sdk.InputItemListParams{}); err != nil || items.Data[0].ID != "msg_one" {
			t.Fatalf("the input items of %s: %v: %v", first, items, err)
		}
		if err := user.Delete(ctx, first); err != nil {
			t.Fatalf("delete %s: %v", first, err)
		}
		user.wantRefused(first, http.StatusNotFound, "Response with id '"+first+"' not found.")
	}
}
