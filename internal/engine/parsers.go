package engine

// The flags with which vLLM and SGLang find tool calls and reasoning in the output of a model.
const (
	ToolParserFlag      = "--tool-call-parser"
	ReasoningParserFlag = "--reasoning-parser"
	// VLLMAutoToolsFlag is needed beside the parser. Without it, vLLM answers a request with tools with 400.
	VLLMAutoToolsFlag = "--enable-auto-tool-choice"
)

// DroppedParserFlags returns the flags for tools and reasoning that an earlier server had, and that this server lacks although
// its engine has them. It returns none if the flags may have moved to a file or a variable.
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
