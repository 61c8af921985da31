package gateway

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wasm/wasmtest"
)

func TestWasmPlugin(t *testing.T) {
	requiresGangway(t)
	t.Parallel()
	wasmtest.Module(t, "deny-text")
	ns := namespace(t, nil)
	g, guarded, other := makeGateway(ns, listener(nil)), modelServing(t, ns, "llm", refTo(hostOf(ns, "llm"))), modelServing(t, ns, "other", refTo(hostOf(ns, "other")))
	create(t, g, guarded.Object, other.Object)
	address, c := guarded.waitReady(t), httpClient(g, nil)
	expect := func(message, prompt string, code int) {
		t.Helper()
		gangwaytesting.Eventually(t, fmt.Sprintf("%q gets %d", prompt, code), func(ctx context.Context) error {
			r, err := modelserver.Request(ctx, c, http.MethodPost, address+"/v1/chat/completions",
				fmt.Sprintf(`{"model":"llm","messages":[{"role":"user","content":%q}]}`, prompt))
			if err != nil || r.Code != code {
				return fmt.Errorf("status %d (%w): %s", r.Code, err, r.Body)
			}
			if status := kubectl(t, "-n", ns, "get", "wasmplugins"); !strings.Contains(status, message) {
				return fmt.Errorf("want %q in %s", message, status)
			}
			return nil
		})
	}

	kubectl(t, "-n", ns, "apply", "-f", "config/samples/policies/wasmplugin.yaml")
	expect("spec.wasm.configMap: ConfigMap deny-text does not exist", "hello", http.StatusServiceUnavailable)
	waitServed(t, c, other.waitReady(t), "other")

	kubectl(t, "-n", ns, "create", "configmap", "deny-text", "--from-file=bin/wasm/deny-text.wasm")
	expect("True", "hello", http.StatusOK)
	expect("True", "my github_pat_1 does not work", http.StatusBadRequest)

	kubectl(t, "-n", ns, "patch", "wasmplugin", "no-credentials", "--type=merge", "-p", `{"spec":{"config":"","failOpen":true}}`)
	expect("spec.config: the plugin rejected its configuration", "my github_pat_1 does not work", http.StatusOK)
}
