package main

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	"github.com/gangway-serving/gangway/config"
	"github.com/gangway-serving/gangway/internal/command"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func addUser(t *testing.T, name string) *envtest.AuthenticatedUser {
	t.Helper()
	user, err := server.Environment.ControlPlane.AddUser(envtest.User{Name: name}, &rest.Config{})
	if err != nil {
		t.Fatal(err)
	}
	return user
}

func TestMissingRolesAreReported(t *testing.T) {
	content, err := addUser(t, "without-roles").KubeConfig()
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "kubeconfig")
	if err := os.WriteFile(file, content, 0o600); err != nil {
		t.Fatal(err)
	}
	got := runWith(t, runManager, "--kubeconfig="+file, "--log-level=error",
		"--webhook-bind-address="+gangwaytesting.FreeAddress(t), "--health-probe-bind-address="+gangwaytesting.FreeAddress(t), "--metrics-bind-address="+gangwaytesting.FreeAddress(t))
	assertLine(t, got, command.ExitFailed, []string{
		"denies permission to list modelservings.workload.serving.volcano.sh", "reinstall Gangway with the same method as before",
	})
}

// TestMissingPermissionsAreListed binds the installed roles without one permission.
func TestMissingPermissionsAreListed(t *testing.T) {
	const installation = "permissions"
	user := addUser(t, "gangway-without-events")
	objects, err := config.Roles(installation)
	if err != nil {
		t.Fatal(err)
	}
	role := &rbacv1.ClusterRole{Name: installation}
	for _, object := range objects {
		switch r := object.(type) {
		case *rbacv1.ClusterRole:
			role.Rules = append(role.Rules, r.Rules...)
		case *rbacv1.Role:
			role.Rules = append(role.Rules, r.Rules...)
		}
	}
	binding := &rbacv1.ClusterRoleBinding{
		Name:     installation,
		Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, APIGroup: rbacv1.GroupName, Name: "gangway-without-events"}},
		RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role.Name},
	}
	for _, object := range []client.Object{role, binding} {
		if err := server.Client.Create(t.Context(), object); err != nil {
			t.Fatal(err)
		}
	}
	o := defaultOptions()
	o.namespace = installation
	missing := func(want ...string) {
		t.Helper()
		gangwaytesting.Eventually(t, "the missing permissions", func(ctx context.Context) error {
			got, err := checkPermissions(ctx, user.Config(), o)
			if diff := cmp.Diff(want, got); err == nil && diff != "" {
				return errors.New("(-want +got):\n" + diff)
			}
			return err
		})
	}
	missing()
	role.Rules = slices.DeleteFunc(role.Rules, func(r rbacv1.PolicyRule) bool { return slices.Equal(r.APIGroups, []string{"events.k8s.io"}) })
	if err := server.Client.Update(t.Context(), role); err != nil {
		t.Fatal(err)
	}
	missing("create events.events.k8s.io", "patch events.events.k8s.io")
}

// Managed clusters often have an authorizer that cannot list permissions.
func TestPermissionsThatCannotBeListedAreChecked(t *testing.T) {
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var response any = authorizationv1.SelfSubjectRulesReview{Status: authorizationv1.SubjectRulesReviewStatus{Incomplete: true}}
		if path.Base(r.URL.Path) == "selfsubjectaccessreviews" {
			review := authorizationv1.SelfSubjectAccessReview{}
			if err := json.NewDecoder(r.Body).Decode(&review); err != nil {
				t.Error(err)
			}
			review.Status.Allowed = review.Spec.ResourceAttributes.Group != "events.k8s.io"
			response = review
		}
		w.Header().Set("Content-Type", "application/json")
		if err := json.NewEncoder(w).Encode(response); err != nil {
			t.Error(err)
		}
	}))
	defer api.Close()
	got, err := checkPermissions(t.Context(), &rest.Config{Host: api.URL, QPS: -1, ContentType: "application/json"}, defaultOptions())
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff([]string{"create events.events.k8s.io", "patch events.events.k8s.io"}, got); diff != "" {
		t.Errorf("missing permissions (-want +got):\n%s", diff)
	}
}
