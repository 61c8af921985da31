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
	// maxCardDepth is far below the nesting at which the JSON parsers of clients give up.
	maxCardDepth = 16
)

// Card is a JSON object with what an engine says of a model, such as max_model_len. It has none of the ownFields, and is nil
// if nothing else is known.
type Card []byte

// ownFields are the fields of a listedModel, which no engine can change.
var ownFields = []string{"id", "object", "created", "owned_by"}

// parseCards returns the cards in an engine's list of models by name, or nil if the text is no such list. Each card is encoded
// anew and limited, so that one engine cannot make the list of the whole host unreadable.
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
			cards[name] = nil // The engine has the name all the same.
		}
	}
	return cards
}

// isOwnField ignores case, as the parsers of some clients do.
func isOwnField(field string) bool {
	return slices.ContainsFunc(ownFields, func(own string) bool { return strings.EqualFold(own, field) })
}

// depth returns how many levels a decoded JSON value has below it.
func depth(value any) (levels int) {
	members, _ := value.([]any)
	if object, isObject := value.(map[string]any); isObject {
		members = slices.Collect(maps.Values(object))
	}
	for _, member := range members {
		levels = max(levels, 1+depth(member))
	}
	return levels
}

// contextField is where vLLM and SGLang have the context of a model, and where clients look for it.
const contextField = "max_model_len"

// context returns the tokens that the model takes, or 0 if the card does not say.
func (c Card) context() int64 {
	return cmp.Or(gjson.GetBytes(c, contextField).Int(), gjson.GetBytes(c, "meta.n_ctx").Int()) // llama.cpp has the second field.
}

// WithSmallestContext returns the card for a name that any of several models can answer. A prompt that fits the smallest
// context fits all these models.
func WithSmallestContext(cards []Card) Card {
	smallest := cards[0]
	for _, c := range cards[1:] {
		if smallest == nil || c.context() > 0 && (smallest.context() == 0 || c.context() < smallest.context()) {
			smallest = c
		}
	}
	hasField := func(c Card) bool { return gjson.GetBytes(c, contextField).Exists() }
	if smallest.context() > 0 && !hasField(smallest) && slices.ContainsFunc(cards, hasField) {
		return fmt.Appendf(nil, "{%q:%d,%s", contextField, smallest.context(), []byte(smallest[1:]))
	}
	return smallest
}

// listedModel is a model in OpenAI's API. Clients require all of these fields.
type listedModel struct {
	ID      string `json:"id"`
	Object  string `json:"object"`
	Created int64  `json:"created"`
	OwnedBy string `json:"owned_by"`
}

// Entry returns what the list shows under a name: a listedModel, followed by the fields of the card.
func (c Card) Entry(name string) json.RawMessage {
	own, _ := json.Marshal(listedModel{ID: name, Object: "model", OwnedBy: "gangway"}) // It has only strings and a number.
	if c == nil {
		return own
	}
	return slices.Concat(own[:len(own)-1], []byte(","), []byte(c[1:]))
}
