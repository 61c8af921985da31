// Package accesslog defines the fields of the proxy's access log, and encodes them as JSON lines.
package accesslog

import (
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/engines/prefilldecode"
)

// Record is one line of the access log. It never contains the query string or headers that carry credentials.
type Record struct {
	Time time.Time `json:"time"`
	// Client is the client's IP address. Behind trusted proxies, it is the address that they report.
	Client    string `json:"client,omitempty"`
	RequestID string `json:"requestId,omitempty"`
	TraceID   string `json:"traceId,omitempty"`
	// Listener is set only in the records of connections and UDP sessions, which have no method, path, status or route.
	Listener string `json:"listener,omitempty"`
	Method   string `json:"method,omitempty"`
	// Host is the request's host or, in the record of a TLS connection, the server name (SNI).
	Host     string `json:"host,omitempty"`
	Path     string `json:"path,omitempty"`
	Protocol string `json:"protocol"`
	Status   int    `json:"status,omitempty"`
	// GRPCStatus is the numeric code from the grpc-status header or trailer.
	GRPCStatus string `json:"grpcStatus,omitempty"`
	// Duration is in seconds.
	Duration float64 `json:"duration"`
	// FirstByte is the time in seconds until the body of the server's response began.
	FirstByte float64 `json:"timeToFirstByte,omitempty"`
	// QueueDuration is the time in seconds that the request waited for a slot, or for its model's cold start.
	QueueDuration float64 `json:"queueDuration,omitempty"`
	// Bytes is the size of the response body or, for a connection, of all data sent to the client.
	Bytes int64 `json:"bytes"`
	// KeepAlives is the number of keep-alives that were sent. They are not included in Bytes. After a keep-alive, the
	// client has received status 200, regardless of Status.
	KeepAlives int64 `json:"keepAlives,omitempty"`
	// Received is the number of bytes that the client sent. It is set in the record of a connection.
	Received int64  `json:"received,omitempty"`
	Route    string `json:"route,omitempty"`
	Cluster  string `json:"cluster,omitempty"`
	// Model is the name that the client has asked for, which can be an alias.
	Model string `json:"model,omitempty"`
	// RespondingModel is the model that produced the client's response. It is set if Model is a shared alias or has a
	// fallback.
	RespondingModel string `json:"answeredBy,omitempty"`
	// Endpoint is the server to which the last attempt was sent.
	Endpoint string `json:"endpoint,omitempty"`
	prefilldecode.Record
	Attempts  int    `json:"attempts,omitempty"`
	UserAgent string `json:"userAgent,omitempty"`
	// Issuer and Subject are the iss and sub claims of the token that a policy accepted.
	Issuer  string `json:"issuer,omitempty"`
	Subject string `json:"subject,omitempty"`
	// User is the end user within the APIClient, and Key holds the last characters of the API key.
	User string `json:"user,omitempty"`
	Key  string `json:"key,omitempty"`
	// APIClient is the name of the client that the API key or token belongs to. Limit names the TokenPolicy and the
	// limit that the request exceeded.
	APIClient    string `json:"apiClient,omitempty"`
	Limit        string `json:"limit,omitempty"`
	InputTokens  int64  `json:"inputTokens,omitempty"`
	OutputTokens int64  `json:"outputTokens,omitempty"`
	CachedTokens int64  `json:"cachedTokens,omitempty"`
	// CacheWriteTokens is included in InputTokens, as is CachedTokens.
	CacheWriteTokens int64 `json:"cacheWriteTokens,omitempty"`
	// Estimated is true if some of the token counts are estimates, and were not reported by the server.
	Estimated bool `json:"estimated,omitempty"`
	// Fallback describes each backend that failed before Cluster received the request, and how it failed. The entries
	// are separated by semicolons.
	Fallback string `json:"fallback,omitempty"`
	// Error explains why the response is incomplete, or why it did not come from Endpoint.
	Error string `json:"error,omitempty"`
}

// Age returns the number of seconds since the request or connection began.
func (r *Record) Age() float64 { return float64(time.Since(r.Time).Microseconds()) / 1e6 }

// NoteFallback appends the description of a backend's failure to Fallback.
func (r *Record) NoteFallback(failure string) {
	if r.Fallback != "" {
		r.Fallback += "; "
	}
	r.Fallback += failure
}
