// Package prompts has what the benchmarks of routing share: recorded and generated traffic, and a simulated engine.
package prompts

import (
	"bytes"
	"fmt"
)

// A prompt consists of blocks of this size.
const (
	BlockTokens = 512
	BlockBytes  = 4 * BlockTokens
)

// Call is a request, and a line of a trace in the format of Mooncake.
type Call struct {
	Millisecond float64 `json:"timestamp"`
	Output      int     `json:"output_length"`
	// Blocks are equal if the prompts are equal up to their end.
	Blocks []int `json:"hash_ids"`
	// system is how many of the blocks are the system prompt. Each other one is a message.
	system int
}

var filler = bytes.Repeat([]byte("the "), BlockTokens)

// AppendBody writes the request as a chat, or as one text that shows nothing of its structure.
func (c Call) AppendBody(body []byte, chat bool) []byte {
	start, end := `{"model":"llm","prompt":"`, `"}`
	if chat {
		start, end = `{"model":"llm","messages":[{"role":"system","content":"`, `"}]}`
	}
	body = append(body, start...)
	for i, id := range c.Blocks {
		if chat && i >= c.system {
			body = fmt.Appendf(body, `"},{"role":"%s","content":"`, [...]string{"user", "assistant"}[(i-c.system)%2])
		}
		body = append(fmt.Appendf(body, "%12d", id), filler[:BlockBytes-12]...)
	}
	return append(body, end...)
}
