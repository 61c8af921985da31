package proxy

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/affinity"
)

const asStream = `"stream":true`

func withSettings(change func(*balancing.Settings)) func(*ir.Snapshot) {
	return func(s *ir.Snapshot) { change(s.Backends[0].Balancing) }
}

func withSlots(n int) func(*ir.Snapshot) {
	return withSettings(func(s *balancing.Settings) {
		s.Queue = balancing.Queue{RequestsPerServer: n, MaxWaiting: 10, Timeout: time.Hour}
	})
}

func onRank(rank any) string { return fmt.Sprint(balancing.RankHeader, ": ", rank) }

// backlogs returns the servers among which the data plane picks.
func (b *rankedModel) backlogs(t *testing.T) (all []adminapi.Backlog) {
	t.Helper()
	w := httptest.NewRecorder()
	b.ServeBacklogs(w, httptest.NewRequest(http.MethodGet, "/backlogs?backend=llm", http.NoBody))
	if err := json.Unmarshal(w.Body.Bytes(), &all); err != nil {
		t.Fatal(err)
	}
	return all
}

func TestConversationsStayOnTheirRanks(t *testing.T) {
	const chats, turns = 64, 3 // With fewer chats, hashes could leave out a rank.
	check := func(t *testing.T, l layout, send func(b *rankedModel, text string)) {
		b, random := newRankedModel(t, l, 1), rand.New(rand.NewPCG(1, 1))
		var texts [chats]string
		for range turns {
			for _, i := range random.Perm(chats) {
				texts[i] += strings.Repeat(fmt.Sprint(random.Int(), " "), 100)
				send(b, texts[i])
			}
		}
		hits := 0
		b.locked(func() {
			for _, r := range b.replicas[0].ranks {
				hits += r.hits
				if len(r.prompts) == 0 {
					t.Errorf("rank %s got no work", r.name)
				}
			}
		})
		if hits != chats*(turns-1) {
			t.Errorf("%d of %d later turns found their cache", hits, chats*(turns-1))
		}
		var numbers []int
		for _, s := range b.backlogs(t) {
			numbers = append(numbers, *s.Rank)
		}
		slices.Sort(numbers)
		if !slices.Equal(numbers, []int{0, 1, 2, 3}) {
			t.Errorf("the admin API has the ranks %v", numbers)
		}
	}
	for name, l := range layouts {
		t.Run(name, func(t *testing.T) { check(t, l, func(b *rankedModel, text string) { b.rankFor(t, chatAbout(text)) }) })
	}
	t.Run("SGLang's own path", func(t *testing.T) {
		check(t, sglangRanks, func(b *rankedModel, text string) {
			b.expectAnswers(t, map[string]string{fmt.Sprintf(`POST /generate {"text":%q}`, text): "^200 "})
		})
	})
}

func TestAClientKeepsTheRankThatItNames(t *testing.T) {
	for name, tc := range map[string]struct {
		layout
		members, headers []string
	}{
		"vLLM":                      {onePort, nil, []string{onRank(2)}},
		"SGLang":                    {sglangRanks, nil, []string{onRank(2)}},
		"SGLang's member":           {sglangRanks, []string{`"routed_dp_rank":2`}, nil},
		"the header goes before it": {sglangRanks, []string{`"routed_dp_rank":1`}, []string{onRank(2)}},
	} {
		t.Run(name, func(t *testing.T) {
			b := newRankedModel(t, tc.layout, 1, withSlots(8), withSettings(func(s *balancing.Settings) { s.Type = balancing.RoundRobin }))
			held := chatAbout("hold", append(tc.members, asStream)...)
			first := b.begin(t, "80", chatText(held, tc.headers...))
			b.awaitOpen(t, [...]int{0, 0, 1, 0})
			b.begin(t, "80", chatText(held, tc.headers...))
			b.awaitOpen(t, [...]int{0, 0, 2, 0})
			b.enqueue(t, 1, held, tc.headers...)
			if got := b.rankFor(t, chatAbout("hi")); got == "a2" {
				t.Error("a request without a rank went to the full one")
			}
			_ = first.Close()
			b.awaitWaiting(t, 0)
			b.awaitOpen(t, [...]int{0, 0, 2, 0})
			b.expectChat(t, http.StatusBadRequest, chatAbout("hi"), onRank(ranksOfAReplica))
		})
	}
	t.Run("by the room of its own hand-over", func(t *testing.T) {
		b := newRankedModel(t, sglangRanks, 1)
		b.locked(func() { b.oldEngine = "refuse" })
		b.rankFor(t, chatAbout("hi", `"bootstrap_room":7`))
		if attempts := b.logged(t, http.StatusOK, "").Attempts; attempts != 1 {
			t.Errorf("it was sent %d times, so the first had a rank", attempts)
		}
	})
}

