package diagnosis

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/plan/explain"
)

// addGatewayProblems adds a finding for each condition of the model's Gateway that can make requests fail even though
// the model is Ready.
func (a *Result) addGatewayProblems(m evidence.Model) {
	var gateway *gatewayv1.Gateway
	if m.ModelServing != nil {
		gateway = m.ModelServing.Route.Gateway
	} else {
		gateway = m.VLLMService.Route.Gateway
	}
	if gateway == nil {
		return
	}
	name := gateway.Namespace + "/" + gateway.Name
	add := func(conditionType string, abnormal metav1.ConditionStatus, state, advice string) {
		if c := meta.FindStatusCondition(gateway.Status.Conditions, conditionType); c != nil && c.Status == abnormal {
			a.Findings = append(a.Findings, explain.Finding{Subject: "Gateway", Names: []string{name}, State: state, Why: []string{c.Message}, Advice: advice})
		}
	}
	add(conditions.DataPlanesBehind, metav1.ConditionTrue, "its proxy Pods have an outdated configuration", "see their state with kubectl gangway gateway nodes "+name)
	add(conditions.AuditLogReady, metav1.ConditionFalse, "its audit log is not ready", "")
}
