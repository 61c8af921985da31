package discovery

import (
	"context"

	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	statuspb "google.golang.org/genproto/googleapis/rpc/status"
	"google.golang.org/protobuf/proto"

	"github.com/gangway-serving/gangway/gateway/internal/redact"
)

// connection sends and receives the messages of one xDS protocol variant, either state-of-the-world or delta.
type connection interface {
	Context() context.Context
	receive() (*request, error)
	// send sends a response and returns the message's size in bytes.
	send(*response) (int, error)
}

// fullStream is a connection that uses the state-of-the-world variant of xDS.
type fullStream struct {
	discoveryv3.AggregatedDiscoveryService_StreamAggregatedResourcesServer
}

func (s fullStream) receive() (*request, error) {
	r, err := s.Recv()
	if err != nil {
		return nil, err
	}
	return &request{
		node: r.GetNode().GetId(), typeURL: r.GetTypeUrl(), nonce: r.GetResponseNonce(), failure: failure(r),
		features: agentFeatures(r.GetNode()), names: r.GetResourceNames(),
		hasResources: r.GetVersionInfo() != "",
	}, nil
}

func (s fullStream) send(r *response) (int, error) {
	out := &discoveryv3.DiscoveryResponse{TypeUrl: r.typeURL, VersionInfo: r.version, Nonce: r.nonce}
	for _, resource := range r.resources {
		out.Resources = append(out.Resources, resource.GetResource())
	}
	return proto.Size(out), s.Send(out)
}

// deltaStream is a connection that uses the delta variant of xDS.
type deltaStream struct {
	discoveryv3.AggregatedDiscoveryService_DeltaAggregatedResourcesServer
}

func (s deltaStream) receive() (*request, error) {
	r, err := s.Recv()
	if err != nil {
		return nil, err
	}
	return &request{
		node: r.GetNode().GetId(), typeURL: r.GetTypeUrl(), nonce: r.GetResponseNonce(), failure: failure(r),
		features: append(agentFeatures(r.GetNode()), r.GetNode().GetClientFeatures()...),
		names:    r.GetResourceNamesSubscribe(), unsubscribe: r.GetResourceNamesUnsubscribe(), versions: r.GetInitialResourceVersions(),
		hasResources: len(r.GetInitialResourceVersions()) > 0, isOutdated: isOutdated(r.GetNode()),
	}, nil
}

func (s deltaStream) send(r *response) (int, error) {
	out := &discoveryv3.DeltaDiscoveryResponse{
		TypeUrl: r.typeURL, SystemVersionInfo: r.version, Nonce: r.nonce, Resources: r.resources, RemovedResources: r.removed,
	}
	return proto.Size(out), s.Send(out)
}

// failure returns the reason why a proxy Pod rejected a response (a NACK), or "" if the request is not a NACK.
func failure(r interface{ GetErrorDetail() *statuspb.Status }) string {
	switch detail := r.GetErrorDetail(); {
	case detail == nil:
		return ""
	case detail.GetMessage() == "":
		return "the proxy Pod did not report a reason"
	default:
		// Redact the reason, because it is written to the log, a Lease and the Gateway's status, and from there reaches
		// the admin API and support bundles.
		return redact.Report(detail.GetMessage())
	}
}
