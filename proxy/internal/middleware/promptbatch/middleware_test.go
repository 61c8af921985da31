package promptbatch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/iotest"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
	"github.com/gangway-serving/gangway/proxy/routing"
)

const budget = 64 << 10

var errBusy = &request.Error{Status: http.StatusTooManyRequests, Code: "queue_timeout", Message: "busy"}

type listener struct{ sync.WaitGroup }

func (*listener) Context() context.Context { return context.Background() }

// bed runs the link before a script. That has no queue to admit a part, so each is sent when the last has ended.
type bed struct {
	room queue.Capacity
	// script has the response to each part, and the last one repeats. "busy" is a refusal of the queue, and "400 " a status.
	// "shrink" returns a part that can shrink, and answers any other.
	script []string
	// sent has the prompts and the weight of each part.
	sent []string
}

func withOneSlot(script ...string) *bed {
	return &bed{room: queue.Capacity{Most: 1, Free: 1}, script: script}
}

func (b *bed) Capacity(string, int) queue.Capacity { return b.room }

func (b *bed) respond(_ *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
	text := b.script[min(len(b.sent), len(b.script)-1)]
	data, _ := io.ReadAll(r.Body)
	b.sent = append(b.sent, fmt.Sprintf("%s=%d+%d", gjson.GetBytes(data, "prompt").Raw, attempt.Sequences, attempt.LaterSequences))
	response := &http.Response{StatusCode: http.StatusOK, Header: http.Header{}}
	text, isRefusal := strings.CutPrefix(text, "400 ")
	switch {
	case text == "busy":
		return nil, errBusy
	case text == "shrink" && attempt.CanShrink:
		return nil, queue.ErrShrink
	case text == "shrink":
		text = oneChoice
	case isRefusal:
		response.StatusCode = http.StatusBadRequest
	case strings.Contains(text, "data:"):
		response.Header.Set("Content-Type", "text/event-stream")
		_, attempt.Call.Failure = attempt.Call.ReadEvent("", []byte(strings.TrimPrefix(text, "data:")))
	}
	response.Body = io.NopCloser(iotest.OneByteReader(strings.NewReader(text)))
	return response, nil
}

// ask returns the status and the body of the response, and the error of the link or of the body.
func (b *bed) ask(t *testing.T, path, text string) (status int, answer string, err error) {
	t.Helper()
	memory := &body.Budget{Each: budget / 2, Total: budget}
	var background listener
	t.Cleanup(func() {
		background.Wait()
		if memory.Used() != 0 {
			t.Errorf("%d bytes are still in use", memory.Used())
		}
	})
	r := httptest.NewRequestWithContext(t.Context(), http.MethodPost, path, strings.NewReader(text))
	req := &request.Request{Listener: &background, Config: &request.Config{Table: &routing.Table{}}, Usage: &request.Usage{}}
	req.Config.Latest = func() *request.Config { return req.Config }
	req.Begin(r)
	req.SetTarget(r.Method, path)
	req.Body.Budget, req.Body.Received = memory, body.New(r.Body, r.ContentLength, memory)
	r.Body = req.Body.Received
	attempt := &request.Attempt{Destination: &routing.Destination{}}
	attempt.Sequences = 1
	attempt.Call = &responsewatch.Call{Operation: *req.Operation()}

	target := middleware.Target{Kind: middleware.Balanced, Config: req.Config, Destination: attempt.Destination, Cluster: &routing.Cluster{}}
	target.Cluster.Balancing.Queue.RequestsPerServer = b.room.Most
	response, err := New(b)(target, b.respond)(req, attempt, r)
	req.Body.Release()
	if err != nil {
		return 0, "", err
	}
	defer response.Body.Close()
	data, err := io.ReadAll(response.Body)
	return response.StatusCode, string(data), err
}

const (
	completions = "/v1/completions"
	oneChoice   = `{"choices":[{"index":0}]}`
)

func events(data ...string) string { return "data: " + strings.Join(data, "\n\ndata: ") + "\n\n" }

