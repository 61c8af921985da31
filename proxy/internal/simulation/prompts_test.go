package simulation

import (
	"fmt"
	"hash/maphash"
	"strconv"
	"strings"

	"github.com/tidwall/gjson"
)

// This file builds the prompts that clients send, and parses them for the engines.

const (
	bytesPerToken = 4
	// A photo takes far fewer tokens than text of its size.
	photoBytes, photoTokens = 64 << 10, 600
	// stopAfter, followed by a number, begins a prompt whose response ends after that many tokens instead of at
	// max_tokens.
	stopAfter = "stop after "
)

type object = map[string]any

// text returns a prompt of about the given size that is unique to the topic.
func text(topic string, bytes int) string {
	return topic + " asks " + strings.Repeat("why ", bytes/bytesPerToken)
}

// listOfPrompts returns the prompts of a completion request with a prompt list.
func (c *call) listOfPrompts() []string {
	prompts := make([]string, c.Prompts)
	for i := range prompts {
		prompts[i] = text(c.topic, c.PromptBytes)
		if c.HasDistinctPrompts {
			prompts[i] = fmt.Sprint(i, " ", prompts[i])
		}
		if c.lengths != nil {
			prompts[i] = fmt.Sprint(stopAfter, c.lengths[i], " ", prompts[i])
		}
	}
	return prompts
}

func (c *call) messages() (messages []object) {
	if c.SystemBytes > 0 {
		messages = append(messages, object{"role": "system", "content": text(c.Name, c.SystemBytes)})
	}
	for range c.turn + 1 {
		messages = append(messages, object{"role": "user", "content": text(c.topic, c.PromptBytes)})
	}
	if c.SendsPhoto {
		url := "data:image/jpeg;base64," + strings.Repeat("A", photoBytes)
		messages = append(messages, object{"role": "user", "content": []object{{"type": "image_url", "image_url": object{"url": url}}}})
	}
	return messages
}

// prompt is an engine's view of one sequence's input, and of how many tokens to generate for it.
type prompt struct {
	// prefixes contains the hash and the length of the prompt up to the end of each message. The last entry covers the
	// whole prompt.
	prefixes     []prefix
	outputTokens int
}

type prefix struct {
	hash   uint64
	tokens int
}

func (p *prompt) tokens() int { return p.prefixes[len(p.prefixes)-1].tokens }

var prefixSeed = maphash.MakeSeed()

// readPrompts returns a prompt for each sequence of a request. Each sequence generates outputTokens tokens, unless its
// prompt begins with stopAfter.
func readPrompts(body map[string]gjson.Result, outputTokens int) (prompts []prompt) {
	add := func(contents ...gjson.Result) {
		p := readPrompt(body["cache_salt"].Str, contents, outputTokens)
		for range max(1, body["n"].Int()) {
			prompts = append(prompts, p)
		}
	}
	for _, field := range []string{"messages", "input"} {
		if messages := body[field]; messages.Exists() {
			add(messages.Get("#.content").Array()...)
		}
	}
	for _, content := range body["prompt"].Array() {
		add(content)
	}
	return prompts
}

func readPrompt(salt string, contents []gjson.Result, outputTokens int) prompt {
	p, size := prompt{outputTokens: outputTokens}, 0
	var hash maphash.Hash
	hash.SetSeed(prefixSeed)
	_, _ = hash.WriteString(salt) // Writing to a hash never fails.
	for _, content := range contents {
		_, _ = hash.WriteString(content.Raw)
		size += len(content.Str) / bytesPerToken
		if content.IsArray() {
			size += photoTokens
		}
		p.prefixes = append(p.prefixes, prefix{hash.Sum64(), size})
	}
	if rest, stops := strings.CutPrefix(contents[0].Str, stopAfter); stops {
		number, _, _ := strings.Cut(rest, " ")
		p.outputTokens = must(strconv.Atoi(number))
	}
	return p
}
