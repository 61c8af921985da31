package ads

import (
	"context"
	"maps"
	"time"

	"google.golang.org/grpc/status"

	"github.com/gangway-serving/gangway/gateway/xds/report"
)

// reportInterval is how often the proxy checks for changes to report, such as a listener that has failed or recovered.
const reportInterval = 5 * time.Second

// reporter sends the proxy Pod's state to the control plane whenever that state has changed.
type reporter struct {
	*Client
	// stream is the open report stream. It is nil before the first report, and after a failure.
	stream *report.Client
	last   *report.Report
	failed bool
}

func (r *reporter) send(ctx context.Context) {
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
	// A failed report does not end the ADS stream, because the configuration matters more. The next call retries,
	// because a model may be waiting to scale up from zero.
	r.last, r.failed = next, err != nil
	if r.failed {
		r.last, r.stream = nil, nil
	}
}
