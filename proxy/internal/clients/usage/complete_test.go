package usage

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/gangway-serving/gangway/internal/inference/payload"
)

// readThrough returns what a client gets of a response, and what a Meter sees. A response that ends with "..." is cut there.
func readThrough(text string, options Options) (string, Result) {
	text, isCut := strings.CutSuffix(text, "...")
	end := io.EOF
	if isCut {
		end = errors.New("the client has left")
	}
	r, seen := &http.Response{Header: http.Header{}, ContentLength: -1}, &results{}
	r.Body = io.NopCloser(io.MultiReader(strings.NewReader(text), iotest.ErrReader(end)))
	if strings.HasPrefix(text, "data") {
		r.Header.Set("Content-Type", "text/event-stream")
	}
	Meter(r, options, seen)
	out, _ := io.ReadAll(r.Body)
	_ = r.Body.Close()
	return string(out), (*seen)[0]
}

const (
	openingChoice = `{"choices":[{"delta":{"role":"assistant","content":""},"finish_reason":null}]`
	textChoice    = `{"choices":[{"delta":{"content":"a"},"finish_reason":null}]`
	lastChoice    = `{"choices":[{"delta":{"content":"a"},"finish_reason":"stop"}]`
	opening       = openingChoice + `,"usage":{"prompt_tokens":10,"completion_tokens":0,"prompt_tokens_details":{"cached_tokens":3,"created_cache_tokens":4}}}`
)

func running(choice string, output int) string {
	return fmt.Sprintf(`%s,"usage":{"prompt_tokens":10,"completion_tokens":%d,"completion_tokens_details":{"reasoning_tokens":0}}}`, choice, output)
}

func TestWhatIsAnEstimate(t *testing.T) {
	const (
		start = `{"type":"message_start","message":{"usage":{"input_tokens":5,"cache_read_input_tokens":3,"cache_creation_input_tokens":2,"output_tokens":0}}}`
		delta = `{"type":"content_block_delta","delta":{"text":"a"}}`
	)
	one, two := Estimate{text: 400, choices: 1}, Estimate{text: 400, choices: 2}
	list, audio := Estimate{text: 400, choices: 2, prompts: texts{2, 200, 200}}, Estimate{choices: 1, seconds: 6.5}
	for name, tc := range map[string]struct {
		request   Estimate
		response  string
		want      Tokens
		estimated bool
	}{
		"a stream":                     {one, data(token, final, "[DONE]"), Tokens{10, 5, 3, 0}, false},
		"a stream without usage":       {one, data(token, "[DONE]"), Tokens{100, 1, 0, 0}, true},
		"cut after its usage":          {list, data(token, final) + "...", Tokens{10, 5, 3, 0}, false},
		"a document cut after usage":   {two, "{" + counts + ",...", Tokens{10, 5, 3, 0}, false},
		"a stopped chat":               {one, data(opening, running(textChoice, 1), running(textChoice, 17)) + "...", Tokens{10, 17, 3, 4}, false},
		"stopped before its text":      {one, data(opening) + "...", Tokens{10, 0, 3, 4}, true},
		"stopped without its cache":    {one, data(running(textChoice, 2)) + "...", Tokens{10, 2, 0, 0}, true},
		"two stopped answers":          {two, data(opening, opening, running(textChoice, 1), running(textChoice, 1)) + "...", Tokens{10, 2, 3, 4}, true},
		"a stopped list":               {list, data(running(textChoice, 1)) + "...", Tokens{100, 1, 0, 0}, true},
		"a stopped message":            {one, data(start, delta, delta) + "...", Tokens{10, 2, 3, 2}, true},
		"a message that ends early":    {one, data(start, delta, delta), Tokens{10, 2, 3, 2}, true},
		"a stopped response":           {one, data(`{"type":"response.output_text.delta","delta":"a"}`) + "...", Tokens{100, 1, 0, 0}, true},
		"queued with an empty usage":   {Estimate{text: 400, choices: 1, background: true}, `{"usage":{"input_tokens":0,"output_tokens":0}}`, Tokens{100, maxGuess, 0, 0}, true},
		"an hour of audio":             {audio, `{"text":"a","usage":{"type":"duration","seconds":3600}}`, Tokens{Input: 360_000}, false},
		"verbose_json":                 {audio, `{"duration":1.2,"segments":[{"duration":9}]}`, Tokens{Input: 200}, false},
		"a duration in quotes":         {audio, `{"duration":"1.2"}`, Tokens{Input: 200}, false},
		"audio with tokens":            {audio, `{"usage":{"type":"tokens","input_tokens":14,"output_tokens":45}}`, Tokens{14, 45, 0, 0}, false},
		"audio without a duration":     {audio, "Hello.", Tokens{Input: 700}, true},
		"a duration that is no number": {audio, `{"duration":"NaN"}`, Tokens{Input: 700}, true},
		"the duration of other work":   {one, `{"duration":100}`, Tokens{100, 4, 0, 0}, true},
	} {
		for _, hidden := range []Hidden{HideNothing, HideRunning, HideRunning | HideFinal} {
			_, seen := readThrough(tc.response, Options{Hidden: hidden, Choices: tc.request.choices})
			if got, estimated := tc.request.Complete(seen, 0); got != tc.want || estimated != tc.estimated {
				t.Errorf("%s, hiding %d: got %v and %t, want %v and %t", name, hidden, got, estimated, tc.want, tc.estimated)
			}
		}
	}
}

