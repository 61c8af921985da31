// Package prompts has recorded and generated traffic, for the tests and benchmarks of the data plane.
package prompts

import (
	"bytes"
	"cmp"
	"fmt"
)

// BlockTokens is the size of the blocks of which a prompt consists.
const BlockTokens = 512

// A server needs these times for a token.
const (
	PrefillMilliseconds = 0.1
	DecodeMilliseconds  = 25
)

// Call is a request, and a line of a trace in the format of Mooncake.
type Call struct {
	Millisecond float64 `json:"timestamp"`
	// Input is the number of tokens of the prompt, or 0 if its last block is whole.
	Input  int `json:"input_length"`
	Output int `json:"output_length"`
	// Blocks are equal if the prompts are equal up to their end.
	Blocks []int `json:"hash_ids"`
	// system is how many of the blocks are the system prompt. Each other one is a message.
	system int
}

// Tokens returns the size of the prompt.
func (c Call) Tokens() int { return cmp.Or(c.Input, len(c.Blocks)*BlockTokens) }

func (c Call) blockTokens(i int) int { return max(0, min(BlockTokens, c.Tokens()-i*BlockTokens)) }

var filler = bytes.Repeat([]byte("the "), 2*BlockTokens)

// AppendBody writes the request as a chat.
func (c Call) AppendBody(body []byte) []byte {
	body = append(body, `{"model":"llm","messages":[{"role":"system","content":"`...)
	for i, id := range c.Blocks {
		if i >= c.system {
			body = fmt.Appendf(body, `"},{"role":"%s","content":"`, [...]string{"user", "assistant"}[(i-c.system)%2])
		}
		body = append(fmt.Appendf(body, "%12d", id), filler[:max(0, 4*c.blockTokens(i)-12)]...)
	}
	return append(body, `"}]}`...)
}
