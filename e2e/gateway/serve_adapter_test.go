package gateway

import (
	"bytes"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/e2e/internal/realengine"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
)

// The adapter is private, and the namespace allows no root.
func TestVLLMServeAnAdapter(t *testing.T) {
	gangwaytesting.Variant(t)
	installation := requiresVLLM(t)
	t.Parallel()
	const base, adapter, token = "org/base", "org/sql_lora", "the-token-of-the-test"
	hub, files := hubtest.Start(t), hubtest.ReadFiles(t, filepath.Join(installation, "models/adapter"))
	files["adapter_config.json"] = bytes.ReplaceAll(files["adapter_config.json"], []byte("/models/random"), []byte(base))
	hub.Push(adapter, files)
	hub.MakePrivate(adapter, token)
	hub.Push(base, hubtest.ReadFiles(t, filepath.Join(installation, realengine.RandomModel)))
	n := newNewcomer(t, hub.URL)
	n.env = append(n.env, "HF_TOKEN="+token)
	kubectl(t, "label", "namespace", n.namespace, "pod-security.kubernetes.io/enforce=restricted")

	request := n.serve(t, adapter, "--cpu", "--store-token", "--overwrite", "--context-length=256", "--timeout=15m")
	n.wantAnswer(t, request, "model", adapter)

	pod := n.server(t)
	answerOf := func(model string) string {
		r, err := modelserver.Request(t.Context(), clientFor(pod.Status.PodIP), http.MethodPost, "http://"+pod.Status.PodIP+":8000"+chatPath, chatBody(model, "hello"))
		if err != nil {
			t.Fatal(err)
		}
		return gjson.GetBytes(r.Body, "choices.0.message.content").String()
	}
	if ofAdapter, ofBase := answerOf(adapter), answerOf(base); ofAdapter == "" || ofBase == "" || ofAdapter == ofBase {
		t.Errorf("the adapter answers %q, and its base model %q", ofAdapter, ofBase)
	}
	n.wantAnswer(t, strings.ReplaceAll(request, adapter, base), "error.code", "model_not_found")
}
