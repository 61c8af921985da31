package wasmfetch

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/wasm/wasmtest"
)

type (
	source    = gangwayv1alpha1.WasmSource
	configMap = gangwayv1alpha1.WasmConfigMapReference
)

func request(s source) Request {
	return Request{WasmPlugin: &gangwayv1alpha1.WasmPlugin{Spec: gangwayv1alpha1.WasmPluginSpec{Wasm: s, Config: "text"}}}
}

func checksum(file []byte) string { return fmt.Sprintf("%X", sha256.Sum256(file)) }

func compress(file []byte) []byte {
	var b bytes.Buffer
	w, _ := gzip.NewWriterLevel(&b, gzip.BestSpeed)
	_, _ = w.Write(file)
	_ = w.Close()
	return b.Bytes()
}

// serve returns the URL of a server, and a Loader that trusts it.
func serve(t *testing.T, changed func(), h http.HandlerFunc) (string, *Loader) {
	server, l := httptest.NewTLSServer(h), NewLoader(changed)
	t.Cleanup(server.Close)
	l.transport = func(Request) http.RoundTripper { return server.Client().Transport }
	return server.URL, l
}

func TestSources(t *testing.T) {
	module := wasmtest.Module(t, "deny-text")
	text, sum := base64.StdEncoding.EncodeToString(module), checksum(module)
	url, l := serve(t, nil, func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/module":
			_, _ = w.Write(module)
		case "/moved":
			http.Redirect(w, r, "/module", http.StatusFound)
		case "/insecure":
			http.Redirect(w, r, "http://"+r.Host+"/module?secret", http.StatusFound)
		case "/large":
			w.Header().Set("Content-Length", fmt.Sprint(maxModuleSize+1))
		default:
			http.NotFound(w, r)
		}
	})
	files := &corev1.ConfigMap{Data: map[string]string{"base64": text, "html": "<html>"}, BinaryData: map[string][]byte{
		"plain": module, "gzip": compress(module), "cut": compress(module)[:100], "large": bytes.Repeat(compress(make([]byte, 1<<20)), 33),
	}}
	for i, tc := range []struct {
		source source
		want   string
	}{
		{source{Inline: "\ufeff" + text[:76] + " \r\n" + text[76:] + "\n"}, ""},
		{source{Inline: "a.wasm"}, "spec.wasm.inline: illegal base64"},
		{source{ConfigMap: &configMap{Key: "plain"}, SHA256: sum}, ""},
		{source{ConfigMap: &configMap{Key: "gzip"}}, ""},
		{source{ConfigMap: &configMap{Key: "base64"}}, ""},
		{source{ConfigMap: &configMap{Key: "html"}}, "spec.wasm.configMap: the module cannot be used"},
		{source{ConfigMap: &configMap{Key: "cut"}}, "corrupt"},
		{source{ConfigMap: &configMap{Key: "large"}}, "larger than 32 MiB"},
		{source{ConfigMap: &configMap{}}, `has the keys ["cut" "gzip"`},
		{source{URL: url + "/moved", SHA256: sum}, ""},
		{source{URL: url + "/module", SHA256: "00"}, "spec.wasm.sha256 is 00, but the checksum of the file from spec.wasm.url is " + strings.ToLower(sum)},
		{source{URL: url + "/insecure", SHA256: sum}, "spec.wasm.url: it leads to a URL without HTTPS"},
		{source{URL: url + "/large", SHA256: sum}, "larger than 32 MiB"},
		{source{URL: url + "/missing", SHA256: sum}, "status 404"},
	} {
		r := request(tc.source)
		r.ConfigMap = files
		if got := l.load(t.Context(), r, nil); !strings.Contains(got.Message, tc.want) || bytes.Equal(got.Module, module) != (tc.want == "") {
			t.Errorf("%d: got %d bytes and %q, want %q", i, len(got.Module), got.Message, tc.want)
		}
	}
	// The guard keeps a Loader even from the server of this test.
	if got := NewLoader(nil).load(t.Context(), request(source{URL: url + "/module", SHA256: sum}), nil); !strings.Contains(got.Message, "loopback") {
		t.Errorf("with the guard: %q", got.Message)
	}
}

func TestPluginStaysInForceWhileItsServerIsDown(t *testing.T) {
	module, changes, files := wasmtest.Module(t, "deny-text"), make(chan struct{}, 10), make(chan []byte, 1)
	url, l := serve(t, func() { changes <- struct{}{} }, func(w http.ResponseWriter, r *http.Request) {
		select {
		case file := <-files:
			_, _ = w.Write(file)
		case <-r.Context().Done():
		}
	})
	expect := func(r Request, reason gatewayv1.PolicyConditionReason, kept, hasModule bool) {
		t.Helper()
		for {
			got := l.Load(t.Context(), []Request{r})[r.name()]
			if got.Reason == reason && got.Kept == kept && (got.Module != nil) == hasModule {
				return
			}
			select {
			case <-changes:
			case <-time.After(time.Minute):
				t.Fatalf("generation %d: got %q, kept %t, %d bytes; want %q", r.Generation, got.Message, got.Kept, len(got.Module), reason)
			}
		}
	}
	r := request(source{URL: url, SHA256: checksum(module)})
	r.Status.Ancestors = []gatewayv1.PolicyAncestorStatus{{Conditions: []metav1.Condition{{Type: "Accepted", Status: metav1.ConditionTrue}}}}
	files <- []byte("under maintenance")
	expect(r, policies.ReasonChecksumMismatch, true, false)
	files <- module
	expect(r, "", false, true)

	// A new configuration needs no server.
	r = request(r.Spec.Wasm)
	r.Generation, r.Spec.Config = 1, "other"
	expect(r, "", false, true)

	r = request(source{URL: url, SHA256: checksum([]byte("text"))})
	r.Generation = 2
	expect(r, policies.ReasonPending, true, true)
	files <- []byte("text")
	expect(r, policies.ReasonInvalidModule, false, false)
}
