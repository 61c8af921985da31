package genai

import (
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/internal/inference/payload"
)

// BenchmarkReadInput converts requests of about 100 KB, and reads their attributes as the audit log does.
func BenchmarkReadInput(b *testing.B) {
	chat := func(messages int, text string) string {
		message := `,{"role":"user","content":"` + strings.Repeat(text, 100_000/messages/len(text)) + `"}`
		return `{"model":"m","messages":[` + strings.Repeat(message, messages)[1:] + `]}`
	}
	definition := `,{"type":"function","name":"run","description":"` + strings.Repeat("It runs a command. ", 45) +
		`","parameters":{"type":"object","properties":{"command":{"type":"string"},"seconds":{"type":"number"}},"required":["command"]}}`
	turn := `,{"type":"function_call","call_id":"c1","name":"run","arguments":"{\"command\":\"cat main.go\"}"},` +
		`{"type":"function_call_output","call_id":"c1","output":"` + strings.Repeat(`\tfmt.Println(\"A gangway leads to a ship.\")\n`, 40) + `"}`
	for _, tc := range []struct{ name, body string }{
		{"prose", chat(1, "A ship has a bridge to the pier. ")},
		{"quotes", chat(100, `A \"gangway\" leads to a ship.\n`)},
		{"UTF-8", chat(20, "舷梯通向一艘船。")},
		{"escaped", chat(20, `\u8237\u68af\u901a\u5411\u4e00\u8258\u8239\u3002`)},
		{"accents", chat(20, `Un caf\u00e9 pr\u00e8s de la passerelle. `)},
		{"agent", `{"model":"m","tools":[` + strings.Repeat(definition, 20)[1:] + `],"input":[` + strings.Repeat(turn, 40)[1:] + `]}`},
	} {
		b.Run(tc.name, func(b *testing.B) {
			p, err := payload.Scan([]byte(tc.body), "application/json")
			if err != nil {
				b.Fatal(err)
			}
			b.SetBytes(int64(len(tc.body)))
			b.ReportAllocs()
			for b.Loop() {
				c := ReadInput(p, roomy)
				if c.Messages() == "" || c.SystemInstructions() != "" || c.Parameters() != "" || len(c.Tools()) > len(tc.body) {
					b.Fatal("the attributes do not match the request")
				}
			}
		})
	}
}

// BenchmarkStream reads chunks that do not match the template, because each of them has different padding.
func BenchmarkStream(b *testing.B) {
	var chunks []string
	for i := range 100 {
		chunks = append(chunks, `{"id":"r1","object":"chat.completion.chunk","created":1,"model":"m","choices":[{"index":0,"delta":{"content":" word"},`+
			`"logprobs":null,"finish_reason":null}],"obfuscation":"`+strings.Repeat("x", i%7)+`"}`)
	}
	body := []byte(events(chunks...))
	b.ReportAllocs()
	for b.Loop() {
		o := begin("chat/completions", "text/event-stream", roomy, unlimited)
		o.Write(body)
		o.Finish(&Content{}, true)
	}
}
