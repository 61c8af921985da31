package simulation

import (
	"bytes"
	"encoding/json"
	"net/http"
	"strconv"
	"sync"

	"github.com/gangway-serving/gangway/proxy/internal/telemetry/accesslog"
)

// accessLog reads the access logs of the data planes.
type accessLog struct {
	mu sync.Mutex
	// lines are by the number of their request.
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
		if record.Method == http.MethodGet { // A fetch is a part of the request that has created its response.
			continue
		}
		number := must(strconv.Atoi(record.RequestID))
		l.lines[number] = append(l.lines[number], record)
	}
	return len(lines), nil
}

// requests returns how many requests have a line.
func (l *accessLog) requests() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.lines)
}
