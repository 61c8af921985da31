package ads

import (
	"context"
	"maps"
	"time"

	"google.golang.org/grpc/status"

	"github.com/gangway-serving/gangway/gateway/xds/report"
)

// reportInterval is the time after which a listener that has failed or works again is reported.
const reportInterval = 5 * time.Second

// reports sends the state of the data plane to the control plane when it has changed.
type reports struct {
	*Client
	// stream is nil before the first report, and after a failure.
	stream *report.Client
	last   *report.Report
	failed bool
}

func (r *reports) send(ctx context.Context) {
	if r.Failures == nil {
		return
	}
	next := &report.Report{Node: r.Node, Healthy: r.Configured(), Errors: r.Failures()}
	if r.Demand != nil {
		next.Demand = r.Demand()
	}
	if r.last != nil && r.last.Healthy == next.Healthy && maps.Equal(r.last.Errors, next.Errors) && maps.Equal(r.last.Demand, next.Demand) {
		return
	}
	var err error
	if r.stream == nil {
		r.stream, err = report.Open(ctx, r.Connection)
	}
	if err == nil {
		err = r.stream.Send(next)
	}
	if err != nil && ctx.Err() == nil && !r.failed {
		r.Log.Info("The control plane does not accept reports of this data plane", "reason", status.Convert(err).Message())
	}
	// The configuration is more important, so ADS goes on. The next call tries again: a model may wait to be woken.
	r.last, r.failed = next, err != nil
	if r.failed {
		r.last, r.stream = nil, nil
	}
}
