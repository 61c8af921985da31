package inference

import (
	"slices"
	"strings"
)

// saltedOperations lists the operations that read cache_salt in vLLM 0.36.0 or SGLang 1.0.2. The operations that render
// a request are left out, because they do not use the cache, and their response would reveal the salt.
var saltedOperations = slices.Concat(
	// Both engines use the salt.
	[]string{Chat, "completions", Responses, Messages, "invocations"},
	// Only SGLang has this operation.
	[]string{"generate"},
	// Only vLLM uses the salt. SGLang ignores it, except in the decisions operation, where it rejects a request with an
	// unknown field.
	strings.Fields("chat/completions/batch inference/v1/generate embeddings embed pooling classify score rerank generative_scoring decisions systemone"),
)

// TakesCacheSalt reports whether an engine can isolate its prefix cache for this operation. Other operations use only the
// unsalted part of the cache, so they cannot detect a prompt that was sent with a salt.
func (o *Operation) TakesCacheSalt() bool { return slices.Contains(saltedOperations, o.Name) }