func TestTheRunningUsageIsHidden(t *testing.T) {
	const quoting = `{"choices":[{"delta":{"content":",\"usage\":{\"completion_tokens\":1}"}}]`
	sent := data(opening, running(textChoice, 1), running(quoting, 2), textChoice+`, "usage": {"completion_tokens": 3}}`, running(lastChoice, 4), running(lastChoice, 5))
	plain := data(openingChoice+"}", textChoice+"}", quoting+"}", textChoice+"}", lastChoice+"}")
	for name, tc := range map[string]struct {
		hidden    Hidden
		end, want string
	}{
		"the client wants no usage":        {HideRunning | HideFinal, data(final, "[DONE]"), data(lastChoice+"}", "[DONE]")},
		"the client wants the final usage": {HideRunning, data(final, "[DONE]"), data(lastChoice+"}", final, "[DONE]")},
		"the finish has the final usage":   {HideRunning, data("[DONE]"), data(running(lastChoice, 5), "[DONE]")},
	} {
		if got, _ := readThrough(sent+tc.end, Options{Hidden: tc.hidden, Choices: 2}); got != plain+tc.want {
			t.Errorf("%s: the client got\n%s", name, got)
		}
	}
}

func TestTheDurationOfAnUpload(t *testing.T) {
	const wav = "RIFF....WAVEfmt \x10\x00\x00\x00\x01\x00\x01\x00...."
	withJunk := strings.Replace(wav, "WAVE", "WAVEJUNK\x01\x00\x00\x00..", 1)
	for header, want := range map[string]float64{
		"ID3" + wav + "zzzz": 36, withJunk + "\x00\x7d\x00\x00": 18,
		wav + "\x00\x7d\x00\x00": 18, wav + "\x00\x00\x00\x00": 72, wav + "\xff\xff\xff\xff": 2, wav: 36,
	} {
		if got := likelySeconds(post("/v1/audio/translations"), 576_000, []byte(header)); got != want {
			t.Errorf("%q: got %v s, want %v", header, got, want)
		}
	}
	if got := likelySeconds(post("/v1/images/edits"), 576_000, nil); got != 0 {
		t.Errorf("an image takes %v s", got)
	}
}

func TestAnAliasDoesNotHideTheHeaderOfAnUpload(t *testing.T) {
	const part = "--x\r\nContent-Disposition: form-data; name=%q\r\n\r\n%s\r\n"
	form := fmt.Sprintf(part+part+"--x--", "model", strings.Repeat("a", 100), "file", "RIFF....WAVEfmt ............\x00\x7d\x00\x00")
	p, err := payload.Scan([]byte(form), "multipart/form-data; boundary=x")
	if err != nil {
		t.Fatal(err)
	}
	p = p.With(p.ModelEdit("b"))
	if got := OfRequest(post("/v1/audio/transcriptions"), p).seconds; got != float64(len(p.Data))/32_000 {
		t.Errorf("got %v s for %d bytes", got, len(p.Data))
	}
}

func TestWhichFetchEndsTheBackground(t *testing.T) {
	const used = `"usage":{"input_tokens":10,"output_tokens":5}`
	for members, want := range map[string]bool{
		`"status":"completed",` + used: true, `"status":"incomplete","background":true,` + used: true, `"status":"cancelled",` + used: true,
		`"status":"failed","usage":null`: true, `"status":"cancelled","usage":null`: false, `"status":"in_progress",` + used: false,
		`"status":"completed","background":false,` + used: false, `"status":"completed","metadata":{` + used + `}`: false,
	} {
		response := `{"id":"resp_1","output":[{"id":"msg_1","status":"queued"}],` + members + "}"
		for _, text := range []string{response, data(`{"type":"response.done","response":` + response + "}")} {
			if _, seen := readThrough(text, Options{Stored: true}); seen.EndsBackground() != want || seen.Stored.ID != "resp_1" {
				t.Errorf("%s: got %t for %+v", text, !want, seen.Stored)
			}
		}
	}
}

func TestTheRunningCountsOfSeveralAnswersAddUp(t *testing.T) {
	second := func(choice string) string { return strings.Replace(choice, `[{`, `[{"index":1,`, 1) }
	sent := data(opening, second(opening), running(textChoice, 10), running(second(textChoice), 20), running(second(lastChoice), 25), running(textChoice, 30))
	if _, seen := readThrough(sent+"...", Options{Hidden: HideRunning, Choices: 2}); seen.Tokens != (Tokens{10, 55, 3, 4}) {
		t.Errorf("got %v", seen.Tokens)
	}
}

func TestEachPartOfAListReportsTheCacheOfOnePrompt(t *testing.T) {
	list := Estimate{choices: 10, prefix: sharedPrefix{prompts: 10, total: 4400, common: 400}}
	seen := Result{Input: 1100, Cached: 300, HasInput: true, Complete: true, cachedCoversOnePrompt: true}
	for parts, want := range map[int64]string{10: "300 false", 5: "600 true"} {
		if got, estimated := list.In(Parts{Sent: parts}).Complete(seen, 0); fmt.Sprint(got.Cached, estimated) != want {
			t.Errorf("in %d parts: got %d and %t, want %s", parts, got.Cached, estimated, want)
		}
	}
}
