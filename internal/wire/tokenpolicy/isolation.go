package tokenpolicy

// CacheIsolationFilter is the name of the filter that isolates prefix caches. Its configuration is a CacheIsolation in
// JSON, and its secret is the Gateway's key for cache salts.
const CacheIsolationFilter = "token-policy-cache-isolation"

// These are the values of spec.cacheIsolation that enable isolation.
const (
	IsolateClients = "Client"
	IsolateUsers   = "User"
)

// CacheIsolation is the configuration of the CacheIsolationFilter.
type CacheIsolation struct {
	// By is IsolateClients or IsolateUsers.
	By string `json:"by"`
}
