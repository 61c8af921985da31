package policies

import (
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// ClientRates returns the clients of a TokenPolicy that have their own limits per minute or hour.
func ClientRates(spec *gangwayv1alpha1.TokenPolicySpec) map[string]tokenpolicy.Rates {
	all := map[string]tokenpolicy.Rates{}
	for _, c := range spec.Clients {
		own := tokenpolicy.Rates{TokensPerMinute: c.TokensPerMinute, TokensPerHour: c.TokensPerHour, RequestsPerMinute: c.RequestsPerMinute}
		if own != (tokenpolicy.Rates{}) {
			all[c.Name] = own
		}
	}
	return all
}
