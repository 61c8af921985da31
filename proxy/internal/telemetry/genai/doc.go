// Package genai converts prompts and responses to the JSON that OpenTelemetry's semantic conventions for generative AI
// define.
//
// [ReadInput] converts a request, and an [Output] assembles a response while it is sent to the client. Both recognize
// Chat Completions, Completions, Responses and Anthropic's Messages by the shape of their JSON, because engines mix
// these APIs.
//
// Nothing is left out silently. A converter takes the fields that it knows out of an object, and the remaining fields
// are copied to a part of the type "other", so that a new field or API is still recorded. Media and credentials are
// removed where an API defines a place for them, but not from text that the model reads. [Content.Omitted] names what
// was removed.
//
// Strings keep their JSON escapes until they are written to an attribute. Most text then needs no decoding and only one
// copy, and a surrogate pair that a stream has split between two events is joined again.
package genai