func TestAnEngineSpreadsTheSequencesOfOneRequestOverItsRanks(t *testing.T) {
	text := strings.Repeat("the same text ", 1000)
	for name, tc := range map[string]struct {
		layout
		request string
		spreads bool
	}{
		"one answer":          {onePort, "/v1/chat/completions " + chatAbout(text), false},
		"several answers":     {onePort, "/v1/chat/completions " + chatAbout(text, `"n":8`), true},
		"several prompts":     {onePort, fmt.Sprintf(`/v1/completions {"model":"chat","prompt":[%q,"b"]}`, text), true},
		"several for SGLang":  {sglangRanks, fmt.Sprintf(`/generate {"text":[%q,"b"]}`, text), true},
		"a client's own rank": {sglangRanks, "/v1/chat/completions " + chatAbout(text, `"n":8`, `"routed_dp_rank":2`), false},
	} {
		t.Run(name, func(t *testing.T) {
			b := newRankedModel(t, tc.layout, 1)
			b.expectAnswers(t, map[string]string{"POST " + tc.request: "^200 "})
			b.locked(func() {
				if engineChose := b.replicas[0].ports[0].turn > 0; engineChose != tc.spreads {
					t.Errorf("the engine has chosen the rank: %t", engineChose)
				}
			})
		})
	}
}

func TestTheSlotsOfAPortAreDividedAmongItsRanks(t *testing.T) {
	for name, tc := range map[string]struct {
		layout
		perPort int
		want    [ranksOfAReplica]int
	}{
		"evenly":               {onePort, 8, [...]int{2, 2, 2, 2}},
		"with a rest":          {onePort, 6, [...]int{2, 2, 1, 1}},
		"fewer than ranks":     {onePort, 2, [...]int{0, 1, 1, 0}},
		"hybrid":               {hybrid, 3, [...]int{2, 1, 2, 1}},
		"a port for each rank": {portForEach, 2, [...]int{2, 2, 2, 2}},
	} {
		t.Run(name, func(t *testing.T) {
			b := newRankedModel(t, tc.layout, 1, withSlots(tc.perPort))
			for range tc.perPort * len(b.replicas[0].ports) {
				expectStatus(t, b.begin(t, "80", chatText(chatAbout("hold", asStream))), http.StatusOK)
			}
			b.enqueue(t, 1, chatAbout("hold", asStream))
			b.awaitOpen(t, tc.want)
		})
	}
}

