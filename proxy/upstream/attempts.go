package upstream

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/proxy/internal/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/http1"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/internal/tcp"
)

// maxDetours limits the further servers that get a request after a 503, which all servers of an overloaded model may give.
const maxDetours = 2

// Attempts returns a transport for one request that is sent several times: to another server each time, until all had it.
func (c *Cluster) Attempts() *Attempts { return &Attempts{cluster: c} }

// Attempts sends one request several times.
type Attempts struct {
	// Preferred are the addresses of the servers that get the request first. Those that the Cluster does not have are
	// ignored.
	Preferred []string
	// SessionServer is the hash of the address of a server that gets the request even before those, while it is healthy.
	SessionServer uint64
	// Key is the hash for consistent hashing. 0: none.
	Key uint64
	// Prompt is for prefix-aware picking. Without it, the server with the fewest open requests is chosen.
	Prompt *prefix.Prompt
	// Informational gets the responses with a status of 1xx while RoundTrip runs. Optional.
	Informational func(status int, header http.Header)

	cluster *Cluster
	tried   []*state
	count   int
	last    string
}

// MoveTo sends the further attempts to a later version of the Cluster.
func (a *Attempts) MoveTo(c *Cluster) { a.cluster = c }

// Made returns the number of attempts so far, and the address of the server of the last one.
func (a *Attempts) Made() (count int, last string) { return a.count, a.last }

// RoundTrip implements http.RoundTripper. The caller closes the body of the request.
func (a *Attempts) RoundTrip(r *http.Request) (*http.Response, error) {
	c, content := a.cluster, body.Of(r)
	if address := affinity.Pinned(r.Context()); address != "" {
		a.tried = c.allExcept(address)
	} else if len(a.tried) >= len(c.servers) {
		a.tried = nil
	}
	reuse, detours := http1.Safe, 0
	if c.harmlessTwice(r) && (content == nil || content.Keep()) {
		reuse = http1.Any
		if c.settings.Model {
			detours = maxDetours
		}
	}
	var failure error
	for {
		l, err := c.pick(a)
		if err != nil {
			return nil, cmp.Or(failure, err)
		}
		a.tried = append(a.tried, l.state)
		response, err := a.send(r, content, l.server, reuse)
		if reuse == http1.Any && errors.Is(err, http1.ErrStale) && content.Repeatable() {
			// Only once: the request may be what ended the server.
			reuse = http1.None
			c.metrics.resends.Inc()
			response, err = a.send(r, content, l.server, reuse)
		}
		if err == nil {
			watch(response, l, content)
			// A restarted engine answers 503 while it loads, and the endpoints show the restart only later.
			if response.StatusCode != http.StatusServiceUnavailable || detours == 0 || !content.Repeatable() || !c.hasAlternative(a) {
				return response, nil
			}
			detours--
			_ = response.Body.Close() // Nobody reads it.
			continue
		}
		l.judge(r.Context(), content, err)
		l.release()
		err = fmt.Errorf("%s: %w", l.Address, err)
		if _, unsent := errors.AsType[*connectError](err); !unsent || r.Context().Err() != nil || !content.Repeatable() {
			return nil, err
		}
		failure = errors.Join(ErrNoServer, err)
	}
}

// harmlessTwice reports whether a server may get a request again that it may have handled.
func (c *Cluster) harmlessTwice(r *http.Request) bool {
	switch r.Method {
	case http.MethodGet, http.MethodHead, http.MethodOptions, http.MethodTrace, http.MethodPut, http.MethodDelete:
		return true
	}
	return r.Method == http.MethodPost && c.settings.Model && statelessInference(r.URL.Path)
}

// statelessInference reports whether a path of a model server only computes. /v1/responses does not: it stores its result.
func statelessInference(path string) bool {
	if _, rest, ok := strings.Cut(path, "/v1/"); ok {
		path = rest
	}
	switch strings.Trim(path, "/") {
	case "chat/completions", "completions", "completion", "infill", "generate", "generate_stream", "messages",
		"embeddings", "embedding", "embed", "pooling", "classify", "score", "rerank", "reranking", "v2/rerank", "moderations",
		"tokenize", "detokenize", "apply-template", "messages/count_tokens",
		"audio/transcriptions", "audio/translations", "audio/speech", "api/chat", "api/generate", "api/embed":
		return true
	}
	return false
}

// judge counts an error against the server, unless the client caused it.
func (l *lease) judge(ctx context.Context, request *body.Body, err error) {
	unsent, _ := errors.AsType[*connectError](err)
	switch {
	case request.Err() != nil:
	case errors.Is(context.Cause(ctx), context.DeadlineExceeded):
		l.failed(failing)
	case ctx.Err() != nil:
	case unsent != nil:
		l.cluster.metrics.connectionFailures.Inc()
		l.failed(unsent.fault())
	case tcp.IsLost(err):
		l.failed(silent)
	default:
		l.failed(failing)
	}
}

// watch judges the server by a response, and releases it when the response is closed.
func watch(r *http.Response, l *lease, request *body.Body) {
	b := &responseBody{ReadCloser: r.Body, lease: l, ctx: r.Request.Context(), request: request}
	if b.judged = serverError(r); b.judged {
		l.failed(failing)
	} else {
		l.answered()
	}
	r.Body = b
	if w, ok := b.ReadCloser.(io.Writer); ok && r.StatusCode == http.StatusSwitchingProtocols {
		b.judged = true
		l.succeeded()
		r.Body = &struct {
			*responseBody
			io.Writer
		}{b, w}
	}
}

// serverError reports whether a response says that the server does not work. 501 is about what the request asks for.
func serverError(r *http.Response) bool {
	const grpcInternal, grpcUnavailable = "13", "14"
	if code := r.Header["Grpc-Status"]; len(code) > 0 && (code[0] == grpcInternal || code[0] == grpcUnavailable) {
		return true
	}
	return r.StatusCode >= http.StatusInternalServerError && r.StatusCode != http.StatusNotImplemented
}

// responseBody counts a request as open until it is closed.
type responseBody struct {
	io.ReadCloser
	lease   *lease
	ctx     context.Context
	request *body.Body
	judged  bool
}

func (b *responseBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if err != nil && !b.judged {
		b.judged = true
		if errors.Is(err, io.EOF) {
			b.lease.succeeded()
		} else if b.ctx.Err() == nil { // A response that is too long for a time-out is no failure of the server.
			b.lease.judge(b.ctx, b.request, err)
		}
	}
	return n, err
}

func (b *responseBody) Close() error {
	b.lease.release()
	return b.ReadCloser.Close()
}
