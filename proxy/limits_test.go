package proxy

import (
	"context"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

func TestLargeHeadersAreRefusedLoggedAndCounted(t *testing.T) {
	s := snapshot(backend(t, text("ok")))
	b := newObserved(t, s, func(o *Options) { o.MaxHeaderSize = 2000 })
	b.secure(t, s)
	ofSize := func(size int) string {
		return strings.Replace(getRoot, "/", "/"+strings.Repeat("a", size-len(getRoot)), 1)
	}
	const cause = "the request headers are larger than 2000 bytes"
	for _, size := range []int{2001, 100_000} {
		c := b.begin(t, "80", ofSize(2000))
		expectStatus(t, c, 200)
		b.logged(t, 200, "")
		_, _ = io.WriteString(c, ofSize(size))
		expectStatus(t, c, 431)
		if r := b.logged(t, 431, cause); r.Client != "127.0.0.1" {
			t.Errorf("the client is %q", r.Client)
		}
	}
	for size, c := range map[int]*http.Client{100_000: b.client(t), 50_000: b.client(t, (*http.Protocols).SetHTTP2)} {
		do(t, c, "GET https://llm.example.com/", "X-A: "+strings.Repeat("a", size))
		b.logged(t, 431, cause)
	}
	b.refused(t, request.LimitHeaderSize, 4)
}

func TestLargeHeadersShareABudget(t *testing.T) {
	b := newObserved(t, snapshot(backend(t, http.HandlerFunc(stalling))), func(o *Options) { o.MaxConnections = 100 })
	const start = "GET /stream HTTP/1.1\r\nHost: a\r\n"
	// Each takes a little less than an eighth of the budget.
	large := start + strings.Repeat("A:\r\n", 8000)
	for range 8 {
		expectStatus(t, b.begin(t, "80", large+"\r\n"), 200)
	}
	b.begin(t, "80", large)
	b.logged(t, 503, errHeaderBudget.Message)
	do(t, b.client(t, (*http.Protocols).SetUnencryptedHTTP2), "GET http://a/stream", slices.Repeat([]string{"A: "}, 3000)...)
	b.logged(t, 503, errHeaderBudget.Message)
	expectStatus(t, b.begin(t, "80", start+"\r\n"), 200)
}

func TestLargeBodiesAreRefused(t *testing.T) {
	bothVersions(t, func(t *testing.T, version func(*http.Protocols, bool)) {
		const limit, cause = 100_000, "the request body is larger than 100000 bytes"
		b := newObserved(t, snapshot(backend(t, http.HandlerFunc(echo))), func(o *Options) { o.MaxBodySize = limit })
		client := b.client(t, version)
		post(t, client, io.LimitReader(zeros{}, limit))
		b.logged(t, 200, "")
		for _, content := range []io.Reader{strings.NewReader(strings.Repeat("a", limit+1)), zeros{}} {
			if _, got := post(t, client, content); !strings.HasPrefix(got, cause) {
				t.Errorf("response %.100q", got)
			}
			b.logged(t, 413, cause)
		}
		b.refused(t, request.LimitBodySize, 2)
	})
}

func TestExpectContinue(t *testing.T) {
	b := newBed(t, snapshot(backend(t, http.HandlerFunc(echo))), func(o *Options) { o.MaxBodySize = 100_000 })
	const start = "POST / HTTP/1.1\r\nHost: a\r\nExpect: 100-continue\r\nContent-Length: "
	expectStatus(t, b.begin(t, "80", start+"100001\r\n\r\n"), 413)
	c := b.begin(t, "80", start+"100000\r\n\r\n")
	expectStatus(t, c, 100)
	_, _ = io.CopyN(c, zeros{}, 100_000)
	expectStatus(t, c, 200)
}

func TestSlowSendersAreRefused(t *testing.T) {
	t.Parallel()
	b := newObserved(t, snapshot(backend(t, http.HandlerFunc(echo))), impatient)
	for _, rest := range []string{"X-A: ", "Content-Length: 10000\r\n\r\n", "Content-Length: 1000000\r\n\r\n"} {
		c := b.begin(t, "80", "POST / HTTP/1.1\r\nHost: a\r\n"+rest)
		go func() {
			for range time.Tick(shortTimeout / 10) {
				if _, err := io.WriteString(c, "a"); err != nil {
					return
				}
			}
		}()
		if strings.HasSuffix(rest, "\n") {
			expectStatus(t, c, 408)
		}
		b.logged(t, 408, errSlowSender.Message)
	}
	b.refused(t, request.LimitSlowClient, 3)
}

// trickle is an endless body that pauses for less than the timeout.
type trickle struct{}

func (trickle) Read(p []byte) (int, error) {
	<-time.After(shortTimeout / 10)
	return copy(p, "a"), nil
}

func TestUploadsWithoutALengthNeedTheMinimumRate(t *testing.T) {
	t.Parallel()
	bothVersions(t, func(t *testing.T, version func(*http.Protocols, bool)) {
		t.Parallel()
		b := newObserved(t, snapshot(backend(t, http.HandlerFunc(echo))), impatient)
		r, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://llm.example.com/", trickle{})
		// A client that still writes may not see the response.
		if response, err := b.client(t, version).Do(r); err == nil {
			response.Body.Close()
		}
		b.logged(t, 408, errSlowSender.Message)
	})
}

func TestAResponseDoesNotWaitForABodyThatNobodyNeeds(t *testing.T) {
	b := newBed(t, snapshot())
	c := b.begin(t, "80", "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 100000\r\n\r\n")
	if got, err := io.ReadAll(c); err != nil || !strings.HasPrefix(string(got), "HTTP/1.1 503") {
		t.Errorf("response %q: %v", got, err)
	}
}

func TestAClientThatDoesNotReadIsDisconnected(t *testing.T) {
	t.Parallel()
	bothVersions(t, func(t *testing.T, version func(*http.Protocols, bool)) {
		t.Parallel()
		endless := func(w http.ResponseWriter, _ *http.Request) { _, _ = io.Copy(w, zeros{}) }
		b := newObserved(t, snapshot(backend(t, http.HandlerFunc(endless))), impatient)
		open(t, b.client(t, version), "http://llm.example.com/")
		b.logged(t, 200, request.ErrSlowReader.Message)
		b.refused(t, request.LimitSlowClient, 1)
	})
}

func TestPausesOfTheServerAreNotThoseOfTheClient(t *testing.T) {
	t.Parallel()
	bothVersions(t, func(t *testing.T, version func(*http.Protocols, bool)) {
		t.Parallel()
		b := newBed(t, snapshot(backend(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			for range 2 {
				_, _ = io.WriteString(w, "token ")
				w.(http.Flusher).Flush()
				<-time.After(shortTimeout * 5 / 4)
			}
		}))), impatient)
		if _, got := post(t, b.client(t, version), strings.NewReader("question")); got != "token token " {
			t.Errorf("response %q", got)
		}
	})
}