func TestEachRankHasItsOwnSizeAndReportsCountPorts(t *testing.T) {
	follows := withSettings(func(s *balancing.Settings) {
		s.Queue.FollowsEngines, s.Sizing = true, &balancing.Sizing{}
	})
	expect := func(t *testing.T, b *rankedModel, slots, ofAPort int) {
		gangwaytesting.Eventually(t, "the sizes are known", func(context.Context) error {
			got := [...]int{b.limits.queues.Usage()["llm"].Slots, b.upstream.Load().Sample()["llm"].Sizes[demand.Main].Slots}
			return gangwaytesting.Equal([...]int{slots, ofAPort}, got)
		})
	}
	t.Run("SGLang", func(t *testing.T) {
		b := newRankedModel(t, sglangRanks, 1, withSlots(1), follows)
		expect(t, b, 10, 10)
		b.locked(func() {
			if n := b.replicas[0].ports[0].readings; n >= ranksOfAReplica {
				t.Errorf("the port was asked %d times", n)
			}
		})
		for range 10 {
			expectStatus(t, b.begin(t, "80", chatText(chatAbout("hold", asStream))), http.StatusOK)
		}
		b.enqueue(t, 1, chatAbout("hold", asStream))
		b.awaitOpen(t, [...]int{1, 2, 3, 4})
	})
	t.Run("the default of vLLM", func(t *testing.T) { expect(t, newRankedModel(t, hybrid, 1, withSlots(1), follows), 1024, 512) })
	t.Run("its flag", func(t *testing.T) {
		b := newRankedModel(t, hybrid, 1, withSlots(1), follows, withSettings(func(s *balancing.Settings) {
			s.Sizing.Flags = map[string]demand.Size{}
			for address := range s.Ranks.Ports {
				s.Sizing.Flags[address] = demand.Size{Slots: 6, Origin: demand.VLLMFlag}
			}
		}))
		expect(t, b, 12, 0)
	})
}

func withStoredResponses(s *ir.Snapshot) {
	s.Filters = append(s.Filters, ir.Filter{Name: balancing.ResponsesFilter, Policy: "Gateway/demo/llm", Secret: []byte("uid")})
}

// The request has only the new turn, so its prompt does not lead to the cache.
func TestAStoredResponseIsContinuedOnItsRank(t *testing.T) {
	for name, change := range map[string]func(*ir.Snapshot){"with a queue": withSlots(8), "without": func(*ir.Snapshot) {}} {
		t.Run(name, func(t *testing.T) {
			b := newRankedModel(t, sglangRanks, 2, change, withStoredResponses)
			for range 8 {
				first := b.answer(t, `POST /v1/responses {"input":"hi"}`)[len("200 "):]
				for last, turn := first, 0; turn < 3; turn++ {
					last = b.answer(t, fmt.Sprintf(`POST /v1/responses {"input":"go on","previous_response_id":%q}`, gjson.Get(last, "id").Str))[len("200 "):]
					if got, want := gjson.Get(last, "text").Str, gjson.Get(first, "text").Str; got != want || got == "" {
						t.Fatalf("a response of %q is continued on %q", want, got)
					}
				}
			}
		})
	}
}

func TestASessionAndAStoredResponseStayOnTheirPortWhenItsRankFails(t *testing.T) {
	session := balancing.Session{Name: "X-Session", Header: true, Seed: "uid"}
	for name, change := range map[string]func(*ir.Snapshot){"with a queue": withSlots(8), "without": func(*ir.Snapshot) {}} {
		t.Run(name, func(t *testing.T) {
			b := newRankedModel(t, onePort, 3, change, checkedForHangs, withStoredResponses, withSettings(func(s *balancing.Settings) { s.Session = session }))
			// Data planes that know no ranks write this token, and must be able to read those of this one.
			home, token := b.replicas[1].ports[0].address(), http.Header{}
			affinity.New(session, "llm").Start(token, affinity.Hash(home), false, time.Now())
			inSession := "X-Session: " + token.Get("X-Session")
			stored := b.answer(t, `POST /v1/responses {"input":"hi"}`, inSession)[len("200 "):]
			first := gjson.Get(stored, "text").Str
			b.freeze(first)
			b.awaitCheck(t, home, "hung")

			used := map[string]bool{}
			for range 12 {
				header, text := b.expectChat(t, http.StatusOK, chatAbout("hi"), inSession)
				if header.Get("X-Session") != "" {
					t.Error("the session has begun anew")
				}
				continued := b.answer(t, fmt.Sprintf(`POST /v1/responses {"input":"hi","previous_response_id":%q}`, gjson.Get(stored, "id").Str))
				used[gjson.Get(text, "text").Str], used[gjson.Get(continued[len("200 "):], "text").Str] = true, true
			}
			used[first] = true
			if got := slices.Sorted(maps.Keys(used)); !slices.Equal(got, []string{"b0", "b1", "b2", "b3"}) {
				t.Errorf("the ranks %v have answered", got)
			}
		})
	}
}

