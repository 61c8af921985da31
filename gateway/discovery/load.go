package discovery

import (
	"context"
	"errors"
	"io"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/demand/exchange"
	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
)

// loadLifetime is how long a proxy Pod's load report stays valid without a newer one. Reports must expire because a
// frozen Pod keeps its connection open.
const loadLifetime = 10 * demand.Interval

// handleLoad reads a proxy Pod's stream of load reports and responds to each with advice. It requires the Observer to
// be an exchange.Advisor as well.
func (s *Server) handleLoad(ctx context.Context, stream exchange.Stream) error {
	advisor, ok := s.Observer.(exchange.Advisor)
	if !ok {
		return status.Error(codes.Unimplemented, "this control plane does not accept load reports")
	}
	return s.untilStopped(func() error {
		for {
			var m exchange.Message
			if err := stream.Receive(&m); errors.Is(err, io.EOF) || ctx.Err() != nil {
				return nil
			} else if err != nil {
				return s.rejectReport("", err)
			}
			advice, err := s.handleLoadReport(ctx, advisor, &m)
			if err == nil {
				err = stream.Send(advice)
			}
			if err != nil {
				return err
			}
		}
	})
}

func (s *Server) handleLoadReport(ctx context.Context, advisor exchange.Advisor, m *exchange.Message) (demand.Advice, error) {
	d, err := s.reporter(ctx, m.Node)
	if status.Code(err) == codes.FailedPrecondition {
		return nil, err // This is not counted as a rejected report: the proxy Pod starts reporting without waiting for its ADS stream, and will retry.
	}
	if err != nil {
		return nil, s.rejectReport(m.Node, err)
	}
	if err := m.Validate(); err != nil {
		return nil, s.rejectReport(m.Node, invalid("%s", err))
	}
	byModel, advice, err := advisor.Advise(ctx, m)
	if err == nil {
		m.UsageDurability.Failure = valkeyerror.Known(m.UsageDurability.Failure)
		m.AuditLog = m.AuditLog.Sanitized()
		d.setLoad(demand.Stored{
			ByModel: byModel, CanReport: true, StoreFailure: valkeyerror.Known(m.ValkeyFailure), UsageStore: m.UsageDurability, AuditLog: m.AuditLog,
			RecordsKeyUse: m.RecordsKeyUse,
		})
	}
	return advice, err
}

// announce tells the Observer that a proxy Pod has connected.
func (s *proxyStream) announce() {
	if _, takesLoad := s.Observer.(exchange.Advisor); takesLoad {
		s.setLoad(demand.Stored{Awaited: true})
	} else {
		s.observe(func() {})
	}
}

// setLoad stores the proxy Pod's load state and notifies the Observer. The per-model load expires after loadLifetime.
func (s *proxyStream) setLoad(state demand.Stored) {
	s.observe(func() {
		s.load = state
		if s.loadExpiry == nil {
			s.loadExpiry = time.AfterFunc(loadLifetime, func() { s.observe(func() { s.load.ByModel, s.load.Awaited = nil, false }) })
		}
		s.loadExpiry.Reset(loadLifetime)
	})
}
