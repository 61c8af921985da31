package xds

import (
	"math"
	"time"

	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	previoushostsv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/retry/host/previous_hosts/v3"
	"google.golang.org/protobuf/types/known/durationpb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/gangway-serving/gangway/gateway/ir"
)

// retryOn lists the conditions for a retry: any failure without a response, including an attempt's timeout, and the
// status codes that the Route specifies.
const retryOn = "reset,retriable-status-codes"

// setAttempts sets a route's timeouts for the whole request and for each attempt, and its retry policy.
func setAttempts(out *routev3.RouteAction, r *ir.Route) error {
	if r.Retry == nil {
		// Use the request timeout for both limits, because Envoy's per-attempt timeout ends when the response headers
		// arrive.
		out.Timeout = durationpb.New(shorter(r.RequestTimeout, r.BackendTimeout))
		return nil
	}
	out.Timeout = durationpb.New(r.RequestTimeout)
	var err error
	if out.RetryPolicy, err = retryPolicy(retryOn, r.Retry.Attempts); err != nil {
		return err
	}
	for _, status := range r.Retry.Statuses {
		out.RetryPolicy.RetriableStatusCodes = append(out.RetryPolicy.RetriableStatusCodes, uint32(status))
	}
	if r.BackendTimeout > 0 {
		out.RetryPolicy.PerTryTimeout = durationpb.New(r.BackendTimeout)
	}
	if r.Retry.Backoff > 0 {
		out.RetryPolicy.RetryBackOff = &routev3.RetryPolicy_RetryBackOff{BaseInterval: durationpb.New(r.Retry.Backoff)}
	}
	return nil
}

func retryPolicy(on string, retries int) (*routev3.RetryPolicy, error) {
	previousHosts, err := pack(&previoushostsv3.PreviousHostsPredicate{})
	return &routev3.RetryPolicy{
		RetryOn:    on,
		NumRetries: wrapperspb.UInt32(uint32(min(max(0, retries), math.MaxInt32))),
		// Send each attempt to a different server, if there is one.
		RetryHostPredicate: []*routev3.RetryPolicy_RetryHostPredicate{{
			Name:       "envoy.retry_host_predicates.previous_hosts",
			ConfigType: &routev3.RetryPolicy_RetryHostPredicate_TypedConfig{TypedConfig: previousHosts},
		}},
		HostSelectionRetryMaxAttempts: 5,
	}, err
}

// shorter returns the shorter of two timeouts, where 0 means no timeout.
func shorter(a, b time.Duration) time.Duration {
	if a == 0 || b > 0 && b < a {
		return b
	}
	return a
}
