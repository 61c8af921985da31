package providerclient

import (
	"cmp"
	"context"
	"errors"
	"io"
	"math"
	"math/rand/v2"
	"net/http"
	"strconv"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/resend"
	"github.com/gangway-serving/gangway/proxy/internal/transport/retryafter"
)

// maxWait is the longest time between two attempts. A request is not retried if the provider's Retry-After asks for a
// longer wait.
const maxWait = 30 * time.Second

// ErrTimeout is returned when a provider sends nothing for longer than the AIService's spec.timeout.
var ErrTimeout = errors.New("spec.timeout of the AIService has expired")

// Do sends the request, with retries and corrections if needed, and returns the response for the client.
func (c *Call) Do(ctx context.Context) (*http.Response, error) {
	for {
		response, err := c.sendWithRetries(ctx)
		if err != nil {
			return nil, err
		}
		response, corrected := c.correct(response)
		if !corrected {
			return c.translate(response)
		}
		response.Body.Close()
	}
}

// sendWithRetries sends the current body, and repeats it after retryable failures until no retries are left.
func (c *Call) sendWithRetries(ctx context.Context) (*http.Response, error) {
	content, err := body.FromBytes(c.data, c.Budget)
	if err != nil {
		return nil, err
	}
	defer content.Close()
	for {
		response, err := c.attempt(ctx, content)
		wait, again := c.retryAfter(response, err, time.Now())
		switch {
		case !again:
			return response, err
		case err == nil:
			response.Body.Close()
		}
		select {
		case <-time.After(wait):
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

func (c *Call) attempt(ctx context.Context, content *body.Body) (*http.Response, error) {
	c.Attempts++
	client, code := c.client, "none"
	defer func() { client.clients.attempts.WithLabelValues(client.name, code).Inc() }()
	ctx, cancel := context.WithCancelCause(ctx)
	watched := &watchedBody{ctx: ctx, cancel: cancel, timeout: cmp.Or(client.Timeout, math.MaxInt64)}
	watched.timer = time.AfterFunc(watched.timeout, func() { cancel(ErrTimeout) })
	r := &http.Request{Method: c.method, URL: c.url(), Header: c.header, ContentLength: int64(len(c.data))}
	if len(c.data) > 0 {
		r.Body, r.GetBody = &sentOnce{content: content.Clone()}, func() (io.ReadCloser, error) { return &sentOnce{content: content.Clone()}, nil }
	}
	span := c.Span.StartSend(ctx, c.call, client.Host()) // The span is not propagated, so the provider does not learn the trace's IDs.
	watcher, r := c.call.Begin(r.WithContext(ctx), balancing.Timeouts{}, nil)
	response, err := client.connections(time.Now()).RoundTrip(r)
	watched.timer.Stop()
	if err == nil {
		watched.body, response.Body = response.Body, watched
		if c.Decompress || c.call.ReadsEvents(response) {
			responsewatch.Decompress(response)
		}
	}
	response, err = watcher.Follow(response, err, true)
	span.Follow(response, err)
	if err != nil {
		cancel(err)
		return nil, err
	}
	code = strconv.Itoa(response.StatusCode)
	return response, nil
}

// sentOnce frees a request body as soon as it has been read. With HTTP/2, net/http would close the body only after the
// whole response.
type sentOnce struct {
	content *body.Body
	ended   bool
}

func (s *sentOnce) Read(p []byte) (int, error) {
	if s.ended {
		return 0, io.EOF
	}
	n, err := s.content.Read(p)
	if errors.Is(err, io.EOF) {
		s.ended = true
		s.content.Close()
	}
	return n, err
}

func (s *sentOnce) Close() error { return s.content.Close() }

// retryAfter decides from an attempt's response or error whether to retry, and how long to wait first.
func (c *Call) retryAfter(r *http.Response, err error, now time.Time) (wait time.Duration, again bool) {
	failures := c.Attempts - c.corrections
	if failures > c.client.Retries || !resend.ByProvider(r, err) {
		return 0, false
	}
	wait = c.client.Backoff << (failures - 1)
	// Add jitter, so that requests that failed together do not retry together.
	wait = min(wait+rand.N(wait/4+1), maxWait)
	if err != nil {
		return wait, true
	}
	wait = max(wait, retryafter.Delay(r.Header, now))
	return wait, wait <= maxWait
}

// watchedBody applies a timeout to each read of a response body. The time that a slow client takes between reads does
// not count.
type watchedBody struct {
	body    io.ReadCloser
	ctx     context.Context
	cancel  context.CancelCauseFunc
	timer   *time.Timer
	timeout time.Duration
}

func (b *watchedBody) Read(p []byte) (int, error) {
	b.timer.Reset(b.timeout)
	defer b.timer.Stop()
	n, err := b.body.Read(p)
	if err != nil && !errors.Is(err, io.EOF) {
		err = cmp.Or(context.Cause(b.ctx), err)
	}
	return n, err
}

func (b *watchedBody) Close() error {
	defer b.cancel(nil)
	return b.body.Close()
}
