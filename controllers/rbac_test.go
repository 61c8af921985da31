package controllers_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/client-go/rest"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// installedRole reads the ClusterRole that is installed with the manager.
func installedRole(t testing.TB) *rbacv1.ClusterRole {
	t.Helper()
	root, err := gangwaytesting.Root()
	if err != nil {
		t.Fatal(err)
	}
	b, err := os.ReadFile(filepath.Join(root, "config", "rbac", "role.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	docs := yaml.NewYAMLOrJSONDecoder(bytes.NewReader(b), 4096)
	for {
		role := &rbacv1.ClusterRole{}
		if err := docs.Decode(role); errors.Is(err, io.EOF) {
			t.Fatal("config/rbac/role.yaml has no ClusterRole")
		} else if err != nil {
			t.Fatal(err)
		}
		if role.Kind == "ClusterRole" {
			return role
		}
	}
}

// addingUser guards the certificate authority of envtest, which is not safe for concurrent use.
var addingUser sync.Mutex

// installedPermissions returns a client configuration that has only the permissions of the installed
// ClusterRole. The test fails when the API server rejects a request of net for missing permissions.
func installedPermissions(t testing.TB, server *kubetest.APIServer, net *network) *rest.Config {
	t.Helper()
	const group = "installed-permissions"
	role := installedRole(t)
	binding := &rbacv1.ClusterRoleBinding{
		Name:     role.Name,
		Subjects: []rbacv1.Subject{{Kind: rbacv1.GroupKind, APIGroup: rbacv1.GroupName, Name: group}},
		RoleRef:  rbacv1.RoleRef{Kind: "ClusterRole", APIGroup: rbacv1.GroupName, Name: role.Name},
	}
	for _, obj := range []client.Object{role, binding} {
		if err := server.Client.Create(t.Context(), obj); err != nil && !apierrors.IsAlreadyExists(err) {
			t.Fatal(err)
		}
	}
	gangwaytesting.Eventually(t, "the ClusterRole applies", func(ctx context.Context) error {
		review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
			User: "manager", Groups: []string{group},
			ResourceAttributes: &authorizationv1.ResourceAttributes{Group: workloadv1alpha1.GroupName, Resource: "modelservings", Verb: "list"},
		}}
		if err := server.Client.Create(ctx, review); err != nil {
			return err
		}
		return gangwaytesting.Equal(true, review.Status.Allowed)
	})
	addingUser.Lock()
	defer addingUser.Unlock()
	user, err := server.Environment.ControlPlane.AddUser(envtest.User{Name: "manager", Groups: []string{group}}, &rest.Config{})
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() {
		net.mu.Lock()
		defer net.mu.Unlock()
		if len(net.forbidden) > 0 {
			t.Errorf("forbidden: %v", net.forbidden)
		}
	})
	return user.Config()
}

// The tests of routes and VLLMServices run with the same permissions.
func TestManagerNeedsOnlyInstalledPermissions(t *testing.T) {
	t.Parallel()
	env := newTestEnvOn(t, shared)
	env.config = installedPermissions(t, shared, env.net)
	env.start()

	ms := twoRoles(2).RevisionHistoryLimit(0).RecoveryPolicy(workloadv1alpha1.RecoverServingGroup).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 2)
	env.change(ms, setImage(imageNew)) // Rollout, and revision history.
	env.waitForAvailable(ms, 2)
	env.change(ms, setImage(gangwaytesting.DefaultImage))
	env.waitForAvailable(ms, 2)
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) { // PodGroups are updated.
		ms.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{MinRoleReplicas: map[string]int32{"prefill": 1}}
		ms.Spec.Replicas = ptr.To[int32](1) // Services are deleted.
	})
	env.waitForAvailable(ms, 1)
	env.kubelet.KeepTerminating("ms-0-decode") // The Node is read, and a Pod force deleted.
	env.kubelet.Crash("ms-0-decode-0-0")
	old := env.allPods(ms)["ms-0-decode-0-0"]
	env.delete(&corev1.Node{Name: env.kubelet.Node})
	env.catchUpWithNode()
	env.pass(ms)
	env.advance(time.Minute, ms)
	env.waitForReplacement(old)
	env.waitForAvailable(ms, 1)
	env.waitForEvent(ms, workloadv1alpha1.EventGroupRecreating)
	env.expectNoWrites(ms)
}
