package validating

import (
	"regexp"
	"time"

	"k8s.io/apimachinery/pkg/util/validation/field"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/gateway/implementations"
	"github.com/gangway-serving/gangway/plan/route"
)

var (
	ruleRefTimeout = newRule(Rule{
		ID: "gateway-timeout", Effect: Rejects, Field: "spec.gatewayRef.timeouts.{request,backendRequest}",
		Requirement: "a timeout must consist of up to four integers below 100000, each followed by h, m, s or ms",
		Example:     "request: 1.5h",
		Fix:         "use a value such as 600s or 1h30m, or 0s for no limit",
	})
	ruleRefTimeoutOrder = newRule(Rule{
		ID: "gateway-timeout-order", Effect: Rejects, Field: "spec.gatewayRef.timeouts.backendRequest",
		Requirement: "backendRequest must not exceed request",
		Example:     "request: 1m with backendRequest: 5m",
		Fix:         "shorten it, or raise request",
	})
	warnDefaultTimeout = newRule(Rule{
		ID: "gateway-default-timeout", Effect: Warns, Field: "spec.gatewayRef.timeouts.request",
		Requirement: "by default, this Gateway cuts off responses after 15 seconds, including streams",
		Example:     "gatewayRef without timeouts on Envoy Gateway, kgateway or Contour",
		Fix:         "set it to the duration of your longest response, such as 10m, or to 0s for no limit",
	})
)

// gatewayDuration matches the Gateway API's duration format.
var gatewayDuration = regexp.MustCompile(`^(\d{1,5}(h|m|s|ms)){1,4}$`)

func validateTimeouts(t *gatewayv1.HTTPRouteTimeouts, path *field.Path) (errs field.ErrorList) {
	if t == nil {
		return nil
	}
	parse := func(name string, value *gatewayv1.Duration) time.Duration {
		if value == nil {
			return 0
		}
		d, err := time.ParseDuration(string(*value))
		if err != nil || !gatewayDuration.MatchString(string(*value)) {
			errs = append(errs, ruleRefTimeout.invalid(path.Child(name), *value, "%s", ruleRefTimeout.Fix))
		}
		return d
	}
	if request, backend := parse("request", t.Request), parse("backendRequest", t.BackendRequest); request > 0 && backend > request {
		errs = append(errs, ruleRefTimeoutOrder.invalid(path.Child("backendRequest"), *t.BackendRequest, "use at most %s, or raise request", request))
	}
	return errs
}

func timeoutWarnings(in route.Input, s ClusterState, path *field.Path) []Warning {
	if !implementations.KeepsEnvoyTimeout(s.ControllerName) || in.Timeouts != nil && in.Timeouts.Request != nil {
		return nil
	}
	return []Warning{warnDefaultTimeout.warn(path.Child("timeouts", "request"), "%s", warnDefaultTimeout.Fix)}
}
