package routing

import (
	"fmt"
	"net/http"
	"strings"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	"golang.org/x/net/http/httpguts"
)

// HeaderChanges is a list of changes to HTTP headers, which are applied in order.
type HeaderChanges []headerChange

type headerChange struct {
	name, value string
	// remove is true if the header is removed. Otherwise action determines how value is added.
	remove bool
	action corev3.HeaderValueOption_HeaderAppendAction
}

// headerSource is an xDS message that specifies changes to request and response headers.
type headerSource interface {
	GetRequestHeadersToAdd() []*corev3.HeaderValueOption
	GetRequestHeadersToRemove() []string
	GetResponseHeadersToAdd() []*corev3.HeaderValueOption
	GetResponseHeadersToRemove() []string
}

func compileHeaders(s headerSource) (request, response HeaderChanges, err error) {
	request, err = compileHeaderChanges("request_headers_to", s.GetRequestHeadersToAdd(), s.GetRequestHeadersToRemove())
	if err != nil {
		return nil, nil, err
	}
	response, err = compileHeaderChanges("response_headers_to", s.GetResponseHeadersToAdd(), s.GetResponseHeadersToRemove())
	return request, response, err
}

// compileHeaderChanges compiles the lists of headers to add and to remove, with the removals first. field is the prefix
// of the xDS field names, for error messages.
func compileHeaderChanges(field string, add []*corev3.HeaderValueOption, remove []string) (HeaderChanges, error) {
	var c HeaderChanges
	for i, name := range remove {
		if err := checkHeaderName(name); err != nil {
			return c, fmt.Errorf("%s_remove[%d]: %w", field, i, err)
		}
		c = append(c, headerChange{name: http.CanonicalHeaderKey(name), remove: true})
	}
	for i, h := range add {
		name, value := h.GetHeader().GetKey(), h.GetHeader().GetValue()
		if err := checkHeaderName(name); err != nil {
			return c, fmt.Errorf("%s_add[%d]: %w", field, i, err)
		}
		// In Envoy, %NAME% is a variable and %% is a literal percent sign.
		literal := strings.ReplaceAll(value, "%%", "")
		if strings.Contains(literal, "%") || !httpguts.ValidHeaderFieldValue(value) {
			return c, fmt.Errorf("%s_add[%d]: value %q of header %s has a variable or a control character; use text, with %%%% for a percent sign", field, i, value, name)
		}
		c = append(c, headerChange{name: http.CanonicalHeaderKey(name), value: strings.ReplaceAll(value, "%%", "%"), action: h.GetAppendAction()})
	}
	return c, nil
}

func checkHeaderName(name string) error {
	if !httpguts.ValidHeaderFieldName(name) || strings.EqualFold(name, "host") {
		return fmt.Errorf("%q is not a header that can be changed; use host_rewrite_literal for the host", name)
	}
	return nil
}

// Apply makes the changes to h, in order.
func (c HeaderChanges) Apply(h http.Header) {
	for _, change := range c {
		_, exists := h[change.name]
		switch {
		case change.remove:
			delete(h, change.name)
		case change.action == corev3.HeaderValueOption_APPEND_IF_EXISTS_OR_ADD:
			h[change.name] = append(h[change.name], change.value)
		case change.action == corev3.HeaderValueOption_OVERWRITE_IF_EXISTS_OR_ADD,
			change.action == corev3.HeaderValueOption_OVERWRITE_IF_EXISTS && exists,
			change.action == corev3.HeaderValueOption_ADD_IF_ABSENT && !exists:
			h[change.name] = []string{change.value}
		}
	}
}
