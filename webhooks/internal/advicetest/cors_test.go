package advicetest

import (
	"errors"
	"net/http"
	"net/url"
)

const (
	openToAll = `{allowOrigins: ["*"], allowCredentials: true}`
	corsRoute = `route: {apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: web}, spec: {parentRefs: [{name: llm, sectionName: http}],
		hostnames: [web.example.com], rules: [{filters: [{type: CORS, cors: ` + openToAll + `}], backendRefs: [{name: chat, port: 8000}]}]}}`
	routeFilter = `route.spec.rules.0.filters.0.cors`
)

var corsEntries = []entry{
	{
		rule: "cors-credentials", given: given(modelServing, `ref.cors: `+openToAll), harm: anySiteUsesCookies("llm.example.com"), because: "cookies",
		advice: ways{`list the origins`: `ref.cors.allowOrigins: ["https://chat.example.com"]`, `remove allowCredentials`: `ref.cors.allowCredentials: null`},
	},
	{
		rule: "route-cors-credentials", given: given(modelServing, corsRoute), harm: anySiteUsesCookies("web.example.com"), because: "cookies",
		advice: ways{`list the origins`: routeFilter + `.allowOrigins: ["https://chat.example.com"]`, `remove allowCredentials`: routeFilter + `.allowCredentials: null`},
	},
	{
		rule: "gateway-cors-origin", given: given(modelServing, `ref.cors.allowOrigins: ["localhost:3000"]`), harm: developmentPageFails, because: "allowOrigins",
		advice: ways{`use "http://localhost:3000"`: `ref.cors.allowOrigins: ["http://localhost:3000"]`},
	},
}

// corsHeaders returns the CORS headers with which the proxy responds to a web page.
func (w *world) corsHeaders(host, origin string) http.Header {
	_, snapshot := w.translate()
	post := &http.Request{Method: http.MethodPost, Host: host, URL: &url.URL{Path: chatPath}, Header: http.Header{"Origin": {origin}}}
	headers := http.Header{}
	if matched := w.routesAt(snapshot, 80).Match(post, chatPath); matched != nil && matched.CORS != nil {
		matched.CORS.Apply(post, headers)
	}
	return headers
}

func anySiteUsesCookies(host string) harm {
	return func(w *world) error {
		if w.corsHeaders(host, "https://unrelated.example.org").Get("Access-Control-Allow-Credentials") == "true" {
			return errors.New("an unrelated site can read responses to requests with cookies")
		}
		return nil
	}
}

func developmentPageFails(w *world) error {
	if w.corsHeaders("llm.example.com", "http://localhost:3000").Get("Access-Control-Allow-Origin") == "" {
		return errors.New("allowOrigins does not match the page of a development server")
	}
	return nil
}
