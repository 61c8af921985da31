package main

// This file is about testdata/recorded-clients.yaml: the hashed keys that kubectl gangway of a release has written, and the keys
// of an issuer that its control plane has fetched. upgrade_usage_test.go has what these clients have used.

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"regexp"
	"testing"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	redistest "github.com/gangway-serving/gangway/internal/testing/redis"
)

const (
	clientsFile              = "clients.yaml"
	clientsObjectsFile       = "clients-gateway.yaml"
	clientsConfigurationFile = "clients-data-plane.pb"

	// recordedIssuer is the name that the API server has during the record, because a control plane fetches keys from no
	// other server on this machine. Afterwards it names only a model server of the test, so the issuer is down.
	recordedIssuer = "https://127.0.99.1:28001"
	// issuerKeyField appears in a saved configuration once it has the issuer's keys.
	issuerKeyField = `"kty"`
	// century lets keys and tokens outlast the record.
	century = 100 * 365 * 24 * 3600

	isOverBudget = `^429 .*"insufficient_quota"`
)

// recordedClients is what clients have got from a release, and what they have left in its store.
type recordedClients struct {
	Credentials []credential  `json:"credentials"`
	Usage       recordedUsage `json:"usage"`
}

// credential is an API key or a token.
type credential struct {
	What string `json:"what"`
	Text string `json:"text"`
	// User is sent in a header, with a key that may name its users.
	User string `json:"user,omitempty"`
	// Answer is a pattern for "STATUS BODY".
	Answer string `json:"answer"`
}

func (c credential) check(ctx context.Context) error {
	r, err := sendChatFor(ctx, c.Text, c.User)
	if got := fmt.Sprint(r.status, " ", r.body); err == nil && !regexp.MustCompile(c.Answer).MatchString(got) {
		err = fmt.Errorf("%s gets %s, want %s", c.What, got, c.Answer)
	}
	return err
}

// The issuer is down after the upgrade, so a token can only pass with the keys that the release has stored.
func TestUpgradeKeepsKeysSignInAndUsage(t *testing.T) {
	dataPlane := buildDataPlane(t)
	startServers(t)

	gangwaytesting.ForEachRecord(t, clientsFile, func(t *testing.T, read func(name string) []byte) {
		var clients recordedClients
		noError(t, yaml.UnmarshalStrict(read(clientsFile), &clients))
		gangwaytesting.InLastRelease(t, "saved configuration", func(t *testing.T) {
			store, saved := clients.Usage.restore(t), read(clientsConfigurationFile)
			startDataPlane(t, dataPlane, store, "--control-plane="+gangwaytesting.FreeAddress(t), "--state-file="+write(t, saved))
			clients.check(t, startUsageReader(t, dataPlane, store, saved))
		})
		t.Run("control plane", func(t *testing.T) {
			api, store := startUpgradeAPIServer(t), clients.Usage.restore(t)
			for _, o := range gangwaytesting.RecordedObjects(t, read(clientsObjectsFile)) {
				api.Store(t, o)
				noError(t, api.HasWhole(t.Context(), o))
			}
			controlPlane := start(t, api.Environment.KubeConfig, "default", "dataPlane: {image: 'gangway:next'}")
			gangwaytesting.Eventually(t, "the control plane has tried the issuer", func(ctx context.Context) error {
				return issuerIs(ctx, api, "IssuerUnavailable")
			})
			savedFile := filepath.Join(t.TempDir(), "saved")
			startDataPlane(t, dataPlane, store, "--control-plane="+controlPlane.xds, "--tls-dir="+dataPlaneCertificate(t, api), "--state-file="+savedFile)
			clients.check(t, startUsageReader(t, dataPlane, store, awaitConfiguration(t, savedFile, issuerKeyField)))
			clients.Usage.expectSameRosters(t, store)
		})
	})
}

// check sends one request with each credential. Those that are served must add to the usage of the release.
func (c recordedClients) check(t *testing.T, reader usageReader) {
	t.Helper()
	noError(t, reader.reports(t.Context(), c.Usage.Rows))
	if c.Usage.KeyUse != nil {
		keyUse, err := reader.keyUse(t.Context())
		noError(t, errors.Join(err, gangwaytesting.Equal(c.Usage.KeyUse, keyUse)))
	}
	for _, credential := range c.Credentials {
		if err := credential.check(t.Context()); err != nil {
			t.Error(err)
		}
	}
	gangwaytesting.Eventually(t, "the new requests add to the recorded usage", func(ctx context.Context) error {
		return reader.reports(ctx, c.Usage.RowsAfterRepetition)
	})
}

// issuerIs compares the reason of the policy's condition ResolvedRefs.
func issuerIs(ctx context.Context, api *kubetest.APIServer, reason string) error {
	policy := &gangwayv1alpha1.TokenPolicy{}
	if err := api.Client.Get(ctx, client.ObjectKey{Namespace: "default", Name: "clients"}, policy); err != nil {
		return err
	}
	for _, ancestor := range policy.Status.Ancestors {
		if c := meta.FindStatusCondition(ancestor.Conditions, "ResolvedRefs"); c != nil && c.Reason == reason {
			return nil
		}
	}
	return fmt.Errorf("the policy lacks the reason %s: %v", reason, policy.Status)
}

