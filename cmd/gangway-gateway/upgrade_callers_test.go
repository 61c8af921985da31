package main

// This file covers what the Gateway of testdata/recorded-callers.yaml derives from a request and its caller: the cache salt and the
// audit record. A new salt would empty the caller's prefix cache, and users' queries depend on the attributes of a record.

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/protojson"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/internal/gateway/policies"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/testing/otlptest"
	redistest "github.com/gangway-serving/gangway/internal/testing/redis"
)

const (
	callersFile              = "callers.yaml"
	callersObjectsFile       = "callers-gateway.yaml"
	callersConfigurationFile = "callers-data-plane.pb"

	// longText stands for a text that does not fit into an audit record.
	longText = "LONG_TEXT"
)

// recordedCall is a request, with the cache salt and the audit record that a release derived from it.
type recordedCall struct {
	// ID is the X-Request-Id.
	ID   string `json:"id"`
	URL  string `json:"url"`
	Key  string `json:"key"`
	User string `json:"user,omitempty"`
	Body string `json:"body"`

	Status int    `json:"status"`
	Salt   string `json:"salt,omitempty"`
	// IsExcluded is true if the audit log must not record the request.
	IsExcluded bool   `json:"isExcluded,omitempty"`
	SpanName   string `json:"spanName,omitempty"`
	// Attributes has the values of the audit record with their OTLP types.
	Attributes map[string]any `json:"attributes,omitempty"`
}

func TestUpgradeKeepsSaltsAndTheAuditLog(t *testing.T) {
	dataPlane := buildDataPlane(t)
	startServers(t)

	gangwaytesting.ForEachRecord(t, callersFile, func(t *testing.T, read func(name string) []byte) {
		var calls []recordedCall
		noError(t, yaml.UnmarshalStrict(read(callersFile), &calls))
		api := startUpgradeAPIServer(t)
		for _, o := range gangwaytesting.RecordedObjects(t, read(callersObjectsFile)) {
			api.Store(t, o)
		}
		recordedPod := awaitProxyTemplate(t, api, "gangway:released")
		check := func(t *testing.T, pod *corev1.PodSpec, args ...string) {
			t.Helper()
			log := startAuditLog(t)
			startDataPlane(t, dataPlane, redistest.Start(t), append(args, auditLogFlags(t, api, pod)...)...)
			for i, got := range repeatCalls(t, log, calls) {
				// A later release may add attributes.
				maps.DeleteFunc(got.Attributes, func(name string, _ any) bool { return calls[i].Attributes[name] == nil })
				if err := gangwaytesting.Equal(calls[i], got); err != nil {
					t.Errorf("%s: %v", got.ID, err)
				}
			}
		}

		gangwaytesting.InLastRelease(t, "saved configuration", func(t *testing.T) {
			check(t, recordedPod, "--control-plane="+gangwaytesting.FreeAddress(t), "--state-file="+write(t, read(callersConfigurationFile)))
		})
		t.Run("control plane", func(t *testing.T) {
			controlPlane := start(t, api.Environment.KubeConfig, "default", "dataPlane: {image: 'gangway:next'}")
			pod := awaitProxyTemplate(t, api, "gangway:next")
			noError(t, gangwaytesting.Equal(auditLogSettings(recordedPod), auditLogSettings(pod)))
			gangwaytesting.Eventually(t, "the control plane has tried the issuer", func(ctx context.Context) error {
				return issuerIs(ctx, api, "IssuerUnavailable")
			})
			check(t, pod, "--control-plane="+controlPlane.xds, "--tls-dir="+dataPlaneCertificate(t, api))
		})
	})
}

