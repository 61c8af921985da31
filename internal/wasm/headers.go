package wasm

import (
	"encoding/binary"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/http/httpguts"
)

// maxHeadersSize limits how many bytes a plugin can add to a message's serialized headers. The received headers do not
// count, because the data plane has already accepted them.
const maxHeadersSize = 128 << 10

type field struct{ name, value string }

// size returns the field's serialized size, which includes two 4-byte lengths and two terminators.
func (f field) size() int { return len(f.name) + len(f.value) + 10 }

// valid reports whether the header field is safe to send, so that it cannot inject another field or request.
func (f field) valid() bool {
	switch f.name {
	case ":method", ":scheme":
		return httpguts.ValidHeaderFieldName(f.value) && f.value != http.MethodConnect
	case ":authority":
		return f.value != "" && httpguts.ValidHostHeader(f.value)
	case ":path":
		_, err := url.ParseRequestURI(f.value)
		return err == nil && f.value[0] == '/'
	case ":status":
		code, err := strconv.Atoi(f.value)
		return err == nil && isFinal(code)
	}
	return httpguts.ValidHeaderFieldName(f.name) && httpguts.ValidHeaderFieldValue(f.value)
}

func isFinal(code int) bool { return 200 <= code && code <= 599 }

// headers is the plugin's own copy of a message's headers. It is a copy because a timer callback can access it while
// the request is being forwarded.
type headers struct {
	fields  []field
	changed bool
	// received is the serialized size of the headers before the plugin changed them.
	received int
}

func newHeaders(h http.Header, pseudo ...field) headers {
	fields := append(make([]field, 0, len(pseudo)+len(h)+2), pseudo...)
	for name, values := range h {
		for _, value := range values {
			fields = append(fields, field{name, value})
		}
	}
	result := headers{fields: fields}
	result.received = result.size()
	return result
}

func (h *headers) limit() int { return h.received + maxHeadersSize }

// copyTo replaces the contents of an http.Header with the plugin's headers, except pseudo-headers. Keys without values
// are kept, because they suppress net/http's default headers.
func (h *headers) copyTo(to http.Header) {
	for name, values := range to {
		if len(values) > 0 {
			delete(to, name)
		}
	}
	values := make([]string, len(h.fields))
	for i, f := range h.fields {
		if f.name[0] == ':' {
			continue
		}
		if earlier := to[f.name]; earlier != nil {
			to[f.name] = append(earlier, f.value)
		} else {
			values[i] = f.value
			to[f.name] = values[i : i+1 : i+1]
		}
	}
}

// canonical returns a header name in net/http's canonical form. As in Envoy, host is another name for :authority.
func canonical(name []byte) string {
	if s := http.CanonicalHeaderKey(string(name)); s != "Host" {
		return s
	}
	return ":authority"
}

// get returns the first value of a header. name must be in canonical form.
func (h *headers) get(name string) (string, bool) {
	for _, f := range h.fields {
		if f.name == name {
			return f.value, true
		}
	}
	return "", false
}

func (h *headers) remove(name string) {
	h.fields, h.changed = slices.DeleteFunc(h.fields, func(f field) bool { return f.name == name }), true
}

func (h *headers) size() int {
	size := 4
	for _, f := range h.fields {
		size += f.size()
	}
	return size
}

func (h *headers) serialize() []byte {
	b := binary.LittleEndian.AppendUint32(make([]byte, 0, h.size()), uint32(len(h.fields)))
	for _, f := range h.fields {
		b = binary.LittleEndian.AppendUint32(b, uint32(len(f.name)))
		b = binary.LittleEndian.AppendUint32(b, uint32(len(f.value)))
	}
	for _, f := range h.fields {
		b = append(append(b, strings.ToLower(f.name)...), 0)
		b = append(append(b, f.value...), 0)
	}
	return b
}

func parseHeaders(b []byte) (h headers, ok bool) {
	if len(b) < 4 {
		return h, len(b) <= 1
	}
	end := 4 + 8*uint64(binary.LittleEndian.Uint32(b))
	if end > uint64(len(b)) {
		return h, false
	}
	text := b[end:]
	for sizes := range slices.Chunk(b[4:end], 8) {
		name, value := uint64(binary.LittleEndian.Uint32(sizes)), uint64(binary.LittleEndian.Uint32(sizes[4:]))
		if name+value+2 > uint64(len(text)) {
			return h, false
		}
		f := field{canonical(text[:name]), string(text[name+1:][:value])}
		if !f.valid() {
			return h, false
		}
		h.fields, text = append(h.fields, f), text[name+value+2:]
	}
	return h, true
}

// withHeaders wraps f as a host function whose first argument selects the headers or trailers of the request or the
// response.
func withHeaders(f func(*instance, *headers, []uint64) status) func(*instance, []uint64) status {
	return func(in *instance, a []uint64) status {
		s := in.stream
		if s == nil || uint32(a[0]) > 3 {
			return statusBadArgument
		}
		return f(in, [...]*headers{&s.request.headers, &s.request.trailers, &s.response.headers, &s.response.trailers}[uint32(a[0])], a[1:])
	}
}

func (in *instance) getHeadersSize(h *headers, a []uint64) status {
	return in.put32(a[0], uint32(h.size()))
}

func (in *instance) getHeaders(h *headers, a []uint64) status {
	return give(in, h.serialize(), a[0], a[1])
}

func (in *instance) setHeaders(h *headers, a []uint64) status {
	b, ok := in.view(a[0], a[1])
	if !ok {
		return statusInvalidMemory
	}
	if len(b) > h.limit() {
		return statusBadArgument
	}
	parsed, ok := parseHeaders(b)
	if !ok {
		return statusBadArgument
	}
	h.fields, h.changed = parsed.fields, true
	return statusOK
}

func (in *instance) getHeader(h *headers, a []uint64) status {
	name, ok := in.view(a[0], a[1])
	if !ok {
		return statusInvalidMemory
	}
	value, ok := h.get(canonical(name))
	if !ok {
		return statusNotFound
	}
	return give(in, value, a[2], a[3])
}

func (in *instance) addHeader(h *headers, a []uint64) status { return in.putHeader(h, a, false) }

func (in *instance) replaceHeader(h *headers, a []uint64) status { return in.putHeader(h, a, true) }

func (in *instance) putHeader(h *headers, a []uint64, replace bool) status {
	name, value, ok := in.views(a)
	if !ok {
		return statusInvalidMemory
	}
	f := field{canonical(name), string(value)}
	if replace && !strings.HasPrefix(f.name, ":") {
		h.remove(f.name)
	}
	switch {
	case h.size()+f.size() > h.limit():
		return statusInternalFailure
	case !f.valid():
		return statusBadArgument
	case f.name[0] == ':':
		h.remove(f.name)
	}
	h.fields, h.changed = append(h.fields, f), true
	return statusOK
}

func (in *instance) removeHeader(h *headers, a []uint64) status {
	name, ok := in.view(a[0], a[1])
	if !ok {
		return statusInvalidMemory
	}
	h.remove(canonical(name))
	return statusOK
}
