package upstream

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"testing"
)

const blockTokens, blockBytes = 512, 4 * 512

// call is a line of a trace in the format of Mooncake.
type call struct {
	Millisecond float64 `json:"timestamp"`
	Output      int     `json:"output_length"`
	// Blocks are equal if the prompts are equal up to their end.
	Blocks []int `json:"hash_ids"`
	// system is how many of the blocks are the system prompt. Each other one is a message.
	system int
}

var filler = bytes.Repeat([]byte("the "), blockTokens)

// appendBody writes the request as a chat, or as one text that shows nothing of its structure.
func (c call) appendBody(body []byte, chat bool) []byte {
	start, end := `{"model":"llm","prompt":"`, `"}`
	if chat {
		start, end = `{"model":"llm","messages":[{"role":"system","content":"`, `"}]}`
	}
	body = append(body, start...)
	for i, id := range c.Blocks {
		if chat && i >= c.system {
			body = fmt.Appendf(body, `"},{"role":"%s","content":"`, [...]string{"user", "assistant"}[(i-c.system)%2])
		}
		body = append(fmt.Appendf(body, "%12d", id), filler[:blockBytes-12]...)
	}
	return append(body, end...)
}

// readTrace returns the calls of a file. It takes them for the traffic of 8 servers, and plays them faster for more.
func readTrace(t testing.TB, file string, servers int) (calls []call) {
	t.Helper()
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	for lines := json.NewDecoder(bytes.NewReader(bytes.TrimPrefix(data, []byte("\ufeff")))); lines.More(); {
		var c call
		if err := lines.Decode(&c); err != nil || len(c.Blocks) == 0 {
			t.Fatalf("%s: request %d needs timestamp, output_length and hash_ids: %v", file, len(calls)+1, err)
		}
		c.Millisecond *= 8 / float64(servers)
		calls = append(calls, c)
	}
	return calls
}

// traffic generates calls.
type traffic struct {
	*rand.Rand
	servers, lastBlock int
	now                float64
	calls              []call
}

// shapes each add the calls of one user.
var shapes = []struct {
	name string
	user func(*traffic)
}{
	{"system prompt", func(t *traffic) { t.converse(common(0, 40), 1+t.IntN(6), 1) }},
	{"documents", func(t *traffic) { t.ask(append(common(0, 1), t.fresh(20+t.IntN(60))...), 2+t.IntN(20)) }},
	{"library", func(t *traffic) { t.ask(common(t.IntN(6*t.servers), 100), 1) }},
	{"agents", func(t *traffic) { t.converse(common(t.IntN(3), 8), 5+t.IntN(35), 2) }},
	{"hot prefix", func(t *traffic) {
		t.ask(common(0, 30), 3)
		t.add(t.now, common(1, 30), 29)
		t.converse(t.fresh(8), 2, 2)
	}},
	{"no sharing", func(t *traffic) { t.ask(t.fresh(1+t.IntN(20)), 1) }},
}

// generate returns about one call a second for each server.
func generate(user func(*traffic), servers, seconds int) []call {
	t := &traffic{Rand: rand.New(rand.NewPCG(1, 2)), servers: servers}
	for len(t.calls) < servers*seconds {
		before := len(t.calls)
		user(t)
		t.now += t.ExpFloat64() * 1000 * float64(len(t.calls)-before) / float64(servers)
	}
	slices.SortStableFunc(t.calls, func(a, b call) int { return cmp.Compare(a.Millisecond, b.Millisecond) })
	return t.calls
}

// common returns the blocks of a text that users share.
func common(text, size int) (blocks []int) {
	for i := range size {
		blocks = append(blocks, -1000*text-i)
	}
	return blocks
}

func (t *traffic) fresh(size int) (blocks []int) {
	for range size {
		t.lastBlock++
		blocks = append(blocks, t.lastBlock)
	}
	return blocks
}

// add returns when the user sends the next call.
func (t *traffic) add(at float64, blocks []int, system int) float64 {
	output := 20 + int(300*t.ExpFloat64())
	t.calls = append(t.calls, call{at, output, blocks, system})
	return at + float64(output)*decodeMilliseconds + 5000*t.ExpFloat64()
}

func (t *traffic) ask(document []int, questions int) {
	for at := t.now; questions > 0; questions-- {
		at = t.add(at, slices.Concat(document, t.fresh(1)), len(document))
	}
}

func (t *traffic) converse(system []int, turns, growth int) {
	for at, history := t.now, system; turns > 0; turns-- {
		history = slices.Concat(history, t.fresh(growth))
		at = t.add(at, history, len(system))
	}
}
