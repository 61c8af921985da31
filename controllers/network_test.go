package controllers_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"path"
	"slices"
	"strings"
	"sync"

	"k8s.io/client-go/rest"
)

// network is the connection of a manager to the API server. It records the writes, and can disconnect
// after a number of them, as if the manager had stopped.
type network struct {
	mu      sync.Mutex
	written []string
	// forbidden are the requests that were rejected because of missing permissions.
	forbidden []string
	left      int
	// disconnected is closed when no further request gets through; nil while there is no limit.
	disconnected chan struct{}
	// onResponse, if set, is called for each response, one at a time.
	onResponse func(req *http.Request, status int)
	// paused maps resources to a channel; their watches deliver nothing until it is closed.
	paused map[string]chan struct{}
}

// pauseWatches stops the watches of a resource, for example "pods", until resume is called.
func (n *network) pauseWatches(resource string) (resume func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	until := make(chan struct{})
	if n.paused == nil {
		n.paused = map[string]chan struct{}{}
	}
	n.paused[resource] = until
	return sync.OnceFunc(func() { close(until) })
}

// watchBody is the response body of a watch.
type watchBody struct {
	io.ReadCloser
	net      *network
	resource string
	ctx      context.Context
}

func (b watchBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	b.net.mu.Lock()
	until := b.net.paused[b.resource]
	b.net.mu.Unlock()
	if until != nil {
		select {
		case <-until:
		case <-b.ctx.Done():
		}
	}
	return n, err
}

var errDisconnected = errors.New("the manager is disconnected")

// disconnectAfter disconnects the manager after that number of writes. The channel is closed then.
func (n *network) disconnectAfter(writes int) <-chan struct{} {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.left, n.disconnected = writes, make(chan struct{})
	return n.disconnected
}

// reconnect removes the limit of disconnectAfter.
func (n *network) reconnect() {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.disconnected = nil
}

// writes returns the writes so far, without Events.
func (n *network) writes() []string {
	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.Clone(n.written)
}

// admit reports whether a request is sent.
func (n *network) admit(req *http.Request) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.disconnected != nil {
		select {
		case <-n.disconnected:
			return false
		default:
		}
	}
	if req.Method == http.MethodGet || strings.Contains(req.URL.Path, "/events") || req.URL.Query().Has("dryRun") {
		return true
	}
	n.written = append(n.written, req.Method+" "+req.URL.Path)
	if n.disconnected != nil {
		if n.left--; n.left <= 0 {
			close(n.disconnected)
		}
	}
	return true
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(req *http.Request) (*http.Response, error) { return f(req) }

func (n *network) wrap(next http.RoundTripper) http.RoundTripper {
	return roundTripper(func(req *http.Request) (*http.Response, error) {
		if !n.admit(req) {
			return nil, errDisconnected
		}
		resp, err := next.RoundTrip(req)
		if err == nil && resp.StatusCode == http.StatusForbidden {
			if err := n.recordForbidden(req, resp); err != nil {
				return nil, err
			}
		}
		if err == nil && req.URL.Query().Get("watch") == "true" {
			if *watchLag > 0 {
				resp.Body = delayed(resp.Body, *watchLag)
			}
			resp.Body = watchBody{ReadCloser: resp.Body, net: n, resource: path.Base(req.URL.Path), ctx: req.Context()}
		}
		if err == nil && n.onResponse != nil {
			n.mu.Lock()
			defer n.mu.Unlock()
			n.onResponse(req, resp.StatusCode)
		}
		return resp, err
	})
}

// recordForbidden records a request that was rejected because of missing permissions. An exceeded quota
// and a terminating namespace have the same HTTP status.
func (n *network) recordForbidden(req *http.Request, resp *http.Response) error {
	body, err := io.ReadAll(resp.Body)
	if err != nil {
		return err
	}
	resp.Body = io.NopCloser(bytes.NewReader(body))
	if bytes.Contains(body, []byte(" cannot ")) {
		n.mu.Lock()
		defer n.mu.Unlock()
		n.forbidden = append(n.forbidden, req.Method+" "+req.URL.Path)
	}
	return nil
}

// intercept calls before for each request of the manager, which fails if it returns an error. Call it before the
// manager starts.
func (env *managerEnv) intercept(before func(*http.Request) error) {
	env.config = rest.CopyConfig(env.server.Config)
	env.config.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(req *http.Request) (*http.Response, error) {
			if err := before(req); err != nil {
				return nil, err
			}
			return next.RoundTrip(req)
		})
	})
}
