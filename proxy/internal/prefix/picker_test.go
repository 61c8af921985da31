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
		servers = append(servers, Server{ID: r.Uint64(), Weight: 1})
	}
	return servers
}

func text(id, size int) string { return fmt.Sprint(id, strings.Repeat(" the", size/4)) }

func promptOf(t *testing.T, members string) *Prompt {
	t.Helper()
	r, err := payload.Scan([]byte("{"+members+"}"), "")
	if err != nil {
		t.Fatal(err)
	}
	return Of(new(inference.Of("POST", "/v1/chat/completions")), nil, r)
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
		var planes [2]Picker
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
			var planes [2]Picker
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
		var p Picker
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

func TestLoadOverridesTheKey(t *testing.T) {
	var p Picker
	servers, prompt := idle(8), promptOf(t, chat("", text(0, 3000)))
	home := p.Pick(prompt, servers)
	servers[home].Load = 1
	if got := p.Pick(prompt, servers); got != home {
		t.Errorf("one open request moved a known key from server %d to %d", home, got)
	}
	second := new(Picker).Pick(prompt, servers)
	if second == home {
		t.Error("without any reuse, a busy server was preferred to idle ones")
	}
	servers[home].Failing = true
	if got := p.Pick(prompt, servers); got != second {
		t.Errorf("after a failure of server %d, got %d, want the second choice %d", home, got, second)
	}
	servers[home].Failing, servers[home].Load, servers[second].Load = false, 20, 1
	if got := p.Pick(prompt, servers); got != second {
		t.Errorf("with server %d overloaded, got %d, want the second choice %d", home, got, second)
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
