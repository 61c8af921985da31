package wasmplugins

import (
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/internal/wasm"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// filterRequest passes a request to the plugin, and applies the plugin's changes.
func (p *plugin) filterRequest(req *request.Request, r *http.Request, s *wasm.Stream) error {
	resolveConnectionHeader(r.Header)
	withBody := p.OnRequest && r.Body != nil && p.module.ReadsRequestBodies()
	if withBody {
		if err := prepareBody(req, r, s); err != nil {
			return err
		}
	}
	original := r.URL
	err := s.Request(r, p.OnRequest)
	if err == nil && withBody {
		err = p.filterBody(req, r, s)
	}
	if err != nil {
		return err
	}
	path, isPath := req.Path(), true
	if r.URL != original {
		path, isPath = routing.CanonicalPath(request.PathOf(r.URL))
	}
	if !isPath {
		return request.ErrNoPath
	}
	req.SetTarget(r.Method, path)
	return nil
}

// prepareBody decompresses the request body if necessary, and gives the stream the body's size, which the stream uses
// to select an instance of the plugin.
func prepareBody(req *request.Request, r *http.Request, s *wasm.Stream) error {
	// Decompress first. If later middleware decompressed the body, it would forward text that the plugin has not seen.
	if r.Header["Content-Encoding"] != nil && mayBeReadLater(req) {
		if err := req.Body.Decompress(r); err != nil && !request.IsUnreadable(err) {
			return err
		}
	}
	s.BodySize = r.ContentLength
	if s.BodySize >= 0 || req.Attempt.GRPC {
		return nil
	}
	if err := body.Of(r).Load(); err != nil {
		return err
	}
	data, _ := body.Of(r).Bytes()
	s.BodySize = int64(len(data))
	return nil
}

func mayBeReadLater(req *request.Request) bool {
	if req.Attempt.Destination == nil || req.Attempt.GRPC {
		return false
	}
	return req.Attempt.ToModel() || len(req.Route.Forward.Reserves()) > 0 || req.Client.Accounts.ReadBodies()
}

// filterBody passes the request body through the plugin. The plugin sees the whole body before a server gets any of it,
// unless the body is too large to buffer or is gRPC, whose clients can wait for responses before they finish sending.
// Such bodies are streamed.
func (p *plugin) filterBody(req *request.Request, r *http.Request, s *wasm.Stream) error {
	content, budget := body.Of(r), req.Body.Budget
	if req.Attempt.GRPC || r.ContentLength > min(budget.Each, budget.Total) {
		if p.module.ChangesBodies() {
			r.ContentLength = -1
			delete(r.Header, "Content-Length")
		}
		// Use a clone, because the server can still be reading the body after the chain has returned.
		source := content.Clone()
		req.AtEnd(func() { source.Close() })
		filtered := body.New(s.StreamRequestBody(source), r.ContentLength, budget)
		req.Body.CloseOnRelease(filtered)
		r.Body = filtered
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
	err = req.Body.Set(r, data)
	if encoding != nil {
		r.Header["Content-Encoding"] = encoding
	}
	return err
}

// resolveConnectionHeader removes the headers that a client lists in its Connection header. If that were left to later
// middleware, a client could remove headers that a plugin has set.
func resolveConnectionHeader(h http.Header) {
	lists := h["Connection"]
	delete(h, "Connection")
	for _, list := range lists {
		for item := range strings.SplitSeq(list, ",") {
			if name := http.CanonicalHeaderKey(strings.TrimSpace(item)); name == "Upgrade" || name == "Te" {
				h.Add("Connection", name)
			} else {
				delete(h, name)
			}
		}
	}
}
