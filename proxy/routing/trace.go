package routing

import "net/http"

// Trace compares a request with each Route of its host, in order of precedence, and returns the name of the
// VirtualHost. It calls visit for each Route with the first condition that fails: ":path", ":method", ":authority", a
// header name, or "?" followed by a query parameter's name. failed is empty for a Route that matches.
func (t *Routes) Trace(r *http.Request, path string, visit func(route *Route, failed string)) (virtualHost string) {
	h := t.host(r.Host)
	if h == nil {
		return ""
	}
	compared := &request{Request: r, path: path}
	for _, route := range h.routes {
		visit(route, route.failed(compared))
	}
	return h.source.GetName()
}

func (m *matcher) failed(r *request) string {
	if !m.path(r.path) {
		return ":path"
	}
	for i, h := range m.headers {
		if one := (matcher{path: m.path, headers: m.headers[i : i+1]}); !one.matches(r) {
			return h.name
		}
	}
	for i, q := range m.query {
		if one := (matcher{path: m.path, query: m.query[i : i+1]}); !one.matches(r) {
			return "?" + q.name
		}
	}
	return ""
}
