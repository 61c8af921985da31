package policies

import (
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// CacheKeySecret is the Secret in the control plane's namespace whose CacheKeyEntry has the key for all cache salts.
const (
	CacheKeySecret = "gangway-gateway-cache-key"
	CacheKeyEntry  = "key"
)

// IsolatesCaches reports whether a TokenPolicy gives each client or user a separate prefix cache.
func IsolatesCaches(spec *gangwayv1alpha1.TokenPolicySpec) bool {
	return spec.CacheIsolation == tokenpolicy.IsolateClients || spec.CacheIsolation == tokenpolicy.IsolateUsers
}
