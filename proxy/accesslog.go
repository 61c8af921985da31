package proxy

import (
	"bytes"
	"io"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/telemetry/accesslog"
)

// AccessLog writes a line of JSON for each request, each forwarded connection and each UDP session. Requests do not wait for it: if the writer is blocked, lines are
// dropped.
type AccessLog struct {
	stop, stopped chan struct{}

	mu sync.Mutex
	// lines wait for the writer.
	lines bytes.Buffer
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
	go l.run(w)
	return l
}

// add reports whether the record will be written.
func (l *AccessLog) add(r *accesslog.Record) bool {
	for _, text := range [...]*string{&r.RequestID, &r.Method, &r.Host, &r.Path, &r.Model, &r.UserAgent, &r.Fallback, &r.Error} {
		if len(*text) > maxField {
			*text = (*text)[:maxField] + "..."
		}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.lines.Len() >= maxWaiting {
		return false
	}
	l.lines.Write(r.AppendLine(l.lines.AvailableBuffer()))
	return true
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
