// Package auditing is the middleware that decides which requests the audit log records, and reads their prompts.
//
// It runs after authentication, so that strangers cannot put content into the log, and before plugins, so that it sees what the
// client sent. The response is recorded where it is written to the client, which includes errors and events that the proxy adds.
package auditing

import (
	"cmp"
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/request/link"
	"github.com/gangway-serving/gangway/proxy/internal/routes/xdsname"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/audit"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/genai"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/spans"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/routing"
)

var errUnavailable = &request.Error{
	Status: http.StatusServiceUnavailable, Code: "audit_log_unavailable", Format: request.API, Header: http.Header{"Retry-After": {"5"}},
	Message: "the request was not served, because the gateway's audit log cannot record it; try again later, or contact the gateway's operator",
}

// New returns the middleware. log is nil if the audit log is off.
func New(log *audit.Log) link.Func {
	return func(t link.Target, next link.Handler) link.Handler {
		if log == nil {
			return next
		}
		isMirrored := mirrorsToAuditedModel(log, t)
		if !isMirrored && reachesOnlyExcludedModels(log, t) {
			return next
		}
		return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
			// A request that moves to a fallback model passes here again, and keeps its record.
			needsRecord := req.Audit == nil && isInference(req, r.Method, r.Body != nil) && !isExcludedClient(log, req)
			if needsRecord {
				if err := begin(log, req, r); err != nil {
					return nil, err
				}
			}
			if req.Audit != nil {
				req.Audit.IsRequired = req.Audit.IsRequired || isMirrored || !isExcludedModel(log, attempt.Backend())
				attempt.NeedPlainResponse(r)
			}
			return next(req, attempt, r)
		}
	}
}

// End completes the record of a request. A request that was refused before it reached the middleware is recorded without content.
func End(log *audit.Log, req *request.Request, result spans.Result) {
	isExcluded := isExcludedModel(log, req.Attempt.Backend())
	switch method := req.Log.Method; {
	case req.Audit != nil && isExcluded && !req.Audit.IsRequired:
		req.Audit.Discard()
	case req.Audit != nil:
		req.Audit.End(factsOf(req, result))
	case !isExcluded && !isExcludedClient(log, req) && isInference(req, method, method == http.MethodPut):
		log.AddUnserved(req.Operation(), factsOf(req, result))
	}
}

// isInference judges an ordinary Service by the path alone, because users' own routes do not say whether they lead to a model.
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

// reachesOnlyExcludedModels is false if a fallback or another backend of the route could still need a record.
func reachesOnlyExcludedModels(log *audit.Log, t link.Target) bool {
	needsRecord := func(d routing.Destination) bool { return !isExcludedModel(log, d.Cluster) }
	return t.Destination != nil && !slices.ContainsFunc(t.Route.Forward.Destinations(), needsRecord)
}

func mirrorsToAuditedModel(log *audit.Log, t link.Target) bool {
	if t.Destination == nil {
		return false
	}
	for i := range t.Route.Forward.Mirrors {
		if !isExcludedModel(log, t.Route.Forward.Mirrors[i].Cluster) {
			return true
		}
	}
	return false
}

func isExcludedClient(log *audit.Log, req *request.Request) bool {
	who := req.Client.Accounts.Verified()
	namespace, _, _ := strings.Cut(who.FoundBy, "/")
	return log.Settings().ExcludedClients.Has(namespace, who.Client)
}

func begin(log *audit.Log, req *request.Request, r *http.Request) error {
	input, model, err := readInput(req, r, log.ContentLimit())
	if err != nil {
		return err
	}
	record, err := log.Begin(req.Operation(), model, input)
	if err != nil {
		return errUnavailable
	}
	req.Audit = &request.Audit{Record: record}
	return nil
}

// readInput fails for a body that cannot be buffered. A caller could otherwise hide a prompt by padding it.
func readInput(req *request.Request, r *http.Request, limit int) (_ genai.Content, model string, _ error) {
	if p := req.Body.Scanned(); p != nil {
		return genai.ReadInput(p, limit), p.Model, nil
	}
	if r.Body == nil {
		return genai.Content{}, "", nil
	}
	contentType := strings.Join(r.Header["Content-Type"], ",")
	isUpload := strings.HasPrefix(strings.ToLower(contentType), "multipart/") && req.Operation().Prompt == nil
	if req.Attempt.Destination == nil && !isLoaded(r) {
		return genai.Unread(), "", nil // The request reaches no backend, so its body is not worth the memory.
	}
	if isUpload && !body.Of(r).TryLoad() {
		return genai.Unread(), "", nil // The log would keep only the size of a file, so a large one is not rejected.
	}
	// Engines ignore Content-Encoding, so a body that cannot be decompressed is read as it is.
	if err := req.Body.Decompress(r); err != nil && !request.IsUnreadable(err) {
		return genai.Content{}, "", err
	}
	// Body.Payload would tell later middleware that it may edit the request, and the audit log should not change what a server gets.
	data, _ := body.Of(r).Borrow()
	p, err := payload.Scan(data, contentType)
	switch {
	case isUpload && errors.Is(err, payload.ErrSyntax):
		return genai.Unread(), "", nil
	case err != nil:
		return genai.ReadUnparsed(data, limit), "", nil
	}
	return genai.ReadInput(p, limit), p.Model, nil
}

func isLoaded(r *http.Request) bool {
	_, isInMemory := body.Of(r).Borrow()
	return isInMemory
}

func factsOf(req *request.Request, result spans.Result) *audit.Facts {
	l, who := &req.Log, req.Client.Accounts.Verified()
	facts := &audit.Facts{
		Start: l.Time, Result: result, RequestedModel: l.Model, Policy: who.FoundBy,
		User: cmp.Or(who.User, who.Subject), Issuer: l.Issuer, Subject: l.Subject, TraceID: l.TraceID, Credentials: req.Client.VerifiedCredentials(),
	}
	// The body of a response names the alias that the client asked for, not the model behind it.
	if req.Route != nil && !req.Replied {
		facts.RespondingModel = l.AnsweredBy
		if !xdsname.IsProvider(l.Cluster) {
			facts.RespondingModel = cmp.Or(l.AnsweredBy, request.Rules(req.Route).Model)
		}
	}
	return facts
}
