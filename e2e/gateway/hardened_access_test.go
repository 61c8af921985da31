package gateway

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"golang.org/x/sync/errgroup"
	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
	"k8s.io/component-helpers/auth/rbac/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/e2e/internal/apiaudit"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

var writeVerbs = []string{"create", "update", "patch", "delete", "deletecollection"}

// privateResources must not be readable outside the scope. A get request is enough to connect to a Pod or Service.
var privateResources = []string{"secrets", "configmaps", "pods/log", "pods/exec", "pods/attach", "pods/portforward", "pods/proxy", "services/proxy"}

// access is a request to the API server. For a path that is not a resource, only verb and name are set.
type access struct {
	schema.GroupResource
	verb, namespace, name string
}

func testAccessReviews(t *testing.T, inside, outside string) {
	isNamespaced := discoverResources(t)
	unlimited := clientWith(t, func(cfg *rest.Config) { cfg.QPS = -1 })
	for _, user := range []string{apiaudit.Manager, apiaudit.ControlPlane} {
		want := accessOutside(isNamespaced, outside)
		// The full role adds named objects, finalizers, and the APIs that this cluster lacks.
		for _, a := range accessOf(t, user[strings.LastIndex(user, ":")+1:]) {
			if namespaced, isKnown := isNamespaced[a.GroupResource]; a.Resource == "" || isKnown && !namespaced {
				want[a] = true
				continue
			}
			a.namespace = inside
			want[a] = true
			if a.namespace = outside; slices.Contains(writeVerbs, a.verb) || slices.Contains(privateResources, a.Resource) {
				want[a] = false
			}
		}
		var reviews errgroup.Group
		reviews.SetLimit(8)
		for a, isAllowed := range want {
			reviews.Go(func() error {
				review := a.review(user)
				err := unlimited.Create(t.Context(), review)
				if err == nil && review.Status.Allowed != isAllowed {
					t.Errorf("%s: %s %s %q in namespace %q: allowed is %t %s", user, a.verb, a.GroupResource, a.name, a.namespace, !isAllowed, review.Status.Reason)
				}
				return err
			})
		}
		if err := reviews.Wait(); err != nil {
			t.Fatal(err)
		}
		t.Logf("%s: %d access reviews", user, len(want))
	}
}

// discoverResources returns whether each resource and subresource of the cluster is namespaced.
func discoverResources(t *testing.T) map[schema.GroupResource]bool {
	t.Helper()
	cfg, err := local.RESTConfig()
	if err != nil {
		t.Fatal(err)
	}
	_, lists, err := discovery.NewDiscoveryClientForConfigOrDie(cfg).ServerGroupsAndResources()
	if err != nil {
		t.Fatal(err)
	}
	isNamespaced := map[schema.GroupResource]bool{}
	for _, list := range lists {
		for _, r := range list.APIResources {
			isNamespaced[schema.FromAPIVersionAndKind(list.GroupVersion, "").GroupVersion().WithResource(r.Name).GroupResource()] = r.Namespaced
		}
	}
	return isNamespaced
}

// accessOutside returns false for each request that the guarantee excludes in a namespace outside the scope.
func accessOutside(isNamespaced map[schema.GroupResource]bool, namespace string) map[access]bool {
	want := map[access]bool{}
	for resource, namespaced := range isNamespaced {
		for _, verb := range writeVerbs {
			if namespaced {
				want[access{GroupResource: resource, verb: verb, namespace: namespace}] = false
			}
		}
	}
	for _, resource := range privateResources {
		for _, verb := range []string{"get", "list", "watch"} {
			want[access{Resource: resource, verb: verb, namespace: namespace}] = false
		}
	}
	return want
}

// accessOf returns each request that a ClusterRole allows, without a namespace.
func accessOf(t *testing.T, role string) (all []access) {
	t.Helper()
	for _, rule := range rulesOf(t, role) {
		for _, single := range validation.BreakdownRule(rule) {
			all = append(all, access{
				Group: strings.Join(single.APIGroups, ""), Resource: strings.Join(single.Resources, ""),
				verb: single.Verbs[0], name: strings.Join(append(single.ResourceNames, single.NonResourceURLs...), ""),
			})
		}
	}
	return all
}

func rulesOf(t *testing.T, name string) []rbacv1.PolicyRule {
	t.Helper()
	var role rbacv1.ClusterRole
	if err := k8s.Get(t.Context(), client.ObjectKey{Name: name}, &role); err != nil || len(role.Rules) == 0 {
		t.Fatalf("ClusterRole %s has no rules: %v", name, err)
	}
	return role.Rules
}

func (a access) review(user string) *authorizationv1.SubjectAccessReview {
	spec := authorizationv1.SubjectAccessReviewSpec{
		User: user, Groups: []string{"system:authenticated", "system:serviceaccounts", "system:serviceaccounts:" + controlPlane.Namespace},
	}
	if a.Resource == "" {
		spec.NonResourceAttributes = &authorizationv1.NonResourceAttributes{Verb: a.verb, Path: a.name}
	} else {
		resource, subresource, _ := strings.Cut(a.Resource, "/")
		spec.ResourceAttributes = &authorizationv1.ResourceAttributes{
			Verb: a.verb, Group: a.Group, Resource: resource, Subresource: subresource, Namespace: a.namespace, Name: a.name,
		}
	}
	return &authorizationv1.SubjectAccessReview{Spec: spec}
}

// awaitAggregation waits until view, edit and admin each contain some of the rules of Gangway's roles for users, or none.
func awaitAggregation(t *testing.T, want bool) {
	t.Helper()
	own := append(rulesOf(t, "gangway-view"), rulesOf(t, "gangway-edit")...)
	isOwn := func(rule rbacv1.PolicyRule) bool {
		return slices.ContainsFunc(own, func(r rbacv1.PolicyRule) bool { return reflect.DeepEqual(r, rule) })
	}
	for _, role := range []string{"view", "edit", "admin"} {
		gangwaytesting.Eventually(t, fmt.Sprintf("ClusterRole %s has Gangway's rules", role), func(context.Context) error {
			return gangwaytesting.Equal(want, slices.ContainsFunc(rulesOf(t, role), isOwn))
		})
	}
}

func clientWith(t *testing.T, configure func(*rest.Config)) client.Client {
	t.Helper()
	c, err := newClient(configure)
	if err != nil {
		t.Fatal(err)
	}
	return c
}
