package proxy

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// layout is how the four data-parallel ranks of a role replica are spread over its Pods and ports.
type layout struct {
	engine            string
	pods, portsOfAPod int
	// experts says that all ranks hang if one does.
	experts bool
}

const ranksOfAReplica = 4

var (
	onePort     = layout{engine: balancing.VLLM, pods: 1, portsOfAPod: 1}
	hybrid      = layout{engine: balancing.VLLM, pods: 2, portsOfAPod: 1, experts: true}
	portForEach = layout{engine: balancing.VLLM, pods: 1, portsOfAPod: 4, experts: true}
	sglangRanks = layout{engine: balancing.SGLang, pods: 1, portsOfAPod: 1}
	layouts     = map[string]layout{"one port": onePort, "hybrid": hybrid, "a port for each rank": portForEach, "SGLang": sglangRanks}
)

// rankedModel has role replicas with ranks behind a data plane. Its engines answer with the name of their rank, such as "b2" for
// the third rank of the second replica. An answer to a prompt with the word "hold" ends only with its client or its engine, and the
// word "poison" kills its rank.
type rankedModel struct {
	*engines
	layout
	snapshot *ir.Snapshot
	replicas []*rankedReplica

	// mu also guards the replicas and their ranks.
	mu sync.Mutex
	// oldEngine is empty, or says that the engines "ignore" or "refuse" the header.
	oldEngine string
	isPaused  bool
}

type rankedReplica struct {
	ports []*rankedPort
	ranks []*simulatedRank
	// dying is done when a rank has died. The API servers then still pass their health checks, until they exit.
	dying context.Context
	kill  context.CancelFunc
}

type rankedPort struct {
	*httptest.Server
	balancing.PortRanks
	model   *rankedModel
	replica *rankedReplica
	// turn is for the requests that name no rank, and readings counts the questions about its load.
	turn, readings int
}

type simulatedRank struct {
	name               string
	isFrozen, isDead   bool
	prompts            []string
	open, tokens, hits int
}

func newRankedModel(t *testing.T, l layout, replicas int, changes ...func(*ir.Snapshot)) *rankedModel {
	t.Helper()
	b := &rankedModel{engines: &engines{registry: prometheus.NewRegistry()}, layout: l}
	ranks, ports := &balancing.Ranks{Ports: map[string]balancing.PortRanks{}}, l.pods*l.portsOfAPod
	var servers []ir.Endpoint
	for i := range replicas {
		name, replica := string(rune('a'+i)), &rankedReplica{}
		replica.dying, replica.kill = context.WithCancel(context.Background())
		for rank := range ranksOfAReplica {
			replica.ranks = append(replica.ranks, &simulatedRank{name: fmt.Sprint(name, rank)})
		}
		for n := range ports {
			count := ranksOfAReplica / ports
			p := &rankedPort{model: b, replica: replica, Engine: l.engine, Count: count, First: n * count, Replica: name}
			p.Server = httptest.NewServer(p)
			t.Cleanup(p.Close)
			replica.ports, servers = append(replica.ports, p), append(servers, endpoint(t, p.Listener.Addr()))
			ranks.Ports[p.address()] = p.PortRanks
		}
		b.replicas = append(b.replicas, replica)
	}
	b.snapshot = modelWith("", servers)
	settings := b.snapshot.Backends[0].Balancing
	// A test that is slow must not see the end of an ejection.
	settings.Ranks, settings.Outliers = ranks, balancing.Outliers{Failures: 3, Interval: time.Hour, BaseEjection: time.Hour, MaxPercent: 50}
	for _, change := range changes {
		change(b.snapshot)
	}
	b.observed = newObserved(t, b.snapshot, func(o *Options) { o.Registry = b.registry })
	return b
}

func (b *rankedModel) locked(f func()) {
	b.mu.Lock()
	defer b.mu.Unlock()
	f()
}

func (b *rankedModel) rank(name string) *simulatedRank {
	return b.replicas[name[0]-'a'].ranks[name[1]-'0']
}

