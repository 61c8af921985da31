// Package valkeyerror lists the reasons why a proxy Pod cannot use Valkey for rate limits.
//
// A data plane reports a reason instead of its error. The text of an error can quote a password, and has port numbers that
// change with each attempt, whereas the status of a policy is for other teams to read and must come to rest.
package valkeyerror

// Reason is empty while the store works. Leases store the values, and conditions show them.
type Reason string

// Explain says what each Reason means.
const (
	Unreachable     Reason = "Unreachable"
	TLSFailed       Reason = "TLSFailed"
	AccessDenied    Reason = "AccessDenied"
	InvalidDatabase Reason = "InvalidDatabase"
	ReadOnly        Reason = "ReadOnly"
	OutOfMemory     Reason = "OutOfMemory"
	ClusterDown     Reason = "ClusterDown"
	Other           Reason = "StoreError"
)

var explanations = map[Reason]string{
	Unreachable: "the server, or a shard of its cluster, is not responding in time; check that it is running, that proxy Pods can reach it, " +
		"and that the URL begins with rediss:// if and only if the server uses TLS",
	TLSFailed: "the TLS handshake failed; check the host in the URL, and ca.crt, tls.crt and tls.key in the Secret specified by rateLimitStoreSecret",
	AccessDenied: "the server denies access; check username and password in the Secret specified by rateLimitStoreSecret, " +
		"and that this user may run scripts on the keys gangway:quota:*",
	InvalidDatabase: "the server does not have the database specified in the URL; omit the database number",
	ReadOnly:        "the server is a replica; use the address of the primary",
	OutOfMemory:     "the server is out of memory; raise its maxmemory",
	ClusterDown:     "the cluster does not serve all hash slots; check it with valkey-cli --cluster check",
	Other:           "a command failed; check that the server is Valkey, or Redis 6 or later, and that it allows scripts",
}

// Known returns Other for a Reason that this release does not have.
func Known(r Reason) Reason {
	if r != "" && explanations[r] == "" {
		return Other
	}
	return r
}

// Explain returns what is wrong, and the way out.
func Explain(r Reason) string { return explanations[Known(r)] }

// Commands are all that a data plane sends to a store, apart from AUTH. Limits alone need none of the second line.
var Commands = []string{
	"eval", "evalsha", "get", "set", "ttl", "time", "select", "asking",
	"hget", "hset", "hscan", "exists", "del", "expire", "info",
}

// UsageAccess is what an access list for limits lacks for usage and budgets.
const UsageAccess = "~gangway:usage:* +hget +hset +hscan +exists +del +expire +info"

// ExplainUsage is Explain for the commands of usage.
func ExplainUsage(r Reason) string {
	if r == AccessDenied {
		return "the server denies access to usage data; add " + UsageAccess + " to the user's ACL, " +
			"or check username and password in the Secret specified by rateLimitStoreSecret"
	}
	return Explain(r)
}

// Usage is what a data plane knows of the store as a place for usage. It is zero while no policy keeps any.
type Usage struct {
	Failure Reason `json:"failure,omitempty"`
	// Volatile says that the server has neither an append-only file nor a replica, and Evicts that it removes keys when it is full.
	Volatile bool `json:"volatile,omitempty"`
	Evicts   bool `json:"evicts,omitempty"`
}
