// Package conditions has the conditions that Gangway adds to those of the Gateway API.
package conditions

const (
	// IgnoredFields is True on an object that is served although some of its fields have no effect. Other objects do not
	// have it. PartiallyInvalid is not for this case: it means that rules were dropped.
	IgnoredFields = "gangway.dev/IgnoredFields"
	// ReasonUnsupportedField is the reason of IgnoredFields.
	ReasonUnsupportedField = "UnsupportedField"
	// DetachedGuard is True on a Gateway if a policy that guards access names a listener that the Gateway, or one of its
	// ListenerSets, does not have. Other Gateways do not have it.
	DetachedGuard = "gangway.dev/DetachedGuard"
	// DataPlanesBehind is True on a Gateway while Ready data planes keep an outdated configuration for longer than a change
	// takes. Other Gateways do not have it.
	DataPlanesBehind = "gangway.dev/DataPlanesBehind"
	// ReasonOutdatedConfiguration is the reason of DataPlanesBehind.
	ReasonOutdatedConfiguration = "OutdatedConfiguration"
	// Shadowed is True on the HTTPRoute of a gatewayRef if another route or listener gets requests for its model, and on
	// the HTTPRoute of a user if the route of a model gets its requests. Other routes do not have it.
	Shadowed = "gangway.dev/Shadowed"
	// FallbackResolved is on the HTTPRoute of a gatewayRef with a fallback, and says whether a route answers that name. The model
	// is served either way.
	FallbackResolved = "gangway.dev/FallbackResolved"
	// ModelFallbackResolved is the condition in which the manager repeats FallbackResolved on the model.
	ModelFallbackResolved = "FallbackResolved"
	// ReasonFallbackFound is the reason if FallbackResolved is True.
	ReasonFallbackFound = "FallbackFound"
	// ReasonFallbackNotFound is the reason if it is False. On Envoy, that is ReasonUnsupportedField.
	ReasonFallbackNotFound = "FallbackNotFound"
	// GuardsDiffer is True on the HTTPRoutes of models that share an alias, if one is open to clients, paths or origins that another
	// refuses. Other routes do not have it.
	GuardsDiffer = "gangway.dev/GuardsDiffer"
	// ModelGuardsDiffer is the condition in which the manager repeats GuardsDiffer on the model.
	ModelGuardsDiffer = "GuardsDiffer"
	// ReasonSharedAlias is the reason of GuardsDiffer.
	ReasonSharedAlias = "SharedAlias"
	// Closed is True on the HTTPRoute of a gatewayRef while its requests fail because a policy cannot be enforced. Other routes
	// do not have it.
	Closed = "gangway.dev/Closed"
	// StoreUnavailable is True on a TokenPolicy while a data plane cannot use the store of its limits. Otherwise a policy
	// does not have it. Package valkeyerror has its reasons.
	StoreUnavailable = "gangway.dev/StoreUnavailable"
	// UsageAtRisk is True on a TokenPolicy whose usage and budgets can be lost. Otherwise a policy does not have it.
	UsageAtRisk = "gangway.dev/UsageAtRisk"
	// ReasonNoStore is the reason of UsageAtRisk for a Gateway without a store.
	ReasonNoStore = "NoStore"
	// ReasonStoreNotPersistent is that for a store which writes its changes neither to its disk nor to a replica.
	ReasonStoreNotPersistent = "StoreNotPersistent"
	// ReasonStoreEvicts is that for a store which deletes keys when it is full.
	ReasonStoreEvicts = "StoreEvicts"
	// UnpricedModels is True on a TokenPolicy with a budget in money that applies to models without a price. Otherwise a policy
	// does not have it.
	UnpricedModels = "gangway.dev/UnpricedModels"
	// ReasonNoPrice is the reason of UnpricedModels.
	ReasonNoPrice = "NoPrice"
	// UnmatchedPrices is True on a TokenPolicy with a price that matches none of the models that it applies to. Otherwise a policy
	// does not have it.
	UnmatchedPrices = "gangway.dev/UnmatchedPrices"
	// ReasonNoSuchModel is the reason of UnmatchedPrices.
	ReasonNoSuchModel = "NoSuchModel"
	// SharedCaches is True on a TokenPolicy with cacheIsolation if clients can still share a cache on some of its routes or
	// backends. Otherwise a policy does not have it.
	SharedCaches = "gangway.dev/SharedCaches"
	// ReasonNotIsolated is the reason of SharedCaches.
	ReasonNotIsolated = "NotIsolated"
	// ReasonUnknownClient is the reason of ResolvedRefs of a TokenPolicy with a name that is no client.
	ReasonUnknownClient = "UnknownClient"
	// ReasonNoCommonCredential is the reason of ResolvedRefs of a TokenPolicy whose keys and tokens the policies above it refuse.
	ReasonNoCommonCredential = "NoCommonCredential"
	// Slots is on a BackendLBPolicy whose queue has no requestsPerServer. It says how many slots a server has, and why. It is
	// False if that is a guess, and Unknown until a server runs.
	Slots = "gangway.dev/Slots"
	// SharedLimitsNote is in the message of Accepted of a TokenPolicy that uses a store, unless it has StoreUnavailable.
	SharedLimitsNote = "Limits apply across all proxy Pods while the rateLimitStore is available."
	// StoredUsageNote is the same for a TokenPolicy that keeps usage in a store.
	StoredUsageNote = "Usage is kept in the rateLimitStore."
	// ValkeyAdvice says how a Gateway gets a store.
	ValkeyAdvice = "set the Gateway parameter rateLimitStore, or the chart value gateway.store.enabled"
)

// NoKeepAliveOnEnvoyNote is a part of the message of Accepted of a BackendLBPolicy.
const NoKeepAliveOnEnvoyNote = "spec.keepAlive has no effect, because the Gateway runs Envoy; remove it, or set the parameter proxy to gangway"

// NoModelChoiceOnEnvoyNote is a message of IgnoredFields and of FallbackResolved on the HTTPRoute of a gatewayRef.
const NoModelChoiceOnEnvoyNote = "gatewayRef.weight and gatewayRef.fallback have no effect, because the Gateway runs Envoy; remove them, or set the parameter proxy to gangway"
