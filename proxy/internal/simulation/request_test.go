package simulation

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"slices"
	"strconv"
	"time"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
)

const (
	// numberHeader tells an engine which request it has got, since several can have the same body.
	numberHeader = "X-Number"
	// readSize is what a client reads at once, and a slow one in a step.
	readSize = 2 << 10
)

// request is one try of a call, on a connection of its own.
type request struct {
	*call
	number, plane, pod int
	sent, closed       time.Duration
	conn               net.Conn
	// delivered is the number of its sequences that have reached an engine.
	delivered int
	// jobs are what engines have got of it, apart from prefill.
	jobs []*job
	// atPrefill is the number of calls that prefill servers have open for it.
	atPrefill int
	// paired is when the data plane last picked a pair for it. That is later than sent if another model failed the request first.
	paired time.Duration
	// reached is when the first of them did, and firstToken when an engine has generated one for it, or 0.
	reached, firstToken time.Duration
	// engines have got some of its sequences. spread is when the second of them did.
	engines []*engine
	spread  time.Duration
	// promptAt is the first server that received the prompt, and promptArrived is the time of arrival.
	promptAt      *engine
	promptArrived time.Duration
	// seenBy are the Pods that have got any of it, also for prefill.
	seenBy []*engine
	// receipts has an entry for each call that a backend has received for it, even if the backend has rejected that call.
	receipts []receipt
	bodySize int
	told     told
	// receivedTokens is how many tokens its client has read in the response.
	receivedTokens int
	// salts has an entry for each call that an engine or a provider has got for it.
	salts []sentSalt
	// atBadVersion has the times at which it has come to an engine with a defect. metDefect says that it has failed there.
	atBadVersion []time.Duration
	metDefect    bool
	// metEngineError says that an engine has returned an error for it, because of a defect or an outage.
	metEngineError bool
	// actedOnBy are the engines that have started it, if it has side effects.
	actedOnBy []*engine
	// wasNotFound says that a fetch of its stored response has got status 404.
	wasNotFound bool
	// result is nil while the request is open.
	result *result
}

// told has the models that the parts of a response name.
type told struct {
	header, trailer string
	body            []string
}

func (r *request) String() string {
	return fmt.Sprintf("request %d (%s, priority %d, plane %d)", r.number, r.Name, r.Priority, r.plane)
}

// undelivered returns the number of its sequences that wait in the data plane.
func (r *request) undelivered() int {
	if r.result != nil {
		return 0
	}
	return max(0, r.sequences()-r.delivered)
}

type outcome string

const (
	answered outcome = "is answered"
	givenUp  outcome = "is given up"
	refused  outcome = "is refused"
	broken   outcome = "gets a broken answer"
)

type result struct {
	outcome outcome
	// code is that of a refusal.
	code, detail string
	// retryAfter and isFinal are what a refusal tells an SDK about the next try.
	retryAfter time.Duration
	isFinal    bool
	// flaws are those that the Parser has found.
	flaws []flaw
}

func (c *client) apiKey() string { return "sk-" + c.Name }

// body returns the JSON of its requests.
func (c *call) body() []byte {
	fields := object{"model": c.way().name, "stream": c.Stream}
	if c.Tenants > 0 {
		fields["cache_salt"] = c.ownSalt()
	}
	if c.UsesTools && c.api() == chatAPI {
		fields["tools"] = []object{{"type": "function", "function": object{"name": "search"}}}
	}
	switch c.api() {
	case responsesAPI:
		c.addResponsesFields(fields)
	case messagesAPI:
		fields["messages"], fields["max_tokens"] = c.messages(), c.tokens
	case ollamaAPI:
		fields["messages"], fields["options"] = c.messages(), object{"num_predict": c.tokens}
	default:
		c.addFieldsOfChoices(fields)
	}
	return must(json.Marshal(fields))
}

// addFieldsOfChoices adds those of a chat or a completion.
func (c *call) addFieldsOfChoices(fields object) {
	fields["n"] = c.choices()
	if !c.NoMaxTokens {
		fields["max_tokens"] = c.tokens
	}
	if c.ReadsSlowly {
		fields["logprobs"] = 1
	}
	if c.AsksForUsage && c.Stream {
		fields["stream_options"] = object{"include_usage": true}
	}
	switch {
	case c.Prompts > 0:
		fields["prompt"] = c.listOfPrompts()
	case c.api() == completionsAPI:
		fields["prompt"] = text(c.topic, c.PromptBytes)
	default:
		fields["messages"] = c.messages()
	}
}

