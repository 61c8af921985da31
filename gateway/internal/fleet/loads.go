package fleet

import (
	"slices"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/demand/exchange"
)

// Loads is the part of a View that a program connects to the other parts of a control plane. Programs reach it through
// package status, so these methods must stay, whereas the rest of the View can change.
type Loads interface {
	demand.Source
	Publish(*translate.Resources, *translate.Result)
	Metrics(prometheus.Registerer) manager.RunnableFunc
	WithAdvice(discovery.Observer) discovery.Observer
	ShareGPUs(namespaces []string)
}

// ShareGPUs lets the models of some namespaces give way to each other. It must be called before the manager starts.
func (v *View) ShareGPUs(namespaces []string) { v.sharing = namespaces }

// PoolOf returns a name that is equal for the namespaces whose models give way to each other.
func (v *View) PoolOf(namespace string) string {
	if slices.Contains(v.sharing, namespace) {
		return v.sharing[0]
	}
	return namespace
}

// WithAdvice returns an Observer that also answers the data planes' reports of load.
func (v *View) WithAdvice(observer discovery.Observer) discovery.Observer {
	return struct {
		discovery.Observer
		exchange.Advisor
	}{observer, v}
}
