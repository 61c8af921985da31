package prefix

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
)

func idle(n int) (servers []Server) {
	for r := rand.New(rand.NewPCG(1, 2)); len(servers) < n; {
		servers = append(servers, Server{ID: r.Uint64(), Weight: 1, History: new(History)})
	}
	return servers
}

func newPicker(informed bool) *Picker { return &Picker{Informed: informed, Model: new(Model)} }

func text(id, size int) string { return fmt.Sprint(id, strings.Repeat(" the", size/4)) }

func scanned(t *testing.T, members string) *payload.Request {
	t.Helper()
	r, err := payload.Scan([]byte("{"+members+"}"), "")
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func promptOf(t *testing.T, members string) *Prompt {
	t.Helper()
	return Of(new(inference.Of("POST", "/v1/chat/completions")), nil, scanned(t, members))
}

func chat(system string, turns ...string) string {
	messages := `"messages":[{"role":"system","content":"` + system
	for i, turn := range turns {
		messages += `"},{"role":"` + []string{"user", "assistant"}[i%2] + `","content":"` + turn
	}
	return messages + `"}]`
}

func TestRequestsThatStayOnOneServer(t *testing.T) {
	history := func(turn int) []string { return slices.Repeat([]string{"go on"}, 1+2*turn) }
	for name, tc := range map[string]struct {
		requests int
		request  func(int) string
	}{
		"a chat":                      {200, func(i int) string { return chat(text(0, 300), history(i)...) }},
		"an agent":                    {200, func(i int) string { return chat(text(0, 30_000), history(i)...) }},
		"a text that grows":           {200, func(i int) string { return `"prompt":"` + text(0, 1000*(i+1)) + `"` }},
		"a document as system prompt": {30, func(i int) string { return chat(text(0, 30_000), text(i, 40)) }},
		"a document in the question":  {30, func(i int) string { return chat("Be brief.", text(0, 30_000)+text(i, 40)) }},
		"a cache key":                 {200, func(i int) string { return `"prompt_cache_key":"k",` + chat(text(i, 300)) }},
	} {
		planes := [...]*Picker{newPicker(false), newPicker(false)}
		used := map[int]int{}
		for i := range tc.requests {
			used[planes[i%2].Pick(promptOf(t, tc.request(i)), idle(8))]++
		}
		if len(used) != 1 {
			t.Errorf("%s: the servers got %v", name, used)
		}
	}
}

func TestACommonPrefixSpreadsAlikeOnTwoDataPlanes(t *testing.T) {
	for _, size := range []int{300, 5000, 80_000} {
		common := text(0, size)
		for name, request := range map[string]func(int) string{
			"system prompt": func(i int) string { return chat(common, text(i, 20)) },
			"examples":      func(i int) string { return chat("", common, "yes", text(i, 20)) },
			"tools":         func(i int) string { return `"input":"` + text(i, 20) + `","tools":["` + common + `"]` },
			"text":          func(i int) string { return `"prompt":"` + common + text(i, 20) + `"` },
		} {
			planes := [...]*Picker{newPicker(false), newPicker(false)}
			servers, counts := idle(4), make([]int, 4)
			for i := range 100 {
				planes[i%2].Pick(promptOf(t, request(i)), servers)
			}
			for i := range 200 {
				prompt := promptOf(t, request(100+i))
				first := planes[0].Pick(prompt, servers)
				counts[first]++
				if planes[1].Pick(prompt, servers) != first {
					t.Fatalf("%s of %d bytes: the data planes disagree on request %d", name, size, i)
				}
			}
			if slices.Min(counts) < 30 {
				t.Errorf("%s of %d bytes: the servers got %v", name, size, counts)
			}
		}
	}
}

func TestANewServerTakesOnlyItsShare(t *testing.T) {
	for weight, want := range map[float64]int{1: 2000 / 8, 0.25: 2000 / 29} {
		p := newPicker(false)
		servers, moved := idle(8), 0
		servers[7].Weight = weight
		for i := range 2000 {
			prompt := promptOf(t, chat("", text(i, 300)))
			if before, after := p.Pick(prompt, servers[:7]), p.Pick(prompt, servers); after == 7 {
				moved++
			} else if before != after {
				t.Fatalf("a key moved from server %d to %d", before, after)
			}
		}
		if moved < want*3/4 || moved > want*5/4 {
			t.Errorf("weight %v: %d keys moved, want about %d", weight, moved, want)
		}
	}
}

// send picks a server, which then has the prompt.
func send(p *Picker, prompt *Prompt, servers []Server) int {
	i := p.Pick(prompt, servers)
	servers[i].serve(prompt, p.Model)
	return i
}

func TestWhenARequestLeavesTheServerWithItsPrompt(t *testing.T) {
	for name, tc := range map[string]struct {
		own    Server
		others Server
		leaves bool
	}{
		"one open request":             {own: Server{Load: 1}},
		"a burst of requests":          {own: Server{Load: 20}},
		"a failure":                    {own: Server{Load: 1, Failing: true}, leaves: true},
		"a short wait":                 {own: Server{Ahead: 30_000}},
		"a long wait":                  {own: Server{Ahead: 60_000}, leaves: true},
		"a longer wait in an overload": {own: Server{Ahead: 400_000}, others: Server{Ahead: 300_000}},
		"a short wait for a slot":      {own: Server{SlotWait: 10_000}},
		"a long wait for a slot":       {own: Server{SlotWait: 30_000}, leaves: true},
		"the same when all are full":   {own: Server{SlotWait: 31_000}, others: Server{SlotWait: 1000}},
	} {
		p, servers, prompt := newPicker(true), idle(8), promptOf(t, chat("", text(0, 20_000)))
		first := send(p, prompt, servers)
		for i := range servers {
			servers[i].Ahead, servers[i].Load, servers[i].SlotWait = tc.others.Ahead, tc.others.Load, tc.others.SlotWait
		}
		s := &servers[first]
		s.Load, s.Ahead, s.SlotWait, s.Failing = tc.own.Load, tc.own.Ahead, tc.own.SlotWait, tc.own.Failing
		second := send(p, prompt, servers)
		if leaves := second != first; leaves != tc.leaves {
			t.Errorf("%s: it leaves: %t", name, leaves)
		}
		others := slices.Delete(idle(8), first, first+1)
		agreed := others[newPicker(false).Pick(prompt, others)]
		if tc.leaves && agreed.ID != servers[second].ID {
			t.Errorf("%s: server %d is not the second choice of other data planes", name, second)
		}
	}
}

func TestAConversationStaysWhereItHasBegun(t *testing.T) {
	p, servers, opening := newPicker(true), idle(8), promptOf(t, chat("", text(0, 20_000)))
	home := newPicker(false).Pick(opening, servers)
	servers[home].Load = 1
	first := send(p, opening, servers)
	if first == home {
		t.Fatal("without any reuse, a busy server was preferred to idle ones")
	}
	servers[home].Load = 0
	if next := send(p, promptOf(t, chat("", text(0, 20_000), "yes", "go on")), servers); next != first {
		t.Errorf("it has moved from server %d to %d", first, next)
	}
}

func TestOnlyAConversationWaitsBehindAFewShortPrompts(t *testing.T) {
	short := func(id int) string { return text(id, 1100) }
	for name, tc := range map[string]struct {
		request func(i int) string
		stays   bool
	}{
		"a chat":            {func(i int) string { return chat("", slices.Repeat([]string{short(0)}, 1+i/20*2)...) }, true},
		"a text that grows": {func(i int) string { return `"prompt":"` + strings.Repeat(short(0), 1+i/20) + `"` }, true},
		"a repetition":      {func(int) string { return chat("", short(0)) }, false},
		"a system prompt":   {func(i int) string { return chat(short(-1), short(i)) }, false},
		"a template":        {func(i int) string { return `"prompt":"` + short(-1) + short(i) + `"` }, false},
		"short questions":   {func(i int) string { return chat("", short(-1)+text(i, 20)) }, false},
		"two repetitions":   {func(i int) string { return chat("", short(-1)+text(i%2, 20)) }, false},
	} {
		// While the others are busy, one server gets all earlier requests.
		p, servers := newPicker(true), idle(4)
		for i := range servers[1:] {
			servers[1+i].Ahead = 1 << 20
		}
		for i := range 20 {
			send(p, promptOf(t, tc.request(i)), servers)
		}
		for i := range servers {
			servers[i].Ahead = 0
		}
		servers[0].Ahead, servers[0].Load = 4*1100, 1
		if stays := p.Pick(promptOf(t, tc.request(20)), servers) == 0; stays != tc.stays {
			t.Errorf("%s stays: %t", name, stays)
		}
	}
}

func TestAChatStaysWhateverTheSizeOfItsTurns(t *testing.T) {
	for _, size := range []int{10, 100, 360, 1500} {
		planes, servers := [...]*Picker{newPicker(true), newPicker(true)}, idle(2)
		turns := []string{text(0, 360)}
		first := send(planes[0], promptOf(t, chat("", turns...)), servers)
		servers[first].Load, servers[first].Ahead = 4, 4000
		for turn := 1; turn < 10; turn++ {
			turns = append(turns, "ok", text(turn, size))
			if send(planes[turn%2], promptOf(t, chat("", turns...)), servers) != first {
				t.Errorf("a chat with turns of %d bytes leaves its server at turn %d", size, turn)
				break
			}
		}
	}
}

func TestOnlyALastingImbalanceMovesAConversation(t *testing.T) {
	for load, wantMove := range map[float64]bool{1: false, 3: true} {
		p, servers, prompt := newPicker(true), idle(2), promptOf(t, chat("", text(0, 50_000)))
		first := send(p, prompt, servers)
		servers[first].Load = load
		turns := 0
		for turns < 1000 && send(p, prompt, servers) == first {
			turns++
		}
		if moved := turns < 1000; moved != wantMove || turns < 10 {
			t.Errorf("beside %v other requests, it has stayed for %d turns", load, turns)
		}
	}
}

func TestManySequencesSendNoRequestBehindLongPrompts(t *testing.T) {
	p, servers := newPicker(true), idle(4)
	for i := range servers {
		servers[i].Ahead, servers[i].Load = 400_000, 5
	}
	servers[0].Ahead, servers[0].Load = 0, 100
	for i := range 1000 {
		for _, prompt := range []*Prompt{nil, promptOf(t, chat("", text(i, 2000)))} {
			if got := p.Pick(prompt, servers); got != 0 {
				t.Fatalf("request %d waits behind the prompts of server %d", i, got)
			}
		}
	}
}

func TestOpenRequestsThatAreAllAlikeSpread(t *testing.T) {
	for name, members := range map[string]string{"a prompt": chat("", text(0, 20_000)), "a name": `"prompt_cache_key":"k",` + chat("", "hello")} {
		for _, informed := range []bool{true, false} {
			p, servers, prompt := newPicker(informed), idle(4), promptOf(t, members)
			var open []int
			for range 1000 {
				open = append(open, send(p, prompt, servers))
				servers[open[len(open)-1]].Load++
				if len(open) > 40 {
					servers[open[0]].Load--
					open = open[1:]
				}
			}
			if i := slices.IndexFunc(servers, func(s Server) bool { return s.Load > 13 }); i >= 0 {
				t.Errorf("with %s in common, server %d has %v of 40 requests", name, i, servers[i].Load)
			}
		}
	}
}

func TestANewServerGetsItsShareOfACommonPrefix(t *testing.T) {
	p, servers, got := newPicker(true), idle(4), 0
	for i := range 200 {
		if send(p, promptOf(t, chat(text(0, 50_000), text(i, 40))), servers[:3+i/100]) == 3 {
			got++
		}
	}
	if got < 15 {
		t.Errorf("it has got %d of 100 requests", got)
	}
}

func TestTheNameOfAConversationDoesNotHideItsPrefix(t *testing.T) {
	pickers := [...]*Picker{newPicker(false), newPicker(false)}
	servers, computed := [2][]Server{idle(8), idle(8)}, map[[2]int]bool{}
	for i := range 96 {
		document, plane := i%8, i/8%2
		prompt := promptOf(t, fmt.Sprintf(`"prompt_cache_key":"%d",`, i)+chat("", text(document, 8000)+text(i, 20)))
		computed[[2]int{document, send(pickers[plane], prompt, servers[plane])}] = true
	}
	if len(computed) != 8 {
		t.Errorf("8 documents were computed %d times", len(computed))
	}
}

func TestANamedConversationStaysWhenItsStartChanges(t *testing.T) {
	p, servers, used := newPicker(false), idle(8), map[int]bool{}
	for i := range 20 {
		s := send(p, promptOf(t, `"prompt_cache_key":"k",`+chat(text(i, 30_000), "go on")), servers)
		used[s], servers[s].Load = true, 1
	}
	if len(used) != 1 {
		t.Errorf("it was on the servers %v", used)
	}
}

func TestALongPromptAvoidsACacheThatIsNearlyFullOfRunningSequences(t *testing.T) {
	const tokens = 100_000
	prompt := promptOf(t, chat("", text(0, 20_000)))
	for share, wantAvoided := range map[float64]bool{0.4: false, 0.9: true} {
		p, servers := newPicker(true), idle(2)
		home := p.Pick(prompt, servers)
		servers[home].Describe(Engine{Tokens: tokens}, p.Model)
		servers[home].Begin(Sequence{ID: 1, Prompt: &Prompt{size: int(share * tokens * assumedBytesPerToken)}}, p.Model)
		servers[1-home].Ahead = 5000
		if avoided := p.Pick(prompt, servers) != home; avoided != wantAvoided {
			t.Errorf("with %v of its cache in use, the server is avoided: %t", share, avoided)
		}
	}
}

func TestNewConversationsFillTheEmptiestCachesOfIdleServers(t *testing.T) {
	p, servers, used := newPicker(true), idle(8), map[int]bool{}
	for i := range servers {
		used[send(p, promptOf(t, chat("", text(i, 2000))), servers)] = true
	}
	if len(used) != len(servers) {
		t.Errorf("they are on the servers %v", used)
	}
}

func TestARequestWithoutAPromptAvoidsTheWorkAhead(t *testing.T) {
	p, servers := newPicker(false), idle(3)
	servers[0].Ahead, servers[1].Load, servers[2].Load = 12_000, 3, 4
	servers[2].Failing = true
	predicted, passedOver := p.Explain(servers)
	if got := p.Pick(nil, servers); got != 1 || predicted != 1 || !slices.Equal(passedOver, []bool{false, false, true}) {
		t.Errorf("predicted %d, picked %d, passed over %v", predicted, got, passedOver)
	}
}

func TestPromptsAreSmall(t *testing.T) {
	for _, members := range []string{``, `"messages":[]`, `"messages":[{}, 1] `, `"prompt":null,"input":{"a":{}}`, chat("", "hello")} {
		if p := promptOf(t, members); p != nil {
			t.Errorf("%s has the marks %v", members, p.marks)
		}
	}
	if n := len(promptOf(t, chat("", slices.Repeat([]string{text(0, 10_000)}, 100)...)).marks); n > 2*maxMarks {
		t.Errorf("a long chat has %d marks", n)
	}
}
