package policies

import (
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// CacheKeySecret names the Secret in the control plane's namespace that holds the key from which all prefix cache salts
// are derived. CacheKeyEntry is the key's entry in that Secret.
const (
	CacheKeySecret = "gangway-gateway-cache-key"
	CacheKeyEntry  = "key"
)

// IsolatesCaches reports whether a TokenPolicy gives each client or user a separate prefix cache.
func IsolatesCaches(spec *gangwayv1alpha1.TokenPolicySpec) bool {
	return spec.CacheIsolation == tokenpolicy.IsolateClients || spec.CacheIsolation == tokenpolicy.IsolateUsers
}
