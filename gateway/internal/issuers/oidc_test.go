package issuers_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/discovery"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/issuers"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/oidctest"
)

const (
	refused = http.StatusUnauthorized
	// patience is how long a request waits for a key.
	patience = 5 * time.Second
)

var first, second = oidctest.NewKey("first", "RS256"), oidctest.NewKey("second", "ES256")

func TestTokensOfServiceAccounts(t *testing.T) {
	b := newBed(t)
	document, err := discovery.NewDiscoveryClientForConfigOrDie(server.Config).RESTClient().Get().AbsPath("/.well-known/openid-configuration").DoRaw(t.Context())
	var cluster struct{ Issuer string }
	if err != nil || json.Unmarshal(document, &cluster) != nil {
		t.Fatalf("%s: %v", document, err)
	}
	tokenOf := func(name string, audiences ...string) string {
		b.apply("{apiVersion: v1, kind: ServiceAccount, metadata: {name: " + name + "}}")
		account := &corev1.ServiceAccount{Namespace: b.namespace, Name: name}
		request := &authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{Audiences: audiences}}
		if err := server.Client.SubResource("token").Create(t.Context(), account, request); err != nil {
			t.Fatal(err)
		}
		return request.Status.Token
	}
	b.applyPolicy(`jwt: [{issuer: %q, audiences: [llm]}],
    clients: [{name: batch, claimValues: ["system:serviceaccount:NAMESPACE:batch"]}]`, cluster.Issuer)
	r := b.startReplica()
	r.awaitStatus("ResolvedRefs")
	d := r.startDataPlane("")

	d.expect(tokenOf("other", "llm"), refused, "does not belong to any client")
	d.expect(tokenOf("batch", "wiki"), refused, "the token's audience")
	d.expect(tokenOf("batch"), refused, "the token's audience")
	d.expect(tokenOf("batch", "llm"), admitted, "")
	d.awaitLogged("apiClient", "batch")
}

// startIssuer starts one in a private range that the class allows, and a policy that lists the subject ada.
func (b *bed) startIssuer() (issuer *oidctest.Issuer, tokenWith func(oidctest.Key) string) {
	b.Helper()
	host := b.namespace + ".example.com"
	issuer = &oidctest.Issuer{URL: "https://" + host}
	issuer.Publish(first.Public())
	b.apply(fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: ca}, data: {ca.crt: %q}}", issuers.ServeTLS(b.T, host, "10.1.0.1", issuer)))
	b.applyPolicy("jwt: [{issuer: %q, audiences: [llm], caConfigMap: ca}], clients: [{name: ada, claimValues: [ada]}]", issuer.URL)
	return issuer, func(k oidctest.Key) string { return k.Sign(nil, oidctest.Claims(issuer.URL, "llm", "ada")) }
}

func (b *bed) records() []corev1.ConfigMap {
	b.Helper()
	var list corev1.ConfigMapList
	if err := server.Client.List(b.Context(), &list, client.InNamespace(b.namespace), client.HasLabels{"gangway.dev/issuer-keys"}); err != nil {
		b.Fatal(err)
	}
	return list.Items
}

func TestARotationBehindTwoReplicas(t *testing.T) {
	b := newBed(t)
	issuer, tokenWith := b.startIssuer()
	leader := b.startReplica()
	leader.awaitStatus("ResolvedRefs")
	other := b.startReplica()
	dataPlanes := []*dataPlane{leader.startDataPlane(""), other.startDataPlane("")}
	for _, d := range dataPlanes {
		d.expect(tokenWith(first), admitted, "")
	}

	issuer.Publish(second.Public())
	start, before := time.Now(), issuer.Fetches()
	var requests sync.WaitGroup
	for i := range 20 {
		requests.Go(func() {
			// Only a machine that is too slow for the patience may refuse it.
			if err := dataPlanes[i%2].check(tokenWith(second), admitted, ""); err != nil && time.Since(start) < patience {
				t.Error(err)
			}
		})
	}
	requests.Wait()
	for _, d := range dataPlanes {
		d.await(tokenWith(second), admitted, "")
		d.expect(tokenWith(first), refused, "unknown key")
	}
	gangwaytesting.Eventually(t, "the replicas have one configuration", func(context.Context) error {
		return gangwaytesting.Equal(leader.version.Load(), other.version.Load())
	})

	for i := range 200 {
		invented := second
		invented.ID = fmt.Sprint("invented-", i)
		requests.Go(func() { dataPlanes[i%2].expect(tokenWith(invented), refused, "unknown key") })
	}
	requests.Wait()
	// The control plane also keeps the pause for a data plane that does not.
	id := leader.result.Load().Issuers[b.gateway()][0].KeySetID
	for _, r := range []*replica{leader, other, leader, other} {
		if _, err := r.RefreshKeySet(t.Context(), b.gateway(), id); err != nil {
			t.Error(err)
		}
	}
	// A busy machine can take longer than a pause, and then also reach one of the regular fetches.
	pauses := int(time.Since(start) / (10 * time.Second))
	if got, limit := issuer.Fetches()-before, 1+pauses+(pauses+5)/6; got > limit {
		t.Errorf("the issuer was asked %d times in %s", got, time.Since(start))
	}
	if _, err := leader.RefreshKeySet(t.Context(), types.NamespacedName{Namespace: "other", Name: "llm"}, id); err == nil {
		t.Error("another Gateway can have the keys fetched")
	}
}