func (b *rankedModel) freeze(name string) { b.locked(func() { b.rank(name).isFrozen = true }) }

func (b *rankedModel) kill(name string) {
	b.locked(func() { b.rank(name).isDead = true })
	b.replicas[name[0]-'a'].kill()
}

func (r *rankedReplica) exit() {
	for _, p := range r.ports {
		_ = p.Listener.Close() // It may have exited before.
		p.CloseClientConnections()
	}
}

// awaitOpen waits until the ranks of the first replica have these numbers of requests.
func (b *rankedModel) awaitOpen(t *testing.T, want [ranksOfAReplica]int) {
	t.Helper()
	gangwaytesting.Eventually(t, "the ranks have their requests", func(context.Context) error {
		var got [ranksOfAReplica]int
		b.locked(func() {
			for i, r := range b.replicas[0].ranks {
				got[i] = r.open
			}
		})
		return gangwaytesting.Equal(want, got)
	})
}

func chatAbout(text string, members ...string) string {
	return fmt.Sprintf(`{%s"model":"chat","messages":[{"role":"user","content":%q}]}`, strings.Join(append(members, ""), ","), text)
}

// rankFor returns the rank that answers a chat without a stream.
func (b *rankedModel) rankFor(t *testing.T, body string, headers ...string) string {
	t.Helper()
	_, text := b.expectChat(t, http.StatusOK, body, headers...)
	return gjson.Get(text, "text").Str
}

func (p *rankedPort) address() string { return p.Listener.Addr().String() }

func (p *rankedPort) own() []*simulatedRank { return p.replica.ranks[p.First : p.First+p.Count] }

func (p *rankedPort) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	data, _ := io.ReadAll(r.Body)
	if r.Method == http.MethodGet {
		p.model.locked(func() { p.describe(w, r.URL.Path) })
		return
	}
	body := gjson.ParseBytes(data)
	var rank *simulatedRank
	p.model.locked(func() { rank = p.choose(r, body) })
	const outOfRange = `{"error":{"message":"data_parallel_rank is out of range","type":"BadRequestError","code":400}}`
	switch {
	case rank != nil && !strings.Contains(body.Raw, "malformed"):
		p.generate(w, r, body, rank)
	case body.Get("stream").Bool():
		streaming(eventOf(outOfRange), doneEvent)(w, r)
	default:
		answerWith(http.StatusBadRequest, outOfRange)(w, r)
	}
}

// describe answers what the API server knows without its ranks. Its numbers are those of their last steps.
func (p *rankedPort) describe(w http.ResponseWriter, path string) {
	switch p.Engine + " " + path {
	case "vLLM /v1/models", "SGLang /v1/models":
		fmt.Fprintf(w, `{"data":[{"id":"chat","owned_by":%q}]}`, strings.ToLower(p.Engine))
	case "vLLM /health", "SGLang /health", "SGLang /health_generate": // One rank with output is enough for the last.
	case "vLLM /is_paused":
		fmt.Fprintf(w, `{"is_paused":%t}`, p.model.isPaused)
	case "vLLM /metrics":
		p.readings++
		for i, r := range p.own() {
			fmt.Fprintf(w, "vllm:num_requests_running{engine=\"%[1]d\"} %[2]d\nvllm:generation_tokens_total{engine=\"%[1]d\"} %[3]d\n", p.First+i, r.open, r.tokens)
		}
	case "SGLang /v1/loads":
		p.readings++
		var loads []string
		for i, r := range p.own() {
			loads = append(loads, fmt.Sprintf(`{"dp_rank":%d,"max_running_requests":%d,"num_running_reqs":%d,"total_prefill_steps":%d}`, i, i+1, r.open, r.tokens))
		}
		fmt.Fprintf(w, `{"loads":[%s]}`, strings.Join(loads, ","))
	default:
		w.WriteHeader(http.StatusNotFound)
	}
}

