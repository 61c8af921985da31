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

// request is the hypothetical client request that the user wants explained.
type request struct {
	*http.Request
	port int32
	tls  bool
	// serverName is the server name (SNI) in the TLS handshake, and host is the Host header without a port.
	serverName, host string
	// path is the URL's path in canonical form.
	path string
	// model is the model name in the request body.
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
			// Do not quote the line, because it can contain a credential.
			return nil, fail(http.StatusBadRequest, "header number %d is not valid; use the form NAME: VALUE", i+1)
		}
		if strings.EqualFold(name, "Host") {
			r.Host = value
		} else {
			r.Header.Add(name, value)
		}
	}
	r.host = strings.ToLower(routing.Hostname(r.Host))
	r.path, _ = routing.CanonicalPath(cmp.Or(u.EscapedPath(), "/")) // This cannot fail, because the path of a URL with a host begins with a slash.
	return r, nil
}