func TestWeightsAndParts(t *testing.T) {
	noQueue, twoSlots := queue.Capacity{}, queue.Capacity{Most: 2, Free: 2}
	for name, c := range map[string]struct {
		room             queue.Capacity
		path, body, want string
	}{
		"no queue":            {noQueue, "", `{"prompt":["a","b"],"n":3}`, `["a","b"]=6+0`},
		"choices of a chat":   {twoSlots, "/v1/chat/completions", `{"messages":[{},{}],"n":3}`, `=3+0`},
		"an absurd n":         {noQueue, "", `{"prompt":"a","n":1e99}`, `"a"=1024+0`},
		"tokens":              {twoSlots, "", `{"prompt":[1,2,3]}`, `[1,2,3]=1+0`},
		"embeddings":          {twoSlots, "/v1/embeddings", `{"input":["a","b","c"]}`, `=1+0`},
		"no JSON":             {twoSlots, "", `{`, `=1+0`},
		"a list that fits":    {queue.Capacity{Most: 2}, "", `{"prompt":["a","b"]}`, `["a","b"]=2+0`},
		"a heavy list":        {twoSlots, "", `{"prompt":[ [1] , [2,3] , [4] ]}`, `[[1]]=1+2 [[2,3]]=1+1 [[4]]=1+0`},
		"short answers":       {twoSlots, "", `{"max_tokens":0,"prompt":[ [1] , [2,3] , [4] ]}`, `[[1] , [2,3]]=2+1 [[4]]=1+0`},
		"answers without end": {twoSlots, "", `{"max_tokens":-1,"prompt":["a","b","c"]}`, `["a"]=1+2 ["b"]=1+1 ["c"]=1+0`},
		"heavy prompts":       {twoSlots, "", `{"prompt":["a","b"],"n":3}`, `["a"]=3+3 ["b"]=3+0`},
		"few slots are free":  {queue.Capacity{Most: 3, Free: 1}, "", `{"max_tokens":1,"prompt":["a","b"],"n":2}`, `["a"]=2+2 ["b"]=2+0`},
		"no slot is free":     {queue.Capacity{Most: 8}, "", `{"max_tokens":1,"prompt":[` + strings.Repeat(`"",`, 8) + `""]}`, `["",""]=2+7 ["",""]=2+5 ["",""]=2+3 ["",""]=2+1 [""]=1+0`},
		"it cannot be joined": {twoSlots, "", `{"prompt":["a","b","c"],"rid":"x"}`, `["a","b","c"]=3+0`},
	} {
		b := &bed{room: c.room, script: []string{oneChoice}}
		if _, _, err := b.ask(t, cmp.Or(c.path, completions), c.body); err != nil || strings.Join(b.sent, " ") != c.want {
			t.Errorf("%s: sent %s with the error %v, want %s", name, b.sent, err, c.want)
		}
	}
}

func TestAReturnedPartIsReplacedByASmallerOne(t *testing.T) {
	b := &bed{room: queue.Capacity{Most: 4, Free: 3}, script: []string{"shrink"}}
	_, answer, err := b.ask(t, completions, `{"max_tokens":1,"prompt":["a","b","c","d","e"]}`)
	const want = `["a","b","c"]=3+2 ["a"]=1+4 ["b","c","d"]=3+1 ["b"]=1+3 ["c","d","e"]=3+0 ["c"]=1+2 ["d","e"]=2+0 ["d"]=1+1 ["e"]=1+0`
	if got := strings.Join(b.sent, " "); err != nil || got != want {
		t.Errorf("sent %s with the error %v, want %s", got, err, want)
	}
	if got := gjson.Get(answer, "choices.#.index").Raw; got != "[0,1,2,3,4]" {
		t.Errorf("the choices have the indexes %s", got)
	}
}

