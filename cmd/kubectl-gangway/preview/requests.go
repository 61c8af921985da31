package preview

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/gangway-serving/gangway/webhooks/validating"
)

// rulesOfFailedRequests are those of admission which say that an edit makes requests fail beside Pods that serve.
var rulesOfFailedRequests = []string{"rename-drops-name", "edit-drops-parser", "other-gateway-names", "other-gateway-port", "other-gateway-weights"}

// failsRequests reports whether the answer of admission to an edit has such a warning.
func failsRequests(_ field.ErrorList, warnings []validating.Warning) bool {
	return slices.ContainsFunc(warnings, func(w validating.Warning) bool { return slices.Contains(rulesOfFailedRequests, w.Rule) })
}
