package gateway

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// keepAsking sends up to four new conversations a second to the model llm, and wants each answered, until stop is called.
func keepAsking(t *testing.T, gateway *gatewayv1.Gateway, extra members) (stop func()) {
	ctx, cancel := context.WithCancel(t.Context())
	var asking sync.WaitGroup
	asking.Go(func() {
		pace := time.Tick(250 * time.Millisecond)
		for i := 0; ctx.Err() == nil; i++ {
			body := chatRequest(words(fmt.Sprint(i), 8)).with(extra).String()
			r, err := modelserver.Request(ctx, httpClient(gateway, nil), http.MethodPost, hostURL(hostOf(gateway.Namespace, "llm"))+chatPath, body)
			if ctx.Err() == nil && (err != nil || r.Code != http.StatusOK) {
				t.Errorf("request %d: %v, status %d: %s", i, err, r.Code, r.Body)
			}
			<-pace
		}
	})
	t.Cleanup(asking.Wait)
	return func() {
		cancel()
		asking.Wait()
	}
}

// waitReadyReason waits until the condition Ready of an object, such as ms/llm, has a reason.
func waitReadyReason(t *testing.T, ns, object, reason string) {
	t.Helper()
	kubectl(t, "wait", "-n", ns, object, `--for=jsonpath={.status.conditions[?(@.type=="Ready")].reason}=`+reason, "--timeout="+engineWaitLimit.String())
}

func wantPhrases(t *testing.T, text string, phrases ...string) {
	t.Helper()
	t.Log(text)
	for _, phrase := range phrases {
		if !strings.Contains(text, phrase) {
			t.Errorf("the output lacks %q", phrase)
		}
	}
}

// deployForHold serves two stand-in engines, and checks on the way that a wrong holdRolloutOn is refused.
func deployForHold(t *testing.T, kind string) *versionedModel {
	gangwaytesting.Variant(t)
	requiresGangway(t)
	t.Parallel()
	m := &versionedModel{kind: kind, image: fakeEngineImage, replicas: 2, gateway: makeGateway(namespace(t, nil), listener(nil))}
	m.deploy(t)
	err := k8s.Patch(t.Context(), m.Object, client.RawPatch(types.MergePatchType, []byte(`{"spec": {"gatewayRef": {"holdRolloutOn": "Errors"}}}`)))
	wantPhrases(t, fmt.Sprint(err), "spec.gatewayRef.holdRolloutOn", `"Errors"`, `"ServerErrors", "AllErrors", "Never"`)
	return m
}

// rollOutFailure moves to the secondVersion, with its new name and port, whose servers start slowly and then fail each chat.
func (m *versionedModel) rollOutFailure(t *testing.T) {
	m.env = []corev1.EnvVar{{Name: "MODELSERVER_FAIL_CHATS", Value: "1"}, {Name: modelserver.EnvStartDelay, Value: "30s"}}
	m.update(t)
}

func TestFailingVersionIsHeld(t *testing.T) {
	m := deployForHold(t, "ModelServing")
	ns := m.GetNamespace()
	old, _ := m.servers(t, firstVersion)
	kubectl(t, "patch", "-n", ns, "ms/llm", "--type=merge", "-p", `{"spec": {"minReadySeconds": 60}}`)
	defer keepAsking(t, m.gateway, members{"model": "chat"})()
	m.rollOutFailure(t)
	waitReadyReason(t, ns, "ms/llm", "NewRevisionFails")
	wantPhrases(t, command(t, "bin/kubectl-gangway", "why", "-n", ns, "ms/llm"), "is not Ready", "with status 500", "request IDs from the access log", "undo ms/llm", `"Never"`)

	command(t, "bin/kubectl-gangway", "undo", "-n", ns, "ms/llm")
	m.waitFor(t, firstVersion)
	waitReadyReason(t, ns, "ms/llm", "AllGroupsAvailable")
	if now, _ := m.servers(t, firstVersion); !slices.Equal(now, old) {
		t.Errorf("the servers are %q, and were %q", now, old)
	}
}

func TestFailingVersionOfADeploymentIsReported(t *testing.T) {
	m := deployForHold(t, "VLLMService")
	ns := m.GetNamespace()
	stop := keepAsking(t, m.gateway, members{"model": "chat"})
	m.rollOutFailure(t)
	waitReadyReason(t, ns, "vllm/llm", "NewRevisionFails")
	stop()
	m.waitFor(t, secondVersion)
	wantPhrases(t, command(t, "bin/kubectl-gangway", "why", "-n", ns, "vllm/llm"), "is not Ready", "with status 500", "apply the previous manifest")

	m.env = nil
	kubectl(t, "patch", "-n", ns, "vllm/llm", "--type=merge", "-p", string(m.manifest(t, firstVersion)))
	waitReadyReason(t, ns, "vllm/llm", "Ready")
}

func TestVLLMWithoutItsFlagsForToolsIsHeld(t *testing.T) {
	gangwaytesting.Variant(t)
	m := deployParrot(t, vllmEngine(), "--enable-auto-tool-choice", "--tool-call-parser=hermes")
	ns, f := m.Namespace, m.fleet()
	old := f.pods(t)[0].UID
	kubectl(t, "patch", "-n", ns, "ms/llm", "--type=merge", "-p", `{"spec": {"minReadySeconds": 60, "gatewayRef": {"holdRolloutOn": "AllErrors"},
		"rolloutStrategy": {"rollingUpdateConfiguration": {"maxSurge": 1, "maxUnavailable": 0}}}}`)
	defer keepAsking(t, m.gateway, members{"tools": []members{{"type": "function", "function": members{"name": "weather"}}}})()

	answer := kubectl(t, "patch", "-n", ns, "ms/llm", "--type=json", "-p", `[{"op": "replace",
		"path": "/spec/template/roles/0/entryTemplate/spec/containers/0/args", "value": ["/models/parrot", "--served-model-name=llm"]}]`)
	wantPhrases(t, answer, "Warning", "keep --enable-auto-tool-choice and --tool-call-parser")
	waitReadyReason(t, ns, "ms/llm", "NewRevisionFails")
	wantPhrases(t, command(t, "bin/kubectl-gangway", "why", "-n", ns, "ms/llm"), "with status 400")

	t.Log(command(t, "bin/kubectl-gangway", "undo", "-n", ns, "ms/llm"))
	waitReadyReason(t, ns, "ms/llm", "AllGroupsAvailable")
	f.waitSettled(t)
	if f.pods(t)[0].UID != old {
		t.Error("the old Pod was replaced")
	}
}
