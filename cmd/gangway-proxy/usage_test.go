package main

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"
)

// The end-to-end tests show that a permit of the control plane passes.
func TestUsageIsClosedToOtherPods(t *testing.T) {
	tlsDir := t.TempDir()
	if err := os.WriteFile(filepath.Join(tlsDir, "ca.crt"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		tlsDir, from, gateway string
		want                  int
	}{
		{"", "127.0.0.1:1", "ai/llm", http.StatusOK},
		{"", "127.0.0.1:1", "ai/other", http.StatusForbidden},
		{"", "192.0.2.1:1", "ai/llm", http.StatusForbidden},
		{tlsDir, "127.0.0.1:1", "ai/llm", http.StatusForbidden}, // The sidecar of a mesh connects from there.
	} {
		o := options{node: "ai/llm/llm-0", controlPlane: "localhost:18080", tlsDir: test.tlsDir}
		w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, "/v1/usage?gateway="+test.gateway, http.NoBody)
		r.RemoteAddr = test.from
		o.restrictUsage(func(http.ResponseWriter, *http.Request) {})(w, r)
		if w.Code != test.want {
			t.Errorf("%+v: status %d: %s", test, w.Code, w.Body)
		}
	}
}