func TestTooManyConnections(t *testing.T) {
	b := newObserved(t, snapshot(backend(t, text("ok"))), func(o *Options) { o.MaxConnections = 2 })
	first, second := b.begin(t, "80", ""), b.begin(t, "80", "")
	if r := expectStatus(t, b.begin(t, "80", getRoot), 503); !r.Close || r.Header.Get("Retry-After") == "" {
		t.Errorf("the refusal has the headers %v, close: %t", r.Header, r.Close)
	}
	b.logged(t, 503, "the gateway is at its limit of 2 open connections")
	b.refused(t, request.LimitConnections, 1)
	_, _ = io.WriteString(first, getRoot)
	expectStatus(t, first, 200)

	b.limits.conns.mu.Lock()
	b.limits.conns.minIdle = 0
	b.limits.conns.mu.Unlock()
	gangwaytesting.Eventually(t, "the first connection is idle", func(context.Context) error {
		return gangwaytesting.Equal(true, b.limits.conns.idleToClose() != nil)
	})
	expectStatus(t, b.begin(t, "80", getRoot), 200)
	if _, err := io.ReadAll(first); err != nil {
		t.Errorf("the idle connection did not make room: %v", err)
	}
	_, _ = io.WriteString(second, getRoot)
	expectStatus(t, second, 200)
}

func TestTooManyRequestsOnOneConnection(t *testing.T) {
	b := newObserved(t, snapshot(backend(t, http.HandlerFunc(stalling))), func(o *Options) { o.MaxConnections = 2 })
	client := b.client(t, (*http.Protocols).SetUnencryptedHTTP2)
	for range 2 {
		open(t, client, "http://llm.example.com/stream").expect(t, "token")
	}
	do(t, client, "GET http://llm.example.com/stream")
	b.logged(t, 503, "the gateway is at its limit of 2 open requests")
	b.refused(t, request.LimitRequests, 1)
}

func TestAPromptOccupiesNoMemoryDuringItsStream(t *testing.T) {
	s := snapshot(backend(t, http.HandlerFunc(stalling)))
	b := newBed(t, s)
	expectStatus(t, b.begin(t, "80", "PUT /stream HTTP/1.1\r\nHost: a\r\nContent-Length: 50000\r\n\r\n"+strings.Repeat("a", 50_000)), 200)
	gangwaytesting.Eventually(t, "the memory is free", func(context.Context) error {
		return gangwaytesting.Equal(int64(0), b.limits.bodies.Used())
	})
}