func TestAKeyKeepsItsPodAndGetsARank(t *testing.T) {
	b := newRankedModel(t, onePort, 3, withSettings(func(s *balancing.Settings) {
		s.Type, s.HashKey, s.HashHeader = balancing.ConsistentHash, balancing.KeyHeader, "X-User"
	}))
	b.snapshot.Backends[0].Balancing = new(*b.snapshot.Backends[0].Balancing)
	b.snapshot.Backends[0].Balancing.Ranks = nil
	withoutRanks, used := &rankedModel{engines: &engines{observed: newObserved(t, b.snapshot)}}, map[byte]bool{}
	for user := range 80 {
		key := fmt.Sprint("X-User: ", user)
		first, second, before := b.rankFor(t, chatAbout("a"), key), b.rankFor(t, chatAbout("b"), key), withoutRanks.rankFor(t, chatAbout("c"), key)
		if first != second || first[0] != before[0] {
			t.Errorf("user %d got %s and %s, and %s from a data plane without ranks", user, first, second, before)
		}
		used[first[1]] = true
	}
	if len(used) != ranksOfAReplica {
		t.Errorf("only %d ranks have keys", len(used))
	}
}

func TestAnEngineThatTakesNoRankIsOneServer(t *testing.T) {
	for _, habit := range []string{"ignore", "refuse"} {
		for _, body := range []string{chatAbout("hi"), chatAbout("hi", asStream)} {
			t.Run(habit+" "+body, func(t *testing.T) {
				b := newRankedModel(t, hybrid, 1, withSlots(4))
				b.locked(func() { b.oldEngine = habit })
				gangwaytesting.Eventually(t, "each port is one server", func(context.Context) error {
					if _, text := b.expectChat(t, http.StatusOK, body); strings.Contains(text, "error") {
						t.Fatalf("the client got %s", text)
					}
					servers := b.backlogs(t)
					return gangwaytesting.Equal([...]any{2, true}, [...]any{len(servers), servers[0].Rank == nil})
				})
				b.apply(t, b.snapshot)
				if servers, slots := len(b.backlogs(t)), b.limits.queues.Usage()["llm"].Slots; servers != 2 || slots != 8 {
					t.Errorf("%d servers with %d slots after the next configuration", servers, slots)
				}
			})
		}
	}
}

func TestABadRequestCostsNoRank(t *testing.T) {
	b := newRankedModel(t, onePort, 1)
	// A rank that has never answered may refuse the header. After that, nothing is sent twice.
	for _, attempts := range []int{2, 1} {
		b.expectChat(t, http.StatusBadRequest, chatAbout("malformed"))
		if got := b.logged(t, http.StatusBadRequest, "").Attempts; got != attempts {
			t.Errorf("it was sent %d times, want %d", got, attempts)
		}
		for range ranksOfAReplica {
			b.rankFor(t, chatAbout("hi"))
			b.logged(t, http.StatusOK, "")
		}
	}
	if servers := b.backlogs(t); len(servers) != ranksOfAReplica {
		t.Errorf("the servers are %+v", servers)
	}
}

// An engine also calls a request bad if the host of its image fails for a moment.
func TestOneRefusalCostsNoRank(t *testing.T) {
	b := newRankedModel(t, onePort, 1)
	b.locked(func() { b.oldEngine = "refuse" })
	b.rankFor(t, chatAbout("hi"))
	b.apply(t, b.snapshot)
	if servers := b.backlogs(t); len(servers) != ranksOfAReplica {
		t.Errorf("the servers are %+v", servers)
	}
}

func withRanksOfRoles(engine string, prefill, decode int) func(*ir.Snapshot) {
	return withSettings(func(s *balancing.Settings) {
		s.Ranks = &balancing.Ranks{Ports: map[string]balancing.PortRanks{}}
		for _, server := range s.PrefillDecode.Servers {
			count := map[string]int{balancing.Prefill: prefill, balancing.Decode: decode}[server.Role]
			s.Ranks.Ports[server.Address] = balancing.PortRanks{Engine: engine, Count: count, Replica: server.Address}
		}
	})
}

