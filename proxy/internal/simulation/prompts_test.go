package simulation

import (
	"fmt"
	"hash/maphash"
	"strconv"
	"strings"

	"github.com/tidwall/gjson"
)

// This file has what clients ask, and how an engine reads that.

const (
	bytesPerToken = 4
	// A photo takes far fewer tokens than text of its size.
	photoBytes, photoTokens = 64 << 10, 600
	// stopAfter begins a prompt whose answer ends before max_tokens, and is followed by a number of tokens.
	stopAfter = "stop after "
)

type object = map[string]any

// text returns one that no other topic has.
func text(topic string, bytes int) string {
	return topic + " asks " + strings.Repeat("why ", bytes/bytesPerToken)
}

// listOfPrompts returns those of a completion.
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

// messages returns those of a chat.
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

// prompt is what an engine knows of a sequence.
type prompt struct {
	// prefixes has one for each message, and the whole prompt last.
	prefixes     []prefix
	answerTokens int
}

type prefix struct {
	hash   uint64
	tokens int
}

func (p *prompt) tokens() int { return p.prefixes[len(p.prefixes)-1].tokens }

var prefixSeed = maphash.MakeSeed()

// readPrompts returns one for each sequence of a request. An answer has answerTokens, unless its prompt says otherwise.
func readPrompts(body map[string]gjson.Result, answerTokens int) (prompts []prompt) {
	add := func(contents ...gjson.Result) {
		p := readPrompt(body["cache_salt"].Str, contents, answerTokens)
		for range max(1, body["n"].Int()) {
			prompts = append(prompts, p)
		}
	}
	for _, member := range []string{"messages", "input"} {
		if messages := body[member]; messages.Exists() {
			add(messages.Get("#.content").Array()...)
		}
	}
	for _, content := range body["prompt"].Array() {
		add(content)
	}
	return prompts
}

func readPrompt(salt string, contents []gjson.Result, answerTokens int) prompt {
	p, size := prompt{answerTokens: answerTokens}, 0
	var hash maphash.Hash
	hash.SetSeed(prefixSeed)
	_, _ = hash.WriteString(salt) // It never fails.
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
		p.answerTokens = must(strconv.Atoi(number))
	}
	return p
}
