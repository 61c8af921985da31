// Package resend says when the data plane sends a request again. It only decides: the packages in brackets do the sending.
//
// From the nearest place to the farthest, a request goes again:
//
//  1. to the same server, on a new connection, if a kept-alive one was closed as it was reused: [OnNewConnection] (upstream)
//  2. to the same server, in another form, if that has refused what the data plane itself has written into the request:
//     [UnderOwnName] and [WithoutRank] (upstream), [WithoutUsageOption] (usage)
//  3. to another server of its backend, if the first has failed before any output: [Rules.ToAnotherServer] and
//     [ToOldVersion] (upstream)
//  4. to the same backend after a pause, if the route or the AIService has retries: [ByRoute] (middleware/retry),
//     [ByProvider] (providerclient)
//  5. to an AIService or another model, if its backend has failed and the route has a fallback: [BackendFailed] (middleware/fallback)
//
// Each step begins when those before it have given up. None is taken once the client has left or has got an event, or if a part
// of the body was sent and could not be kept. Package requestquarantine can keep any of them from reaching a further engine.
// A request that may have had side effects at an engine skips steps 3 and 5: [Rules.MayHaveActed].
package resend

import (
	"crypto/tls"
	"errors"
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/http1"
	"github.com/gangway-serving/gangway/proxy/routing"
)

const (
	// maxDetours limits the further servers that get a request that one has refused, as all servers of an overloaded model may.
	maxDetours = 2
	// maxFailures is the number of servers that may fail in a way that the request can have caused.
	maxFailures = 2
)

// Ending is what has become of a request at one server, before the client has got anything of it.
type Ending uint8

const (
	// Responded: the server works on the request, or has refused it as a bad one.
	Responded Ending = iota
	// Unsent: the server has accepted no connection.
	Unsent
	// Full: the queue of the engine has no room.
	Full
	// Stopping: the engine says that it takes no more requests.
	Stopping
	// Dead: the API server says that its engine has died.
	Dead
	// MaybeDead: it says so in a form that a request can also provoke.
	MaybeDead
	// TimedOut: no token has come within timeouts.firstToken.
	TimedOut
	// NotReady: the status is 503. A restarted engine answers so while it loads, and the endpoints show the restart only later.
	NotReady
	// Errored: the server has reported any other error of its own.
	Errored
	// Broken: the connection has ended before the answer.
	Broken
	// Refused: the new version of a rollout has called the request bad, and an old server may disagree.
	Refused
)

// MayBeCausedByRequest reports whether the next server could fail in the same way, or even die.
func (e Ending) MayBeCausedByRequest() bool {
	return e == Dead || e == MaybeDead || e == Errored || e == Broken
}

// IsOfOneRank reports whether another data-parallel rank of the same Pod may answer. All others are faults of the whole Pod, or of
// the request.
func (e Ending) IsOfOneRank() bool { return e == Full || e == TimedOut }

// Rules are those for one request on its way through the servers of a backend.
type Rules struct {
	// Harmless says that the request may be repeated although a server may have handled it.
	Harmless bool
	// ToModel says that the servers are engines, and known that the request is one of their operations.
	ToModel, known bool
	// needsEffects says that the body decides whether the request is Harmless, and that SetEffects has not been called yet.
	needsEffects bool
	effects      inference.Effects

	// detours counts the servers that have got the request and not answered it, and failures those of them that it may have harmed.
	detours, failures int
}

// RulesFor returns the Rules of a request, and has its body kept if they can need it. operation and content can be nil.
func RulesFor(method string, toModel bool, operation *inference.Operation, content *body.Body) Rules {
	rules := Rules{ToModel: toModel}
	switch method {
	case http.MethodGet, http.MethodHead, http.MethodOptions, http.MethodTrace, http.MethodPut, http.MethodDelete:
		rules.Harmless = true
	}
	if toModel && operation != nil {
		rules.Harmless, rules.known = rules.Harmless || operation.Repeatable, operation.Known()
		rules.needsEffects = !rules.Harmless && operation.MayHaveEffects
	}
	if (rules.Harmless || rules.known) && content != nil && !content.Keep() {
		return Rules{}
	}
	return rules
}

// NeedsEffects reports whether the request can become Harmless through SetEffects.
func (r *Rules) NeedsEffects() bool { return r.needsEffects }

// SetEffects records the side effects that the request's body allows.
func (r *Rules) SetEffects(effects inference.Effects) {
	r.needsEffects, r.effects, r.Harmless = false, effects, effects == inference.NoEffects
}

