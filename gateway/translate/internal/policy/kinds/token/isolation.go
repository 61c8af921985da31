package token

import (
	"crypto/hmac"
	"crypto/sha256"
	"strings"

	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// minCacheKey is the minimum length in bytes of the secret key from which cache salts are derived. A client could guess
// a shorter key from its own salt.
const minCacheKey = 32

// isolationFilters returns the filter that enforces a policy's cacheIsolation, or a problem if that cannot be enforced.
// It returns neither for a policy without cacheIsolation.
func isolationFilters(c *objectindex.Cluster, s *gangwayv1alpha1.TokenPolicySpec, gateway types.NamespacedName) ([]ir.Filter, report.Problem) {
	if !policies.IsolatesCaches(s) {
		return nil, report.Problem{}
	}
	key := c.CacheKey()
	if len(key) < minCacheKey {
		return nil, report.Newf(gatewayv1.PolicyReasonInvalid,
			"spec.cacheIsolation: the Secret %s in the control plane's namespace must have an entry %q of at least %d bytes; "+
				"delete the Secret so that Gangway creates it again, or see the control plane's log if it does not exist",
			policies.CacheKeySecret, policies.CacheKeyEntry, minCacheKey)
	}
	// Derive a separate key for each Gateway. A Gateway's owner can read what its proxy Pods receive, and must not be
	// able to compute the salts of other Gateways.
	mac := hmac.New(sha256.New, []byte(key))
	mac.Write([]byte("gangway.dev/cache-salt/" + gateway.String()))
	return []ir.Filter{policy.NewFilter(tokenpolicy.CacheIsolationFilter, tokenpolicy.CacheIsolation{By: s.CacheIsolation}, mac.Sum(nil))}, report.Problem{}
}

// describeIsolation returns the status note for a policy with cacheIsolation, or "". It describes only what the Gateway
// does. Package crosscheck reports the backends for which that is not enough.
func describeIsolation(s *gangwayv1alpha1.TokenPolicySpec) string {
	if !policies.IsolatesCaches(s) {
		return ""
	}
	return "The Gateway sets a cache_salt for each " + strings.ToLower(s.CacheIsolation) + ". " +
		"Audio and image endpoints, WebSockets, gRPC, and the Ollama, Cohere chat and Vertex AI APIs have no salt and are not isolated."
}
