package proxy

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// listEngine answers each prompt of a list with itself, in the form of vLLM. A prompt takes 10 tokens, and its answer one.
// It fails for the prompt "fail", and hangs at "stall". Chats go to countingServer.
type listEngine struct {
	// late holds back the answer to a prompt with "late" until it is closed.
	late chan struct{}

	mu    sync.Mutex
	lists []string
}

func (e *listEngine) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path != "/v1/completions" {
		countingServer(w, r)
		return
	}
	data, _ := io.ReadAll(r.Body)
	asked := gjson.ParseBytes(data)
	prompts := asked.Get("prompt")
	e.mu.Lock()
	e.lists = append(e.lists, prompts.Raw)
	envelope := fmt.Sprintf(`{"id":"cmpl-%d","model":%q,"choices":[%%s]%%s}`, len(e.lists), asked.Get("model").Str)
	e.mu.Unlock()

	var choices, events []string
	for _, prompt := range prompts.Array() {
		for range max(1, asked.Get("n").Int()) {
			choice := fmt.Sprintf(`{"index":%d,"text":%s}`, len(choices), prompt.Raw)
			choices, events = append(choices, choice), append(events, eventOf(fmt.Sprintf(envelope, choice, "")))
		}
	}
	usage := fmt.Sprintf(`,"usage":{"prompt_tokens":%d,"completion_tokens":%d}`, 10*len(prompts.Array()), len(choices))
	if strings.Contains(prompts.Raw, "late") {
		select {
		case <-e.late:
		case <-r.Context().Done():
		}
	}
	if asked.Get("stream_options.include_usage").Bool() {
		events = append(events, eventOf(fmt.Sprintf(envelope, "", usage)))
	}
	switch {
	case strings.Contains(prompts.Raw, "fail"):
		answerWith(http.StatusInternalServerError, engineError)(w, r)
	case strings.Contains(prompts.Raw, "stall"):
		<-r.Context().Done()
	case asked.Get("stream").Bool():
		streaming(append(events, doneEvent)...)(w, r)
	default:
		fmt.Fprintf(w, envelope, strings.Join(choices, ","), usage)
	}
}

func (e *listEngine) expectLists(t *testing.T, want ...string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the engine has got its lists", func(context.Context) error {
		e.mu.Lock()
		defer e.mu.Unlock()
		return gangwaytesting.Equal(fmt.Sprint(want), fmt.Sprint(e.lists))
	})
}

// awaitLists returns when the engine has got so many lists, in any order.
func (e *listEngine) awaitLists(t *testing.T, n int) {
	t.Helper()
	gangwaytesting.Eventually(t, "the engine has got its lists", func(context.Context) error {
		e.mu.Lock()
		defer e.mu.Unlock()
		return gangwaytesting.Equal(n, len(e.lists))
	})
}

func (b *bed) beginList(t *testing.T, members string, headers ...string) net.Conn {
	t.Helper()
	return b.begin(t, "80", strings.Replace(chatText(`{"model":"chat",`+members+"}", headers...), "chat/", "", 1))
}

// expectList checks that an answer has the status 200, and each of some texts once.
func expectList(t *testing.T, c net.Conn, texts ...string) string {
	t.Helper()
	defer c.Close()
	got, err := io.ReadAll(expectStatus(t, c, http.StatusOK).Body)
	for _, text := range texts {
		if err != nil || strings.Count(string(got), text) != 1 {
			t.Errorf("got %s with the error %v, want %s once", got, err, text)
		}
	}
	return string(got)
}

func TestAListInPartsIsOneRequestForLimitsAndTheLog(t *testing.T) {
	for _, stream := range []bool{false, true} {
		engine := &listEngine{}
		policy := tokenpolicy.Config{
			TokensPerHour:   1e6,
			MaxOpenRequests: 1,
		}
		b := newObserved(t, addTokenPolicy(queued(snapshot(backend(t, engine)), twoSlots), policy, "alice"))
		got := expectList(t, b.beginList(t, fmt.Sprint(`"prompt":["a","b","c","d","e"],"max_tokens":1,"stream":`, stream), asAlice), `{"index":4,"text":"e"}`)
		engine.expectLists(t, `["a","b"]`, `["c","d"]`, `["e"]`)
		if hasUsage := strings.Contains(got, "usage"); hasUsage == stream {
			t.Errorf("only an answer that is no stream has a usage unasked; got %s", got)
		}
		if l := b.logged(t, http.StatusOK, ""); l.InputTokens != 50 || l.OutputTokens != 5 || l.Attempts != 3 || l.Endpoint == "" {
			t.Errorf("the log has %+v", l)
		}
	}
}