// MayHaveActed reports whether a server may have caused the request's side effects before the attempt ended with e.
func (r *Rules) MayHaveActed(e Ending) bool {
	switch e {
	case Dead, MaybeDead, TimedOut, Errored, Broken:
		return r.effects != inference.NoEffects
	case Full, Stopping: // vLLM submits the request to its engine again after each tool call, and the engine can reject it then.
		return r.effects == inference.RunsTools
	}
	return false
}

// OnNewConnection reports whether a harmless request goes to its server once more after an error. That happens only once,
// because the request may be what has ended the server. Other requests get only connections that are known to be open.
func OnNewConnection(err error, content *body.Body) bool {
	return errors.Is(err, http1.ErrStale) && content.Repeatable()
}

// UnderOwnName reports whether a server that may know its model by another name gets the request again under that name.
func UnderOwnName(status int, content *body.Body) bool {
	return status == http.StatusNotFound && content.Repeatable()
}

// WithoutRank reports whether an engine that may have refused only the data-parallel rank of a request gets it again without one.
func WithoutRank(wasSentSo bool, content *body.Body) bool { return !wasSentSo && content.Repeatable() }

// WithoutUsageOption reports whether a request to which the data plane has added stream_options goes again as its client has sent
// it. text is that of the error, if there is one, and acceptedBefore says that this server has taken the option in the past.
func WithoutUsageOption(status int, text string, acceptedBefore bool) bool {
	// Not every server says which member it refuses.
	invalid := status == http.StatusBadRequest || status == http.StatusUnprocessableEntity
	return NamesUsageOption(text) || invalid && !acceptedBefore
}

// NamesUsageOption reports whether the text of an error is about stream_options.
func NamesUsageOption(text string) bool {
	return strings.Contains(text, "stream_options") || strings.Contains(text, "include_usage") || strings.Contains(text, "continuous_usage_stats")
}

// ToOldVersion reports whether a status of a new version counts as Refused, for a model with holdRolloutOn: AllErrors.
func ToOldVersion(status int) bool {
	return status == http.StatusBadRequest || status == http.StatusNotFound || status == http.StatusUnprocessableEntity
}

// Note counts an Ending other than Responded. The caller does that before it asks ToAnotherServer.
func (r *Rules) Note(e Ending) {
	if e != Unsent {
		r.detours++
	}
	if e.MayBeCausedByRequest() {
		r.failures++
	}
}

// ToAnotherServer reports whether the request goes on after an Ending at a server with a role, which can be empty. A request that
// was Unsent goes to any server that is left, and all others only to a healthy one.
//
// With prefill and decode, it begins again with prefill. Only a call to decode that was Unsent goes on alone, since its hand-over
// is unused then.
func (r *Rules) ToAnotherServer(e Ending, role string, content *body.Body) bool {
	withinLimits := r.detours <= maxDetours && r.failures < maxFailures
	if !withinLimits || r.MayHaveActed(e) || !content.Repeatable() {
		return false
	}
	switch e {
	case Unsent:
		return true
	case Full, Stopping, Dead, MaybeDead, TimedOut: // No result of the request is left, and none will come.
		return r.known || r.Harmless
	case NotReady, Errored, Broken, Refused:
		return r.ToModel && (r.Harmless || role == balancing.Prefill) // Prefill stores nothing.
	}
	return false
}

// AfterHeaders reports whether ToAnotherServer still applies to a stream whose client has the headers, but no event yet.
//
// A request to a prefill-decode pair cannot be retried after the headers.
func (r *Rules) AfterHeaders(isPaired bool, content *body.Body) bool {
	return (r.Harmless || r.needsEffects) && !isPaired && content != nil && content.Repeatable()
}

// ByRoute reports whether the retry of a route repeats a request that it has repeated this often already. The owner of the route
// has asked for that, so it also holds for requests that are not harmless.
func ByRoute(policy *routing.Retry, retries int, response *http.Response, err error, content *body.Body) bool {
	hasFailed := err != nil || policy.Repeats(response.StatusCode)
	return hasFailed && retries < policy.Attempts && content.Repeatable()
}

// ByProvider reports whether the retries of an AIService apply to a result.
func ByProvider(response *http.Response, err error) bool {
	if ofProxy, ok := errors.AsType[*egress.ProxyError](err); ok {
		return !ofProxy.IsRefusal
	}
	if err != nil {
		_, untrusted := errors.AsType[*tls.CertificateVerificationError](err)
		return !untrusted && !errors.Is(err, egress.ErrRefused)
	}
	return response.StatusCode == http.StatusRequestTimeout || BackendFailed(response.StatusCode)
}

// BackendFailed reports whether a status says that the same request can succeed later or elsewhere. A fallback gets the request
// after such a status, and if its backend has given no response at all.
func BackendFailed(status int) bool {
	return status == http.StatusTooManyRequests || status >= http.StatusInternalServerError && status != http.StatusLoopDetected
}
