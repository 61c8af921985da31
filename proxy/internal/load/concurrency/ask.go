package concurrency

import (
	"context"
	"io"
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/internal/inference/loadmetrics"
)

const (
	// askTimeout is the time limit for one call of Ask, including all paths that it tries.
	askTimeout = 3 * time.Second
	// maxResponseSize limits how much of an engine's response is read. It is large enough for the metrics of a vLLM
	// with dozens of data-parallel ranks.
	maxResponseSize = 4 << 20
)

// Sender sends HTTP requests to one engine.
type Sender interface {
	// Send sends a request whose URL contains only a path. The request does not count toward the server's load.
	Send(*http.Request) (*http.Response, error)
}

// Asker polls one engine for its load and capacity, and remembers which endpoint reports them. The zero value is ready
// to use.
type Asker struct {
	// signal is the endpoint that returned a usable response in the last poll, or nil if none did.
	signal *loadmetrics.Signal
	// seemsBroken is true if a request of the last poll got no response, or a server error.
	seemsBroken bool
}

// Ask polls the engine. It returns the loadmetrics.Signal of the endpoint that responded, the parsed reading and the
// raw response. It tries only the Signal that worked last time or, if none did, all known Signals. The returned Signal
// is nil if no response states the engine's size.
func (a *Asker) Ask(ctx context.Context, to Sender) (_ *loadmetrics.Signal, _ loadmetrics.Reading, responseBody []byte) {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	a.seemsBroken = false
	signals := loadmetrics.Signals
	if a.signal != nil {
		signals = []loadmetrics.Signal{*a.signal}
	}
	for _, signal := range signals {
		responseBody = a.get(ctx, to, signal.Path)
		if reading := signal.Read(responseBody); reading.Size.IsKnown() {
			a.signal = &signal
			return a.signal, reading, responseBody
		}
	}
	a.signal = nil
	return nil, loadmetrics.Reading{}, nil
}

// get returns the response body for a path, or nil on any failure, and records whether the server seems broken. Keeping
// traffic away from a broken server is left to the health checks.
func (a *Asker) get(ctx context.Context, to Sender, path string) []byte {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, path, nil) //nolint:gocritic // The transports take nil for no body.
	if err != nil {
		return nil
	}
	response, err := to.Send(request)
	if err != nil {
		a.seemsBroken = true
		return nil
	}
	defer response.Body.Close()
	body, err := io.ReadAll(io.LimitReader(response.Body, maxResponseSize))
	isServerError := response.StatusCode >= http.StatusInternalServerError && response.StatusCode != http.StatusNotImplemented
	if err != nil || isServerError {
		a.seemsBroken = true
		return nil
	}
	if response.StatusCode != http.StatusOK {
		return nil
	}
	return body
}
