package proxy

import (
	"cmp"
	"errors"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/gangway-serving/gangway/internal/wasm"
	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/filter"
	"github.com/gangway-serving/gangway/proxy/internal/sse"
	"github.com/gangway-serving/gangway/proxy/routing"
)

var (
	errPlugin         = &failure{status: http.StatusServiceUnavailable, code: "plugin_failed", message: "a plugin of the route failed"}
	errPluginResponse = &failure{status: http.StatusBadGateway, code: "response_too_large", message: "the response is too large for a plugin of the route"}
)

// withPlugins passes a request through the WasmPlugins of its route, and its response in the opposite order.
func withPlugins(t target, next handler) handler {
	for _, f := range slices.Backward(t.filters(filter.Wasm)) {
		inner := next
		next = func(e *exchange, r *http.Request) (*http.Response, error) {
			response, err := e.config.plugins[f.Policy].inForce().handle(e, r, inner)
			if reply, ok := errors.AsType[*wasm.Reply](err); ok {
				return e.pluginReply(reply), nil
			}
			return response, err
		}
	}
	return next
}

func (p *plugin) handle(e *exchange, r *http.Request, next handler) (*http.Response, error) {
	if !p.loaded() {
		select {
		case <-p.loading.Done():
		case <-r.Context().Done():
			return nil, r.Context().Err()
		}
	}
	if p.err != nil {
		if err := p.failed(p.err); err != nil {
			return nil, err
		}
		return next(e, r)
	}
	s := p.module.NewStream(wasm.Exchange{
		ID: e.record.RequestID, Scheme: e.origin.scheme, Path: e.path, Route: e.route.Name, Cluster: e.record.Cluster,
		Start: e.record.Time, Budget: &e.server.limits.bodies, Failed: p.failed,
	})
	e.atEnd(s.Close)
	if err := p.request(e, r, s); err != nil {
		return nil, err
	}
	response, err := next(e, r)
	if err != nil {
		// Plugins see the errors of the data plane too.
		if s.Err() == nil {
			response = e.fail(err)
		}
		if response == nil {
			return nil, cmp.Or(s.Err(), err)
		}
	}
	return p.response(e, response, s)
}

func (p *plugin) request(e *exchange, r *http.Request, s *wasm.Stream) error {
	resolveConnectionHeader(r.Header)
	target, withBody := r.URL, p.OnRequest && r.Body != nil && p.module.ReadsRequestBodies()
	if withBody {
		if err := e.decompressPrompt(r); err != nil && !unreadable(err) {
			return err
		}
		if s.BodySize = r.ContentLength; s.BodySize < 0 && !e.toGRPC() {
			// The size selects the instance.
			if err := body.Of(r).Load(); err != nil {
				return err
			}
			data, _ := body.Of(r).Bytes()
			s.BodySize = int64(len(data))
		}
	}
	err := s.Request(r, p.OnRequest)
	if err == nil && withBody {
		err = p.requestBody(e, r, s)
	}
	if err == nil && r.URL != target {
		var ok bool
		if e.path, ok = routing.CanonicalPath(pathOf(r.URL)); !ok {
			return errNoPath
		}
	}
	return err
}

// decompressPrompt does early what later links can do. They would pass on text that a plugin has not seen.
func (e *exchange) decompressPrompt(r *http.Request) error {
	if r.Header["Content-Encoding"] == nil || e.destination == nil || e.toGRPC() {
		return nil
	}
	if !e.toModel() && len(e.route.Forward.Reserves()) == 0 && !slices.ContainsFunc(e.accounts, account.readsBodies) {
		return nil
	}
	if err := body.Of(r).Load(); err != nil {
		return err
	}
	return e.decompress(r)
}

// requestBody shows the whole body before a server gets any of it, unless it is too large or the client waits for answers.
func (p *plugin) requestBody(e *exchange, r *http.Request, s *wasm.Stream) error {
	content, budget := body.Of(r), &e.server.limits.bodies
	if e.toGRPC() || r.ContentLength > min(budget.Each, budget.Total) {
		if p.module.ChangesBodies() {
			r.ContentLength = -1
			delete(r.Header, "Content-Length")
		}
		// The server can still read when the chain has returned.
		source := content.Clone()
		e.atEnd(func() { source.Close() })
		filtered := body.New(s.StreamRequestBody(source), r.ContentLength, budget)
		r.Body, e.scan.held = filtered, append(e.scan.held, filtered)
		return nil
	}
	if err := content.Load(); err != nil {
		return err
	}
	data, _ := content.Bytes()
	data, changed, err := s.RequestBody(r, data)
	if err != nil || !changed {
		return err
	}
	encoding := r.Header["Content-Encoding"]
	err = e.setBody(r, data)
	if encoding != nil {
		r.Header["Content-Encoding"] = encoding
	}
	return err
}

func (p *plugin) response(e *exchange, r *http.Response, s *wasm.Stream) (*http.Response, error) {
	withBody, status := p.OnResponse, r.StatusCode
	if sse.Announced(r.Header) {
		withBody = p.OnStreamChunk
	}
	err := s.Response(r, p.OnResponse, withBody && e.record.Method != http.MethodHead)
	if r.StatusCode != status {
		e.record.Status = r.StatusCode
	}
	if err == nil {
		return r, nil
	}
	r.Body.Close()
	if errors.Is(err, body.ErrTooLarge) {
		err = errPluginResponse
	}
	return nil, err
}

func (e *exchange) pluginReply(reply *wasm.Reply) *http.Response {
	if reply.Header["Content-Type"] == nil {
		reply.Header.Set("Content-Type", "text/plain")
	}
	response := e.reply(reply.Status, reply.Header, reply.Body)
	if e.grpc && reply.GRPCStatus >= 0 {
		response.Header.Set(grpcStatus, strconv.Itoa(reply.GRPCStatus))
	}
	return response
}

// resolveConnectionHeader removes the headers that a client names in Connection now. Later, it would remove those that a
// plugin has set.
func resolveConnectionHeader(h http.Header) {
	lists := h["Connection"]
	delete(h, "Connection")
	for _, list := range lists {
		for name := range strings.SplitSeq(list, ",") {
			if name = http.CanonicalHeaderKey(strings.TrimSpace(name)); name == "Upgrade" || name == "Te" {
				h.Add("Connection", name)
			} else {
				delete(h, name)
			}
		}
	}
}
