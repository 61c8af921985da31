package kubetest

import (
	"os"
	"path/filepath"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/envtest"
)

// KubeConfig writes a kubeconfig file for a user in the given groups, and returns its path. The group system:masters
// has all permissions.
func (s *APIServer) KubeConfig(t testing.TB, user string, groups ...string) string {
	t.Helper()
	added, err := s.Environment.AddUser(envtest.User{Name: user, Groups: groups}, nil)
	if err != nil {
		t.Fatalf("add user %q: %v", user, err)
	}
	content, err := added.KubeConfig()
	if err != nil {
		t.Fatalf("get the kubeconfig of user %q: %v", user, err)
	}
	name := filepath.Join(t.TempDir(), "kubeconfig")
	if err := os.WriteFile(name, content, 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}
