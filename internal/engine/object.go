package engine

import (
	"encoding/json"
	"strings"
)

// Object returns the JSON object that is the value of a vLLM flag, or nil if the flag is absent or cannot be parsed.
// vLLM also accepts individual fields, as in --speculative-config.model=NAME. If any field is given that way, the
// flag's JSON form is ignored.
func (s *Server) Object(names ...string) (object map[string]any) {
	fields := map[string]any{}
	for flag := range s.call.arguments.Flags() {
		name, key, isField := strings.Cut(flag.Name, ".")
		if !isField || !matchesFlag(name, names) {
			continue
		}
		var value any = flag.Value
		_ = json.Unmarshal([]byte(flag.Value), &value) // A value that is not JSON stays a string.
		fields[strings.ReplaceAll(key, "-", "_")] = value
	}
	if len(fields) > 0 {
		return fields
	}
	whole, _ := s.Value(names...)
	_ = json.Unmarshal([]byte(whole), &object) // After an error, the object stays nil.
	return object
}
