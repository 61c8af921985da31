package routing

import (
	"errors"
	"net/http"
	"strconv"
	"strings"

	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
)

// Redirect is a response that redirects the client to another URL. URL parts that it leaves empty are taken from the
// request.
type Redirect struct {
	Status       int
	scheme, host string
	port         uint32
	path         PathChange
}

func compileRedirect(m *routev3.RouteMatch, a *routev3.RedirectAction) (*Redirect, error) {
	r := &Redirect{scheme: a.GetSchemeRedirect(), host: a.GetHostRedirect(), port: a.GetPortRedirect()}
	switch a.GetResponseCode() {
	case routev3.RedirectAction_MOVED_PERMANENTLY:
		r.Status = http.StatusMovedPermanently
	case routev3.RedirectAction_FOUND:
		r.Status = http.StatusFound
	case routev3.RedirectAction_SEE_OTHER:
		r.Status = http.StatusSeeOther
	case routev3.RedirectAction_TEMPORARY_REDIRECT:
		r.Status = http.StatusTemporaryRedirect
	case routev3.RedirectAction_PERMANENT_REDIRECT:
		r.Status = http.StatusPermanentRedirect
	default:
		return nil, errors.New("redirect.response_code is not known; use 301, 302, 303, 307 or 308")
	}
	var err error
	r.path, err = compilePathChange(m, a.GetPrefixRewrite(), a.GetPathRedirect(), a.GetRegexRewrite())
	return r, err
}

// Location returns the URL to redirect to, given the request, its scheme and its canonical path.
func (r *Redirect) Location(req *http.Request, scheme, path string) string {
	newScheme, host := scheme, req.Host
	if r.scheme != "" {
		newScheme = strings.ToLower(r.scheme)
	}
	port := strings.TrimPrefix(host, Hostname(host))
	switch {
	case r.host != "":
		host = r.host
	case r.port != 0, newScheme != scheme && port == defaultPorts[scheme]:
		host = Hostname(host)
	}
	if r.port != 0 {
		host += ":" + strconv.FormatUint(uint64(r.port), 10)
	}
	location := newScheme + "://" + host + r.path.Apply(path)
	if req.URL.RawQuery != "" && !strings.Contains(location, "?") {
		location += "?" + req.URL.RawQuery
	}
	return location
}

var defaultPorts = map[string]string{"http": ":80", "https": ":443"}
