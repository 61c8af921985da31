package infra

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gomodule/redigo/redis"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	redistest "github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/plan/names"
)

func (f *fixture) must(err error) {
	f.Helper()
	if err != nil {
		f.Fatal(err)
	}
}

// useBuiltInStore gives the GatewayClass the parameters of config/gateway-store.
func (f *fixture) useBuiltInStore() {
	f.Helper()
	text, err := os.ReadFile("../../config/gateway-store/parameters.yaml")
	f.must(err)
	var installed corev1.ConfigMap
	f.must(yaml.Unmarshal([]byte(strings.ReplaceAll(string(text), "gangway-system", f.namespace)), &installed))
	change(f, &corev1.ConfigMap{}, "parameters", func(c *corev1.ConfigMap) { c.Data = installed.Data })
}

// storeUser waits until the data planes have a user of the built-in store, and returns their Secret.
func (f *fixture) storeUser() *corev1.Secret {
	f.Helper()
	secret, deployment := &corev1.Secret{}, &appsv1.Deployment{}
	gangwaytesting.Eventually(f, "the data planes have a user", func(context.Context) error {
		if err := cmp.Or(f.read(deployment), f.read(secret)); err != nil {
			return err
		}
		volumes := deployment.Spec.Template.Spec.Volumes
		if last := volumes[len(volumes)-1]; last.Secret == nil || last.Secret.SecretName != secret.Name || passwordIn(secret) == "" {
			return fmt.Errorf("their last volume is %+v", last)
		}
		return nil
	})
	return secret
}

func TestOnlyTheBuiltInStoreGetsThePasswordOfAGateway(t *testing.T) {
	f := newFixture(t)
	f.create(f.gateway())
	f.running()
	f.useBuiltInStore()
	first := f.storeUser()
	f.must(gangwaytesting.Equal([]string{f.namespace + "/llm", f.namespace + "/llm:"}, []string{string(first.Data["username"]), string(first.Data["prefix"])}))

	f.create(&corev1.ConfigMap{Namespace: f.namespace, Name: "own"})
	change(f, &gatewayv1.Gateway{}, "llm", func(g *gatewayv1.Gateway) {
		g.Spec.Infrastructure = &gatewayv1.GatewayInfrastructure{ParametersRef: &gatewayv1.LocalParametersReference{Kind: "ConfigMap", Name: "own"}}
		g.Spec.Listeners[0].Port = 8080
	})
	f.hasPorts(8080)
	if passwordIn(f.storeUser()) != passwordIn(first) {
		t.Error("a change of the Gateway has changed its password")
	}

	change(f, &corev1.ConfigMap{}, "own", func(c *corev1.ConfigMap) { c.Data = map[string]string{"rateLimitStore": "redis://own.example"} })
	gangwaytesting.Eventually(t, "with a store of its own, the Gateway has no user", func(context.Context) error {
		secret, args := &corev1.Secret{}, f.running().Spec.Template.Spec.Containers[0].Args
		if err := f.read(secret); err != nil {
			return err
		}
		if args[len(args)-1] != "--rate-limit-store=redis://own.example" || len(secret.Data) != 3 {
			return fmt.Errorf("the Secret has %d entries, and the arguments are %q", len(secret.Data), args)
		}
		return nil
	})
}

func TestTheUsersOfTheBuiltInStoreFollowTheGateways(t *testing.T) {
	f := newFixture(t)
	f.useBuiltInStore()
	// The store is in another namespace, so that the control plane of the fixture leaves it to this reconciler.
	name, secret := client.ObjectKey{Namespace: server.Namespace(t, nil), Name: builtInValkey}, &corev1.Secret{}
	newLeader := func(address string) *valkeyReconciler {
		return &valkeyReconciler{name: name, address: address, cached: server.Client, owned: server.Client, live: server.Client, writer: server.Client}
	}
	r := newLeader("") // The server does not run yet.
	pass := func() error {
		_, err := r.Reconcile(t.Context(), reconcile.Request{})
		return cmp.Or(err, server.Client.Get(t.Context(), name, secret))
	}
	if err := pass(); err == nil || client.IgnoreNotFound(err) != nil {
		t.Fatalf("without a store, there must be no Secret: %v", err)
	}
	f.create(&corev1.Service{Namespace: name.Namespace, Name: name.Name, Spec: corev1.ServiceSpec{Ports: []corev1.ServicePort{{Port: 6379}}}})
	f.must(pass())
	administrator, file := passwordIn(secret), filepath.Join(t.TempDir(), fileUsers)
	f.must(os.WriteFile(file, secret.Data[fileUsers], 0o600))
	address := "127.0.0.1:" + redistest.Start(t, "--aclfile", file).Port
	logIn := func(user *corev1.Secret) error {
		conn, err := redis.Dial("tcp", address, redis.DialUsername(string(user.Data["username"])), redis.DialPassword(passwordIn(user)))
		if err != nil {
			return err
		}
		return conn.Close()
	}

	f.create(f.gateway())
	user := f.storeUser()
	unowned := &corev1.Secret{
		Namespace: f.namespace, Name: "only-labelled", Labels: map[string]string{names.LabelGateway: "llm"},
		Data: map[string][]byte{"username": user.Data["username"], "password": []byte("chosen")},
	}
	f.create(unowned)
	r = newLeader(address)
	f.must(errors.Join(pass(), logIn(user)))
	if logIn(unowned) == nil {
		t.Error("a Secret that the Gateway does not own has added a password")
	}
	isInFile := func() bool {
		return slices.Contains(strings.Fields(string(secret.Data[fileUsers])), f.namespace+"/llm")
	}
	if !isInFile() {
		t.Errorf("the next Pod would lack the user:\n%s", secret.Data[fileUsers])
	}
	version := secret.ResourceVersion
	f.must(pass())
	if secret.ResourceVersion != version {
		t.Error("a pass at rest has written the Secret")
	}

	f.must(errors.Join(server.Client.Delete(t.Context(), secret), server.Client.Delete(t.Context(), f.gateway())))
	f.must(pass())
	if logIn(user) == nil || isInFile() {
		t.Error("a deleted Gateway still has its user")
	}
	if passwordIn(secret) != administrator {
		t.Error("a new leader and the deletion of the Secret have changed the administrator's password")
	}
}
