package wasm

import (
	"errors"
	"io"
	"net/http"
	"net/url"
	"strconv"
)

// ReadsRequestBodies reports whether the module exports a callback for request bodies.
func (p *Plugin) ReadsRequestBodies() bool { return p.readsRequestBodies }

// ChangesBodies reports whether the plugin is able to edit bodies, which can change their length.
func (p *Plugin) ChangesBodies() bool { return p.module.changesBodies }

// Request passes a request's headers to the plugin, and applies its changes. If notify is false, the plugin is not
// called, but can still read the headers in later callbacks.
func (s *Stream) Request(r *http.Request, notify bool) error {
	s.ctx, s.source, s.protocol, s.tls = r.Context(), r.RemoteAddr, r.Proto, r.TLS
	if s.target = s.Path; r.URL.RawQuery != "" {
		s.target += "?" + r.URL.RawQuery
	}
	m := &s.request
	m.headers = newHeaders(r.Header, field{":authority", r.Host}, field{":path", s.target}, field{":method", r.Method}, field{":scheme", s.Scheme})
	if !notify {
		return nil
	}
	s.open()
	defer s.in.slot.Unlock()
	s.pass(m, onRequestHeaders, len(m.headers.fields), r.Body == nil)
	s.changeRequest(r)
	return s.err
}

// RequestBody passes a complete request body to the plugin, and returns the body to forward. The plugin can still
// change the request's headers.
func (s *Stream) RequestBody(r *http.Request, body []byte) (result []byte, changed bool, err error) {
	s.in.slot.Lock()
	defer s.in.slot.Unlock()
	m := &s.request
	m.body.add(body)
	s.pass(m, onRequestBody, len(body), true)
	s.changeRequest(r)
	result, changed = m.body.take(s.skipped)
	m.body.free(s.Budget)
	return result, changed, s.err
}

// StreamRequestBody wraps a request body so that each chunk passes through the plugin as it is read.
func (s *Stream) StreamRequestBody(body io.ReadCloser) io.ReadCloser {
	return &filter{ReadCloser: body, stream: s, message: &s.request, callback: onRequestBody}
}

// changeRequest applies the plugin's header changes to a request. If the plugin changed the path, the request gets a
// new URL.
func (s *Stream) changeRequest(r *http.Request) {
	h := &s.request.headers
	if !h.changed || s.skipped {
		return
	}
	h.changed = false
	h.copyTo(r.Header)
	for _, f := range h.fields {
		switch {
		case f.name == ":authority":
			r.Host = f.value
		case f.name == ":method":
			r.Method = f.value
		case f.name == ":path" && f.value != s.target:
			s.target = f.value
			r.URL, _ = url.ParseRequestURI(f.value) // The field has already been validated.
		}
	}
}

// Response passes a response's headers, its body or both to the plugin, and applies its changes. If the body has a
// known length, its first chunk is processed before Response returns, so that the plugin can still send its own reply
// instead.
func (s *Stream) Response(r *http.Response, headers, body bool) error {
	if !headers && !body && s.in == nil {
		return nil
	}
	empty := r.ContentLength == 0 || r.Body == http.NoBody
	m, length := &s.response, r.Header["Content-Length"]
	if s.in == nil {
		s.open()
	} else {
		s.in.slot.Lock()
	}
	defer s.in.slot.Unlock()
	m.headers = newHeaders(r.Header, field{":status", strconv.Itoa(r.StatusCode)})
	if headers {
		s.pass(m, onResponseHeaders, len(m.headers.fields), empty)
	}
	switched := r.StatusCode == http.StatusSwitchingProtocols
	if body && !empty && !switched && s.plugin.readsResponseBodies && s.active() {
		f := &filter{ReadCloser: r.Body, stream: s, message: m, callback: onResponseBody, response: r}
		if r.Body = f; r.ContentLength > 0 {
			s.in.slot.Unlock()
			f.fill(make([]byte, min(r.ContentLength, 32<<10)))
			s.in.slot.Lock()
		}
		if s.plugin.ChangesBodies() {
			if r.ContentLength, length = -1, nil; errors.Is(f.err, io.EOF) {
				r.ContentLength, length = int64(len(f.passed)), []string{strconv.Itoa(len(f.passed))}
			}
		}
	}
	if m.headers.changed && !s.skipped {
		m.headers.copyTo(r.Header)
		if code, ok := m.headers.get(":status"); ok && !switched {
			r.StatusCode, _ = strconv.Atoi(code) // The field has already been validated.
		}
	}
	// Content-Length must match the body, regardless of what the plugin set.
	if r.Header["Content-Length"] = length; length == nil {
		delete(r.Header, "Content-Length")
	}
	return s.err
}

// filter is a reader that passes a body through a plugin.
type filter struct {
	io.ReadCloser
	stream   *Stream
	message  *message
	callback callback
	// response is the response whose body is filtered, or nil for a request body.
	response *http.Response

	passed []byte
	err    error
}

func (f *filter) Read(p []byte) (int, error) {
	if len(p) == 0 {
		return 0, nil
	}
	f.fill(p)
	n := copy(p, f.passed)
	if f.passed = f.passed[n:]; len(f.passed) > 0 {
		return n, nil
	}
	f.passed = nil
	return n, f.err
}

// fill reads from the body until the plugin releases some data, or an error occurs. f.passed may then point into
// scratch.
func (f *filter) fill(scratch []byte) {
	for len(f.passed) == 0 && f.err == nil {
		var n int
		n, f.err = f.ReadCloser.Read(scratch)
		if last := errors.Is(f.err, io.EOF); n > 0 || last {
			f.show(scratch[:n], last)
		}
	}
}

func (f *filter) show(part []byte, last bool) {
	s, m := f.stream, f.message
	s.in.slot.Lock()
	defer s.in.slot.Unlock()
	if !m.body.retained {
		m.body.free(s.Budget)
	}
	m.body.add(part)
	switch size := len(m.body.content()); {
	case last && f.response != nil && len(f.response.Trailer) > 0:
		if len(part) > 0 {
			s.pauses(m, f.callback, size, false)
		}
		m.trailers = newHeaders(f.response.Trailer)
		if s.pass(m, onResponseTrailers, len(m.trailers.fields), true); !s.skipped {
			m.trailers.copyTo(f.response.Trailer)
		}
	case last:
		s.pass(m, f.callback, size, true)
	case s.pauses(m, f.callback, size, false):
		err := m.body.retain(s.Budget)
		if err == nil {
			return
		}
		s.end(err)
	}
	if f.passed, _ = m.body.take(s.skipped); s.err != nil {
		f.passed, f.err = nil, s.err
	}
}
