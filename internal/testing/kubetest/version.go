package kubetest

import (
	"testing"

	"k8s.io/apimachinery/pkg/util/version"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// NeedsKubernetes skips the test if the API server is older than minimum, which is a version such as "1.37".
func NeedsKubernetes(t testing.TB, config *rest.Config, minimum string) {
	t.Helper()
	server, err := discovery.NewDiscoveryClientForConfigOrDie(config).ServerVersion()
	if err != nil {
		t.Fatal(err)
	}
	if version.MustParseGeneric(server.GitVersion).LessThan(version.MustParseGeneric(minimum)) {
		gangwaytesting.Variant(t)
		t.Skipf("it needs Kubernetes %s, and this is %s; make e2e-newest runs it", minimum, server.GitVersion)
	}
}
