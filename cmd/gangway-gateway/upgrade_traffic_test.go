package main

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	redistest "github.com/gangway-serving/gangway/internal/testing/redis"
)

// The clients of a release come back to today's data plane: first while it has only the configuration that the last
// release has saved, then with today's control plane and the objects of each release.
func TestUpgradeKeepsSessionsCountersAndSleep(t *testing.T) {
	dataPlane := buildDataPlane(t)
	startServers(t)

	gangwaytesting.ForEachRecord(t, "traffic.yaml", func(t *testing.T, read func(name string) []byte) {
		var traffic recordedTraffic
		noError(t, yaml.UnmarshalStrict(read("traffic.yaml"), &traffic))
		gangwaytesting.InLastRelease(t, "saved configuration", func(t *testing.T) {
			startDataPlane(t, dataPlane, traffic.restoreCounters(t),
				"--control-plane="+gangwaytesting.FreeAddress(t), "--state-file="+write(t, read("data-plane.pb")))
			traffic.check(t)
		})
		t.Run("control plane", func(t *testing.T) {
			api := startUpgradeAPIServer(t)
			checkConditions := storeWithoutMessages(t, api, gangwaytesting.RecordedObjects(t, read("gateway.yaml")))
			controlPlane := start(t, api.Environment.KubeConfig, "default", "dataPlane: {image: 'gangway:next'}")
			startDataPlane(t, dataPlane, traffic.restoreCounters(t), "--control-plane="+controlPlane.xds, "--tls-dir="+dataPlaneCertificate(t, api))
			gangwaytesting.Eventually(t, "the routes and policies have the conditions of the release", checkConditions)
			traffic.check(t)
			noError(t, checkConditions(t.Context()))
			checkWaking(t, api)
		})
	})
}

func (r recordedTraffic) restoreCounters(t *testing.T) *redistest.Server {
	t.Helper()
	store := redistest.Start(t)
	conn := connectStore(t, store)
	for key, value := range r.Counters {
		_, err := conn.Do("SET", key, value)
		noError(t, err)
	}
	return store
}

// waitForPlugin returns when the host of the policies answers, which needs its WasmPlugin.
func waitForPlugin(t *testing.T) {
	t.Helper()
	gangwaytesting.Eventually(t, "the plugin runs", func(ctx context.Context) error {
		got, err := send(ctx, policiesURL+"/header", "", nil)
		return errors.Join(err, gangwaytesting.Equal("ran", got.header.Get("Plugin")))
	})
}

func (r recordedTraffic) check(t *testing.T) {
	t.Helper()
	waitForPlugin(t)
	if len(r.Sessions) == 0 {
		t.Error("no sessions are recorded")
	}
	for _, s := range r.Sessions {
		// The servers take turns, so a token that is ignored reaches another one.
		for range serviceAddresses {
			if got, err := send(t.Context(), policiesURL+s.Path, "", s.Header); err != nil || got.server != s.Server || len(got.session) > 0 {
				t.Errorf("the session %v of %s reaches %q and starts the session %v (%v)", s.Header, s.Server, got.server, got.session, err)
			}
		}
	}
	if err := hasDebt(t.Context(), "key-of-alice"); err != nil {
		t.Errorf("the recorded counter does not count: %v", err)
	}
	noError(t, chat(t.Context(), "key-of-bob", http.StatusOK))
	noError(t, chat(t.Context(), "another-key", http.StatusUnauthorized))
	if got, err := send(t.Context(), "http://provider.example.com/v1/models", "", nil); err != nil || !strings.Contains(got.body, `"model-of-the-provider"`) {
		t.Errorf("the models of the AIService are %d %s (%v)", got.status, got.body, err)
	}
}

// storeWithoutMessages stores objects, and returns a check that their routes and policies have the recorded conditions.
// The messages are back when the new control plane has judged them. Equal times show that no status has changed between.
func storeWithoutMessages(t *testing.T, api *kubetest.APIServer, objects []*unstructured.Unstructured) func(context.Context) error {
	t.Helper()
	var judged []*unstructured.Unstructured
	for _, o := range objects {
		if isPolicy(o) || o.GetKind() == "HTTPRoute" {
			judged = append(judged, o.DeepCopy())
			for _, c := range conditionsOf(o) {
				c["message"] = ""
			}
		}
		api.Store(t, o)
	}
	summary := func(o *unstructured.Unstructured) map[any][]any {
		byType := map[any][]any{}
		for _, c := range conditionsOf(o) {
			byType[c["type"]] = []any{o.GetKind(), o.GetName(), c["status"], c["reason"], c["lastTransitionTime"], c["message"] != ""}
		}
		return byType
	}
	return func(ctx context.Context) (err error) {
		for _, recorded := range judged {
			current := recorded.DeepCopy()
			err = errors.Join(err, api.Client.Get(ctx, client.ObjectKeyFromObject(current), current))
			have := summary(current)
			for conditionType, want := range summary(recorded) {
				err = errors.Join(err, gangwaytesting.Equal(want, have[conditionType]))
			}
		}
		return err
	}
}

// conditionsOf returns those of a route or policy, not a copy.
func conditionsOf(o *unstructured.Unstructured) (conditions []map[string]any) {
	for _, list := range []string{"parents", "ancestors"} {
		entries, _ := o.Object["status"].(map[string]any)[list].([]any)
		for _, entry := range entries {
			for _, c := range entry.(map[string]any)["conditions"].([]any) {
				conditions = append(conditions, c.(map[string]any))
			}
		}
	}
	return conditions
}

// checkWaking sends a request to the sleeping model, which must wait for its server.
func checkWaking(t *testing.T, api *kubetest.APIServer) {
	t.Helper()
	noError(t, isIdle(t.Context(), api, metav1.ConditionTrue))
	answered := make(chan error, 1)
	go func() {
		got, err := send(t.Context(), "http://sleeping.example.com/v1/chat/completions", `{"model": "m"}`, nil)
		answered <- errors.Join(err, gangwaytesting.Equal(modelAddress, got.server))
	}()
	gangwaytesting.Eventually(t, "the request wakes the model", func(ctx context.Context) error { return isIdle(ctx, api, metav1.ConditionFalse) })
	wakeModel(t, api)
	noError(t, <-answered)
}
