package watchcache

import (
	"context"
	"errors"
	"testing"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/controllers/gather"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

var server *kubetest.APIServer

func TestMain(m *testing.M) {
	kubetest.RunWithAPIServer(m, kubetest.APIServerOptions{}, &server)
}

// readerOf returns a Reader for a user with some rules in a namespace. The first one lets the user list ConfigMaps.
func readerOf(t *testing.T, namespace string, rules ...rbacv1.PolicyRule) *Reader {
	named := metav1.ObjectMeta{Namespace: namespace, Name: namespace}
	config := rest.CopyConfig(server.Config)
	config.Impersonate.UserName = namespace
	c, err := client.NewWithWatch(config, client.Options{Scheme: kubetest.Scheme()})
	err = errors.Join(err, server.Client.Create(t.Context(), &rbacv1.Role{ObjectMeta: named, Rules: rules}), server.Client.Create(t.Context(), &rbacv1.RoleBinding{
		ObjectMeta: named, RoleRef: rbacv1.RoleRef{Kind: "Role", Name: namespace}, Subjects: []rbacv1.Subject{{Kind: "User", Name: namespace}},
	}))
	if err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(t, "the rules count", func(ctx context.Context) error {
		return c.List(ctx, &corev1.ConfigMapList{}, client.InNamespace(namespace))
	})
	return New(t.Context(), c)
}

func rule(resource string, verbs ...string) rbacv1.PolicyRule {
	return rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{resource}, Verbs: verbs}
}

func TestListsForSeveralModelsShareAWatch(t *testing.T) {
	ns := server.Namespace(t, nil)
	r := readerOf(t, ns, rule("configmaps", "list", "watch"))
	await := func(model string, want ...string) {
		t.Helper()
		gangwaytesting.Eventually(t, "the objects of "+model, func(ctx context.Context) error {
			var list corev1.ConfigMapList
			err := r.List(ctx, &list, client.InNamespace(ns), client.MatchingLabels{"model": model})
			var got []string
			for _, item := range list.Items {
				got = append(got, item.Name)
			}
			return errors.Join(err, gangwaytesting.Equal(want, got))
		})
	}
	await("a")
	for name, set := range map[string]labels.Set{"a-2": {"model": "a"}, "a-1": {"model": "a"}, "b-1": {"model": "b"}, "foreign": nil} {
		if err := server.Client.Create(t.Context(), &corev1.ConfigMap{Namespace: ns, Name: name, Labels: set}); err != nil {
			t.Fatal(err)
		}
	}
	await("a", "a-1", "a-2")
	await("b", "b-1")
	var sizes []int
	for _, c := range r.watches {
		objects, _, _ := c.list(t.Context())
		sizes = append(sizes, len(objects))
	}
	if err := gangwaytesting.Equal([]int{3}, sizes); err != nil {
		t.Errorf("the objects of each watch: %v", err)
	}
}

func TestAUserWhoMayNotWatchGetsWhatTheCommandsGet(t *testing.T) {
	ns := server.Namespace(t, map[string]string{"team": "a"})
	r := readerOf(t, ns, rule("configmaps", "list"), rule("namespaces", "get"))
	if own, err := gather.Namespace(t.Context(), r, ns); err != nil || own.Labels["team"] != "a" {
		t.Errorf("the own Namespace: %v, %v", own, err)
	}
	key := client.ObjectKey{Namespace: ns, Name: "none"}
	if err := r.Get(t.Context(), key, &corev1.ConfigMap{}); !apierrors.IsNotFound(err) {
		t.Errorf("a ConfigMap that does not exist: %v", err)
	}
	if err := r.Get(t.Context(), key, &corev1.Secret{}); !apierrors.IsForbidden(err) {
		t.Errorf("a Secret: %v", err)
	}
	if err := r.Interruption(); err != nil {
		t.Errorf("a refusal counts as an outage: %v", err)
	}
}
