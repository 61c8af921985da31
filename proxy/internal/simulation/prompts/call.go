// Package prompts provides LLM request traffic for the data plane's tests and benchmarks. It reads recorded traces, and
// generates synthetic traffic with different patterns of shared prefixes.
package prompts

import (
	"bytes"
	"cmp"
	"fmt"
)

// BlockTokens is the number of tokens in each block of a prompt.
const BlockTokens = 512

// These are the times that a simulated server needs to process one prompt token, and to generate one output token.
const (
	PrefillMilliseconds = 0.1
	DecodeMilliseconds  = 25
)

// Call is one request. Its JSON form is a line of a trace in Mooncake's format.
type Call struct {
	Millisecond float64 `json:"timestamp"`
	// Input is the number of prompt tokens. If it is 0, the prompt consists of whole blocks.
	Input  int `json:"input_length"`
	Output int `json:"output_length"`
	// Blocks contains an ID for each block of the prompt. Two blocks have the same ID if their prompts are equal up to
	// the end of the block.
	Blocks []int `json:"hash_ids"`
	// system is the number of leading blocks that form the system prompt. Each other block is a message.
	system int
}

// Tokens returns the number of tokens in the prompt.
func (c Call) Tokens() int { return cmp.Or(c.Input, len(c.Blocks)*BlockTokens) }

func (c Call) blockTokens(i int) int { return max(0, min(BlockTokens, c.Tokens()-i*BlockTokens)) }

var filler = bytes.Repeat([]byte("the "), 2*BlockTokens)

// AppendBody appends the call to body as the JSON of a chat completion request.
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