func TestTheLastKeysOutlastTheIssuerAndAllPrograms(t *testing.T) {
	b := newBed(t)
	issuer, tokenWith := b.startIssuer()
	leader := b.startReplica()
	leader.awaitStatus("ResolvedRefs")
	d := leader.startDataPlane("")

	issuer.Publish()
	d.expect(tokenWith(second), refused, "unknown key")
	leader.awaitStatus("IssuerUnavailable", "spec.jwt[0]", "status 503", "the previous keys remain in use")
	d.expect(tokenWith(first), admitted, "")

	d.stop()
	leader.stop()
	leader.startDataPlane(d.file).expect(tokenWith(first), admitted, "")
	b.startReplica().startDataPlane("").expect(tokenWith(first), admitted, "")
}

func TestTheLeaderFollowsAnIssuer(t *testing.T) {
	issuers.SetInterval(t, 20*time.Millisecond)
	b := newBed(t)
	issuer, tokenWith := b.startIssuer()
	issuer.Publish()
	r := b.startReplica()
	r.awaitStatus("IssuerUnavailable", "tokens are rejected with status 401")
	issuer.Publish(first.Public(), second.Public())
	r.awaitStatus("ResolvedRefs")
	d := r.startDataPlane("")
	d.expect(tokenWith(first), admitted, "")

	written, fetches := b.records()[0].ResourceVersion, issuer.Fetches()
	issuer.Publish(second.Public(), first.Public())
	gangwaytesting.Eventually(t, "further fetches", func(context.Context) error { return gangwaytesting.Equal(true, issuer.Fetches() > fetches+3) })
	if b.records()[0].ResourceVersion != written {
		t.Error("the same keys were written again")
	}

	issuer.Publish(second.Public())
	d.await(tokenWith(first), refused, "unknown key")

	if err := server.Client.DeleteAllOf(t.Context(), &gangwayv1alpha1.TokenPolicy{}, client.InNamespace(b.namespace)); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(t, "the keys are deleted", func(context.Context) error { return gangwaytesting.Equal(0, len(b.records())) })
}

func TestTheAdviceOfTheStatusLeadsToAnIssuerInTheCluster(t *testing.T) {
	issuers.SetInterval(t, 100*time.Millisecond)
	b := newBed(t)
	namespace, issuer := server.Namespace(t, nil), &oidctest.Issuer{URL: "https://staff.example.com/realm"}
	issuer.Publish(first.Public())
	pod := httptest.NewServer(issuer)
	t.Cleanup(pod.Close)
	issuers.Place(t, "10.2.0.8:8080", pod.Listener.Addr().String())
	issuers.ServeTLS(t, "staff.example.com", "10.2.0.9", issuer)
	token := first.Sign(nil, oidctest.Claims(issuer.URL, "llm", "ada"))
	apply := func(more string) {
		b.applyPolicy("jwt: [{issuer: %q, audiences: [llm], allowUnlisted: true, %s}]", issuer.URL, more)
	}
	grant := func(kind string) {
		b.apply(fmt.Sprintf(`{apiVersion: gateway.networking.k8s.io/v1beta1, kind: ReferenceGrant, metadata: {name: login, namespace: %s},
  spec: {from: [{group: gangway.dev, kind: %s, namespace: NAMESPACE}], to: [{group: "", kind: Service}]}}`, namespace, kind))
	}

	apply("")
	r := b.startReplica()
	r.awaitStatus("IssuerUnavailable", "10.2.0.9 is private", "set service")
	apply("service: {name: login, namespace: " + namespace + ", port: 80}")
	r.awaitStatus("RefNotPermitted", "spec.jwt[0].service", "create a ReferenceGrant")
	grant("TokenPolicy")
	r.awaitStatus("ServiceNotFound", "does not exist")
	b.applyService(namespace, "10.2.0.8")
	r.awaitStatus("IssuerUnavailable", "set service.scheme to http")
	apply("service: {name: login, namespace: " + namespace + ", port: 80, scheme: http}")
	r.awaitStatus("ResolvedRefs")
	d := r.startDataPlane("")
	d.expect(token, admitted, "")

	b.applyService(namespace, "0.1.2.3")
	r.awaitStatus("IssuerUnavailable", "a reserved address", "the previous keys remain in use")
	grant("AIService")
	d.await(token, refused, "the keys of the token's issuer are not known")
}