// refusesRanksFrom makes the servers of each role refuse the ranks from a number on.
func (b *roles) refusesRanksFrom(limits map[string]string) {
	b.intercept(func(w http.ResponseWriter, c *roleCall) bool {
		isQuestion := c.request.UserAgent() == "gangway-health-check"
		if isQuestion || c.request.Header.Get(balancing.RankHeader) >= limits[c.Role] {
			answerWith(http.StatusBadRequest, clientError)(w, c.request)
			return true
		}
		return false
	})
}

func TestPrefillAndDecodeWithRanks(t *testing.T) {
	for _, engine := range []roleEngine{newNIXL(t), newBootstrap(t)} {
		t.Run(engine.protocol(), func(t *testing.T) {
			b := newRoles(t, engine, "pa1 da1", withRanksOfRoles(engine.protocol(), 3, 2))
			b.refusesRanksFrom(map[string]string{balancing.Prefill: "3", balancing.Decode: "2"})
			var texts [48]string
			for turn := range 2 {
				for i := range texts {
					texts[i] += strings.Repeat(fmt.Sprint(i, " ", turn, " "), 200)
					b.post(http.StatusOK, "chat/completions", chatAbout(texts[i], `"routed_dp_rank":2`), onRank(2), "X-Override-Routed-Dp-Rank: 2")
					// A call to prefill can outlive its answer, and the next prompt would then rightly avoid its rank.
					b.expectMetric(t, "gangway_proxy_role_open_requests", `role="prefill",route="all"} 0`)
				}
			}
			b.mu.Lock()
			defer b.mu.Unlock()
			homes, used := map[string]string{}, map[string]bool{}
			for _, c := range b.calls {
				rank, prompt := c.request.Header.Get(balancing.RankHeader), c.get("messages.0.content").Str
				if prompt == "" {
					continue
				}
				used[c.Role+rank] = true
				if c.get("routed_dp_rank").Exists() || c.request.Header.Get("X-Override-Routed-Dp-Rank") != "" {
					t.Errorf("%s got the client's choice", c.server)
				}
				if c.Role != balancing.Prefill {
					continue
				}
				if room := c.get("bootstrap_room"); room.Exists() && fmt.Sprint(room.Int()%3) != rank {
					t.Errorf("the room %s contradicts the rank %s", room.Raw, rank)
				}
				chat, _, _ := strings.Cut(prompt, " ")
				if home, isKnown := homes[chat]; isKnown && home != rank {
					t.Errorf("chat %s has moved from rank %s to %s", chat, home, rank)
				}
				homes[chat] = rank
			}
			if got := slices.Sorted(maps.Keys(used)); fmt.Sprint(got) != "[decode0 decode1 prefill0 prefill1 prefill2]" {
				t.Errorf("the ranks %v got work", got)
			}
		})
	}
}

func TestPrefillKeepsItsRanksWhateverTheSlotsOfDecode(t *testing.T) {
	b := &rankedModel{engines: newRoles(t, newNIXL(t), "pa1 da1", withRanksOfRoles(balancing.VLLM, 8, 1), withSlots(4)).engines}
	if servers := b.backlogs(t); len(servers) != 8 {
		t.Errorf("the pick has the prefill servers %+v", servers)
	}
}

func TestPrefillAndDecodeThatRefuseRanks(t *testing.T) {
	for _, engine := range []roleEngine{newNIXL(t), newBootstrap(t)} {
		t.Run(engine.protocol(), func(t *testing.T) {
			b := newRoles(t, engine, "pa1 da1", withRanksOfRoles(engine.protocol(), 2, 2))
			b.refusesRanksFrom(map[string]string{balancing.Prefill: "0", balancing.Decode: "0"})
			gangwaytesting.Eventually(t, "a request needs one pair", func(context.Context) error {
				b.post(http.StatusOK, "chat/completions", pairedChat)
				return gangwaytesting.Equal(1, b.logged(t, http.StatusOK, "").Attempts)
			})
		})
	}
}
