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
	"time"

	"github.com/tidwall/gjson"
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
	number, plane int
	sent          time.Duration
	conn          net.Conn
	// delivered is the number of its sequences that have reached an engine.
	delivered int
	// reached is when the first of them did, and firstToken when an engine has generated one for it, or 0.
	reached, firstToken time.Duration
	// result is nil while the request is open.
	result *result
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
}

func (c *client) apiKey() string { return "sk-" + c.Name }

func (r *request) message() (path string, body []byte) {
	fields := object{"model": "llm", "stream": r.Stream, "n": r.choices()}
	if r.Tenants > 0 {
		fields["cache_salt"] = fmt.Sprint("tenant-", r.tenant)
	}
	if !r.NoMaxTokens {
		fields["max_tokens"] = r.tokens
	}
	if r.ReadsSlowly {
		fields["logprobs"] = 1
	}
	if r.Prompts > 0 {
		fields["prompt"] = r.listOfPrompts()
		return "/v1/completions", must(json.Marshal(fields))
	}
	fields["messages"] = r.messages()
	return "/v1/chat/completions", must(json.Marshal(fields))
}

// exchange sends the request and reads its answer.
func (r *request) exchange() *result {
	defer r.conn.Close()
	if patience := cmp.Or(r.stopsAfter, r.Timeout); patience > 0 {
		_ = r.conn.SetDeadline(time.Now().Add(patience))
	}
	path, body := r.message()
	// A refusal can come before the whole request is sent, so only the response counts.
	_, _ = fmt.Fprintf(r.conn, "POST %s HTTP/1.1\r\nHost: %s\r\nAuthorization: Bearer %s\r\n%s: %d\r\n"+
		"Content-Type: application/json\r\nContent-Length: %d\r\n\r\n%s", path, r.deployment.host(), r.apiKey(), numberHeader, r.number, len(body), body)
	response, err := http.ReadResponse(bufio.NewReader(r.conn), nil)
	if err != nil {
		return failure(err)
	}
	if response.StatusCode != http.StatusOK {
		text, _ := io.ReadAll(response.Body)
		return refusal(text)
	}
	return r.readAnswer(response.Body)
}

func (r *request) readAnswer(body io.Reader) *result {
	var text bytes.Buffer
	for {
		_, err := io.CopyN(&text, body, readSize)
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
