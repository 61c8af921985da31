//go:build !kind

package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
)

// The installed webhook reads targets and other policies with the manager's own permissions.
func TestPoliciesWithoutEffectGetWarnings(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ apiVersion, kind, spec, missing string }{
		{"gangway.dev/v1alpha1", "TokenPolicy", "priority: 1, targetRefs: [{group: gateway.networking.k8s.io, kind: GRPCRoute, name: x}]", "GRPCRoute"},
		{"gangway.dev/v1alpha1", "TokenPolicy", "priority: 1, targetRefs: [{group: gateway.networking.k8s.io, kind: ListenerSet, name: x}]", "ListenerSet"},
		{"gangway.dev/v1alpha1", "BackendLBPolicy", "queue: {}, targetRefs: [{group: aiinfra.example.com, kind: VLLMService, name: x}]", "VLLMService"},
		{
			"gateway.networking.k8s.io/v1", "BackendTLSPolicy",
			"validation: {hostname: a.test, wellKnownCACertificates: System}, targetRefs: [{group: '', kind: Service, name: x}]", "Service",
		},
		{
			"gangway.dev/v1alpha1", "ModelAutoscaler",
			"maxReplicas: 2, scaleTargetRef: {apiVersion: gangway.dev/v1alpha1, kind: RoleScalingAdapter, name: x}", "RoleScalingAdapter",
		},
	} {
		// In one namespace, the second case would edit the policy of the first. For an edit, kubectl asks for the whole OpenAPI
		// document, which keeps a busy API server from answering the webhook in time.
		ns := namespace(t)
		apply := func(name string) []string {
			path := filepath.Join(t.TempDir(), "manifest.yaml")
			text := fmt.Appendf(nil, "apiVersion: %s\nkind: %s\nmetadata: {name: %s}\nspec: {%s}", c.apiVersion, c.kind, name, c.spec)
			if err := os.WriteFile(path, text, 0o600); err != nil {
				t.Fatal(err)
			}
			return []string{"apply", "-n", ns, "-f", path}
		}
		kubectlWithWarning(t, c.missing+` "x" does not exist`, apply("first")...)
		waitWarning(t, c.kind+` "first"`, apply("second")...)
	}
}

// The installed webhook reads the issuers with the manager's own permissions.
func TestKeysThatRefuseTheChallengesOfTheSampleGetAWarning(t *testing.T) {
	t.Parallel()
	ns := namespace(t)
	kubectl(t, "apply", "-n", ns, "-f", repositoryPath("config/samples/production/gateway.yaml"))
	kubectl(t, "patch", "-n", ns, "tokenpolicy/keys", "--type=json", "-p", `[{"op": "remove", "path": "/spec/targetRefs/0/sectionName"}]`)
	// This is a dry run. It creates no Issuer, which cert-manager would register with Let's Encrypt.
	waitWarning(t, `TokenPolicy "keys" rejects them with 401`, "apply", "-n", ns, "-f", repositoryPath("config/samples/production/issuer.yaml"))
}
