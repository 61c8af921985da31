package load

import (
	"context"
	"errors"
	"io"
	"time"

	"github.com/go-logr/logr"
	"google.golang.org/grpc"
	"google.golang.org/grpc/status"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/demand/exchange"
)

// quietFailures is how many reports in a row can fail without a line in the log. Some do whenever the data plane connects.
const quietFailures = 15

// State connects the reports with the parts of the proxy that are not about load: Valkey and the audit log.
type State struct {
	// Add completes a message, and Delivered is called after the control plane has responded to it.
	Add, Delivered func(*exchange.Message)
}

// Report sends the load to the control plane and follows its advice, until ctx is done. The last advice remains in force while
// that fails.
func (c *Counts) Report(ctx context.Context, connection grpc.ClientConnInterface, node string, state State, log logr.Logger) {
	ticker := time.NewTicker(demand.Interval)
	defer ticker.Stop()
	r := reporter{connection: connection}
	for failures := 0; ; {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
		m := &exchange.Message{Node: node, Report: c.Sample()}
		state.Add(m)
		advice, err := r.send(ctx, m)
		if err == nil {
			failures = 0
			c.Advise(advice)
			state.Delivered(m)
			continue
		}
		failures++
		if failures == quietFailures {
			log.Info("The control plane does not get the load of this data plane", "reason", status.Convert(err).Message())
		}
	}
}

// reporter keeps a stream open.
type reporter struct {
	connection grpc.ClientConnInterface
	stream     exchange.Stream
	// end is nil without a stream.
	end context.CancelFunc
}

func (r *reporter) send(ctx context.Context, m *exchange.Message) (advice demand.Advice, err error) {
	if r.end == nil {
		ctx, r.end = context.WithCancel(ctx)
		r.stream, err = exchange.Open(ctx, r.connection)
	}
	if err == nil {
		// After io.EOF, Receive returns the reason.
		if err = r.stream.Send(m); err == nil || errors.Is(err, io.EOF) {
			err = r.stream.Receive(&advice)
		}
	}
	if err != nil {
		r.end()
		r.end = nil
	}
	return advice, err
}