func TestALongAnswerKeepsNoOtherPromptWaiting(t *testing.T) {
	const prompts = 50
	for _, tc := range []struct {
		members string
		n       int
	}{
		{`"stream":false`, 1},
		{`"stream":false,"n":2`, 2},
		{`"stream":false,"max_tokens":1,"n":2`, 2},
		{`"stream":true`, 1},
		{`"stream":true,"n":2`, 2},
		{`"stream":true,"n":2,"best_of":2`, 2},
	} {
		engine := &listEngine{late: make(chan struct{})}
		s := queued(snapshot(backend(t, engine), backend(t, engine)), twoSlots)
		b := newObserved(t, addTokenPolicy(s, tokenpolicy.Config{TokensPerHour: 1e6}, "alice"))
		texts := []string{"late"}
		for i := 1; i < prompts; i++ {
			texts = append(texts, fmt.Sprint(i))
		}
		list := b.beginList(t, `"prompt":["`+strings.Join(texts, `","`)+`"],`+tc.members, asAlice)
		engine.awaitLists(t, prompts)
		close(engine.late)

		var choices []string
		for i := range prompts * tc.n {
			choices = append(choices, fmt.Sprintf(`{"index":%d,"text":%q}`, i, texts[i/tc.n]))
		}
		if strings.Contains(tc.members, "false") {
			choices = []string{strings.Join(choices, ",")}
		}
		expectList(t, list, choices...)
		if l := b.logged(t, http.StatusOK, ""); l.InputTokens != 10*prompts || l.OutputTokens != int64(prompts*tc.n) || l.Attempts != prompts {
			t.Errorf("%s: the log has %+v", tc.members, l)
		}
	}
}

func TestTheEventsOfAListDoNotWaitForEarlierPrompts(t *testing.T) {
	b := newBed(t, queued(snapshot(backend(t, &listEngine{})), twoSlots))
	answer := expectStatus(t, b.beginList(t, `"prompt":["stall","b","c"],"stream":true`), http.StatusOK)
	awaitLine(t, bufio.NewReader(answer.Body), `{"index":2,"text":"c"}`)
}

func awaitLine(t *testing.T, events *bufio.Reader, text string) {
	t.Helper()
	for line := ""; !strings.Contains(line, text); {
		var err error
		line, err = events.ReadString('\n')
		if err != nil {
			t.Fatalf("no line has %s: %v", text, err)
		}
	}
}

func TestAListIsNotRefusedForItsOwnParts(t *testing.T) {
	for name, change := range map[string]func(*balancing.Settings){
		"timeout":    func(s *balancing.Settings) { s.Queue.Timeout = time.Millisecond },
		"maxWaiting": func(s *balancing.Settings) { s.Queue.MaxWaiting = 0 },
	} {
		t.Run(name, func(t *testing.T) {
			engine := &listEngine{late: make(chan struct{})}
			b := newBed(t, queued(snapshot(backend(t, engine)), change))
			list := b.beginList(t, `"prompt":["late","b"]`)
			gangwaytesting.Eventually(t, "the wait of the second part has ended", func(context.Context) error {
				return gangwaytesting.Equal(uint64(2), b.queueWaits(t))
			})
			close(engine.late)
			expectList(t, list, `{"index":0,"text":"late"},{"index":1,"text":"b"}`)
		})
	}
}

// queueWaits returns how many requests have passed the queue or left it.
func (b *bed) queueWaits(t *testing.T) (n uint64) {
	t.Helper()
	registry := prometheus.NewRegistry()
	registry.MustRegister(b.metrics.models.QueueWait)
	families, err := registry.Gather()
	if err != nil {
		t.Fatal(err)
	}
	for _, family := range families {
		n += family.GetMetric()[0].GetHistogram().GetSampleCount()
	}
	return n
}

func TestAnotherClientGetsTheNextSlotOfAList(t *testing.T) {
	engine := &listEngine{late: make(chan struct{})}
	b := newBed(t, addTokenPolicy(queued(snapshot(backend(t, engine)), twoSlots), tokenpolicy.Config{}, "alice", "bob"))
	b.beginList(t, `"prompt":["late","stall","stall","stall"]`, asAlice)
	engine.awaitLists(t, 2)
	chat := b.enqueue(t, 2, "{}", asBob)
	close(engine.late)
	expectStatus(t, chat, http.StatusOK)
}