func TestTwoPartsGetOneAnswer(t *testing.T) {
	for name, c := range map[string]struct{ first, second, want string }{
		"choices": {
			`{"id":"a","choices":[{"index":0},{"index":1}],"usage":{"total_tokens":900000,"details":null}}`,
			`{ "usage": {"total_tokens":900000,"details":{"cached_tokens":1}}, "id":"b", "choices": [{"text":"\"index\":0<","index":0}, {"index":1}] }` + "\n",
			`{"choices":[{"index":0},{"index":1},{"text":"\"index\":0<","index":2},{"index":3}],"id":"a","usage":{"details":{"cached_tokens":1},"total_tokens":1800000}}`,
		},
		"nothing but choices": {oneChoice, "", `{"choices":[{"index":0},{"index":1}]}`},
		"llama.cpp with one choice in each part": {
			`{"choices":[{"index":0}],"usage":{"total_tokens":2},"timings":{}}`, "", `{"choices":[{"index":0},{"index":1}],"usage":{"total_tokens":4}}`,
		},
		"llama.cpp with more": {
			`{"choices":[{"index":0},{"index":1}],"usage":{"total_tokens":2},"timings":{}}`, "",
			`{"choices":[{"index":0},{"index":1},{"index":2},{"index":3}],"timings":{},"usage":{"total_tokens":2}}`,
		},
		"the list of llama.cpp": {`[{"index":0},{"index":1}]`, `{"index":0}`, `[{"index":0},{"index":1},{"index":2}]`},
		"the list of SGLang":    {`[{"text":"a"}]`, `[{"text":"b"}]`, `[{"text":"a"},{"text":"b"}]`},
		"a stream": {
			events(`{"id":"a","created":1,"choices":[{"index":1},{"index":0}]}`, `{"id":"a","created":1,"choices":[],"usage":{"total_tokens":2}}`, doneData),
			events(`{"id":"b","created":2,"choices":[{"index":0}]}`, `{"id":"b","created":2,"choices":[],"usage":{"total_tokens":3}}`, doneData),
			events(`{"id":"a","created":1,"choices":[{"index":1},{"index":0}]}`, `{"id":"a","created":1,"choices":[{"index":2}]}`,
				`{"id":"a","created":1,"choices":[],"usage":{"total_tokens":5}}`, doneData),
		},
		"a stream with the usage of each choice": {
			events(`{"choices":[{"index":0}],"usage":{"total_tokens":2}}`), "",
			events(`{"choices":[{"index":0}],"usage":{"total_tokens":2}}`, `{"choices":[{"index":1}],"usage":{"total_tokens":2}}`),
		},
		"a stream with NaN": {
			events(`{"x":NaN,"choices":[{"y":Infinity,"index":0}]}`, `{"x":NaN,"choices":[],"usage":{"a":NaN,"b":1,"total_tokens":2}}`),
			events(`{"x":NaN,"choices":[{"y":-Infinity,"index":0}]}`, `{"x":NaN,"choices":[],"usage":{"a":1,"b":Infinity,"total_tokens":3}}`),
			events(`{"x":NaN,"choices":[{"y":Infinity,"index":0}]}`, `{"x":NaN,"choices":[{"y":-Infinity,"index":1}]}`,
				`{"x":NaN,"choices":[],"usage":{"a":NaN,"b":NaN,"total_tokens":5}}`),
		},
		"a stream without choices and blank lines": {`data: {"index":0}`, `data:{"index":0}`, events(`{"index":0}`, `{"index":1}`)},
	} {
		// With best_of, only the answers show how many each prompt gets.
		for _, list := range []string{`{"prompt":["a","b"],"best_of":3}`, fmt.Sprintf(`{"prompt":["a","b"],"n":%d}`, 1+strings.Count(c.first, `"index":1`))} {
			_, got, err := withOneSlot(c.first, cmp.Or(c.second, c.first)).ask(t, completions, list)
			if got != c.want || err != nil {
				t.Errorf("%s, for %s: error %v\n got %q\nwant %q", name, list, err, got, c.want)
			}
		}
	}
}

