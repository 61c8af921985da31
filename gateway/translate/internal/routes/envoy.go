package routes

import (
	"regexp"
	"regexp/syntax"
	"unicode"
)

// OnEnvoy is what differs for a route if its Gateway runs Envoy.
type OnEnvoy struct {
	// Refusal is why Envoy would refuse the route, together with all others.
	Refusal string
	// HasSessions: some rule has sessions, of which Envoy knows less.
	HasSessions bool
	// HasChoice: the route has a weight or a fallback, which Envoy ignores.
	HasChoice bool
}

// maxProgramSize is well below the about 700,000 instructions that fit into the memory that RE2 has for an expression.
const maxProgramSize = 400_000

// programSize estimates the instructions of RE2, generously. Unlike Go, it needs some for each range of bytes in a class.
func programSize(re *syntax.Regexp) int {
	const ascii, multibyte = 2, 10
	size := 1
	for _, sub := range re.Sub {
		size += programSize(sub)
	}
	switch re.Op {
	case syntax.OpRepeat:
		size *= max(re.Min+1, re.Max)
	case syntax.OpAnyChar, syntax.OpAnyCharNotNL:
		size += 2*ascii + multibyte
	case syntax.OpLiteral:
		size += ascii * len(string(re.Rune))
	case syntax.OpCharClass:
		for i := 1; i < len(re.Rune); i += 2 {
			if re.Rune[i] > unicode.MaxASCII {
				size += multibyte
			} else {
				size += ascii
			}
		}
	}
	return size
}

// escapes matches each escape of a valid expression. The groups are the name of a Unicode class, with and without braces.
var escapes = regexp.MustCompile(`(?s)\\(?:Q.*?(?:\\E|$)|[pP](?:\{\^?(.*?)\}|(.))|.)`)

// classOnlyInGo returns the first Unicode class that RE2 does not know, or "". Go also has long names and ignores case.
func classOnlyInGo(expression string) string {
	for _, m := range escapes.FindAllStringSubmatch(expression, -1) {
		name := m[1] + m[2]
		category := unicode.Categories[name] != nil && name != "Cn" && name != "LC"
		if name != "" && name != "Any" && !category && unicode.Scripts[name] == nil {
			return m[0]
		}
	}
	return ""
}
