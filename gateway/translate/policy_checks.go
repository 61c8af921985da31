package translate

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// checkKey returns the Filter with the API key of the engines. Without it the policy still applies: the engines refuse the
// checks, and that counts against no server. The problem says nothing about a Secret that does not allow its use.
func (b *builder) checkKey(namespace, name string) ([]ir.Filter, policyProblem) {
	const field, label = "spec.healthCheck.apiKeySecret", gangwayv1alpha1.LabelHealthCheck
	secret := b.secret(types.NamespacedName{Namespace: namespace, Name: name})
	if secret == nil || secret.Labels[label] != "true" {
		return nil, policyProblem{reasonInvalidCredential, fmt.Sprintf("%s: Secret %s does not exist, or lacks the label %s=true; create and label it", field, name, label)}
	}
	key, problem := readCredential(secret.Data["apiKey"])
	if problem != "" {
		return nil, policyProblem{reasonInvalidCredential, fmt.Sprintf(`%s: "apiKey" in Secret %s %s`, field, name, problem)}
	}
	return []ir.Filter{{Name: balancing.CheckKeyFilter, Secret: []byte(strings.TrimPrefix(key, "Bearer "))}}, policyProblem{}
}

// describeUnreplaced names a target for which replaceAfter has no effect, or returns "". The manager learns of a server
// that hangs through the route of a gatewayRef.
func (b *builder) describeUnreplaced(p *gangwayv1alpha1.BackendLBPolicy) string {
	for _, t := range p.Spec.TargetRefs {
		if t.Kind != workloadv1alpha1.ModelServingKind && t.Kind != aiinfrav1alpha1.VLLMServiceKind {
			return fmt.Sprintf("spec.healthCheck.replaceAfter replaces only the Pods of models, and %s %s may be none; name the model instead", t.Kind, t.Name)
		}
		if model := b.model(object{kind: string(t.Kind), namespace: p.Namespace, name: string(t.Name)}); model != nil && model.Ref == nil {
			return fmt.Sprintf("spec.healthCheck.replaceAfter has no effect for %s %s; give it a gatewayRef", t.Kind, t.Name)
		}
	}
	return ""
}
