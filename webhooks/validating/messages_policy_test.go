package validating_test

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

func policyMessages() []messageCase {
	of := func(name string, policy metav1.Object, state validating.PolicyState) messageCase {
		return messageCase{name, func() (field.ErrorList, []validating.Warning) { return nil, validating.Policy(policy, state) }}
	}
	limit := func(name string) *gangwayv1alpha1.TokenPolicy {
		p := &gangwayv1alpha1.TokenPolicy{Name: name}
		gateway := gatewayv1.LocalPolicyTargetReference{Group: gatewayv1.GroupName, Kind: "Gateway", Name: "llm"}
		p.Spec.TargetRefs = []gatewayv1.LocalPolicyTargetReferenceWithSectionName{{LocalPolicyTargetReference: gateway}}
		return p
	}
	shared := limit("shared")
	shared.Spec.Scope, shared.Spec.Clients = "model", []gangwayv1alpha1.TokenPolicyClient{{Name: "batch", TokensPerHour: 1}}
	signIn := limit("sign-in")
	signIn.Spec.JWT = []gangwayv1alpha1.TokenPolicyIssuer{{Issuer: "https://login.example.com"}, {Name: "cluster", Issuer: "https://kubernetes.default.svc"}}
	signIn.Spec.Clients = []gangwayv1alpha1.TokenPolicyClient{{Name: "a", ClaimValues: &[]string{"/staff"}}, {Name: "b", ClaimValues: &[]string{"/staff"}}}
	withoutTLS := limit("without-tls")
	withoutTLS.Spec.JWT = []gangwayv1alpha1.TokenPolicyIssuer{{Issuer: "http://login.example.com", CAConfigMap: "ca", AllowUnlisted: true}}
	named := signIn.DeepCopy()
	named.Spec.JWT[0].Name = "staff"
	withoutIssuer := signIn.DeepCopy()
	withoutIssuer.Spec.JWT = nil
	alone := limit("alone")
	alone.Spec.Clients = []gangwayv1alpha1.TokenPolicyClient{{Name: "a", Models: &[]string{"small"}, Budget: &gangwayv1alpha1.TokenPolicyBudget{Cost: "5"}}}
	users := limit("users")
	users.Spec.UserBudget, users.Spec.Clients = &gangwayv1alpha1.TokenPolicyBudget{Cost: "5"}, []gangwayv1alpha1.TokenPolicyClient{{Name: "a", UserHeader: "X-User"}}
	listed := limit("listed")
	listed.Spec.JWT, listed.Spec.Prices = signIn.Spec.JWT[:1], []gangwayv1alpha1.TokenPolicyPrice{{Model: "provider", Input: "1"}}
	listed.Spec.Clients = []gangwayv1alpha1.TokenPolicyClient{{Name: "a", ClaimValues: &[]string{"/staff"}, Users: &[]gangwayv1alpha1.TokenPolicyUser{
		{Name: "alice@example.com", Budget: gangwayv1alpha1.TokenPolicyBudget{Cost: "5", AllowFreeModels: true}},
	}}}
	newer := &gangwayv1alpha1.ModelAutoscaler{Name: "newer"}
	return []messageCase{
		of("a policy without its target", limit("a"), validating.PolicyState{Targets: map[int]validating.PolicyTarget{0: {}}}),
		of("a policy that loses a conflict", limit("c"), validating.PolicyState{Others: []metav1.Object{limit("b"), limit("a")}}),
		of("a policy that wins a conflict", limit("a"), validating.PolicyState{Others: []metav1.Object{limit("c"), limit("b")}}),
		of("limits of a client on a shared counter", shared, validating.PolicyState{}),
		of("a claim value twice, and an issuer without any", signIn, validating.PolicyState{}),
		of("an authority for an issuer without TLS", withoutTLS, validating.PolicyState{}),
		of("claim values without the name of their issuer", named, validating.PolicyState{}),
		of("claim values without jwt", withoutIssuer, validating.PolicyState{}),
		of("models without keys, and a cost without prices", alone, validating.PolicyState{}),
		of("users without keys, and their cost without prices", users, validating.PolicyState{}),
		of("an SSO user without the issuer, and no free model", listed, validating.PolicyState{}),
		of("an autoscaler beside an HPA", newer, validating.PolicyState{Rival: `HorizontalPodAutoscaler "chat" scales ModelServing "chat"`}),
		of("an autoscaler that turns another off", &gangwayv1alpha1.ModelAutoscaler{}, validating.PolicyState{Others: []metav1.Object{newer}}),
	}
}
