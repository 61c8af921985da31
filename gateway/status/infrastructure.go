package status

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
)

// infrastructure is the result of the last attempt to update a Gateway's proxy Pods.
type infrastructure struct {
	generation int64
	// problem explains why the proxy Pods are not up to date. It is empty if they are up to date.
	problem string
	// invalidParameters is true if the Gateway's parametersRef causes the problem.
	invalidParameters bool
}

// SetInfrastructure records the result of an attempt to update a Gateway's proxy Pods. problem explains why the Pods
// are not up to date, and invalidParameters is true if the Gateway's parametersRef is the cause.
func (w *Writer) SetInfrastructure(g *gatewayv1.Gateway, problem string, invalidParameters bool) {
	name, next := client.ObjectKeyFromObject(g), infrastructure{g.Generation, problem, invalidParameters}
	w.mu.Lock()
	changed := w.infrastructure[name] != next
	w.infrastructure[name] = next
	w.mu.Unlock()
	if changed {
		w.gateways.Add(name)
	}
}

func (w *Writer) infrastructureOf(name types.NamespacedName) infrastructure {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.infrastructure[name]
}

func (w *Writer) forget(name types.NamespacedName) {
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.infrastructure, name)
	delete(w.lags, name)
	delete(w.counting, name)
	if history := w.auditHistories[name]; history != nil {
		history.publish(name, nil)
		delete(w.auditHistories, name)
	}
}

// known reports whether the parameters of the Gateway's current generation have been validated, or the Gateway has no
// parameters. Until then, its status is not written.
func (i infrastructure) known(g *gatewayv1.Gateway) bool {
	return g.Spec.Infrastructure == nil || g.Spec.Infrastructure.ParametersRef == nil || i.generation == g.Generation
}

// rejectInvalidParameters changes a Gateway's Accepted condition from True to False if its parameters are invalid.
func (i infrastructure) rejectInvalidParameters(conditions []metav1.Condition) {
	for j := range conditions {
		c := &conditions[j]
		if i.invalidParameters && c.Type == string(gatewayv1.GatewayConditionAccepted) && c.Status == metav1.ConditionTrue {
			c.Status, c.Reason, c.Message = metav1.ConditionFalse, string(gatewayv1.GatewayReasonInvalidParameters), i.problem
		}
	}
}
