// Package exchange implements the gRPC stream on which a proxy Pod sends each demand.Report and receives demand.Advice
// in response.
//
// A stream is used so that the exchange stays with the control plane replica that serves the Pod's ADS stream, even
// while their connection is being replaced. The messages are JSON, so a release can ignore fields that later releases
// add.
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
	// maxRequests is the largest number that a report may contain. It exceeds any real request count, and keeps sums
	// from overflowing.
	maxRequests = 1 << 30
)

// Message is the load report and state that a proxy Pod sends to the control plane.
type Message struct {
	// Node is the proxy Pod's xDS node ID, as in ADS: NAMESPACE/GATEWAY/POD.
	Node   string        `json:"node"`
	Report demand.Report `json:"report"`
	// ValkeyFailure says why the proxy Pod cannot use Valkey for rate limits.
	ValkeyFailure valkeyerror.Reason `json:"storeFailure,omitempty"`
	// UsageDurability says how reliably Valkey keeps usage data.
	UsageDurability valkeyerror.Usage `json:"usageStore,omitzero"`
	// RecordsKeyUse is true if the proxy Pod records the use of API keys in Valkey.
	RecordsKeyUse bool `json:"recordsKeyUse,omitempty"`
	// AuditLog is zero if the proxy Pod has no audit log.
	AuditLog auditlog.State `json:"auditLog,omitzero"`
}

// Validate returns an error if any count in the report is negative or implausibly large.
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

// Advisor is the control plane's side of the exchange. It computes the response to a proxy Pod's Message.
type Advisor interface {
	// Advise returns the proxy Pod's Report keyed by model, and the Advice to send back. The returned Report omits the
	// backends to which the Pod's Gateway does not route.
	Advise(ctx context.Context, m *Message) (byModel demand.Report, advice demand.Advice, err error)
}

// Stream is the client or the server end of the gRPC stream.
type Stream struct {
	grpc interface {
		SendMsg(any) error
		RecvMsg(any) error
	}
}

// Send sends a Message or a demand.Advice as JSON.
func (s Stream) Send(value any) error {
	text, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return s.grpc.SendMsg(wrapperspb.Bytes(text))
}

// Receive decodes the next Message or demand.Advice into value.
func (s Stream) Receive(value any) error {
	var text wrapperspb.BytesValue
	if err := s.grpc.RecvMsg(&text); err != nil {
		return err
	}
	return json.Unmarshal(text.GetValue(), value)
}

// Open opens the client end of a Stream. The stream is closed when ctx is done.
func Open(ctx context.Context, connection grpc.ClientConnInterface) (Stream, error) {
	stream, err := connection.NewStream(ctx, &grpc.StreamDesc{StreamName: method, ClientStreams: true, ServerStreams: true}, "/"+service+"/"+method)
	return Stream{stream}, err
}

// Register adds the load exchange service to a gRPC server, which calls handle for each stream.
func Register(r grpc.ServiceRegistrar, handle func(context.Context, Stream) error) {
	r.RegisterService(&grpc.ServiceDesc{
		ServiceName: service,
		HandlerType: (*any)(nil),
		Streams: []grpc.StreamDesc{{StreamName: method, ClientStreams: true, ServerStreams: true, Handler: func(_ any, stream grpc.ServerStream) error {
			return handle(stream.Context(), Stream{stream})
		}}},
	}, nil)
}
