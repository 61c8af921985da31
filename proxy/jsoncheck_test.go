package proxy

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

const (
	accentedChat = `{"model":"a","messages":[{"role":"user","content":"Où?"}]}`
	notUTF8      = `^400 {"error":{.*encode it as UTF-8`
	jsonType     = "Content-Type: application/json"
	withAliceKey = "Authorization: Bearer " + aliceKey
)

var otherEncodings = []encoding.Encoding{
	unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM),
	unicode.UTF16(unicode.BigEndian, unicode.UseBOM), unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM),
	utf32.UTF32(utf32.LittleEndian, utf32.UseBOM), utf32.UTF32(utf32.LittleEndian, utf32.IgnoreBOM),
	utf32.UTF32(utf32.BigEndian, utf32.UseBOM), utf32.UTF32(utf32.BigEndian, utf32.IgnoreBOM),
	charmap.Windows1252,
}

func encodedAs(t *testing.T, e encoding.Encoding, text string) string {
	t.Helper()
	encoded, err := e.NewEncoder().String(text)
	if err != nil {
		t.Fatal(err)
	}
	return encoded
}

// countingBytes gives each Service of a host a server that responds with the size of the request body.
func countingBytes(h *host) *ir.Snapshot {
	return h.snapshotWith(func(_ string, w http.ResponseWriter, r *http.Request) {
		size, _ := io.Copy(io.Discard, r.Body)
		fmt.Fprint(w, size)
	})
}

func withLargeBuffers(o *Options) { o.MaxBufferedBodySize, o.BodyBufferBudget = 1<<20, 16<<20 }

func TestJSONToAModelMustBeUTF8(t *testing.T) {
	for name, s := range map[string]*ir.Snapshot{
		"by model name":             countingBytes(newHost(t).model("a", "models: [a]")),
		"with a default model":      countingBytes(newHost(t).model("a", "models: [a]").model("d", "")),
		"with another default":      countingBytes(newHost(t).model("a", "models: [a]").route("", "{"+toWeb+"}")),
		"without model names":       countingBytes(newHost(t).model("a", "")),
		"with a key":                countingBytes(newHost(t).model("a", "").requireKey("a")),
		"a user's route":            countingBytes(newHost(t).route("", "{"+toEngine+"}")),
		"a Service behind a policy": countingBytes(newHost(t).route("", "{"+toWeb+"}").requireKey("own-0")),
		"a fallback provider":       addProvider(t, snapshot(), replyAtNoon),
	} {
		t.Run(name, func(t *testing.T) {
			b := newProviderBed(t, s, withLargeBuffers)
			const chat = "POST /v1/chat/completions "
			for _, e := range otherEncodings {
				short, long := encodedAs(t, e, accentedChat), encodedAs(t, e, strings.Repeat(" ", body.Small)+accentedChat)
				for _, header := range []string{jsonType, "Content-Type: text/plain", "Content-Type: application/octet-stream"} {
					b.expectAnswers(t, map[string]string{chat + short: notUTF8, chat + long: notUTF8}, withAliceKey, header)
				}
				b.expectAnswers(t, map[string]string{chat + zip(short): notUTF8}, withAliceKey, "Content-Encoding: gzip")
				b.expectAnswers(t, map[string]string{chat + short: "^4(00|15) "}, withAliceKey, "Content-Encoding: br")
				b.expectAnswers(t, map[string]string{chat + short: "^400 "}, withAliceKey, "Content-Type: multipart/form-data; boundary=b")
			}
			b.expectAnswers(t, map[string]string{chat + accentedChat: "^200 ", chat + "\ufeff" + accentedChat: "^200 "}, withAliceKey, jsonType)
		})
	}
}

func TestAnEncodingErrorHasTheFormatOfTheClientsAPI(t *testing.T) {
	wide := encodedAs(t, otherEncodings[0], accentedChat)
	newBed(t, countingBytes(newHost(t).model("a", ""))).expectAnswers(t, map[string]string{
		"POST /v1/messages " + wide: `^400 {.*encode it as UTF-8.*"invalid_request_error"`, "POST /own/path " + wide: `^400 {"error":{.*"unreadable_body"`,
	})
}

