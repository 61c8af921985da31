// Package accesslog has the format of the access log.
package accesslog

import (
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/engines/prefilldecode"
)

// Record is a line of the access log. It has no query and no headers with credentials.
type Record struct {
	Time time.Time `json:"time"`
	// Client is its IP address, as far as trusted proxies report it.
	Client    string `json:"client,omitempty"`
	RequestID string `json:"requestId,omitempty"`
	TraceID   string `json:"traceId,omitempty"`
	// Listener is set for connections and UDP sessions. They have no method, path, status and route.
	Listener string `json:"listener,omitempty"`
	Method   string `json:"method,omitempty"`
	// Host is the server name of a TLS connection.
	Host     string `json:"host,omitempty"`
	Path     string `json:"path,omitempty"`
	Protocol string `json:"protocol"`
	Status   int    `json:"status,omitempty"`
	// GRPCStatus is the number in the header or trailer grpc-status.
	GRPCStatus string `json:"grpcStatus,omitempty"`
	// Duration is in seconds.
	Duration float64 `json:"duration"`
	// FirstByte is the time in seconds until the body of the response of a server began.
	FirstByte float64 `json:"timeToFirstByte,omitempty"`
	// QueueDuration is the time in seconds for which it has waited for a slot, or for its model to wake.
	QueueDuration float64 `json:"queueDuration,omitempty"`
	// Bytes is the size of the body of the response, or of all data for the client.
	Bytes int64 `json:"bytes"`
	// KeepAlives is their number, and Bytes does not have them. After one, the client has the status 200 whatever Status says.
	KeepAlives int64 `json:"keepAlives,omitempty"`
	// Received is the size of all data of the client of a connection.
	Received int64  `json:"received,omitempty"`
	Route    string `json:"route,omitempty"`
	Cluster  string `json:"cluster,omitempty"`
	// Model is the name that the client has asked for, which can be an alias.
	Model string `json:"model,omitempty"`
	// RespondingModel is the model whose response the client has got, if Model is a shared alias or has a fallback.
	RespondingModel string `json:"answeredBy,omitempty"`
	// Endpoint is the server of the last of the Attempts.
	Endpoint string `json:"endpoint,omitempty"`
	prefilldecode.Record
	Attempts  int    `json:"attempts,omitempty"`
	UserAgent string `json:"userAgent,omitempty"`
	// Issuer and Subject are the claims iss and sub of a token that a policy has accepted.
	Issuer  string `json:"issuer,omitempty"`
	Subject string `json:"subject,omitempty"`
	// User is the person within the APIClient, and Key has the last characters of the API key.
	User string `json:"user,omitempty"`
	Key  string `json:"key,omitempty"`
	// APIClient is the name of the client of its API key or token, and Limit that of a TokenPolicy which it has exceeded.
	APIClient    string `json:"apiClient,omitempty"`
	Limit        string `json:"limit,omitempty"`
	InputTokens  int64  `json:"inputTokens,omitempty"`
	OutputTokens int64  `json:"outputTokens,omitempty"`
	CachedTokens int64  `json:"cachedTokens,omitempty"`
	// CacheWriteTokens are a part of InputTokens, as CachedTokens are.
	CacheWriteTokens int64 `json:"cacheWriteTokens,omitempty"`
	// Estimated says that the tokens are not all the server's own counts.
	Estimated bool `json:"estimated,omitempty"`
	// Fallback says which backend has failed before the Cluster got the request, and how, and then the same of further fallbacks.
	Fallback string `json:"fallback,omitempty"`
	// Error says why the response is incomplete, or not that of the endpoint.
	Error string `json:"error,omitempty"`
}

// Age returns the seconds since the start.
func (r *Record) Age() float64 { return float64(time.Since(r.Time).Microseconds()) / 1e6 }

// NoteFallback adds a failure to Fallback.
func (r *Record) NoteFallback(failure string) {
	if r.Fallback != "" {
		r.Fallback += "; "
	}
	r.Fallback += failure
}
