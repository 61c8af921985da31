package simulation

import (
	"bytes"
	"encoding/json"
	"net/http"
	"strconv"
	"sync"

	"github.com/gangway-serving/gangway/proxy/internal/telemetry/accesslog"
)

// accessLog collects and parses the access logs of all proxy Pods.
type accessLog struct {
	mu sync.Mutex
	// lines contains the log records by request number.
	lines map[int][]accesslog.Record
}

func (l *accessLog) Write(lines []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for line := range bytes.Lines(lines) {
		var record accesslog.Record
		if err := json.Unmarshal(line, &record); err != nil {
			panic(err)
		}
		if record.Method == http.MethodGet { // The fetch of a background response counts as part of the request that created it.
			continue
		}
		number := must(strconv.Atoi(record.RequestID))
		l.lines[number] = append(l.lines[number], record)
	}
	return len(lines), nil
}

// requests returns how many requests have a line in the access log.
func (l *accessLog) requests() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.lines)
}
