package genai

import (
	"encoding/json"
	"math/rand/v2"
	"strings"
	"testing"
)

// These tests compare bytes, because a parser would hide the escapes that prevent a search.
func TestTextIsWrittenAsUTF8WithoutNUL(t *testing.T) {
	for sent, want := range map[string]string{
		`a\u0000b`:                       "a␀b",
		`caf\u00E9 \u65e5 \ud83d\udea2`:  "café 日 🚢",
		`\u003cb\u003e\u0041\/`:          "<b>A/",
		`\u0022\u005c\u000a\u001B\t\"\\`: `\"\\\n\u001b\t\"\\`,
		`\\u0000 \u005cu0000 \\\u0000`:   `\\u0000 \\u0000 \\␀`,
		`\udea2\ud83d\u0041`:             "\ufffd\ufffdA",
	} {
		object := `{"` + sent + `":"` + sent + `"}`
		arguments, _ := json.Marshal(object)
		call := `"tool_calls":[{"function":{"name":"f","arguments":` + string(arguments) + `}}]`
		message := `{"role":"assistant","content":"` + sent + `",` + call + `}`
		wantObject := `{"` + want + `":"` + want + `"}`
		wantParts := `"parts":[{"type":"text","content":"` + want + `"},{"type":"tool_call","name":"f","arguments":` + wantObject + `}]`

		c := read(t, `{"messages":[`+message+`],"`+sent+`":"`+sent+`"}`, roomy)
		assemble(t, c, "chat/completions", "application/json", roomy, `{"choices":[{"message":`+message+`}]}`)
		if !strings.Contains(c.Messages(), wantParts) || !strings.Contains(c.Output(), wantParts) || c.Parameters() != wantObject {
			t.Errorf("%s: want %s, got\n%s\n%s\n%s", sent, want, c.Messages(), c.Output(), c.Parameters())
		}

		// Each character of the arguments has its own event, which splits all of their escapes.
		chunks := []string{chunk(0, `{"content":"`+sent+`"}`)}
		for _, character := range object {
			piece, _ := json.Marshal(string(character))
			chunks = append(chunks, chunk(0, `{"tool_calls":[{"function":{"name":"f","arguments":`+string(piece)+`}}]}`))
		}
		assemble(t, c, "chat/completions", "text/event-stream", roomy, events(chunks...))
		if !strings.Contains(c.Output(), wantParts) {
			t.Errorf("%s: want %s, got the stream %s", sent, want, c.Output())
		}
	}
}

func TestJSONThatIsRecordedAsTextCanBeSearched(t *testing.T) {
	const sent, want = `{"text":"caf\u00e9\u0000 \\u00e9 \x"`, `{\"text\":\"café␀ \\\\u00e9 \\x\"`
	arguments, _ := json.Marshal(sent)
	unparsed := ReadUnparsed([]byte(sent), roomy)
	var document, stream Content
	assemble(t, &document, "generate", "application/json", roomy, sent)
	assemble(t, &stream, "generate", "text/event-stream", roomy, events(sent))
	call := read(t, `{"input":[{"type":"function_call","arguments":`+string(arguments)+`}]}`, roomy)
	for _, got := range []string{unparsed.Messages(), document.Output(), stream.Output(), call.Messages()} {
		if !strings.Contains(got, want) {
			t.Errorf("got %s, want it to contain %s", got, want)
		}
	}
}

func TestNormalizeAgreesWithTheStandardDecoder(t *testing.T) {
	pieces := strings.Fields(`a abcdefghi ! # [ ] é 日 🚢 u0000 \\ \" \/ \n \b \u0000 \u001f \u0020 \u0022 \u005C \u00e9 \ud83d \udea2 \uffff`)
	random := rand.New(rand.NewPCG(1, 2))
	for range 5000 {
		var text strings.Builder
		for range random.IntN(12) {
			text.WriteString(pieces[random.IntN(len(pieces))])
		}
		normalized := normalize(text.String())
		var want, got string
		if err := json.Unmarshal([]byte(`"`+text.String()+`"`), &want); err != nil {
			t.Fatal(err)
		}
		err := json.Unmarshal([]byte(`"`+normalized+`"`), &got)
		if err != nil || got != strings.ReplaceAll(want, "\x00", NULMarker) || needlessEscape(normalized) != "" {
			t.Fatalf("%s became %s: %v", &text, normalized, err)
		}
	}
}

func TestValuesThatExceedTheLimitsOfParsersBecomeStrings(t *testing.T) {
	nested := func(depth int, inner string) string {
		return strings.Repeat("[", depth) + inner + strings.Repeat("]", depth)
	}
	digits := strings.Repeat("9", 5000)
	for sent, want := range map[string]string{
		nested(maxDepth, "1e999999"):        nested(maxDepth, "1e999999"),
		nested(maxDepth+1, `"\u00e9"`):      nested(maxDepth, `"[\"é\"]"`),
		"[" + digits + "]":                  `["` + digits + `"]`,
		`[NaN,"\u00e9"]`:                    `"[NaN,\"é\"]"`,
		nested(maxDepth+20_000, `"\u0000"`): nested(maxDepth, `"`+nested(20_000, `\"␀\"`)+`"`),
	} {
		e := encoder{limit: roomy}
		if got := e.copyOf(value(sent)); got != want {
			t.Errorf("got %.200s, want %.200s", got, want)
		}
	}
}
