package endpointpicker

import (
	"net/http"
	"slices"
	"strings"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	extprocv3 "github.com/envoyproxy/go-control-plane/envoy/service/ext_proc/v3"
)

// changeHeaders applies an endpoint picker's header mutations to h. It does not set pseudo-headers, or headers that
// could contradict the body's length.
func changeHeaders(h http.Header, m *extprocv3.HeaderMutation) {
	for _, name := range m.GetRemoveHeaders() {
		h.Del(name)
	}
	for _, option := range m.GetSetHeaders() {
		name := option.GetHeader().GetKey()
		if strings.HasPrefix(name, ":") || strings.EqualFold(name, "Content-Length") || strings.EqualFold(name, "Transfer-Encoding") {
			continue
		}
		value := option.GetHeader().GetValue()
		if raw := option.GetHeader().GetRawValue(); len(raw) > 0 {
			value = string(raw)
		}
		// Pickers echo every header that they received, with one value per name, so leave unchanged headers as they
		// are.
		if !slices.Contains(lines(name, h.Values(name)), value) {
			h.Set(name, value)
		}
	}
}

// lines returns a header's values as they are sent to a picker. They are joined into one value so that the picker does
// not lose any, except for Set-Cookie, which cannot be joined.
func lines(name string, values []string) []string {
	switch {
	case len(values) < 2 || strings.EqualFold(name, "Set-Cookie"):
		return values
	case strings.EqualFold(name, "Cookie"):
		return []string{strings.Join(values, "; ")}
	default:
		return []string{strings.Join(values, ", ")}
	}
}

// headerMap converts headers to the ext_proc format. further holds additional headers as alternating names and values.
func headerMap(h http.Header, further ...string) *corev3.HeaderMap {
	m := &corev3.HeaderMap{}
	add := func(name, value string) {
		m.Headers = append(m.Headers, &corev3.HeaderValue{Key: name, RawValue: []byte(value)})
	}
	for i := 0; i < len(further); i += 2 {
		add(further[i], further[i+1])
	}
	for name, values := range h {
		for _, value := range lines(name, values) {
			add(strings.ToLower(name), value)
		}
	}
	return m
}
