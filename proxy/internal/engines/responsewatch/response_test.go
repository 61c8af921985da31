package responsewatch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/iotest"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

const (
	role    = `data: {"choices":[{"delta":{"role":"assistant"}}]}` + "\n\n"
	token   = `data: {"id":"chatcmpl-0123456789abcdef0123456789abcdef","object":"chat.completion.chunk","choices":[{"delta":{"content":"a"}}]}` + "\n\n"
	broken  = `{"error":{"message":"the engine has failed, which a message of some length explains to the client","code":500}}`
	refused = `data: {"error":{"message":"too long","code":400}}` + "\n\n"
	done    = "data: [DONE]\n\n"
	comment = ": ping\n\n"
)

var failed = "data: " + broken + "\n\n"

// notes are what an Observer was told, without repetitions.
type notes []string

func (n *notes) add(note string) {
	if len(*n) == 0 || (*n)[len(*n)-1] != note {
		*n = append(*n, note)
	}
}
func (n *notes) Worked()                     { n.add("worked") }
func (n *notes) Failed(f *inference.Failure) { n.add(fmt.Sprint(f.Status)) }
func (n *notes) Stalled()                    { n.add("stalled") }

func (*notes) Aborted() (byClient bool) { return false }

// serve returns a stream with the texts, pauses and errors of a script. Like a transport, it ends with its context.
func serve(ctx context.Context, script []any) *http.Response {
	body, w := io.Pipe()
	context.AfterFunc(ctx, func() { w.CloseWithError(ctx.Err()) })
	go func() {
		defer w.Close()
		for _, step := range script {
			switch step := step.(type) {
			case string:
				_, _ = io.WriteString(w, step)
			case error:
				w.CloseWithError(step)
			case time.Duration:
				select {
				case <-time.After(step):
				case <-ctx.Done():
					w.CloseWithError(ctx.Err())
				}
			}
		}
	}()
	return &http.Response{StatusCode: http.StatusOK, Header: http.Header{"Content-Type": {"text/event-stream"}}, ContentLength: -1, Body: body}
}

