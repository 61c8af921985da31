// Package resend decides when the proxy sends a request again. The packages named in parentheses do the sending.
//
// From the nearest destination to the farthest, a request is resent:
//
//  1. to the same server on a new connection, if a keep-alive connection was closed just as it was reused:
//     [OnNewConnection] (upstream)
//  2. to the same server in another form, if the server rejected something that the proxy itself wrote into the
//     request: [UnderOwnName] and [WithoutRank] (upstream), [WithoutUsageOption] (usage)
//  3. to another server of the backend, if the first server failed before any output: [Rules.ToAnotherServer] and
//     [ToOldVersion] (upstream)
//  4. to the same backend after a pause, if the route or the AIService configures retries: [ByRoute]
//     (middleware/retry), [ByProvider] (providerclient)
//  5. to an AIService or another model, if the backend failed and the route has a fallback: [BackendFailed]
//     (middleware/fallback)
//
// Each step begins when the earlier steps have given up. No step is taken once the client has disconnected or has
// received an event, or if part of the body was sent and could not be buffered. Package requestquarantine can stop any
// step from reaching another engine. A request that may have had side effects at an engine skips steps 3 and 5:
// [Rules.MayHaveActed].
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
	// maxDetours limits how many more servers get a request after the first server has failed or rejected it. The limit
	// is needed because every server of an overloaded model may reject the request.
	maxDetours = 2
	// maxFailures limits how many servers may fail in a way that the request itself could have caused.
	maxFailures = 2
)

// Ending is the outcome of an attempt on one server, before any of the response has been sent to the client.
type Ending uint8

const (
	// Responded means that the server is processing the request, or has rejected it as invalid.
	Responded Ending = iota
	// Unsent means that no connection to the server could be opened.
	Unsent
	// Full means that the engine's queue is full.
	Full
	// Stopping means that the engine reports that it no longer accepts requests.
	Stopping
	// Dead means that the engine's API server reports that the engine has crashed.
	Dead
	// MaybeDead means that the server reports an engine crash with an error that a request can also provoke.
	MaybeDead
	// TimedOut means that no token arrived within timeouts.firstToken.
	TimedOut
	// NotReady means that the status is 503. A restarted engine returns that status while it loads, before the
	// endpoints reflect the restart.
	NotReady
	// Errored means that the server has reported any other server error.
	Errored
	// Broken means that the connection ended before the response arrived.
	Broken
	// Refused means that a server of a rollout's new version has rejected the request as invalid, and an old server
	// might accept it.
	Refused
)

// MayBeCausedByRequest reports whether the request itself could have caused the failure, so that the next server could
// fail in the same way or even crash.
func (e Ending) MayBeCausedByRequest() bool {
	return e == Dead || e == MaybeDead || e == Errored || e == Broken
}

// IsOfOneRank reports whether the failure may be limited to one data-parallel rank, so that another rank of the same
// Pod could serve the request. All other failures concern the whole Pod or the request.
func (e Ending) IsOfOneRank() bool { return e == Full || e == TimedOut }

// Rules decides whether one request may be retried on another server of its backend, and counts the failed attempts.
type Rules struct {
	// Harmless is true if the request may be resent even though a server may already have handled it.
	Harmless bool
	// ToModel is true if the servers are inference engines. known is true if the request is a known inference
	// operation.
	ToModel, known bool
	// needsEffects is true if the body determines whether the request is Harmless, and SetEffects has not been called
	// yet.
	needsEffects bool
	effects      inference.Effects

	// detours counts the servers that received the request and did not serve it. failures counts the subset whose
	// failure the request may have caused.
	detours, failures int
}

// RulesFor returns the Rules for a request, and tells content to stay buffered if a retry could need it. operation and
// content can be nil.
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

// NeedsEffects reports whether the caller still has to call SetEffects, which can make the request Harmless.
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
	case Full, Stopping:
		// Even a rejected request may already have run tools. vLLM resubmits the request to its engine after each tool
		// call, and the engine can reject it at that point.
		return r.effects == inference.RunsTools
	}
	return false
}

