// Package valkeyerror lists the reasons why a proxy Pod cannot use Valkey for rate limits.
//
// A proxy Pod reports a reason instead of the error itself. An error's text can quote a password, and contains port
// numbers that change with each attempt, whereas a policy's status is readable by other teams and must not keep
// changing.
package valkeyerror

// Reason classifies why a proxy Pod cannot use Valkey. It is empty while Valkey works. The values are stored in Leases
// and shown in conditions.
type Reason string

// These are the values of Reason. Explain describes each of them.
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

// Known returns r, or Other if r is unknown to this release.
func Known(r Reason) Reason {
	if r != "" && explanations[r] == "" {
		return Other
	}
	return r
}

// Explain returns a description of the failure and how to fix it.
func Explain(r Reason) string { return explanations[Known(r)] }

// Commands lists every command that a proxy Pod sends to Valkey, except AUTH. The commands on the second line are not
// needed for rate limits alone.
var Commands = []string{
	"eval", "evalsha", "get", "set", "ttl", "time", "select", "asking",
	"hget", "hset", "hscan", "exists", "del", "expire", "info",
}

// UsageAccess contains the ACL rules that a Valkey user needs for usage data and budgets, in addition to the rules for
// rate limits.
const UsageAccess = "~gangway:usage:* +hget +hset +hscan +exists +del +expire +info"

// ExplainUsage returns a description of a failure to access usage data, and how to fix it. It differs from Explain only
// for AccessDenied.
func ExplainUsage(r Reason) string {
	if r == AccessDenied {
		return "the server denies access to usage data; add " + UsageAccess + " to the user's ACL, " +
			"or check username and password in the Secret specified by rateLimitStoreSecret"
	}
	return Explain(r)
}

// Usage describes how reliably Valkey keeps usage data, as seen by one proxy Pod. It is zero while no policy records
// usage.
type Usage struct {
	Failure Reason `json:"failure,omitempty"`
	// Volatile is true if the server has neither an append-only file nor a replica. Evicts is true if the server evicts
	// keys when its memory is full.
	Volatile bool `json:"volatile,omitempty"`
	Evicts   bool `json:"evicts,omitempty"`
}