func TestWhatBecomesOfAStream(t *testing.T) {
	const s = time.Second
	limits := balancing.Timeouts{FirstToken: 10 * s, BetweenTokens: 3 * s}
	// The code of a StreamError follows the body.
	const noEvent = "no_event"
	for name, tc := range map[string]struct {
		script   []any
		timeouts balancing.Timeouts
		// headers is when they are released. body is that of the script unless it is set.
		headers     time.Duration
		status      int
		body, notes string
		err         string
	}{
		"an answer":            {script: []any{s, role, token, done}, headers: s, notes: "worked"},
		"an error first":       {script: []any{s, failed, done}, headers: s, status: 500, body: broken, notes: "500"},
		"an error in parts":    {script: []any{failed[:9], s, failed[9:]}, headers: s, status: 500, body: broken, notes: "500"},
		"an unfinished error":  {script: []any{"data: " + broken}, status: 500, body: broken, notes: "500"},
		"an older llama.cpp":   {script: []any{`error: {"code":500,"message":"a"}` + "\n\n"}, status: 500, body: `{"error":{"code":"","message":"a","type":"server_error"}}`, notes: "500"},
		"a client's error":     {script: []any{refused, done}, notes: "400"},
		"an error after role":  {script: []any{role + failed + done}, status: 500, body: broken, notes: "500"},
		"an error after token": {script: []any{token, token, failed, done}, notes: "worked 500"},
		"a late error":         {script: []any{time.Minute, failed}, headers: maxHeaderDelay, notes: "500"},
		"a comment":            {script: []any{s, comment, s, failed}, headers: s, notes: "500"},
		"a bare comment":       {script: []any{s, ":\n", time.Minute, token}, headers: s, notes: "worked"},
		"no event":             {script: []any{s}, headers: s, err: ErrNoEvent.Error()},
		"no event, late":       {script: []any{time.Minute}, headers: maxHeaderDelay, body: noEvent, notes: "502"},
		"only a comment":       {script: []any{comment}, body: comment + noEvent, notes: "502"},
		"lines of JSON":        {script: []any{s, `{"text":"a"}` + "\n", s, `{"text":"b"}` + "\n"}, headers: s, notes: "worked"},
		"a bare error":         {script: []any{broken + "\n"}, status: 500, body: broken + "\n", notes: "500"},
		"space, then an error": {script: []any{" \n", s, failed}, headers: s, status: 500, body: broken, notes: "500"},
		"half an event":        {script: []any{token[:20], io.ErrUnexpectedEOF}, err: ErrNoEvent.Error()},
		"a huge first event":   {script: []any{"data: " + strings.Repeat("x", 2*maxBuffered), time.Minute, "\n\n"}, notes: "worked"},

		"tokens in time":    {script: []any{role, 9 * s, token, 2 * s, token, 2 * s, done}, timeouts: limits, headers: 9 * s, notes: "worked"},
		"no token":          {script: []any{role, time.Hour}, timeouts: limits, headers: 10 * s, err: "timeouts.firstToken"},
		"an error for role": {script: []any{role, 5 * s, failed}, timeouts: limits, headers: 5 * s, status: 500, body: broken, notes: "500"},
		"an empty answer":   {script: []any{role}, timeouts: limits},
		"only comments": {
			script: []any{6 * s, comment, 6 * s, token}, timeouts: limits, headers: 6 * s, body: comment + "firstToken_timeout", notes: "stalled",
		},
		"no further token": {
			script: []any{token, 2 * s, comment, 2 * s, token}, timeouts: limits, body: token + comment + "betweenTokens_timeout", notes: "worked stalled",
		},
		"a long prompt": {script: []any{time.Hour, token}, timeouts: balancing.Timeouts{BetweenTokens: s}, headers: maxHeaderDelay, notes: "worked"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var told notes
				call, start := &Call{Operation: inference.Of("POST", "/v1/chat/completions"), Streams: true}, time.Now()
				a, request := call.Begin(httptest.NewRequestWithContext(t.Context(), "POST", "/", nil), tc.timeouts, &told)
				r, err := a.Follow(serve(request.Context(), tc.script), nil, true)
				if (err == nil) != (tc.err == "") || err != nil && !strings.HasPrefix(err.Error(), tc.err) || time.Since(start) != tc.headers {
					t.Fatalf("the result came after %s with the error %v", time.Since(start), err)
				}
				if err != nil {
					return
				}
				var sent string
				for _, step := range tc.script {
					text, _ := step.(string)
					sent += text
				}
				body, err := io.ReadAll(iotest.HalfReader(r.Body))
				if ended, ok := errors.AsType[*StreamError](err); ok {
					body, err = append(body, ended.Failure.Code...), nil
				}
				if string(body) != cmp.Or(tc.body, sent) || err != nil || r.StatusCode != cmp.Or(tc.status, 200) || strings.Join(told, " ") != tc.notes {
					t.Errorf("status %d, %v, notes %v, body %.500q", r.StatusCode, err, told, body)
				}
			})
		})
	}
}

func TestASlowClientUsesNoTimeOfTheServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		call := &Call{Operation: inference.Of("POST", "/v1/completions")}
		a, request := call.Begin(httptest.NewRequestWithContext(t.Context(), "POST", "/", nil), balancing.Timeouts{BetweenTokens: time.Second}, nil)
		r, err := a.Follow(serve(request.Context(), []any{token, token, token}), nil, true)
		for err == nil {
			time.Sleep(time.Minute)
			_, err = r.Body.Read(make([]byte, 512))
		}
		if call.Failure != nil {
			t.Errorf("%+v", call.Failure)
		}
	})
}

// FuzzStream checks that a stream passes unchanged unless it fails before it begins, however it arrives.
func FuzzStream(f *testing.F) {
	for _, text := range []string{role + token + done, failed + done, comment + failed, token + token + failed, refused, "data:\r\n\r\n:"} {
		f.Add(text, uint8(7))
	}
	f.Fuzz(func(t *testing.T, text string, size uint8) {
		var script []any
		for rest := text; rest != ""; rest = rest[min(len(rest), int(size)+1):] {
			script = append(script, rest[:min(len(rest), int(size)+1)])
		}
		call := &Call{Operation: inference.Of("POST", "/v1/completions")}
		a, request := call.Begin(httptest.NewRequestWithContext(t.Context(), "POST", "/", nil), balancing.Timeouts{}, nil)
		r, err := a.Follow(serve(request.Context(), script), nil, true)
		if err != nil {
			if strings.Contains(text, "\n\n") {
				t.Errorf("%q has an event: %v", text, err)
			}
			return
		}
		body, _ := io.ReadAll(r.Body)
		if passed := r.StatusCode == http.StatusOK; passed && string(body) != text || !passed && call.Failure.ByClient() {
			t.Errorf("got status %d and %q of %q", r.StatusCode, body, text)
		}
	})
}