func TestACommentNeedsNoBlankLineToPass(t *testing.T) {
	_, got, err := withOneSlot(`data: {"index":0}`, ": ping\n"+`data:{"index":0}`).ask(t, completions, `{"prompt":["a","b"]}`)
	if want := events(`{"index":0}`) + ": ping\n" + events(`{"index":1}`); got != want || err != nil {
		t.Errorf("got %q with the error %v, want %q", got, err, want)
	}
}

const (
	threePrompts = `{"prompt":["a","b","c"]}`
	tooLong      = `{"error":{"message":"too long","code":400}}`
)

func TestAFailedPartFailsTheList(t *testing.T) {
	for _, script := range [][]string{{"400 " + tooLong}, {oneChoice, "400 " + tooLong}} {
		b := withOneSlot(script...)
		if status, got, err := b.ask(t, completions, threePrompts); status != http.StatusBadRequest || got != tooLong || len(b.sent) != len(script) {
			t.Errorf("%s: got %d %s with the error %v, after %s", script, status, got, err, b.sent)
		}
	}
	unjoinable := []string{"<html>", "[]", "[1]", "{}", `{"choices":1}`, `[{"index":0}]`, oneChoice + "{}", `{"choices":["` + strings.Repeat("a", budget) + `"]}`}
	for size := range len(oneChoice) {
		unjoinable = append(unjoinable, oneChoice[:size])
	}
	for _, second := range unjoinable {
		b := withOneSlot(oneChoice, second)
		if status, _, err := b.ask(t, completions, threePrompts); status != 0 || !errors.Is(err, errNotJoined) || len(b.sent) != 2 {
			t.Errorf("%.40q: got status %d and the error %v, after %s", second, status, err, b.sent)
		}
	}
}

func TestAFailedPartEndsAStreamWithOneErrorEvent(t *testing.T) {
	for second, want := range map[string]string{
		"busy":                    errBusy.Code,
		"400 " + tooLong:          "too long",
		events(tooLong, doneData): "too long",
		events(tooLong):           "too long",
		events(oneChoice):         errNotJoined.Code,
		oneChoice:                 errNotJoined.Code,
	} {
		for _, list := range []string{threePrompts, `{"prompt":["a","b","c"],"best_of":2}`} {
			b := withOneSlot(events(oneChoice, doneData), second)
			_, got, err := b.ask(t, completions, list)
			if ended, ok := errors.AsType[*responsewatch.StreamError](err); ok {
				got, err = got+string(inference.OpenAI.ErrorEvent(ended.Failure, "")), nil
			}
			last := got[strings.LastIndex(got, "data: "):]
			if err != nil || !strings.Contains(last, want) || strings.Count(got, `{"error"`) != 1 || len(b.sent) != 2 {
				t.Errorf("%q for %s: got %q with the error %v, after %s", second, list, got, err, b.sent)
			}
		}
	}
}

func TestPartsAndAnswersCanBeLargerThanAllMemory(t *testing.T) {
	const prompts = 200
	padding := strings.Repeat("x", 1000)
	list := fmt.Sprintf(`{"suffix":%q,"prompt":[%s""]}`, padding, strings.Repeat(`"",`, prompts-1))
	choice := `{"index":0,"text":"` + padding + `"}`
	script := slices.Repeat([]string{`{"choices":[` + choice + `]}`}, prompts)
	script[0] = `{"choices":[` + strings.Repeat(choice+",", 100) + choice + `]}`

	_, got, err := withOneSlot(script...).ask(t, completions, list)
	if choices := gjson.Get(got, "choices.#").Int(); err != nil || !gjson.Valid(got) || choices != prompts+100 {
		t.Errorf("got %d choices and the error %v", choices, err)
	}
	script[prompts-1] = ""
	if _, _, err := withOneSlot(script...).ask(t, completions, list); err == nil || errors.Is(err, io.EOF) {
		t.Errorf("an answer that has begun and lacks a part ends with %v", err)
	}
}
