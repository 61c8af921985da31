package modelcatalog

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tidwall/gjson"
)

const (
	maxCardSize = 16 << 10
	// maxCardDepth limits the JSON nesting of a card's fields. It is far below the depth at which clients' JSON parsers
	// fail.
	maxCardDepth = 16
)

// Card is a JSON object with the details that an engine reports about a model, such as max_model_len. It never contains
// the ownFields, and is nil if there are no other details.
type Card []byte

// ownFields lists the JSON fields of listedModel. The proxy sets them itself, and engines cannot override them.
var ownFields = []string{"id", "object", "created", "owned_by"}

// parseCards parses an engine's model list into cards by model name, or returns nil if text is not a model list. Each
// card is re-encoded and limited in size and depth, so that one engine cannot make the whole host's list unreadable.
func parseCards(text []byte) map[string]Card {
	var list struct {
		Data []map[string]any `json:"data"`
	}
	if err := json.Unmarshal(text, &list); err != nil || list.Data == nil {
		return nil
	}
	cards := map[string]Card{}
	for _, fields := range list.Data {
		name, _ := fields["id"].(string)
		maps.DeleteFunc(fields, func(field string, value any) bool { return isOwnField(field) || depth(value) > maxCardDepth })
		encoded, err := json.Marshal(fields)
		if err == nil && len(fields) > 0 && len(encoded) <= maxCardSize {
			cards[name] = encoded
		} else if cards[name] == nil {
			cards[name] = nil // Even without a card, record that the engine serves this name.
		}
	}
	return cards
}

// isOwnField reports whether field is one of the ownFields. It ignores case, as some clients' parsers do.
func isOwnField(field string) bool {
	return slices.ContainsFunc(ownFields, func(own string) bool { return strings.EqualFold(own, field) })
}

// depth returns the nesting depth of a decoded JSON value, which is 0 for a scalar.
func depth(value any) (levels int) {
	children, _ := value.([]any)
	if object, isObject := value.(map[string]any); isObject {
		children = slices.Collect(maps.Values(object))
	}
	for _, child := range children {
		levels = max(levels, 1+depth(child))
	}
	return levels
}

// contextField is the field in which vLLM and SGLang report a model's context window, and in which clients look for it.
const contextField = "max_model_len"

// contextWindow returns the model's context window in tokens, or 0 if the card does not state it.
func (c Card) contextWindow() int64 {
	return cmp.Or(gjson.GetBytes(c, contextField).Int(), gjson.GetBytes(c, "meta.n_ctx").Int()) // llama.cpp uses meta.n_ctx.
}

// WithSmallestContext returns the card with the smallest context window, for a name that any of several models can
// serve. A prompt that fits the smallest window fits all of these models.
func WithSmallestContext(cards []Card) Card {
	smallest := cards[0]
	for _, c := range cards[1:] {
		if smallest == nil || c.contextWindow() > 0 && (smallest.contextWindow() == 0 || c.contextWindow() < smallest.contextWindow()) {
			smallest = c
		}
	}
	hasField := func(c Card) bool { return gjson.GetBytes(c, contextField).Exists() }
	if smallest.contextWindow() > 0 && !hasField(smallest) && slices.ContainsFunc(cards, hasField) {
		return fmt.Appendf(nil, "{%q:%d,%s", contextField, smallest.contextWindow(), []byte(smallest[1:]))
	}
	return smallest
}

// listedModel is an entry of the model list in OpenAI's API. Clients require all of these fields.
type listedModel struct {
	ID      string `json:"id"`
	Object  string `json:"object"`
	Created int64  `json:"created"`
	OwnedBy string `json:"owned_by"`
}

// Entry returns the model list's JSON entry for a name: the fields of a listedModel, followed by the fields of the
// card.
func (c Card) Entry(name string) json.RawMessage {
	own, _ := json.Marshal(listedModel{ID: name, Object: "model", OwnedBy: "gangway"}) // Marshaling strings and a number cannot fail.
	if c == nil {
		return own
	}
	return slices.Concat(own[:len(own)-1], []byte(","), []byte(c[1:]))
}
