package proxy

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/gateway/ir"
)

const clientsID = "X-Request-Id: order-17"

func TestEachCallOfAnEngineHasItsOwnID(t *testing.T) {
	works := streaming(answered)
	for name, tc := range map[string]struct {
		// answers are those to the calls for two requests.
		answers []http.HandlerFunc
		servers int
		retry   *ir.Retry
		mirrors []ir.Mirror
	}{
		"plain":          {answers: []http.HandlerFunc{works, works}, servers: 1},
		"another server": {answers: []http.HandlerFunc{answerWith(503, fullQueue), works, works}, servers: 2},
		"a resend":       {answers: []http.HandlerFunc{answerWith(200, "{}"), closing, works}, servers: 1},
		"a retry": {
			answers: []http.HandlerFunc{answerWith(500, engineError), works, works}, servers: 1, retry: &ir.Retry{Attempts: 1, Statuses: []int{500}},
		},
		"a mirror": {
			answers: []http.HandlerFunc{works, works, works, works}, servers: 1, mirrors: []ir.Mirror{{Backend: "llm", Numerator: 1, Denominator: 1}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			ids := make(chan string, len(tc.answers))
			var calls atomic.Int32
			b := newFleet(t, tc.servers, func(w http.ResponseWriter, c fleetCall) {
				if c.Method == http.MethodPost {
					w.Header()["X-Request-Id"] = c.Header["X-Request-Id"]
					ids <- c.Header.Get("X-Request-Id")
					tc.answers[calls.Add(1)-1](w, c.Request)
				}
			}, func(s *ir.Snapshot) {
				route := s.Tables[0].Hosts[0].Routes[0]
				route.Retry, route.Mirrors = tc.retry, tc.mirrors
			})
			for range 2 {
				h, _ := b.expectChat(t, http.StatusOK, streamedChat, asAlice, clientsID)
				if logged := b.logged(t, http.StatusOK, "").RequestID; h.Get("X-Request-Id") != "order-17" || logged != "order-17" {
					t.Errorf("the client got %q, and the log has %q", h["X-Request-Id"], logged)
				}
			}
			seen := map[string]bool{}
			for range tc.answers {
				id := <-ids
				if seen[id] || !strings.HasPrefix(id, "order-17-") {
					t.Errorf("an engine got the ID %q after %v", id, seen)
				}
				seen[id] = true
			}
		})
	}
}

func TestWhoKeepsTheIDOfTheClient(t *testing.T) {
	server := backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		_, _ = io.WriteString(w, r.Header.Get("X-Request-Id"))
	}))
	model, other := newBed(t, modelWith("", []ir.Endpoint{server})), newBed(t, snapshot(server))
	for name, tc := range map[string]struct {
		bed      *bed
		id, body string
		kept     bool
	}{
		"a backend that is no engine": {other, "a", "{}", true},
		"the call of a router":        {model, "a", `{"prompt":"` + strings.Repeat("a", 100_000) + `","kv_transfer_params":{"do_remote_decode":true}}`, true},
		"the addresses of a router":   {model, "___prefill_addr_p:1___decode_addr_d:1_a", "{}", true},
		"no transfer parameters":      {model, "a", `{"prompt":"kv_transfer_params","kv_transfer_params":null}`, false},
	} {
		if _, got := tc.bed.expectChat(t, http.StatusOK, tc.body, "X-Request-Id: "+tc.id); (got == tc.id) != tc.kept {
			t.Errorf("%s: the server got %q", name, got)
		}
	}
}

func TestARIDChangesOnlyWhileItIsInUse(t *testing.T) {
	rids := make(chan string, 1)
	b := newObserved(t, modelWith("", []ir.Endpoint{backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		text, _ := io.ReadAll(r.Body)
		rid := gjson.GetBytes(text, "rid")
		rids <- rid.Array()[0].Str
		switch {
		case gjson.GetBytes(text, "ignore_eos").Bool():
			freezing(tokenEvent)(w, r)
		case rid.IsArray():
			fmt.Fprintf(w, `[{"meta_info":{"id":%s}},{"meta_info":{"id":%s}}]`, rid.Get("0").Raw, rid.Get("1").Raw)
		default:
			streaming(eventOf(`{"id":`+rid.Raw+`}`))(w, r)
		}
	}))}))
	first := b.begin(t, "80", chatText(`{"rid":"job","ignore_eos":true}`))
	if got := <-rids; got != "job" {
		t.Errorf("the first request has the rid %q, by which its client cannot abort it", got)
	}
	for sent, want := range map[string]string{
		`{"rid":"job"}`:       eventOf(`{"id":"job"}`),
		`{"rid":["job","b"]}`: `[{"meta_info":{"id":"job"}},{"meta_info":{"id":"b"}}]`,
	} {
		_, answer := b.expectChat(t, http.StatusOK, sent)
		if got := <-rids; !strings.HasSuffix(got, "-job") || answer != want {
			t.Errorf("%s: the engine got %q, and the client %q", sent, got, answer)
		}
		<-b.records
	}
	_ = first.Close()
	<-b.records
	b.expectChat(t, http.StatusOK, `{"rid":"job"}`)
	if got := <-rids; got != "job" {
		t.Errorf("after the end of the first request, the engine got %q", got)
	}
}

func TestAClientCannotOverwriteTheResponseOfAnother(t *testing.T) {
	b := newFleet(t, 1, func(w http.ResponseWriter, c fleetCall) {
		_, _ = io.WriteString(w, gjson.Get(c.body, "request_id").Str)
	})
	_, ofAlice := b.ask(t, "alice", "/v1/responses", `{"request_id":"resp_1"}`)
	_, ofBob := b.ask(t, "bob", "/v1/responses", `{"request_id":"resp_1"}`)
	if ofAlice == ofBob || !strings.HasPrefix(ofAlice, "resp_1") {
		t.Errorf("the engine got the IDs %q and %q", ofAlice, ofBob)
	}
}

func TestEachPartOfAListHasItsOwnID(t *testing.T) {
	ids := make(chan string, 2)
	b := newFleet(t, 1, func(w http.ResponseWriter, c fleetCall) {
		ids <- c.Header.Get("X-Request-Id")
		answerWith(http.StatusOK, `{"choices":[{"index":0,"text":"a"}]}`)(w, c.Request)
	}, func(s *ir.Snapshot) { s.Backends[0].Balancing.Queue.RequestsPerServer = 1 })
	got := b.answer(t, `POST /v1/completions {"prompt":["a","b"]}`, asAlice, clientsID)
	if len(ids) != 2 {
		t.Fatalf("the list has run in %d parts: %s", len(ids), got)
	}
	first, second := <-ids, <-ids
	if first == second || !strings.HasPrefix(second, "order-17-") {
		t.Errorf("the parts have the IDs %q and %q", first, second)
	}
}
