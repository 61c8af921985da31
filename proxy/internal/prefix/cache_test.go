package prefix

import (
	"math/rand/v2"
	"testing"
)

// serve is a whole call.
func (c *Cache) serve(p *Prompt, m *Model) Forecast {
	id := rand.Uint64()
	defer c.End(id, false)
	return c.Begin(Sequence{ID: id, Prompt: p}, m)
}

// testCache has room for 100 documents.
type testCache struct {
	Cache
	Model
	t    *testing.T
	last int
}

const documentSize = 10_000

func newTestCache(t *testing.T) *testCache {
	c := &testCache{t: t}
	c.Describe(Engine{Tokens: 100 * documentSize / assumedBytesPerToken}, &c.Model)
	return c
}

func (c *testCache) document() *Prompt {
	c.last++
	return promptOf(c.t, `"prompt":"`+text(c.last, documentSize)+`"`)
}

// read serves new documents, and returns the first.
func (c *testCache) read(documents int) (first *Prompt) {
	first = c.document()
	c.serve(first, &c.Model)
	for range documents - 1 {
		c.serve(c.document(), &c.Model)
	}
	return first
}

func (c *testCache) expect(what string, p *Prompt, want bool) {
	c.t.Helper()
	uncached := p.sizeAfter(c.match(p, match{}).cached)
	if want && uncached > 2*checkpointStep || !want && uncached != p.size {
		c.t.Errorf("%s: %d of %d bytes are not cached", what, uncached, p.size)
	}
}

func TestACacheForgetsWhatWasUsedLongestAgo(t *testing.T) {
	c := newTestCache(t)
	used, unused := c.read(1), c.read(1)
	for range 90 {
		c.read(1)
		c.serve(used, &c.Model)
	}
	c.expect("before the cache is full", unused, true)
	c.read(20)
	c.expect("a prompt that is not used", unused, false)
	for range 2000 {
		c.read(1)
		if uncached := c.serve(used, &c.Model).Uncached; uncached > 2*checkpointStep {
			t.Fatalf("%d bytes of the prompt in use are not cached", uncached)
		}
	}
	if found := c.match(unused, match{}); found.remembered != 0 {
		t.Errorf("it still remembers %d checkpoints of an old prompt", found.remembered)
	}
}

func TestRunningSequencesTakeRoomUntilTheyEnd(t *testing.T) {
	c := newTestCache(t)
	first := c.document()
	c.Begin(Sequence{ID: 1, Prompt: first}, &c.Model)
	for id := range uint64(60) {
		c.Begin(Sequence{ID: 2 + id, Prompt: c.document()}, &c.Model)
		c.Begin(Sequence{ID: 100 + id, Prompt: first}, &c.Model) // A common prefix takes its room once.
	}
	older, newer := c.read(20), c.read(25)
	c.expect("a running prompt", first, true)
	c.expect("the older of two that have ended", older, false)
	c.expect("the newer", newer, true)
	for id := range uint64(200) {
		c.End(id, false)
	}
	c.read(30)
	c.expect("a prompt that has begun earlier and ended later", first, true)
	c.expect("one that has ended before it", newer, false)
	if c.held != 0 {
		t.Errorf("%d bytes are held by no sequence", c.held)
	}
}

func TestARefusedPromptIsNotCachedAndEvictsNothing(t *testing.T) {
	c := newTestCache(t)
	other, tooLong := c.read(50), promptOf(t, `"prompt":"`+text(0, 200*documentSize)+`"`)
	c.Begin(Sequence{ID: 1, Prompt: tooLong}, &c.Model)
	c.End(1, true)
	c.expect("another one, before the next prompt", other, true)
	c.read(1)
	c.expect("the refused prompt", tooLong, false)
	c.expect("another one", other, true)
}

func TestAnEngineThatHasRestartedOrKeepsNothingHasNoPrompt(t *testing.T) {
	c := newTestCache(t)
	ended, running := c.read(1), c.document()
	c.Begin(Sequence{ID: 1, Prompt: running}, &c.Model)
	c.Clear()
	c.End(1, false)
	c.expect("a prompt from before the restart", ended, false)
	c.expect("one that it has cut", running, false)
	c.expect("a later one", c.read(1), true)
	c.Describe(Engine{KeepsNothing: true}, &c.Model)
	c.expect("without prefix caching", c.read(1), false)
}

func TestTheSequencesOfPeersEndWithoutANotice(t *testing.T) {
	c := newTestCache(t)
	own := c.document()
	c.Begin(Sequence{ID: 1, Prompt: own}, &c.Model)
	c.Begin(Sequence{ID: 2, Prompt: c.document(), OfPeer: true}, &c.Model)
	for range maxPeerSequences {
		c.serve(&Prompt{}, &c.Model)
	}
	if c.held != own.size {
		t.Errorf("long after a lost notice, %d bytes are held, want %d", c.held, own.size)
	}
	c.Begin(Sequence{ID: 3, Prompt: c.document(), OfPeer: true}, &c.Model)
	c.EndThoseOf(0)
	if c.held != own.size {
		t.Errorf("without peers, %d bytes are held, want %d", c.held, own.size)
	}
}

func TestTheUsageTurnsBytesIntoTokens(t *testing.T) {
	for name, tc := range map[string]struct {
		Usage
		fit int
	}{
		"2 bytes for a token":    {Usage{Input: documentSize / 2}, 50},
		"6 bytes for a token":    {Usage{Input: documentSize / 6}, 150},
		"long answers":           {Usage{Input: documentSize / 4, Output: documentSize / 4}, 50},
		"a count that cannot be": {Usage{Input: 1}, 100},
	} {
		c := newTestCache(t)
		c.Learn(c.serve(c.document(), &c.Model), tc.Usage, &c.Model)
		first := c.read(tc.fit * 9 / 10)
		c.expect(name, first, true)
		c.read(tc.fit * 2 / 10)
		c.expect(name, first, false)
	}
}

