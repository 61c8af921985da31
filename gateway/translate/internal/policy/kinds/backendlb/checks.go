package backendlb

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// healthCheckKey returns the Filter with the API key that health checks send to the engines. If the key is unavailable,
// the policy still applies: the engines reject the checks, and that does not count as a server failure. The returned
// Problem reveals nothing about a Secret that is not labeled for this use.
func healthCheckKey(c *objectindex.Cluster, namespace, name string) ([]ir.Filter, report.Problem) {
	const field, label = "spec.healthCheck.apiKeySecret", gangwayv1alpha1.LabelHealthCheck
	secret := c.Secrets.Get(types.NamespacedName{Namespace: namespace, Name: name})
	if secret == nil || secret.Labels[label] != "true" {
		return nil, report.Newf(policy.ReasonInvalidCredential, "%s: Secret %s does not exist or is missing the label %s=true; create and label it", field, name, label)
	}
	key, problem := policy.ReadCredential(secret.Data["apiKey"])
	if problem != "" {
		return nil, report.Newf(policy.ReasonInvalidCredential, `%s: "apiKey" in Secret %s %s`, field, name, problem)
	}
	return []ir.Filter{{Name: balancing.CheckKeyFilter, Secret: []byte(strings.TrimPrefix(key, "Bearer "))}}, report.Problem{}
}

// describeUnreplaced returns a note about a target for which replaceAfter has no effect, or "". The manager learns
// about a hung server only through the route that a model's gatewayRef creates.
func describeUnreplaced(c *objectindex.Cluster, p *gangwayv1alpha1.BackendLBPolicy) string {
	for _, t := range p.Spec.TargetRefs {
		target := objectindex.NewRef(string(t.Kind), p.Namespace, string(t.Name))
		if !target.IsModel() {
			return fmt.Sprintf("spec.healthCheck.replaceAfter only replaces model Pods, and %s %s may not be a model; target the model instead", t.Kind, t.Name)
		}
		if model := backends.ModelOf(c, target); model != nil && model.Ref == nil {
			return fmt.Sprintf("spec.healthCheck.replaceAfter has no effect for %s %s; give it a gatewayRef", t.Kind, t.Name)
		}
	}
	return ""
}
