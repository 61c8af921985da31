package fleet

import (
	"slices"

	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/internal/wire/demand/exchange"
)

// ShareGPUs lets the models in the given namespaces yield their GPUs to each other. It must be called before the
// manager starts.
func (v *View) ShareGPUs(namespaces []string) { v.sharing = namespaces }

// PoolOf returns the name of a namespace's swap pool. The name is the same for all namespaces whose models can yield
// their GPUs to each other.
func (v *View) PoolOf(namespace string) string {
	if slices.Contains(v.sharing, namespace) {
		return v.sharing[0]
	}
	return namespace
}

// WithAdvice returns an Observer that wraps observer, and also responds to the proxy Pods' load reports with advice.
func (v *View) WithAdvice(observer discovery.Observer) discovery.Observer {
	return struct {
		discovery.Observer
		exchange.Advisor
	}{observer, v}
}
