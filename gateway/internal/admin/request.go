package admin

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/http/httpguts"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// request is a request to explain.
type request struct {
	*http.Request
	port int32
	tls  bool
	// serverName is that of the TLS handshake, and host the header Host without a port.
	serverName, host string
	// path is the canonical one.
	path string
	// model is the name in the body.
	model string
}

func parseRequest(q *query) (*request, error) {
	given := cmp.Or(q.values.Get("url"), q.values.Get("explain"))
	text := given
	if before, _, found := strings.Cut(text, "://"); !found || strings.ContainsAny(before, "/?") {
		text = "http://" + text
	}
	u, err := url.Parse(text)
	if err != nil || u.Hostname() == "" || u.Scheme != "http" && u.Scheme != "https" {
		return nil, invalid("the URL", given, "use http[s]://HOST[:PORT]/PATH")
	}
	r := &request{Request: &http.Request{URL: u, Host: u.Host, Header: http.Header{}}, tls: u.Scheme == "https", model: q.values.Get("model")}
	defaultPort, defaultMethod := "80", http.MethodGet
	if r.tls {
		defaultPort, r.serverName = "443", strings.ToLower(u.Hostname())
	}
	port, err := strconv.ParseUint(cmp.Or(u.Port(), defaultPort), 10, 16)
	if r.port = int32(port); err != nil {
		return nil, invalid("the port", u.Port(), "use a number up to 65535")
	}
	if r.model != "" {
		defaultMethod = http.MethodPost
	}
	if r.Method = cmp.Or(q.values.Get("method"), defaultMethod); !httpguts.ValidHeaderFieldName(r.Method) || r.Method == http.MethodConnect {
		return nil, invalid("the method", r.Method, "use one such as GET or POST")
	}
	for i, line := range slices.Concat(q.values["header"], q.Header.Values(adminapi.ExplainHeader)) {
		name, value, found := strings.Cut(line, ":")
		if value = strings.TrimSpace(value); !found || !httpguts.ValidHeaderFieldName(name) || !httpguts.ValidHeaderFieldValue(value) {
			// The line can have a credential.
			return nil, fail(http.StatusBadRequest, "header number %d is not valid; use the form NAME: VALUE", i+1)
		}
		if strings.EqualFold(name, "Host") {
			r.Host = value
		} else {
			r.Header.Add(name, value)
		}
	}
	r.host = strings.ToLower(routing.Hostname(r.Host))
	r.path, _ = routing.CanonicalPath(cmp.Or(u.EscapedPath(), "/")) // That of a URL with a host begins with a slash.
	return r, nil
}
