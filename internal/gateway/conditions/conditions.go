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
	// Shadowed is True on the HTTPRoute of a gatewayRef if another route or listener gets requests for its model. Other
	// routes do not have it.
	Shadowed = "gangway.dev/Shadowed"
)