// choose returns nil for a rank that the engine refuses.
func (p *rankedPort) choose(r *http.Request, body gjson.Result) *simulatedRank {
	named := r.Header.Get(balancing.RankHeader)
	if p.model.oldEngine == "ignore" || r.URL.Path == "/generate" || r.URL.Path == "/v1/embeddings" {
		named = ""
	}
	if named == "" && p.Engine == balancing.SGLang {
		named = body.Get("routed_dp_rank").String()
	}
	if named == "" {
		p.turn++
		return p.own()[p.turn%p.Count]
	}
	if n, err := strconv.Atoi(named); err == nil && n >= 0 && n < p.Count && p.model.oldEngine != "refuse" {
		return p.own()[n]
	}
	return nil
}

func (p *rankedPort) generate(w http.ResponseWriter, r *http.Request, body gjson.Result, rank *simulatedRank) {
	b, prompt := p.model, body.Get("[messages.0.content,text].0").Str
	isStream, isMessage := body.Get("stream").Bool(), r.URL.Path == "/v1/messages"
	if strings.Contains(prompt, "poison") {
		b.kill(rank.name)
	}
	var hangs bool
	b.locked(func() {
		hangs = rank.isFrozen || rank.isDead || b.experts && slices.ContainsFunc(p.replica.ranks, func(r *simulatedRank) bool { return r.isFrozen })
		if prompt != "" {
			rank.note(prompt)
			rank.open++
		}
		if !hangs {
			rank.tokens++
		}
	})
	if prompt != "" {
		defer b.locked(func() { rank.open-- })
	}
	if isStream {
		streaming()(w, r)
	}
	if isStream && !hangs {
		event := eventOf(fmt.Sprintf(`{"choices":[{"delta":{"content":%q}}]}`, rank.name))
		if isMessage {
			event = "event: content_block_delta\n" + eventOf(`{"type":"content_block_delta","delta":{"type":"text_delta","text":"a"}}`)
		}
		streaming(event)(w, r)
	}
	if hangs || strings.Contains(prompt, "hold") {
		select {
		case <-r.Context().Done():
			return
		case <-p.replica.dying.Done():
		}
	}
	var isDead bool
	b.locked(func() { isDead = rank.isDead })
	switch isDying := p.replica.dying.Err() != nil; {
	case isDead && strings.Contains(prompt, "poison"):
		p.replica.exit()
	case isDead, isDying && p.Engine == balancing.SGLang:
		<-r.Context().Done()
	case isDying && isStream:
		streaming(abortedStreams[r.URL.Path])(w, r)
	case isDying:
		answerWith(http.StatusOK, abortedAnswers[r.URL.Path])(w, r)
	case isStream:
		streaming(doneEvent)(w, r)
	default:
		answerWith(http.StatusOK, fmt.Sprintf(`{"id":"resp_%[1]s","object":"response","text":%[1]q,"stop_reason":"end_turn"}`, rank.name))(w, r)
	}
}

func (r *simulatedRank) note(prompt string) {
	if slices.ContainsFunc(r.prompts, func(earlier string) bool { return strings.HasPrefix(prompt, earlier) }) {
		r.hits++
	}
	r.prompts = append(r.prompts, prompt)
}

// These are how vLLM 0.36 ends the answers of the other ranks when one has died.
var (
	abortedStreams = map[string]string{
		"/v1/chat/completions": abortEvent + doneEvent,
		"/v1/responses":        "event: response.completed\n" + eventOf(`{"response":{"status":"cancelled"},"type":"response.completed"}`),
		"/v1/messages": "event: message_delta\n" + eventOf(`{"type":"message_delta","delta":{"stop_reason":null,"stop_sequence":null}}`) +
			"event: message_stop\n" + eventOf(`{"type":"message_stop"}`),
	}
	abortedAnswers = map[string]string{
		"/v1/chat/completions": abortedWhole,
		"/v1/responses":        `{"status":"cancelled"}`,
		"/v1/messages":         `{"type":"message","content":[{"type":"text","text":"a"}],"usage":{"input_tokens":21,"output_tokens":85}}`,
	}
)
