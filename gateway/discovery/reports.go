package discovery

import (
	"context"
	"errors"
	"io"

	statusv3 "github.com/envoyproxy/go-control-plane/envoy/service/status/v3"
	"google.golang.org/grpc/codes"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/gangway-serving/gangway/gateway/xds/report"
)

// unknownNode is the reason given when a report is rejected because its proxy Pod has no ADS stream. It is the only
// reason that is specific to reports. All other reasons are shared with the termination of streams.
const unknownNode = "unknown_node"

// handleReports reads a proxy Pod's status reports until the Pod or the Server ends the stream, or a report is
// rejected.
func (s *Server) handleReports(stream report.Server) error {
	if s.stopped.Err() != nil {
		return s.rejectReport("", context.Cause(s.stopped))
	}
	return s.untilStopped(func() error {
		for {
			m, err := stream.Recv()
			if errors.Is(err, io.EOF) {
				return stream.SendAndClose(&emptypb.Empty{})
			}
			if err == nil {
				err = s.handleReport(stream.Context(), m)
			} else if end := disconnected(err); end.reason == clientDisconnect {
				return end
			}
			if err != nil {
				return s.rejectReport(m.GetNode().GetId(), err)
			}
		}
	})
}

// untilStopped runs read, which reads a stream, and returns its result. It returns early with the shutdown error if the
// Server stops.
func (s *Server) untilStopped(read func() error) error {
	ended := make(chan error, 1)
	go func() { ended <- read() }()
	select {
	case err := <-ended:
		return err
	case <-s.stopped.Done():
		return context.Cause(s.stopped)
	}
}

// rejectReport counts and logs a rejected report, and returns err. A message that gRPC cannot decode, or that is too
// large, is counted with the reason "other".
func (s *Server) rejectReport(node string, err error) error {
	end := &termination{reason: other}
	errors.As(err, &end)
	s.metrics.refusedReports.WithLabelValues(end.reason).Inc()
	s.log.Info("Refused a report of a data plane", "node", node, "reason", end.reason, "message", err.Error())
	return err
}

func (s *Server) handleReport(ctx context.Context, m *statusv3.ClientConfig) error {
	d, err := s.reporter(ctx, m.GetNode().GetId())
	if err != nil {
		return err
	}
	r, err := report.Decode(m)
	if err != nil {
		return invalid("%s", err)
	}
	d.observe(func() { d.statusReport = r })
	return nil
}

// reporter returns the ADS stream of the proxy Pod with the given node ID, if the client is allowed to report for that
// Pod.
func (s *Server) reporter(ctx context.Context, node string) (*proxyStream, error) {
	if _, err := identify(ctx, node); err != nil {
		return nil, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if d := s.nodes[node]; d != nil {
		return d, nil
	}
	return nil, &termination{unknownNode, codes.FailedPrecondition, "node " + node + " has no ADS stream to this replica; open one first"}
}
