package source

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// awaitCacheKey waits until the proxy Pods of a Gateway get a key for cache salts that differs from an earlier one.
func (f *fixture) awaitCacheKey(gateway types.NamespacedName, earlier []byte) (key []byte) {
	f.Helper()
	gangwaytesting.Eventually(f.T, "the Gateway has a new key for cache salts", func(context.Context) error {
		for len(f.results) > 0 {
			if s := (<-f.results).Snapshots[gateway]; s != nil {
				i := slices.IndexFunc(s.Filters, func(f ir.Filter) bool { return f.Name == tokenpolicy.CacheIsolationFilter })
				if i >= 0 && !bytes.Equal(s.Filters[i].Secret, earlier) {
					key = s.Filters[i].Secret
					return nil
				}
			}
		}
		return errors.New("no translation has one")
	})
	return key
}

func TestAllReplicasUseOneCacheKeyUntilItsSecretIsDeleted(t *testing.T) {
	secret := &corev1.Secret{Namespace: server.Namespace(t, nil), Name: policies.CacheKeySecret}
	inNamespace := func(o *Options) { o.Namespace = secret.Namespace }
	f, replica := newFixture(t, server, inNamespace), newFixture(t, server, inNamespace)
	name, other := types.NamespacedName{Namespace: f.namespace, Name: "llm"}, types.NamespacedName{Namespace: f.namespace, Name: "other"}
	f.create(class(), gateway(name.Name, http), gateway(other.Name, http), route("a", "llm", "a"))
	f.awaitRoute(name, "served", func(*ir.Route) bool { return true })
	if err := server.Client.Get(t.Context(), client.ObjectKeyFromObject(secret), secret); err == nil {
		t.Error("the Secret exists although no policy needs it")
	}

	policy := &gangwayv1alpha1.TokenPolicy{Name: "caches", Spec: gangwayv1alpha1.TokenPolicySpec{CacheIsolation: "Client"}}
	for _, target := range []string{name.Name, other.Name} {
		policy.Spec.TargetRefs = append(policy.Spec.TargetRefs, gatewayv1.LocalPolicyTargetReferenceWithSectionName{
			Group: gatewayv1.GroupName, Kind: "Gateway", Name: gatewayv1.ObjectName(target),
		})
	}
	f.create(policy)
	t.Cleanup(func() {
		if err := server.Client.Delete(context.WithoutCancel(t.Context()), policy); err != nil {
			t.Error(err)
		}
	})
	key := f.awaitCacheKey(name, nil)
	if !bytes.Equal(replica.awaitCacheKey(name, nil), key) || !bytes.Equal(newFixture(t, server, inNamespace).awaitCacheKey(name, nil), key) {
		t.Error("another replica, or one that has restarted, has another key")
	}
	if bytes.Equal(newFixture(t, server, inNamespace).awaitCacheKey(other, nil), key) {
		t.Error("two Gateways have the same key")
	}

	if err := server.Client.Delete(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(f.awaitCacheKey(name, key), replica.awaitCacheKey(name, key)) {
		t.Error("after the Secret was deleted, the replicas have different keys")
	}
}
