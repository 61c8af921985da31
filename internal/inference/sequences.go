package inference

import (
	"bytes"
	"math"
	"slices"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference/payload"
)

// Sequences returns how many sequences a request starts in an engine: one for each answer to each of its prompts.
func (o *Operation) Sequences(p *payload.Request) int64 {
	if o.Work == NoWork {
		return 0
	}
	return max(1, o.Prompts(p)) * o.SequencesPerPrompt(p)
}

// MayStartSeveral reports whether a body can start more than one sequence. For a short body, that is much faster than a scan.
func (o *Operation) MayStartSeveral(body []byte) bool {
	has := func(text string) bool { return bytes.Contains(body, []byte(text)) }
	mayHaveList := o.Batch != nil && has("[")
	mayHaveEscapedName := has(`\u00`)
	return mayHaveList || mayHaveEscapedName || has(`"n"`) || has("_cmpl") || has("best_of")
}

// SequencesPerPrompt returns how many sequences each prompt of a request starts. That is at least one.
func (o *Operation) SequencesPerPrompt(p *payload.Request) int64 {
	if o.Work != Generates {
		return 1
	}
	// llama.cpp reads n and n_cmpl on each of its paths, and old versions of vLLM generate best_of answers to return n.
	n, _ := p.Int(payload.N)
	nCmpl, _ := p.Int(payload.NCmpl)
	bestOf, _ := p.Int(payload.BestOf)
	return max(1, n, nCmpl, bestOf, o.choices(p))
}

// Prompts returns the size of a batch, which can be 1, or 0 for a request that is none.
func (o *Operation) Prompts(p *payload.Request) int64 {
	if m, ok := o.BatchField(p); ok {
		return p.Batch(m)
	}
	return 0
}

// BatchField returns the member in which a request has its prompts, if that can be a list.
func (o *Operation) BatchField(p *payload.Request) (m payload.Field, ok bool) {
	if i := slices.IndexFunc(o.Batch, p.Has); i >= 0 {
		return o.Batch[i], true
	}
	return 0, false
}

// HasChoices reports whether a request asks for several answers to a prompt.
func (o *Operation) HasChoices(p *payload.Request) bool { return o.choices(p) > 1 }

// choices returns the number at the place of Choices, or 0.
func (o *Operation) choices(p *payload.Request) int64 {
	if o.Choices == nil {
		return 0
	}
	n, _ := o.Choices.Int(p)
	return n
}

// Int returns the number at a place, clamped to 32 bits. A batch can have a list of objects in the place of one: then the
// greatest of their numbers counts.
func (place FieldPath) Int(p *payload.Request) (n int64, ok bool) {
	if place.Inner == "" {
		return p.Int(place.Field)
	}
	return greatest(gjson.ParseBytes(p.Raw(place.Field)), place.Inner)
}

// greatest returns the greatest number at a path in an object, or in a list of objects.
func greatest(value gjson.Result, path string) (n int64, ok bool) {
	switch {
	case path == "":
		// The engines convert strings.
		return int64(max(0, min(value.Float(), math.MaxInt32))), value.Type == gjson.Number || value.Type == gjson.String
	case value.IsObject():
		name, rest, _ := strings.Cut(path, ".")
		return greatest(payload.Inner(value, name), rest)
	case value.IsArray():
		for _, item := range value.ForEach {
			if item.IsObject() {
				inItem, found := greatest(item, path)
				n, ok = max(n, inItem), ok || found
			}
		}
	}
	return n, ok
}
