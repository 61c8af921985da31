package eviction

import (
	"context"
	"errors"
	"net/http"

	"github.com/prometheus/client_golang/prometheus"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"
)

type result string

const (
	resultIgnored   result = "ignored"
	resultAllowed   result = "allowed"
	resultRefused   result = "refused"
	resultReplaced  result = "replaced"
	resultUnchecked result = "unchecked"
)

var evictions = prometheus.NewCounterVec(prometheus.CounterOpts{
	Name: "gangway_eviction_requests_total",
	Help: "Number of requests to evict a ModelServing's Pods, excluding dry runs. The `result` label is `allowed`, `refused`, " +
		"`replaced` (the Pod already left the drained node), or `unchecked` (allowed after an error).",
}, []string{"result"})

func init() {
	metrics.Registry.MustRegister(evictions)
	for _, r := range []result{resultAllowed, resultRefused, resultReplaced, resultUnchecked} {
		evictions.WithLabelValues(string(r))
	}
}

type evictionResponse struct {
	result   result
	message  string
	warnings []string
}

// unchecked returns the response for an eviction whose check failed. It allows the eviction, because a Gangway failure
// must not block a node drain. After a timeout or overload, it rejects the eviction instead, so that the client
// retries.
func unchecked(ctx context.Context, err error) evictionResponse {
	if isOverload(err) {
		ctrl.LoggerFrom(ctx).Error(err, "Eviction refused without a check")
		return evictionResponse{result: resultRefused, message: "Gangway could not check this eviction in time; retry"}
	}
	ctrl.LoggerFrom(ctx).Error(err, "Eviction allowed without a check")
	return evictionResponse{result: resultUnchecked, warnings: []string{"Gangway could not check this eviction; see the manager's log for the cause"}}
}

// isOverload reports whether err is a timeout or throttling error. These errors are temporary, so rejecting the
// eviction only delays a drain.
func isOverload(err error) bool {
	return errors.Is(err, context.DeadlineExceeded) || apierrors.IsTooManyRequests(err) ||
		apierrors.IsTimeout(err) || apierrors.IsServerTimeout(err)
}

// response converts the decision to an admission response. It uses the two status codes that do not make kubectl drain
// fail: the drain retries after 429, and considers the Pod gone after 404.
func (r evictionResponse) response() admission.Response {
	resp := admission.Denied(r.message)
	switch r.result {
	case resultRefused:
		resp.Result.Code, resp.Result.Reason = http.StatusTooManyRequests, metav1.StatusReasonTooManyRequests
	case resultReplaced:
		resp.Result.Code, resp.Result.Reason = http.StatusNotFound, metav1.StatusReasonNotFound
	default:
		resp = admission.Allowed("")
	}
	return resp.WithWarnings(r.warnings...)
}
