package preview

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/gangway-serving/gangway/webhooks/validating"
)

// rulesOfFailedRequests lists the webhook rules that warn that an edit makes requests fail even while Pods are serving.
var rulesOfFailedRequests = []string{"rename-drops-name", "edit-drops-parser", "other-gateway-names", "other-gateway-port", "other-gateway-weights"}

// failsRequests reports whether the admission result for an edit includes a warning from one of the
// rulesOfFailedRequests.
func failsRequests(_ field.ErrorList, warnings []validating.Warning) bool {
	return slices.ContainsFunc(warnings, func(w validating.Warning) bool { return slices.Contains(rulesOfFailedRequests, w.Rule) })
}
