// Package conditions defines the status conditions, reasons and messages that Gangway adds to the standard Gateway API
// conditions.
package conditions

const (
	// IgnoredFields is True on an object that is served although some of its fields have no effect, and is absent
	// otherwise. The standard PartiallyInvalid condition does not fit this case, because it means that rules were
	// dropped.
	IgnoredFields = "gangway.dev/IgnoredFields"
	// ReasonUnsupportedField means that the Gateway does not support a field. It is the reason for the IgnoredFields
	// condition.
	ReasonUnsupportedField = "UnsupportedField"
	// DetachedGuard is True on a Gateway if an access policy targets a listener that does not exist on the Gateway or
	// ListenerSet that it names. The condition is absent otherwise.
	DetachedGuard = "gangway.dev/DetachedGuard"
	// DataPlanesBehind is True on a Gateway while Ready proxy Pods keep an outdated configuration for longer than an
	// update normally takes. The condition is absent otherwise.
	DataPlanesBehind = "gangway.dev/DataPlanesBehind"
	// ReasonOutdatedConfiguration is the reason for the DataPlanesBehind condition.
	ReasonOutdatedConfiguration = "OutdatedConfiguration"
	// ReasonOutdatedProxy is the reason why a Gateway is not Programmed while a proxy Pod runs an unsupported release.
	ReasonOutdatedProxy = "OutdatedProxy"
	// OutdatedProxyNote follows the name of such a Pod in a message.
	OutdatedProxyNote = "is older than Gangway 0.9.0 and would ignore access rules, so it gets no routes. If the image parameter " +
		"of the Gateway or its GatewayClass pins that release, update or remove the parameter. Otherwise, wait for the Pod to be replaced"
	// Shadowed is True on a gatewayRef's HTTPRoute if another route or listener receives requests for its model. It is
	// also True on a user's HTTPRoute if a model's route receives its requests. The condition is absent otherwise.
	Shadowed = "gangway.dev/Shadowed"
	// FallbackResolved is set on the HTTPRoute of a gatewayRef that has a fallback model, and reports whether any route
	// serves the fallback's name. The model itself is served in either case.
	FallbackResolved = "gangway.dev/FallbackResolved"
	// ModelFallbackResolved is the model's copy of its route's FallbackResolved condition. The manager maintains it.
	ModelFallbackResolved = "FallbackResolved"
	// ReasonFallbackFound is the reason when FallbackResolved is True.
	ReasonFallbackFound = "FallbackFound"
	// ReasonFallbackNotFound is the reason when FallbackResolved is False. If the Gateway runs Envoy, the reason is
	// ReasonUnsupportedField instead.
	ReasonFallbackNotFound = "FallbackNotFound"
	// GuardsDiffer means that models which share an alias have different access policies. It is True on their
	// HTTPRoutes if one model allows clients, paths or origins that another rejects, and is absent otherwise.
	GuardsDiffer = "gangway.dev/GuardsDiffer"
	// ModelGuardsDiffer is the model's copy of its route's GuardsDiffer condition, which reports differing access
	// policies behind a shared alias. The manager maintains it.
	ModelGuardsDiffer = "GuardsDiffer"
	// ReasonSharedAlias is the reason for the GuardsDiffer condition.
	ReasonSharedAlias = "SharedAlias"
	// ParametersIgnored is True on a gatewayRef's HTTPRoute if the data plane, or a part of it, does not apply the
	// model's requestParameters. The condition is absent otherwise.
	ParametersIgnored = "gangway.dev/RequestParametersIgnored"
	// ModelParametersIgnored is the model's copy of its route's ParametersIgnored condition. The manager maintains it, and
	// also sets it if the Gateway belongs to another implementation.
	ModelParametersIgnored = "RequestParametersIgnored"
	// Closed is True on a gatewayRef's HTTPRoute while its requests fail because a policy cannot be enforced. The
	// condition is absent otherwise.
	Closed = "gangway.dev/Closed"
	// StoreUnavailable is True on a TokenPolicy while a proxy Pod cannot use the Valkey server that stores the policy's
	// limits. The condition is absent otherwise. Package valkeyerror defines its reasons.
	StoreUnavailable = "gangway.dev/StoreUnavailable"
	// UsageAtRisk is True on a TokenPolicy whose usage and budget data can be lost. The condition is absent otherwise.
	UsageAtRisk = "gangway.dev/UsageAtRisk"
	// ReasonNoStore is the reason for UsageAtRisk if a policy has a budget and the Gateway does not use Valkey.
	ReasonNoStore = "NoStore"
	// ReasonStoreNotPersistent is the reason for UsageAtRisk if Valkey writes its changes neither to disk nor to a
	// replica.
	ReasonStoreNotPersistent = "StoreNotPersistent"
	// ReasonStoreEvicts is the reason for UsageAtRisk if Valkey evicts keys when its memory is full.
	ReasonStoreEvicts = "StoreEvicts"
	// UnpricedModels is True on a TokenPolicy if one of its cost budgets applies to models that have no price. The
	// condition is absent otherwise.
	UnpricedModels = "gangway.dev/UnpricedModels"
	// ReasonNoPrice is the reason for the UnpricedModels condition.
	ReasonNoPrice = "NoPrice"
	// UnmatchedPrices is True on a TokenPolicy if one of its prices does not match any model that the policy applies
	// to. The condition is absent otherwise.
	UnmatchedPrices = "gangway.dev/UnmatchedPrices"
	// ReasonNoSuchModel is the reason for the UnmatchedPrices condition.
	ReasonNoSuchModel = "NoSuchModel"
	// SharedCaches is True on a TokenPolicy with cacheIsolation if clients can still share a cache on some of its
	// routes or backends. The condition is absent otherwise.
	SharedCaches = "gangway.dev/SharedCaches"
	// ReasonNotIsolated is the reason for the SharedCaches condition.
	ReasonNotIsolated = "NotIsolated"
	// ReasonUnknownClient is the reason for a TokenPolicy's ResolvedRefs condition if the policy names a client that
	// does not exist.
	ReasonUnknownClient = "UnknownClient"
	// ReasonNoCommonCredential is the reason for a TokenPolicy's ResolvedRefs condition if the policies above it reject
	// all of its API keys and tokens.
	ReasonNoCommonCredential = "NoCommonCredential"
	// Slots is set on a BackendLBPolicy whose queue does not specify requestsPerServer. Its message gives each server's
	// number of slots (concurrent sequences), and how that number was determined. It is False if the number is a guess,
	// and Unknown until a server is running.
	Slots = "gangway.dev/Slots"
	// SharedLimitsNote appears in the Accepted message of a TokenPolicy that keeps its limits in Valkey, unless the
	// StoreUnavailable condition reports that sharing the limits fails.
	SharedLimitsNote = "Limits apply across all proxy Pods while the rateLimitStore is available."
	// StoredUsageNote appears in the Accepted message of a TokenPolicy that keeps usage in Valkey, unless the
	// StoreUnavailable condition reports that storing usage fails.
	StoredUsageNote = "Usage is kept in the rateLimitStore."
	// ValkeyAdvice tells the user how to configure Valkey for a Gateway.
	ValkeyAdvice = "set the Gateway parameter rateLimitStore, or the chart value gateway.store.enabled"
)

// NoKeepAliveOnEnvoyNote appears in the Accepted message of a BackendLBPolicy that sets keepAlive for a Gateway that
// runs Envoy.
const NoKeepAliveOnEnvoyNote = "spec.keepAlive has no effect, because the Gateway runs Envoy; remove it, or set the parameter proxy to gangway"

// NoModelChoiceOnEnvoyNote is the message for the IgnoredFields and FallbackResolved conditions on a gatewayRef's
// HTTPRoute, if the gatewayRef has a weight or a fallback and the Gateway runs Envoy.
const NoModelChoiceOnEnvoyNote = "gatewayRef.weight and gatewayRef.fallback have no effect, because the Gateway runs Envoy; remove them, or set the parameter proxy to gangway"

// NoParametersOnEnvoyNote is the message for the ParametersIgnored condition if the Gateway runs Envoy.
const NoParametersOnEnvoyNote = "gatewayRef.requestParameters has no effect, because the Gateway runs Envoy; remove it, or set the parameter proxy to gangway"
