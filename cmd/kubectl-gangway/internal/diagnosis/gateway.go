package diagnosis

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/plan/explain"
)

// addGatewayLag says if data planes of the model's Gateway lag behind. Requests can then fail although the model is Ready.
func (a *Answer) addGatewayLag(m evidence.Model) {
	var gateway *gatewayv1.Gateway
	if m.ModelServing != nil {
		gateway = m.ModelServing.Route.Gateway
	} else {
		gateway = m.VLLMService.Route.Gateway
	}
	if gateway == nil {
		return
	}
	behind := meta.FindStatusCondition(gateway.Status.Conditions, conditions.DataPlanesBehind)
	if behind == nil || behind.Status != metav1.ConditionTrue {
		return
	}
	name := gateway.Namespace + "/" + gateway.Name
	a.Findings = append(a.Findings, explain.Finding{
		Subject: "Gateway",
		Names:   []string{name},
		State:   "its proxy Pods have an outdated configuration",
		Why:     []string{behind.Message},
		Advice:  fmt.Sprintf("see their state with kubectl gangway gateway nodes %s", name),
	})
}