// TestRecordClients runs kubectl gangway, the control plane and data planes of a release.
func TestRecordClients(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	api, objects := startAPIServerAsIssuer(t, "testdata/recorded-clients.yaml", "priced")
	credentials := append(issueKeys(t, api), issueTokens(t, api)...)
	startServers(t)
	store := redistest.Start(t)
	savedFile := startReleasedGateway(t, api, store)

	gangwaytesting.Eventually(t, "the keys of the issuer are fetched", func(ctx context.Context) error { return issuerIs(ctx, api, "ResolvedRefs") })
	for _, c := range credentials {
		gangwaytesting.Eventually(t, c.What+" has its answer", c.check)
	}
	saved := recordConfiguration(t, savedFile, clientsConfigurationFile, issuerKeyField)
	writeRecord(t, clientsFile, recordedClients{credentials, recordUsage(t, store, saved, credentials)})
	kubetest.RecordObjects(t, filepath.Join(*record, clientsObjectsFile), withCredentials(t, api, objects))
}

// startAPIServerAsIssuer returns an API server with the objects of an input file, and with a Ready Pod for each model.
func startAPIServerAsIssuer(t *testing.T, input string, models ...string) (*kubetest.APIServer, []client.Object) {
	t.Helper()
	api, err := kubetest.StartAPIServer(kubetest.APIServerOptions{Issuer: recordedIssuer})
	noError(t, err)
	t.Cleanup(func() { noError(t, api.Stop()) })
	objects := createInput(t, api, input)
	for i, model := range models {
		pod := entryPod(model, 0, "server", serviceAddresses[i])
		api.Store(t, pod)
		objects = append(objects, pod)
	}
	return api, objects
}

// withCredentials returns the current state of some objects, together with the API keys and the keys of the issuer.
func withCredentials(t *testing.T, api *kubetest.APIServer, objects []client.Object) []client.Object {
	t.Helper()
	var issuers corev1.ConfigMapList
	noError(t, api.Client.List(t.Context(), &issuers, client.HasLabels{"gangway.dev/issuer-keys"}))
	noError(t, gangwaytesting.Equal(1, len(issuers.Items)))
	objects = append(objects, &issuers.Items[0], &corev1.Secret{Namespace: "default", Name: "api-keys"})
	for _, o := range objects {
		noError(t, api.Client.Get(t.Context(), client.ObjectKeyFromObject(o), o))
	}
	return objects
}

// issueKeys leaves a key in each state that the commands of a release can give it.
func issueKeys(t *testing.T, api *kubetest.APIServer) []credential {
	t.Helper()
	key := releasedKeyCommand(t, api)
	outlastsRecord := fmt.Sprint(century, "s")
	keys := []credential{
		{What: "a key without an end", Text: key("create", "lasting"), Answer: isServed},
		{What: "a key that expires later", Text: key("create", "expiring", "--expires="+outlastsRecord), Answer: isServed},
		{What: "a key that has expired", Text: key("create", "expired", "--expires=1s"), Answer: hasExpired},
		{What: "a key during its overlap", Text: key("create", "rotated"), Answer: isServed},
		{What: "the successor of that key", Text: key("rotate", "rotated", "--overlap="+outlastsRecord), Answer: isServed},
		{What: "a revoked key", Text: key("create", "revoked"), Answer: isInvalid},
		{What: "a disabled key", Text: key("create", "disabled"), Answer: `^401 .*"disabled_api_key"`},
		{What: "a key that was enabled again", Text: key("create", "enabled"), Answer: isServed},
		{What: "a key that has spent the budget of a day", Text: key("create", "daily"), Answer: isOverBudget},
		{What: "a key that has spent the budget of a month", Text: key("create", "monthly"), Answer: isOverBudget},
	}
	key("revoke", "revoked")
	key("disable", "disabled")
	key("disable", "enabled")
	key("enable", "enabled")
	chatPage := key("create", "chat-page", "--for-users")
	return append(keys, []credential{
		{What: "the key of a user", Text: key("create", "team", "--user=Alice Smith"), Answer: isServed},
		{What: "the key of a user who has spent the budget of a day", Text: key("create", "team", "--user=bob"), Answer: isOverBudget},
		{What: "the key of a user who has spent their own budget", Text: key("create", "team", "--user=erin"), Answer: isOverBudget},
		{What: "a user of a chat application", Text: chatPage, User: "carol@example.com", Answer: isServed},
		{What: "a user who has spent the budget of a month", Text: chatPage, User: "dave@example.com", Answer: isOverBudget},
	}...)
}

// releasedKeyCommand returns a function that runs the release's kubectl gangway key, and returns its output.
func releasedKeyCommand(t *testing.T, api *kubetest.APIServer) func(args ...string) string {
	t.Helper()
	flags := []string{"--namespace=default", "--kubeconfig=" + write(t, api.Environment.KubeConfig), "--cache-dir=" + t.TempDir()}
	return func(args ...string) string {
		return outputOf(t, filepath.Join(*released, "kubectl-gangway"), append(append([]string{"key"}, args...), flags...)...)
	}
}

func issueTokens(t *testing.T, api *kubetest.APIServer) []credential {
	t.Helper()
	return []credential{
		{What: "the token of a client", Text: issueToken(t, api, "batch"), Answer: isServed},
		{What: "a token of no client", Text: issueToken(t, api, "other"), Answer: fmt.Sprintf(`^%d .*"invalid_token"`, http.StatusUnauthorized)},
	}
}

// issueToken creates a ServiceAccount, and returns its token.
func issueToken(t *testing.T, api *kubetest.APIServer, name string) string {
	t.Helper()
	account := &corev1.ServiceAccount{ObjectMeta: inDefault(name)}
	noError(t, api.Client.Create(t.Context(), account))
	request := &authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{Audiences: []string{"llm"}, ExpirationSeconds: new(int64(century))}}
	noError(t, api.Client.SubResource("token").Create(t.Context(), account, request))
	return request.Status.Token
}
