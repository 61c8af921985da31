package proxy

import (
	"bytes"
	"encoding/json"
	"io"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/pair"
)

// AccessLog writes a line of JSON for each request, each forwarded connection and each UDP session. Requests do not wait for it: if the writer is blocked, lines are
// dropped.
type AccessLog struct {
	stop, stopped chan struct{}

	mu sync.Mutex
	// lines wait for the writer.
	lines   bytes.Buffer
	encoder *json.Encoder
}

// record is a line of the access log. It has no query and no headers with credentials.
type record struct {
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
	// Received is the size of all data of the client of a connection.
	Received int64  `json:"received,omitempty"`
	Route    string `json:"route,omitempty"`
	Cluster  string `json:"cluster,omitempty"`
	// Endpoint is the server of the last of the Attempts.
	Endpoint string `json:"endpoint,omitempty"`
	pair.Record
	Attempts  int    `json:"attempts,omitempty"`
	UserAgent string `json:"userAgent,omitempty"`
	// APIClient is the name of its API key, and Limit that of a TokenPolicy which it has exceeded.
	APIClient    string `json:"apiClient,omitempty"`
	Limit        string `json:"limit,omitempty"`
	InputTokens  int64  `json:"inputTokens,omitempty"`
	OutputTokens int64  `json:"outputTokens,omitempty"`
	CachedTokens int64  `json:"cachedTokens,omitempty"`
	// Fallback says which backend has failed before the Cluster got the request, and how, and then the same of reserves.
	Fallback string `json:"fallback,omitempty"`
	// Error says why the response is incomplete, or not that of the endpoint.
	Error string `json:"error,omitempty"`
}

const (
	// maxWaiting is the size of the lines that can wait for the writer.
	maxWaiting = 4 << 20
	// maxField is the size at which the texts of clients are cut.
	maxField = 2 << 10
	// writeInterval collects lines. A write for each of them would cost a fifth of the requests per second.
	writeInterval = 100 * time.Millisecond
)

// NewAccessLog returns an AccessLog that writes until it is closed.
func NewAccessLog(w io.Writer) *AccessLog {
	l := &AccessLog{stop: make(chan struct{}), stopped: make(chan struct{})}
	l.encoder = json.NewEncoder(&l.lines)
	l.encoder.SetEscapeHTML(false)
	go l.run(w)
	return l
}

// add reports whether the record will be written.
func (l *AccessLog) add(r *record) bool {
	for _, text := range [...]*string{&r.RequestID, &r.Method, &r.Host, &r.Path, &r.UserAgent, &r.Fallback, &r.Error} {
		if len(*text) > maxField {
			*text = (*text)[:maxField] + "..."
		}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.lines.Len() < maxWaiting && l.encoder.Encode(r) == nil
}

func (l *AccessLog) run(w io.Writer) {
	defer close(l.stopped)
	ticker := time.NewTicker(writeInterval)
	defer ticker.Stop()
	var batch bytes.Buffer
	for stopped := false; !stopped; {
		select {
		case <-ticker.C:
		case <-l.stop:
			stopped = true
		}
		l.mu.Lock()
		batch, l.lines = l.lines, batch
		l.mu.Unlock()
		_, _ = batch.WriteTo(w) // Nobody can be told that stdout is closed.
		batch.Reset()
	}
}

// Close writes the lines of all requests that have ended.
func (l *AccessLog) Close() {
	close(l.stop)
	<-l.stopped
}
