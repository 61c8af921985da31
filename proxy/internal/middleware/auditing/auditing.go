// Package auditing is the middleware that decides which requests the audit log records, and keeps requests that cannot
// be recorded from reaching the backends.
//
// [New] runs after authentication, so that unauthenticated callers cannot put content into the log, and before plugins,
// so that it sees what the client sent. [Admit] runs after the queue, so that waiting requests do not take up space in
// the log's buffer. The response is recorded where it is written to the client, so the record includes errors and
// events that the proxy adds.
package auditing

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/audit"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/spans"
	"github.com/gangway-serving/gangway/proxy/internal/xdsname"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// New returns the middleware that starts a request's audit record. log is nil if the audit log is disabled.
func New(log *audit.Log) middleware.Func {
	return func(t middleware.Target, next middleware.Handler) middleware.Handler {
		isRequired := log != nil && requiresRecord(log, t)
		if log == nil || !isRequired && reachesOnlyExcludedModels(log, t) {
			return next
		}
		owner, mayBeServed := t.Owner(), isRequired && t.Destination != nil
		return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
			// A request that is rerouted to a fallback model passes through here again, and keeps its existing record.
			if req.Audit == nil && needsRecord(log, req, r) {
				prompt, err := findPrompt(req, r, log.Settings().OnFailure)
				if err != nil {
					return nil, err
				}
				req.Audit = &request.Audit{Record: log.Begin(req.Operation(), prompt)}
			}
			if req.Audit == nil {
				return next(req, attempt, r)
			}
			if isRequired {
				req.Audit.IsRequired.Store(true)
			}
			if mayBeServed && req.Audit.Check(r.Context(), owner) != nil {
				return nil, request.ErrNotRecorded
			}
			attempt.NeedPlainResponse(r)
			return next(req, attempt, r)
		}
	}
}

// Admit returns the middleware that reserves buffer space for the audit record just before the request is sent to a
// backend.
func Admit(log *audit.Log) middleware.Func {
	return func(t middleware.Target, next middleware.Handler) middleware.Handler {
		if log == nil {
			return next
		}
		owner, isRequired := t.Owner(), requiresRecord(log, t)
		return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
			a := req.Audit
			if a != nil && isRequired { // A request for a model that is excluded from the audit log may have fallen back to an AIService that is not excluded.
				a.IsRequired.Store(true)
			}
			if a != nil && a.IsRequired.Load() && a.Admit(r.Context(), owner) != nil {
				return nil, request.ErrNotRecorded
			}
			return next(req, attempt, r)
		}
	}
}

// End completes a request's audit record. An inference request that was rejected before it reached the middleware is
// recorded without content, unless its model or client is excluded.
func End(log *audit.Log, req *request.Request, result spans.Result) {
	if req.Audit != nil {
		req.Audit.End(factsOf(req, result))
		return
	}
	isExcluded := isExcludedModel(log, req.Attempt.Backend()) || isExcludedClient(log, req)
	if method := req.Log.Method; !isExcluded && isInference(req, method, method == http.MethodPut) {
		log.Begin(req.Operation(), audit.Prompt{}).End(factsOf(req, result))
	}
}

func needsRecord(log *audit.Log, req *request.Request, r *http.Request) bool {
	return (isInference(req, r.Method, r.Body != nil) || isWebSocketToModel(req, r)) && !isExcludedClient(log, req)
}

// isWebSocketToModel reports whether a request opens a WebSocket to a model. An ordinary Service counts as a model only
// at the path of the Realtime API, because many other applications have WebSockets at paths such as /chat or /messages.
func isWebSocketToModel(req *request.Request, r *http.Request) bool {
	isModel := req.Attempt.ToModel() || req.Model.SelectsRoute || strings.HasSuffix(req.BackendPath(), "/v1/realtime")
	return isModel && req.Client.MayUpgrade && request.IsWebSocket(r.Header)
}

// isInference reports whether a request runs a model or retrieves a model's response. For an ordinary Service, the path
// decides, because user-defined routes do not say whether they lead to a model.
func isInference(req *request.Request, method string, hasBody bool) bool {
	operation := req.Operation()
	switch {
	case req.Attempt.GRPC:
		return false
	case operation.ResponseID != "":
		// A background response reaches its client only when it is retrieved or cancelled.
		return (method == http.MethodGet || method == http.MethodPost) && !strings.HasSuffix(operation.Name, "/input_items")
	}
	mayBeModel := operation.Known() || req.Attempt.ToModel() || req.Model.SelectsRoute
	return mayBeModel && operation.Work != inference.NoWork && (method == http.MethodPost || hasBody)
}

func isExcludedModel(log *audit.Log, cluster string) bool {
	namespace, name, _ := strings.Cut(xdsname.Model(cluster), "/")
	return log.Settings().ExcludedModels.Has(namespace, name)
}

// reachesOnlyExcludedModels reports whether every model that the target's requests can reach is excluded from the audit
// log. It returns false if a fallback or another backend of the route could still need a record. That record must be
// started here, because a keep-alive can send the response headers before the request is rerouted.
func reachesOnlyExcludedModels(log *audit.Log, t middleware.Target) bool {
	if rules := t.Config.Rules(t.Route); rules.Fallback != "" || rules.SharesAlias {
		return false
	}
	isAudited := func(d routing.Destination) bool { return !isExcludedModel(log, d.Cluster) }
	return t.Destination != nil && !slices.ContainsFunc(t.Route.Forward.Destinations(), isAudited)
}

// requiresRecord reports whether the target's requests must be recorded, which is the case unless its backend and all
// of its mirrors are excluded from the audit log.
func requiresRecord(log *audit.Log, t middleware.Target) bool {
	if t.Destination == nil {
		return true
	}
	for i := range t.Route.Forward.Mirrors {
		if !isExcludedModel(log, t.Route.Forward.Mirrors[i].Cluster) {
			return true
		}
	}
	return !isExcludedModel(log, t.Destination.Cluster)
}

func isExcludedClient(log *audit.Log, req *request.Request) bool {
	who := req.Client.Accounts.Verified()
	namespace, _, _ := strings.Cut(who.FoundBy, "/")
	return log.Settings().ExcludedClients.Has(namespace, who.Client)
}

func factsOf(req *request.Request, result spans.Result) *audit.Facts {
	l, who := &req.Log, req.Client.Accounts.Verified()
	facts := &audit.Facts{
		Start: l.Time, Result: result, RequestedModel: l.Model, Policy: who.FoundBy,
		User: cmp.Or(who.User, who.Subject), Issuer: l.Issuer, Subject: l.Subject, TraceID: l.TraceID, Credentials: req.Client.VerifiedCredentials(),
		Backends: req.Backends(), IsEstimated: l.Estimated,
	}
	// Take the responding model from the routing data, because the response body names the alias that the client asked
	// for, not the model behind it.
	if req.Route != nil && !req.Replied {
		facts.RespondingModel = l.RespondingModel
		if !xdsname.IsProvider(l.Cluster) {
			facts.RespondingModel = cmp.Or(l.RespondingModel, req.Config.Rules(req.Route).Model)
		}
	}
	return facts
}
