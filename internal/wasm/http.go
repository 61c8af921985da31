package wasm

import (
	"errors"
	"io"
	"net/http"
	"net/url"
	"strconv"
)

// ReadsRequestBodies reports whether the module has a callback for them.
func (p *Plugin) ReadsRequestBodies() bool { return p.readsRequestBodies }

// ChangesBodies reports whether a body can have another length after the plugin.
func (p *Plugin) ChangesBodies() bool { return p.module.changesBodies }

// Request shows the headers of a request to the plugin, and applies its changes. Without notify, it is not called, but
// can read them later.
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

// RequestBody shows a complete body to the plugin, which can still change the headers.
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

// StreamRequestBody returns a body that passes the plugin in parts, as it is read.
func (s *Stream) StreamRequestBody(body io.ReadCloser) io.ReadCloser {
	return &filter{ReadCloser: body, stream: s, message: &s.request, callback: onRequestBody}
}

// changeRequest gives the request a new URL if the plugin has changed its path.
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
			r.URL, _ = url.ParseRequestURI(f.value) // The field is valid.
		}
	}
}

// Response shows the headers of a response, its body or both to the plugin, and applies its changes. The first part of a
// body with a length passes before Response returns, so that the plugin can still reply instead.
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
			r.StatusCode, _ = strconv.Atoi(code) // The field is valid.
		}
	}
	// The length is that of the body, whatever the plugin says.
	if r.Header["Content-Length"] = length; length == nil {
		delete(r.Header, "Content-Length")
	}
	return s.err
}

// filter passes a body through a plugin.
type filter struct {
	io.ReadCloser
	stream   *Stream
	message  *message
	callback callback
	// response is nil for a request.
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

// fill reads until the plugin lets something pass, which can be in scratch.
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
	if !m.body.held {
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
		err := m.body.hold(s.Budget)
		if err == nil {
			return
		}
		s.end(err)
	}
	if f.passed, _ = m.body.take(s.skipped); s.err != nil {
		f.passed, f.err = nil, s.err
	}
}