func TestAListLeavesTheReserveFreeAndEndsWithItsClient(t *testing.T) {
	engine := &listEngine{}
	s := queued(snapshot(backend(t, engine)), twoSlots, func(s *balancing.Settings) { s.Queue.ReservedPercent, s.Queue.ReservedFor = 50, 1 })
	b := newObserved(t, addTokenPolicy(s, tokenpolicy.Config{Clients: map[string]tokenpolicy.Terms{"bob": {Priority: new(int32(1))}}}, "alice", "bob"))
	list := b.beginList(t, `"prompt":["a","stall","c"],"stream":true`, asAlice)
	engine.expectLists(t, `["a"]`, `["stall"]`)
	b.expectChat(t, http.StatusOK, "{}", asBob)
	b.logged(t, http.StatusOK, "")

	_ = list.Close()
	b.logged(t, http.StatusOK, request.ErrDisconnected.Message)
	b.awaitNoWork(t)
	engine.expectLists(t, `["a"]`, `["stall"]`)
}

func TestAListIsReportedWithItsSequencesWithoutAQueue(t *testing.T) {
	engine := &listEngine{}
	b := newBed(t, modelWith("", []ir.Endpoint{backend(t, engine)}))
	b.beginList(t, `"prompt":["stall","b"],"n":50`)
	engine.expectLists(t, `["stall","b"]`)
	gangwaytesting.Eventually(t, "the report has more sequences than prompts", func(context.Context) error {
		return gangwaytesting.Equal(true, b.upstream.Load().Sample()["llm"].Sequences[demand.Main].Open > 2)
	})
}

func TestAListRunsBesideALongChat(t *testing.T) {
	engine := &listEngine{}
	b := newBed(t, queued(snapshot(backend(t, engine)), twoSlots))
	b.occupy(t)
	expectList(t, b.beginList(t, `"prompt":["a","b","c"]`), `{"index":2,"text":"c"}`)
	engine.expectLists(t, `["a"]`, `["b"]`, `["c"]`)
}

func TestAListIsChargedIfItsClientLeavesBetweenParts(t *testing.T) {
	engine, arrived, proceed := &listEngine{}, make(chan struct{}, 2), make(chan struct{})
	server := backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		arrived <- struct{}{}
		select {
		case <-proceed:
			engine.ServeHTTP(w, r)
		case <-t.Context().Done():
		}
	}))
	b := newObserved(t, addTokenPolicy(queued(snapshot(server)), tokenpolicy.Config{TokensPerHour: 1e6}, "alice", "bob"))
	list := b.beginList(t, `"prompt":["a","b"]`, asAlice)
	<-arrived
	chat := b.enqueue(t, 2, endlessStream, asBob)
	close(proceed)
	expectStatus(t, chat, http.StatusOK)
	b.awaitWaiting(t, 1)

	_ = list.Close()
	if l := b.logged(t, 499, request.ErrDisconnected.Message); l.InputTokens == 0 || l.Endpoint == "" {
		t.Errorf("the log has %+v", l)
	}
	engine.expectLists(t, `["a"]`)
}

func TestTheLogNamesTheServerOfAListThatGotNoAnswer(t *testing.T) {
	engine := &listEngine{}
	server := backend(t, engine)
	b := newObserved(t, queued(snapshot(server)))
	list := b.beginList(t, `"prompt":["stall","b"]`)
	engine.awaitLists(t, 1)
	b.awaitWaiting(t, 1)

	_ = list.Close()
	if l := b.logged(t, statusDisconnected, request.ErrDisconnected.Message); l.Endpoint != hostPort(server) {
		t.Errorf("the log has %+v", l)
	}
}

func TestAListIsFreeIfItsClientLeavesWhileItWaitsForTokens(t *testing.T) {
	engine := &listEngine{}
	b := newObserved(t, addTokenPolicy(queued(snapshot(backend(t, engine)), twoSlots), tokenpolicy.Config{TokensPerHour: 50}, "alice"))
	b.occupy(t, asAlice)
	list := b.beginList(t, `"prompt":["a","b","c"]`, asAlice)
	b.awaitHeld(t, 1)

	_ = list.Close()
	if l := b.logged(t, statusDisconnected, request.ErrDisconnected.Message); l.InputTokens+l.OutputTokens > 0 {
		t.Errorf("the client has paid: %+v", l)
	}
	engine.expectLists(t)
}