func TestBodiesThatAreNotJSONForAModelAreForwarded(t *testing.T) {
	expectUnchanged := func(b *bed, path, content string, headers ...string) {
		t.Helper()
		b.expectAnswers(t, map[string]string{"POST " + path + " " + content: fmt.Sprintf("^200 %d$", len(content))}, append(headers, withAliceKey)...)
	}
	wide := encodedAs(t, otherEncodings[0], accentedChat)
	for _, h := range []*host{newHost(t).model("a", ""), newHost(t).model("a", "").requireKey("a")} {
		b := newBed(t, countingBytes(h))
		form := "--b\r\nContent-Disposition: form-data; name=file; filename=a.wav\r\n\r\n" + wide + "\r\n--b--\r\n"
		expectUnchanged(b, "/v1/audio/transcriptions", form, "Content-Type: multipart/form-data; boundary=b")
		expectUnchanged(b, "/v1/audio/transcriptions", "\x00\x00{\x00\x81\xff", "Content-Type: audio/pcm")
		expectUnchanged(b, "/invocations", "\xff\xd8\xff\xe0", "Content-Type: image/jpeg")
		expectUnchanged(b, "/invocations", "{}\n{}\n", "Content-Type: application/jsonlines")
		expectUnchanged(b, "/v2/models/a/infer", `{"inputs":[]}`+"\x00\x00\x80\xff", "Content-Type: application/octet-stream")
		expectUnchanged(b, "/v1/models/a:predict", `{"instances":[NaN]}`, jsonType)
		expectUnchanged(b, "/upload", strings.Repeat("\xff", 2*maxBuffered))
	}
	web := "{" + toWeb + "}"
	expectUnchanged(newBed(t, countingBytes(newHost(t).route("", web))), "/messages", wide, jsonType)
	for _, h := range []*host{newHost(t).route("", web).requireKey("own-0"), newHost(t).model("a", "models: [a]").route("", web)} {
		b := newBed(t, countingBytes(h))
		for _, content := range []string{wide, "{\"a\":\"\xe9\"}", `{"a":NaN}`, "\ufeff{}"} {
			expectUnchanged(b, "/users/1/messages", content, jsonType)
		}
	}
}

func TestAnAuditedServiceDoesNotGetJSONThatTheLogCannotRead(t *testing.T) {
	b := newAudited(t, countingBytes(newHost(t).route("", "{"+toWeb+"}")), auditlog.Settings{})
	for _, e := range otherEncodings {
		b.wantRecord(t, "POST /v1/chat/completions "+encodedAs(t, e, accentedChat), map[string]string{httpStatusKey: "400", backendsKey: ""})
	}
	span := b.wantRecord(t, `POST /v1/completions {"seed":NaN,"prompt":"When?"}`, map[string]string{httpStatusKey: "200"})
	if !strings.Contains(span.Get(inputKey), "When?") {
		t.Errorf("NaN hides the prompt: %v", span)
	}
}

// Engines accept these requests, so they would run them on the default model, or without the policy's limits.
func TestFieldsCannotHideFromRoutingAndPolicies(t *testing.T) {
	const start, end = `POST /v1/completions {"x":`, `,"model":"a","n":100}`
	deep := strings.Repeat("[", payload.MaxDepth) + strings.Repeat("]", payload.MaxDepth)
	for name, h := range map[string]*host{
		"by model name":        newHost(t).model("a", "models: [a]"),
		"with a default model": newHost(t).model("a", "models: [a]").model("d", ""),
		"with a key":           newHost(t).model("a", "").requireKey("a"),
		"only with slots":      newHost(t).model("a", ""),
	} {
		t.Run(name, func(t *testing.T) {
			b := newBed(t, countingBytes(h))
			const notFinite = "^400 .*send a finite number"
			b.expectAnswers(t, map[string]string{
				start + "NaN" + end: notFinite, start + "Infinity" + end: notFinite, start + `{"1":-Infinity}` + end: notFinite,
				start + deep + end: "^400 .*levels deep", start + `"NaN"` + end: "^200 ",
			}, withAliceKey)
			b.expectAnswers(t, map[string]string{start + "1" + end: "^400 "}, withAliceKey, "Content-Type: multipart/form-data; boundary=b")
			b.expectAnswers(t, map[string]string{start + "1" + end: "^415 "}, withAliceKey, "Content-Encoding: br")
		})
	}
}
