package proxy

import (
	"bytes"
	"io"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/telemetry/accesslog"
)

// AccessLog writes one line of JSON for each request, forwarded connection and UDP session. It never makes a request
// wait: if the writer is blocked, lines are dropped.
type AccessLog struct {
	stop, stopped chan struct{}

	mu sync.Mutex
	// lines holds the log lines that have not been written yet.
	lines bytes.Buffer
}

const (
	// maxPendingBytes is the size of the unwritten log lines at which further lines are dropped.
	maxPendingBytes = 4 << 20
	// maxField is the length in bytes at which client-controlled fields are truncated.
	maxField = 2 << 10
	// writeInterval is how long lines are batched before they are written. Writing each line separately would reduce
	// the requests per second by a fifth.
	writeInterval = 100 * time.Millisecond
)

// NewAccessLog returns an AccessLog that writes to w in the background until it is closed.
func NewAccessLog(w io.Writer) *AccessLog { return newAccessLog(w, writeInterval) }

func newAccessLog(w io.Writer, interval time.Duration) *AccessLog {
	l := &AccessLog{stop: make(chan struct{}), stopped: make(chan struct{})}
	go l.run(w, interval)
	return l
}

// add queues a record for writing, and truncates its long fields. It returns false if the buffer is full and the record
// was dropped.
func (l *AccessLog) add(r *accesslog.Record) bool {
	for _, text := range [...]*string{&r.RequestID, &r.Method, &r.Host, &r.Path, &r.Model, &r.UserAgent, &r.Fallback, &r.Error} {
		if len(*text) > maxField {
			*text = (*text)[:maxField] + "..."
		}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.lines.Len() >= maxPendingBytes {
		return false
	}
	l.lines.Write(r.AppendLine(l.lines.AvailableBuffer()))
	return true
}

func (l *AccessLog) run(w io.Writer, interval time.Duration) {
	defer close(l.stopped)
	ticker := time.NewTicker(interval)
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
		_, _ = batch.WriteTo(w) // There is nowhere to report that stdout is closed.
		batch.Reset()
	}
}

// Close writes the pending lines and stops the background writer.
func (l *AccessLog) Close() {
	close(l.stop)
	<-l.stopped
}