func TestRecordSaltsAndAuditLog(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	api, objects := startAPIServerAsIssuer(t, "testdata/recorded-callers.yaml", "audited", "excluded")
	calls := newCalls(t, api)
	startServers(t)
	xds, log := startReleasedControlPlane(t, api), startAuditLog(t)
	gangwaytesting.Eventually(t, "the keys of the issuer are fetched", func(ctx context.Context) error { return issuerIs(ctx, api, "ResolvedRefs") })
	savedFile := filepath.Join(t.TempDir(), "saved")
	startDataPlane(t, filepath.Join(*released, "gangway-proxy"), redistest.Start(t), append(auditLogFlags(t, api, awaitProxyTemplate(t, api, "gangway:released")),
		"--control-plane="+xds, "--tls-dir="+dataPlaneCertificate(t, api), "--state-file="+savedFile)...)
	recordConfiguration(t, savedFile, callersConfigurationFile, issuerKeyField)

	observed, salts := repeatCalls(t, log, calls), sets.New[string]()
	for i, got := range observed {
		noError(t, errors.Join(gangwaytesting.Equal(calls[i].Status, got.Status), gangwaytesting.Equal(got.Status == http.StatusOK, got.Salt != "")))
		salts.Insert(got.Salt)
	}
	// The four clients, three users and the caller's own salt each have a cache. The rejected request has no salt.
	noError(t, gangwaytesting.Equal(9, salts.Len()))
	writeRecord(t, callersFile, observed)

	objects = append(objects, &corev1.Secret{ObjectMeta: inDefault(policies.CacheKeySecret)}, &appsv1.Deployment{ObjectMeta: inDefault(recordedDataPlanes.Name)})
	kubetest.RecordObjects(t, filepath.Join(*record, callersObjectsFile), withCredentials(t, api, objects))
}

// newCalls issues credentials, and returns a request for each kind of caller and for each part of an audit record.
func newCalls(t *testing.T, api *kubetest.APIServer) []recordedCall {
	t.Helper()
	const (
		byClient, byUser = "http://by-client.example.com/v1/chat/completions", "http://by-user.example.com/v1/chat/completions"
		toolsBody        = `{"model": "m", "temperature": 0.5, "tools": [{"type": "function", "function": {"name": "weather"}}], "messages": [
			{"role": "user", "content": [{"type": "text", "text": "Is it raining here?"}, {"type": "image_url", "image_url": {"url": "data:image/png;base64,AAAA"}}]},
			{"role": "assistant", "tool_calls": [{"id": "call-1", "type": "function", "function": {"name": "weather", "arguments": "{}"}}]},
			{"role": "tool", "tool_call_id": "call-1", "content": "Name a city."}]}`
	)
	key := releasedKeyCommand(t, api)
	team, alice, chatPage := key("create", "team"), key("create", "team", "--user=Alice Smith"), key("create", "chat-page", "--for-users")
	token := issueToken(t, api, "batch")
	calls := []recordedCall{
		{ID: "excluded-client", URL: byClient, Key: key("create", "load-test"), IsExcluded: true},
		{ID: "excluded-model", URL: "http://excluded.example.com/v1/chat/completions", Key: team, IsExcluded: true},
		{ID: "client", URL: byClient, Key: team},
		{ID: "user-in-the-cache-of-the-client", URL: byClient, Key: chatPage, User: "carol@example.com"},
		{ID: "token-in-the-cache-of-the-client", URL: byClient, Key: token},
		{ID: "client-without-a-user", URL: byUser, Key: team},
		{ID: "user-of-a-key", URL: byUser, Key: alice},
		{ID: "user-in-a-header", URL: byUser, Key: chatPage, User: "carol@example.com"},
		{ID: "user-in-another-spelling", URL: byUser, Key: chatPage, User: "Carol@Example.com"},
		{ID: "subject-of-a-token", URL: byUser, Key: token},
		{ID: "own-salt", URL: byUser, Key: alice, Body: `{"model": "m", "cache_salt": "project", "messages": [{"role": "user", "content": "Hello"}]}`},
		{ID: "tools", URL: byClient, Key: team, Body: toolsBody},
		{ID: "instructions", URL: "http://by-client.example.com/v1/messages", Key: team, Body: `{"model": "m", "system": "Be brief.", "messages": []}`},
		{ID: "truncated", URL: byClient, Key: team, Body: `{"model": "m", "messages": [{"role": "user", "content": "` + longText + `"}, {"role": "user", "content": "Hello"}]}`},
		{ID: "invalid-key", URL: byClient, Key: "invalid", Status: http.StatusUnauthorized},
	}
	for i := range calls {
		calls[i].Body, calls[i].Status = cmp.Or(calls[i].Body, chatBody), cmp.Or(calls[i].Status, http.StatusOK)
	}
	return calls
}

