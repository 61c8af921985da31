package gateway

import (
	"bytes"
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/e2e/internal/realengine"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
	"github.com/gangway-serving/gangway/internal/testing/squid"
)

// The adapter is private and brings a chat template, the namespace allows no root, and only the real squid reaches the hub.
func TestVLLMServeAnAdapter(t *testing.T) {
	gangwaytesting.Variant(t)
	installation := requiresVLLM(t)
	t.Parallel()
	const base, adapter, token = "org/base", "org/sql_lora", "the-token-of-the-test"
	hub, files := hubtest.New(), hubtest.ReadFiles(t, filepath.Join(installation, "models/adapter"))
	files["adapter_config.json"] = bytes.ReplaceAll(files["adapter_config.json"], []byte("/models/random"), []byte(base))
	files["chat_template.jinja"] = []byte("{% for m in messages %}{{ m.content }}{% endfor %}")
	hub.Push(adapter, files)
	hub.MakePrivate(adapter, token)
	hub.Push(base, hubtest.ReadFiles(t, filepath.Join(installation, realengine.RandomModel)))
	n, proxy := newcomerBehindSquid(t, hub)
	n.env = append(n.env, "HF_TOKEN="+token)
	kubectl(t, "label", "namespace", n.namespace, "pod-security.kubernetes.io/enforce=restricted")

	request := n.serve(t, adapter, "--cpu", "--store-token", "--overwrite", "--context-length=256", "--timeout=15m",
		"--proxy="+proxy.URL, "--ca-bundle=company-ca")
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

	if log := proxy.AccessLog(); !strings.Contains(log, "/adapter_model.safetensors 200") {
		t.Errorf("the adapter has not passed squid:\n%s", log)
	}
	visible := kubectl(t, "get", "ms,jobs,pods,events,controllerrevisions", "--namespace="+n.namespace, "--output=yaml") +
		kubectl(t, "logs", pod.Name, "--all-containers", "--namespace="+n.namespace)
	if proxy.HasPassword(visible) {
		t.Errorf("the proxy's password is in:\n%s", visible)
	}
}

// newcomerBehindSquid has squid's authority in the ConfigMap company-ca. The Secret has squid's password as people write it: with
// an unescaped #, and with the line break of a file.
func newcomerBehindSquid(t *testing.T, hub http.Handler) (*newcomer, *squid.Proxy) {
	const hubName = "hub.example.test"
	proxy := squid.Start(t, squid.Options{Servers: map[string]http.Handler{hubName: hub}, Intercepts: true})
	proxy.Password += "#1"
	proxy.Restart(t)
	n := newNewcomer(t, proxy.HTTPS(hubName))
	n.env = append(n.env, "HTTPS_PROXY="+proxy.URL, "NO_PROXY=", "no_proxy=") // Without the password, serve needs the Secret too.
	unescaped := strings.Replace(proxy.URL, "//", "//"+proxy.User+":"+proxy.Password+"@", 1) + "\n"
	kubectl(t, "patch", "secret/hub", "--namespace="+n.namespace, fmt.Sprintf(`--patch={"stringData": {"HTTPS_PROXY": %q}}`, unescaped))
	kubectl(t, "create", "configmap", "company-ca", "--namespace="+n.namespace, "--from-literal=ca.crt="+string(proxy.Authority))
	return n, proxy
}
