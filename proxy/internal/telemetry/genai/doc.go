// Package genai converts prompts and responses to the JSON that OpenTelemetry's semantic conventions for generative AI define.
//
// [ReadInput] converts a request, and an [Output] assembles a response while it passes. Both recognize Chat Completions,
// Completions, Responses and Anthropic's Messages by the shape of their JSON, because engines mix these APIs. Whatever they do not
// recognize is copied as it is, so that a new field or API is not silently left out. Media and credentials are
// removed where an API defines a place for them, but not from text that the model reads.
//
// Strings keep their JSON escapes from start to finish. That saves decoding them, and joins a surrogate pair that a stream has
// split between two events.
package genai
