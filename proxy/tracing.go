package proxy

import (
	"errors"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/spans"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// requestedModel returns the model that a request names, or nothing. It neither changes nor refuses the request.
func (e *exchange) requestedModel(r *http.Request) string {
	if e.host != nil {
		return e.host.name
	}
	if content := body.Of(r); content != nil && r.Header["Content-Encoding"] == nil && content.TryLoad() {
		if p, err := e.payload(r); err == nil {
			return p.Model
		}
	}
	return ""
}

// traced returns what the span of a request says of it.
func (e *exchange) traced() spans.Result {
	l := &e.record
	r := spans.Result{
		Method: l.Method, Scheme: e.origin.scheme, Host: routing.Hostname(l.Host), Path: l.Path, Client: l.Client, UserAgent: l.UserAgent,
		RequestID: l.RequestID, Route: l.Route, Backend: l.Cluster, APIClient: l.APIClient,
		Status: l.Status, InputTokens: l.InputTokens, OutputTokens: l.OutputTokens, CachedTokens: l.CachedTokens,
	}
	if i := e.inference; i != nil && !i.firstToken.IsZero() {
		r.FirstToken = i.firstToken.Sub(l.Time).Seconds()
	}
	r.ErrorType = e.errorType()
	r.Failed = e.countedStatus() >= http.StatusInternalServerError || r.ErrorType == errorIncomplete
	if f, ok := errors.AsType[*failure](e.err); ok && r.ErrorType != "" {
		r.ErrorType = f.code
	}
	return r
}
