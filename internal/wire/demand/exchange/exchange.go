// Package exchange is the gRPC stream on which a data plane sends a demand.Report, and gets demand.Advice for each.
//
// It is a stream so that it stays with the replica of the control plane that has the data plane's ADS stream, also while their
// connection is being replaced. Its messages are JSON, in which a release ignores the fields of later ones.
package exchange

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"google.golang.org/grpc"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
)

const (
	service = "gangway.gateway.v1.Load"
	method  = "Exchange"
	// maxRequests is more than any data plane has, and keeps sums from overflowing.
	maxRequests = 1 << 30
)

// Message is what a data plane sends.
type Message struct {
	// Node is the same as in ADS: NAMESPACE/GATEWAY/POD.
	Node   string        `json:"node"`
	Report demand.Report `json:"report"`
	// ValkeyFailure says why the proxy Pod cannot use Valkey for rate limits.
	ValkeyFailure valkeyerror.Reason `json:"storeFailure,omitempty"`
	// UsageDurability says how reliably Valkey keeps usage data.
	UsageDurability valkeyerror.Usage `json:"usageStore,omitzero"`
	// AuditLog is zero if the proxy Pod has no audit log.
	AuditLog auditlog.State `json:"auditLog,omitzero"`
}

// Validate returns an error if a number cannot be one of requests.
func (m *Message) Validate() error {
	for backend, l := range m.Report {
		var numbers []float64
		for _, r := range slices.Concat(l.Requests[:], l.Sequences[:]) {
			numbers = append(numbers, float64(r.Open), float64(r.Waiting), r.Finished, float64(r.TurnedAway), r.Seconds)
		}
		for _, n := range l.ByName {
			numbers = append(numbers, float64(n))
		}
		for _, c := range l.Claims {
			numbers = append(numbers, float64(c.Slots), float64(c.Fillable))
		}
		for _, size := range l.Sizes {
			numbers = append(numbers, float64(size.Slots), size.Traffic.Pace, size.Traffic.Prompt)
		}
		for _, n := range l.Draining {
			numbers = append(numbers, float64(n))
		}
		if l.Survey != nil {
			for _, s := range l.Survey.Servers {
				numbers = append(numbers, float64(s.Work))
			}
		}
		for _, n := range numbers {
			if n < 0 || n > maxRequests {
				return fmt.Errorf("the report of backend %q has %g requests; send a number from 0 to %d", backend, n, maxRequests)
			}
		}
	}
	return nil
}

// Advisor is the control plane's side.
type Advisor interface {
	// Advise returns the Report of a data plane by model, without what its Gateway does not route to, and the answer to it.
	Advise(ctx context.Context, m *Message) (byModel demand.Report, advice demand.Advice, err error)
}

// Stream is either end.
type Stream struct {
	grpc interface {
		SendMsg(any) error
		RecvMsg(any) error
	}
}

// Send sends a Message or demand.Advice.
func (s Stream) Send(value any) error {
	text, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return s.grpc.SendMsg(wrapperspb.Bytes(text))
}

// Receive reads a Message or demand.Advice.
func (s Stream) Receive(value any) error {
	var text wrapperspb.BytesValue
	if err := s.grpc.RecvMsg(&text); err != nil {
		return err
	}
	return json.Unmarshal(text.GetValue(), value)
}

// Open starts a Stream, which ends with the context.
func Open(ctx context.Context, connection grpc.ClientConnInterface) (Stream, error) {
	stream, err := connection.NewStream(ctx, &grpc.StreamDesc{StreamName: method, ClientStreams: true, ServerStreams: true}, "/"+service+"/"+method)
	return Stream{stream}, err
}

// Register adds the service to a gRPC server.
func Register(r grpc.ServiceRegistrar, handle func(context.Context, Stream) error) {
	r.RegisterService(&grpc.ServiceDesc{
		ServiceName: service,
		HandlerType: (*any)(nil),
		Streams: []grpc.StreamDesc{{StreamName: method, ClientStreams: true, ServerStreams: true, Handler: func(_ any, stream grpc.ServerStream) error {
			return handle(stream.Context(), Stream{stream})
		}}},
	}, nil)
}