// OnNewConnection reports whether a harmless request (see Rules.Harmless) should be resent to the same server on a new
// connection after err. The caller resends it only once, because the request may have crashed the server. Requests that
// are not harmless are not resent, so they reuse only connections that the server is expected to keep open
// (http1.Safe).
func OnNewConnection(err error, content *body.Body) bool {
	return errors.Is(err, http1.ErrStale) && content.Repeatable()
}

// UnderOwnName reports whether to resend a request under the server's own name for the model, because the server may
// not know the requested name.
func UnderOwnName(status int, content *body.Body) bool {
	return status == http.StatusNotFound && content.Repeatable()
}

// WithoutRank reports whether to resend a request without a data-parallel rank, because the engine may have rejected
// only the rank. wasTried is true if the request has already been resent that way.
func WithoutRank(wasTried bool, content *body.Body) bool { return !wasTried && content.Repeatable() }

// WithoutUsageOption reports whether to resend a request without the stream_options that the proxy added to it. text is
// the server's error message, if any. acceptedBefore is true if this server has accepted the option in the past.
func WithoutUsageOption(status int, text string, acceptedBefore bool) bool {
	// Not every server names the field that it rejects.
	invalid := status == http.StatusBadRequest || status == http.StatusUnprocessableEntity
	return NamesUsageOption(text) || invalid && !acceptedBefore
}

// NamesUsageOption reports whether an error message mentions stream_options or one of its usage fields.
func NamesUsageOption(text string) bool {
	return strings.Contains(text, "stream_options") || strings.Contains(text, "include_usage") || strings.Contains(text, "continuous_usage_stats")
}

// ToOldVersion reports whether an HTTP status counts as Refused if it comes from a server of a rollout's new version.
// The request is then retried on the old version. This applies to models with holdRolloutOn: AllErrors.
func ToOldVersion(status int) bool {
	return status == http.StatusBadRequest || status == http.StatusNotFound || status == http.StatusUnprocessableEntity
}

// Note counts a failed attempt toward the retry limits. Call it for each Ending other than Responded, before calling
// ToAnotherServer.
func (r *Rules) Note(e Ending) {
	if e != Unsent {
		r.detours++
	}
	if e.MayBeCausedByRequest() {
		r.failures++
	}
}

// ToAnotherServer reports whether to retry the request on another server after an attempt ended with e. role is the
// failed server's role, and can be empty. The caller may retry an Unsent request on any remaining server, and other
// requests only on a healthy server.
//
// With prefill and decode, a retry starts again from prefill. Only an Unsent decode call is retried on its own, since
// the hand-over from prefill is still unused.
func (r *Rules) ToAnotherServer(e Ending, role string, content *body.Body) bool {
	withinLimits := r.detours <= maxDetours && r.failures < maxFailures
	if !withinLimits || r.MayHaveActed(e) || !content.Repeatable() {
		return false
	}
	switch e {
	case Unsent:
		return true
	case Full, Stopping, Dead, MaybeDead, TimedOut: // The server has kept no result of the request, and will not produce one.
		return r.known || r.Harmless
	case NotReady, Errored, Broken, Refused:
		return r.ToModel && (r.Harmless || role == balancing.Prefill) // A prefill server does not store a response.
	}
	return false
}

// AfterHeaders reports whether ToAnotherServer still applies to a stream whose client has received the headers but no
// event yet.
//
// A request to a prefill-decode pair cannot be retried after the headers.
func (r *Rules) AfterHeaders(isPaired bool, content *body.Body) bool {
	return (r.Harmless || r.needsEffects) && !isPaired && content != nil && content.Repeatable()
}

// ByRoute reports whether a route's retry policy calls for another attempt, given the number of retries so far. The
// route's owner has asked for retries, so they apply even to requests that are not harmless.
func ByRoute(policy *routing.Retry, retries int, response *http.Response, err error, content *body.Body) bool {
	hasFailed := err != nil || policy.Repeats(response.StatusCode)
	return hasFailed && retries < policy.Attempts && content.Repeatable()
}

// ByProvider reports whether a response or error from a provider qualifies for the retries that an AIService
// configures.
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

// BackendFailed reports whether a status indicates that the same request could succeed later or elsewhere. A request
// goes to its fallback after such a status, or if the backend did not respond at all.
func BackendFailed(status int) bool {
	return status == http.StatusTooManyRequests || status >= http.StatusInternalServerError && status != http.StatusLoopDetected
}
