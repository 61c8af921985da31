package inference

import (
	"bytes"
	"math"
	"slices"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference/payload"
)

// Sequences returns how many sequences a request starts in an engine: one for each completion of each prompt.
func (o *Operation) Sequences(p *payload.Request) int64 {
	if o.Work == NoWork {
		return 0
	}
	return max(1, o.Prompts(p)) * o.SequencesPerPrompt(p)
}

// MayStartSeveral is a quick check of whether a request body could start more than one sequence. For a short body, it
// is much faster than payload.Scan.
func (o *Operation) MayStartSeveral(body []byte) bool {
	has := func(text string) bool { return bytes.Contains(body, []byte(text)) }
	mayHaveList := o.Batch != nil && has("[")
	mayHaveEscapedName := has(`\u00`)
	return mayHaveList || mayHaveEscapedName || has(`"n"`) || has("_cmpl") || has("best_of")
}

// SequencesPerPrompt returns how many sequences each prompt of a request starts. The result is at least 1.
func (o *Operation) SequencesPerPrompt(p *payload.Request) int64 {
	if o.Work != Generates {
		return 1
	}
	// llama.cpp reads the fields n and n_cmpl on each of its API paths. Old versions of vLLM generate as many
	// completions as best_of specifies, and return n of them.
	n, _ := p.Int(payload.N)
	nCmpl, _ := p.Int(payload.NCmpl)
	bestOf, _ := p.Int(payload.BestOf)
	return max(1, n, nCmpl, bestOf, o.choices(p))
}

// Prompts returns the number of prompts in a batch request, which can be 1. It returns 0 if the request is not a batch.
func (o *Operation) Prompts(p *payload.Request) int64 {
	if m, ok := o.BatchField(p); ok {
		return p.Batch(m)
	}
	return 0
}

// BatchField returns the first field present in the request that can hold a list of prompts.
func (o *Operation) BatchField(p *payload.Request) (m payload.Field, ok bool) {
	if i := slices.IndexFunc(o.Batch, p.Has); i >= 0 {
		return o.Batch[i], true
	}
	return 0, false
}

// HasChoices reports whether a request asks for several completions per prompt.
func (o *Operation) HasChoices(p *payload.Request) bool { return o.choices(p) > 1 }

// choices returns the number of completions per prompt that the request sets in the Choices field, or 0.
func (o *Operation) choices(p *payload.Request) int64 {
	if o.Choices == nil {
		return 0
	}
	n, _ := o.Choices.Int(p)
	return n
}

// Int returns the number at this path in a request, clamped to 32 bits. A batch can have a list of objects instead of a
// single object, in which case Int returns the greatest of their numbers.
func (f FieldPath) Int(p *payload.Request) (n int64, ok bool) {
	if f.Inner == "" {
		return p.Int(f.Field)
	}
	return greatest(gjson.ParseBytes(p.Raw(f.Field)), f.Inner)
}

// greatest returns the greatest number at a path in an object, or in a list of objects.
func greatest(value gjson.Result, path string) (n int64, ok bool) {
	switch {
	case path == "":
		// The engines also accept a number in a string.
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
