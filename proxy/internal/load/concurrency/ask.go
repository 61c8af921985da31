package concurrency

import (
	"context"
	"io"
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/internal/inference/loadmetrics"
)

const (
	// askTimeout is for one reading.
	askTimeout = 3 * time.Second
	// maxAnswer has room for the metrics of a vLLM with dozens of ranks.
	maxAnswer = 4 << 20
)

// Sender reaches an engine.
type Sender interface {
	// Send sends a request, whose URL has only a path. It counts as no load.
	Send(*http.Request) (*http.Response, error)
}

// Asker finds out where one engine shows its state. The zero value is ready.
type Asker struct {
	// signal is the one that the server has answered last time, or nil.
	signal *loadmetrics.Signal
	// seemsBroken says that a request of the last reading got no answer, or a server error.
	seemsBroken bool
}

// Ask asks at the path of the last signal, or else at all paths. The signal is nil if the server answers none.
func (a *Asker) Ask(ctx context.Context, to Sender) (_ *loadmetrics.Signal, _ loadmetrics.Reading, answer []byte) {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	a.seemsBroken = false
	signals := loadmetrics.Signals
	if a.signal != nil {
		signals = []loadmetrics.Signal{*a.signal}
	}
	for _, signal := range signals {
		answer = a.get(ctx, to, signal.Path)
		if reading := signal.Read(answer); reading.Size.IsKnown() {
			a.signal = &signal
			return a.signal, reading, answer
		}
	}
	a.signal = nil
	return nil, loadmetrics.Reading{}, nil
}

// get returns nil for any failure, and notes whether the server seems broken. Avoiding it is left to the health checks.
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
	body, err := io.ReadAll(io.LimitReader(response.Body, maxAnswer))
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