// repeatCalls returns the calls with their current results.
func repeatCalls(t *testing.T, log *otlptest.Receiver, calls []recordedCall) (results []recordedCall) {
	t.Helper()
	for _, call := range calls {
		header := withKey(call.Key)
		header.Set("X-Request-Id", call.ID)
		if call.User != "" {
			header.Set("X-User", call.User)
		}
		r, err := send(t.Context(), call.URL, strings.ReplaceAll(call.Body, longText, strings.Repeat("word ", 10_000)), header)
		noError(t, err)
		call.Status, call.Salt = r.status, r.header.Get("Cache-Salt")
		results = append(results, call)
	}
	recorded := 0
	for i := range results {
		if call := &results[i]; !call.IsExcluded {
			span := log.Await(t, call.ID)
			call.SpanName, call.Attributes = span.GetName(), attributesOf(t, span)
			recorded++
		}
	}
	// The excluded requests were sent first, so their records would have arrived by now.
	noError(t, gangwaytesting.Equal(recorded, len(log.Spans())))
	return results
}

func attributesOf(t *testing.T, span otlptest.Span) map[string]any {
	t.Helper()
	attributes := map[string]any{}
	for _, attribute := range span.GetAttributes() {
		var value any
		text, err := protojson.Marshal(attribute.GetValue())
		noError(t, errors.Join(err, json.Unmarshal(text, &value)))
		attributes[attribute.GetKey()] = value
	}
	return attributes
}

// startAuditLog starts the endpoint, which requires the header in the Secret audit-log.
func startAuditLog(t *testing.T) *otlptest.Receiver {
	t.Helper()
	log := &otlptest.Receiver{}
	startServer(t, auditLogAddress, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "Basic of-the-audit-log" {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		log.ServeHTTP(w, r)
	}))
	return log
}

// awaitProxyTemplate returns the template of the proxy Pods once it has an image.
func awaitProxyTemplate(t *testing.T, api *kubetest.APIServer, image string) *corev1.PodSpec {
	t.Helper()
	d := &appsv1.Deployment{}
	gangwaytesting.Eventually(t, "the Deployment has the image "+image, func(ctx context.Context) error {
		if err := api.Client.Get(ctx, recordedDataPlanes, d); err != nil {
			return err
		}
		return gangwaytesting.Equal(image, d.Spec.Template.Spec.Containers[0].Image)
	})
	return &d.Spec.Template.Spec
}

// auditLogSettings returns the flags of the audit log in a proxy Pod.
func auditLogSettings(pod *corev1.PodSpec) []string {
	return slices.DeleteFunc(slices.Clone(pod.Containers[0].Args), func(arg string) bool { return !strings.HasPrefix(arg, "--audit-log-") })
}

// auditLogFlags returns the auditLogSettings for a local process, which has the Pod's Secret with headers in a temporary directory.
func auditLogFlags(t *testing.T, api *kubetest.APIServer, pod *corev1.PodSpec) []string {
	t.Helper()
	flags := auditLogSettings(pod)
	for _, mount := range pod.Containers[0].VolumeMounts {
		if i := slices.Index(flags, "--audit-log-headers="+mount.MountPath); i >= 0 {
			volume := pod.Volumes[slices.IndexFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == mount.Name })]
			flags[i] = "--audit-log-headers=" + mountSecret(t, api, volume.Secret.SecretName)
		}
	}
	return flags
}