func TestKeysAndTokensOutlastEachOthersFaults(t *testing.T) {
	b := newBed(t)
	issuer, tokenWith := b.startIssuer()
	const spec = "apiKeys: {secret: keys}, jwt: [{issuer: %q, audiences: [llm], allowUnlisted: true, caConfigMap: %s}]"
	b.applyPolicy(spec, issuer.URL, "ca")
	r := b.startReplica()
	r.awaitStatus("SecretNotFound", "only tokens are accepted")
	d := r.startDataPlane("")
	d.await(tokenWith(first), admitted, "")
	d.expect("sk-batch", refused, "invalid_api_key")
	d.expect("", refused, "")

	b.applyPolicy(spec, issuer.URL, "missing")
	r.awaitStatus("SecretNotFound", "spec.apiKeys.secret", "spec.jwt[0].caConfigMap")
	b.apply("{apiVersion: v1, kind: Secret, metadata: {name: keys}, stringData: {batch: sk-batch}}")
	d.await("sk-batch", admitted, "")
	d.await(tokenWith(first), refused, "are not known")
	b.apply("{apiVersion: v1, kind: Secret, metadata: {name: keys}, stringData: {batch: sk-batch user=bob}}")
	r.awaitStatus("InvalidCACertificateRef", "spec.jwt[0].caConfigMap", "give a key a user")
}

func TestTheAdviceLeadsToTheAccessTokensOfADFS(t *testing.T) {
	b := newBed(t)
	issuer, _ := b.startIssuer()
	const ofAccessTokens = "http://fs.example.com/adfs/services/trust"
	claims := oidctest.Claims(ofAccessTokens, "llm", "").With(oidctest.Object{"sub": nil, "group": "Research"})
	token := first.Sign(oidctest.Object{"kid": nil, "x5t": first.ID}, claims)
	apply := func(more string) {
		b.applyPolicy("jwt: [{issuer: %q, audiences: [llm], clientClaim: group, allowUnlisted: true, %s}]", ofAccessTokens, more)
	}
	r := b.startReplica()
	d := r.startDataPlane("")
	d.await(token, refused, "must list with a jwksURL")
	apply("")
	r.awaitStatus("IssuerUnavailable", "no discovery document, set jwksURL")
	apply("caConfigMap: ca")
	r.awaitStatus("IssuerUnavailable", "needs https", "set jwksURL")
	apply("jwksURL: " + issuer.URL + "/adfs/discovery/keys")
	r.awaitStatus("IssuerUnavailable", "add its CA to caConfigMap")
	apply("caConfigMap: ca, jwksURL: " + issuer.URL + "/adfs/discovery/keys")
	d.await(token, admitted, "")

	// Another server has other keys, so the token that the data plane remembers ends.
	inCluster := &oidctest.Issuer{}
	inCluster.Publish(second.Public())
	pod := httptest.NewServer(inCluster)
	t.Cleanup(pod.Close)
	issuers.Place(t, "10.2.0.8:8080", pod.Listener.Addr().String())
	b.applyService(b.namespace, "10.2.0.8")
	apply("jwksURL: https://keys.example.com/keys, service: {name: login, port: 80, scheme: http}")
	d.await(token, refused, "the token's signature")
	d.expect(second.Sign(nil, claims), admitted, "")
}

func TestTheAdviceLeadsToTheAccessTokensOfCognito(t *testing.T) {
	b := newBed(t)
	issuer, idTokenWith := b.startIssuer()
	token := first.Sign(nil, oidctest.Claims(issuer.URL, "", "ada").With(oidctest.Object{"aud": nil, "client_id": "llm", "token_use": "access"}))
	d := b.startReplica().startDataPlane("")
	d.await(idTokenWith(first), admitted, "")
	d.expect(token, refused, "set audienceClaim")

	b.applyPolicy("jwt: [{issuer: %q, audiences: [llm], audienceClaim: client_id, caConfigMap: ca, allowUnlisted: true}]", issuer.URL)
	d.await(token, admitted, "")
	d.expect(idTokenWith(first), refused, "the token's audience")
}