func TestOnlyAnswersThatShowCachedTokensCorrectTheSize(t *testing.T) {
	const input = documentSize / 4
	for name, tc := range map[string]struct {
		// isShown says whether the answer with a number shows a hit, after so many other documents.
		isShown   func(answer, documents int) bool
		operation string
		want      float64
	}{
		"one that keeps what it states":  {func(_, documents int) bool { return documents < 100 }, "chat", 1},
		"an engine that never tells":     {func(int, int) bool { return false }, "chat", 1},
		"one that tells in another API":  {func(int, int) bool { return false }, "responses", 1},
		"misses for other reasons":       {func(answer, documents int) bool { return documents < 100 && answer%5 > 0 }, "chat", 1},
		"a cache that is twice as large": {func(_, documents int) bool { return documents < 200 }, "chat", 2},
		"one of a third":                 {func(_, documents int) bool { return documents < 33 }, "chat", 0.33},
	} {
		c, random := newTestCache(t), rand.New(rand.NewPCG(1, 2))
		stated := c.CacheTokens(&c.Cache)
		if tc.operation != "chat" {
			c.Learn(Forecast{size: documentSize}, Usage{Operation: tc.operation, Input: input, Cached: input}, &c.Model)
		}
		// Each request is for a document of a library, of which the last in the list was asked for last.
		var library []*Prompt
		for range 300 {
			library = append(library, c.read(1))
		}
		for answer := range 1000 {
			i := random.IntN(len(library))
			p, u := library[i], Usage{Operation: "chat", Input: input}
			if tc.isShown(answer, len(library)-1-i) {
				u.Cached = input
			}
			c.Learn(c.serve(p, &c.Model), u, &c.Model)
			library = append(append(library[:i], library[i+1:]...), p)
		}
		if hasTold := tc.isShown(1, 0); !hasTold && tc.operation == "chat" && c.Accuracy != (Accuracy{}) {
			t.Errorf("%s: the accuracy is %+v", name, c.Accuracy)
		}
		if got := float64(c.CacheTokens(&c.Cache)) / float64(stated); got < 0.8*tc.want || got > 1.2*tc.want {
			t.Errorf("%s: it assumes %.2f of the stated size, want %v", name, got, tc.want)
		}
	}
}

func TestTheAnswersShowTheSizeOfACacheThatIsNotStated(t *testing.T) {
	const input, kept = documentSize / 4, 100
	c, random := &testCache{t: t}, rand.New(rand.NewPCG(1, 2))
	var library []*Prompt
	for range 3 * kept {
		library = append(library, c.read(1))
	}
	for range 2000 {
		i := random.IntN(len(library))
		p, u := library[i], Usage{Input: input}
		if len(library)-i <= kept {
			u.Cached = input
		}
		c.Learn(c.serve(p, &c.Model), u, &c.Model)
		library = append(append(library[:i], library[i+1:]...), p)
	}
	if got := float64(c.CacheTokens(&c.Cache)) / (kept * input); got < 0.8 || got > 1.2 {
		t.Errorf("it assumes %.2f of the true size", got)
	}
	if a := c.Accuracy; a.Right == 0 || 10*(a.Missed+a.Unexpected) > a.Right {
		t.Errorf("the accuracy is %+v", a)
	}
}

func TestTheMemoryOfAModelIsBounded(t *testing.T) {
	var c Cache
	for _, tc := range []struct{ servers, tokens, want int }{
		{8, 100_000, 64 << 10}, {8, 4_000_000, 256 << 10}, {8, 1 << 36, 1 << 20}, {1000, 1 << 36, 64 << 10},
	} {
		m, p := &Model{Servers: tc.servers}, promptOf(t, chat("", text(0, documentSize)))
		c.Describe(Engine{Tokens: tc.tokens}, m)
		uncached := c.serve(p, m).Uncached
		if got := len(c.table) * bucketBytes; got != tc.want {
			t.Errorf("%+v: the table has %d bytes", tc, got)
		}
		if isFirst := tc.tokens == 100_000; !isFirst && uncached > 2*checkpointStep {
			t.Errorf("%+v: the new table has lost a prompt", tc)
		}
	}
}

// With kubectl gangway serve --kv-offload=auto, an engine caches four times as much as it reports.
func TestPromptsInHostMemoryAreNotForgotten(t *testing.T) {
	const input, multiple = documentSize / 4, 4
	// The smaller cache fits into the smallest table. For the larger one, the table has to grow while the size is corrected.
	for _, stated := range []int{100, 400} {
		c, random, kept := &testCache{t: t}, rand.New(rand.NewPCG(1, 2)), multiple*stated
		c.Describe(Engine{Tokens: stated * input}, &c.Model)
		var library []*Prompt
		for range kept * 3 / 2 {
			library = append(library, c.read(1))
		}
		var offloaded, expected int
		for answer := range 3 * len(library) {
			i := random.IntN(len(library))
			p, u, depth := library[i], Usage{Input: input}, len(library)-i
			if depth <= kept {
				u.Cached = input
			}
			f := c.serve(p, &c.Model)
			c.Learn(f, u, &c.Model)
			if answer >= 2*len(library) && depth > stated && depth <= kept {
				offloaded++
				if f.Uncached < documentSize/2 {
					expected++
				}
			}
			library = append(append(library[:i], library[i+1:]...), p)
		}
		if offloaded == 0 || expected < offloaded*85/100 {
			t.Errorf("with %d documents in GPU memory, %d of %d prompts in host memory were expected to be cached", stated, expected, offloaded)
		}
	}
}