// exchange sends the request and reads its answer.
func (r *request) exchange() *result {
	defer r.conn.Close()
	in := patientReader{conn: r.conn, idleTimeout: r.IdleTimeout}
	if patience := cmp.Or(r.stopsAfter, r.Timeout); patience > 0 {
		in.deadline = time.Now().Add(patience)
		_ = r.conn.SetDeadline(in.deadline)
	}
	body, protocol := r.body(), "HTTP/1.1"
	r.bodySize = len(body)
	if r.UsesHTTP10 {
		protocol = "HTTP/1.0"
	}
	// A refusal can come before the whole request is sent, so only the response counts.
	_, _ = fmt.Fprintf(r.conn, "POST %s %s\r\nHost: %s\r\n%s\r\nUser-Agent: %s\r\n%s: %d\r\nX-Request-Id: %d\r\n"+
		"Content-Type: application/json\r\nContent-Length: %d\r\n\r\n%s",
		r.api(), protocol, r.way().host, r.credentials(), userAgents[r.Parser], numberHeader, r.number, r.number, len(body), body)
	response, err := http.ReadResponse(bufio.NewReader(in), nil)
	if err != nil {
		return failure(err)
	}
	result := r.readResponse(response, in)
	r.told.header, r.told.trailer = response.Header.Get(modelrouting.RespondingModelHeader), response.Trailer.Get(modelrouting.RespondingModelHeader)
	return result
}

func (r *request) readResponse(response *http.Response, in patientReader) *result {
	switch {
	case response.StatusCode != http.StatusOK:
		return r.readRefusal(response)
	case r.InBackground:
		return r.fetchTwice(response, in)
	case r.Parser != "":
		text, err := io.ReadAll(response.Body)
		return r.parse(string(text), err)
	}
	return r.readAnswer(response.Body)
}

// patientReader gives up when nothing has come for idleTimeout, and at its deadline. Each can be zero.
type patientReader struct {
	conn        net.Conn
	idleTimeout time.Duration
	deadline    time.Time
}

func (p patientReader) Read(data []byte) (int, error) {
	if next := time.Now().Add(p.idleTimeout); p.idleTimeout > 0 {
		if !p.deadline.IsZero() && p.deadline.Before(next) {
			next = p.deadline
		}
		_ = p.conn.SetReadDeadline(next)
	}
	return p.conn.Read(data)
}

func (r *request) readRefusal(response *http.Response) *result {
	text, _ := io.ReadAll(response.Body)
	refused := refusal(text)
	if r.IdleTimeout == 0 {
		return refused
	}
	status := response.StatusCode
	isRetried := status >= http.StatusInternalServerError ||
		slices.Contains([]int{http.StatusRequestTimeout, http.StatusConflict, http.StatusTooManyRequests}, status)
	refused.isFinal = !isRetried || response.Header.Get("X-Should-Retry") == "false"
	if seconds, _ := strconv.Atoi(response.Header.Get("Retry-After")); seconds <= 60 {
		refused.retryAfter = time.Duration(seconds) * time.Second
	}
	return refused
}

func (r *request) readAnswer(body io.Reader) *result {
	var text bytes.Buffer
	for {
		n, err := io.CopyN(&text, body, readSize)
		r.receivedTokens += bytes.Count(text.Bytes()[text.Len()-int(n):], []byte(tokenText))
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return failure(err)
		}
		if r.ReadsSlowly {
			time.Sleep(step)
		}
	}
	// A later part of a list can be refused after the stream has begun.
	if i := bytes.Index(text.Bytes(), []byte(`{"error"`)); i >= 0 {
		return refusal(text.Bytes()[i:])
	}
	got, want := bytes.Count(text.Bytes(), []byte(tokenText)), r.allTokens()
	if got != want {
		return &result{outcome: broken, detail: fmt.Sprintf("%d tokens instead of %d", got, want)}
	}
	return &result{outcome: answered}
}

func refusal(body []byte) *result {
	return &result{outcome: refused, code: gjson.GetBytes(body, "error.code").Str, detail: string(bytes.TrimSpace(body))}
}

func failure(err error) *result {
	if errors.Is(err, os.ErrDeadlineExceeded) || errors.Is(err, net.ErrClosed) {
		return &result{outcome: givenUp}
	}
	return &result{outcome: broken, detail: err.Error()}
}
