package engine

// These flags select how vLLM and SGLang parse tool calls and reasoning in a model's output.
const (
	ToolParserFlag      = "--tool-call-parser"
	ReasoningParserFlag = "--reasoning-parser"
	// VLLMAutoToolsFlag is required in addition to ToolParserFlag. Without it, vLLM responds with 400 to a request that
	// includes tools.
	VLLMAutoToolsFlag = "--enable-auto-tool-choice"
)

// DroppedParserFlags returns the tool-calling and reasoning flags that an earlier server (the before argument) had, and
// that s lacks even though its engine supports them. It returns nil if the flags may have moved to a wrapper, a config
// file or a variable.
func (s *Server) DroppedParserFlags(before *Server) (dropped []string) {
	if s.Engine == nil || s.call.form == hidden || s.call.mayHideFlags() {
		return nil
	}
	for _, name := range s.Engine.parserFlags {
		if before.Has(name) && !s.Has(name) {
			dropped = append(dropped, name)
		}
	}
	return dropped
}