func TestAFallbackGetsAWholeListOrNothing(t *testing.T) {
	engine := &listEngine{late: make(chan struct{})}
	b := newProviderBed(t, addProvider(t, queued(snapshot(backend(t, engine))), echo))
	expectList(t, b.beginList(t, `"prompt":["a","fail","c"]`), `"prompt":["a","fail","c"]`)
	b.logged(t, http.StatusOK, "")
	events := bufio.NewReader(expectStatus(t, b.beginList(t, `"prompt":["a","fail late","stall"],"stream":true`), http.StatusOK).Body)
	awaitLine(t, events, `"text"`)
	close(engine.late)
	if rest, err := io.ReadAll(events); err != nil || strings.Count(string(rest), "data:") != 1 || !strings.Contains(string(rest), `data: {"error":`) {
		t.Errorf("the stream ends with %s and the error %v", rest, err)
	}
	b.logged(t, http.StatusOK, "the stream failed with status 500")
}

func TestARetryRepeatsOnlyItsPart(t *testing.T) {
	engine := &listEngine{}
	s := queued(snapshot(backend(t, engine)))
	s.Tables[0].Hosts[0].Routes[0].Retry = &ir.Retry{Attempts: 1, Statuses: []int{500}}
	expectStatus(t, newBed(t, s).beginList(t, `"prompt":["a","fail"]`), http.StatusInternalServerError)
	engine.expectLists(t, `["a"]`, `["fail"]`, `["fail"]`)
}

func TestAFailedPartEndsTheOthers(t *testing.T) {
	engine := &listEngine{late: make(chan struct{})}
	b := newBed(t, queued(snapshot(backend(t, engine)), twoSlots))
	list := b.beginList(t, `"prompt":["stall","fail late","stall","d"]`)
	engine.awaitLists(t, 2)
	close(engine.late)
	expectStatus(t, list, http.StatusInternalServerError)
	b.awaitNoWork(t)
	engine.mu.Lock()
	defer engine.mu.Unlock()
	if slices.Contains(engine.lists, `["d"]`) {
		t.Errorf("the engine has got %s", engine.lists)
	}
}

func TestAListWakesItsModelAndKeepsItsAlias(t *testing.T) {
	model := func(servers ...ir.Endpoint) *ir.Snapshot {
		s := queued(sleepingModel(time.Hour, servers...), twoSlots)
		addAlias(s, "chat", "org/qwen", "llm")
		return s
	}
	engine, b := &listEngine{}, newBed(t, model())
	list := b.beginList(t, `"prompt":["a","b","c"],"stream":true`)
	b.awaitWaiting(t, 1)
	b.apply(t, model(backend(t, engine)))
	got := expectList(t, list, `"model":"chat","choices":[{"index":2,"text":"c"}]}`, doneEvent)
	if id, _, _ := strings.Cut(got, ","); strings.Count(got, id) != 3 {
		t.Errorf("the events have different IDs: %s", got)
	}
	engine.awaitLists(t, 3)
}

func TestTheGoodPartsOfAListDoNotEndItsQuarantine(t *testing.T) {
	b := newFragileFleet(t, crashes["it exits after a token"], func(s *ir.Snapshot) { queued(s) })
	const list = `"prompt":["a","poison"],"stream":true`
	for range 2 {
		expectList(t, b.beginList(t, list, asAlice), `data: {"error":`)
	}
	expectStatus(t, b.beginList(t, list, asAlice), http.StatusUnprocessableEntity)
	b.expectDead(t, 2)
}

func TestEachPartOfAListGetsPrefillAndDecode(t *testing.T) {
	b := newRoles(t, newBootstrap(t), "pa1 da1", func(s *ir.Snapshot) {
		s.Backends[0].Balancing.Queue = balancing.Queue{RequestsPerServer: 1, MaxWaiting: 1, Timeout: time.Hour}
	})
	expectList(t, b.beginList(t, `"prompt":["a","b"],"stream":true,"stream_options":{"include_usage":true}`), `"prompt_tokens":200`, doneEvent)
	b.take("ppdd")
}
