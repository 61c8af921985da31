package audit

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/e2e/internal/dataplane"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/internal/wire/otlpsettings"
	"github.com/gangway-serving/gangway/proxy"
)

const modelName = "llm"

// object is a JSON object in a request.
type object = map[string]any

// startProxy returns the address of a proxy in front of a model server. Apart from the endpoint, its audit log has the defaults.
func startProxy(t *testing.T, server, auditEndpoint string) string {
	t.Helper()
	endpoint, err := otlpsettings.ParseEndpoint(auditEndpoint)
	if err != nil {
		t.Fatal(err)
	}
	options := proxy.Options{AuditLog: &auditlog.Settings{Endpoint: endpoint}}
	_, address := dataplane.Start(t, dataplane.Configuration(t, modelName, server), options)
	return address
}

// startMockModel returns the address of a server that sends the same response to every request.
func startMockModel(t *testing.T, response string) string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		w.Header().Set("Content-Type", "application/json")
		_, _ = io.WriteString(w, response)
	}))
	t.Cleanup(server.Close)
	return server.Listener.Addr().String()
}

// post sends a request that must succeed. Its record has the ID in gangway.request_id.
func post(t *testing.T, url, requestID, body string) {
	t.Helper()
	request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, url, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	request.Header = http.Header{"Content-Type": {"application/json"}, "X-Request-Id": {requestID}}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	if text, err := io.ReadAll(response.Body); err != nil || response.StatusCode != http.StatusOK {
		t.Fatalf("%s: status %d, error %v: %s", requestID, response.StatusCode, err, text)
	}
}

func toJSON(t *testing.T, value any) []byte {
	t.Helper()
	data, err := json.Marshal(value)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func inRoot(t *testing.T, path string) string {
	t.Helper()
	root, err := gangwaytesting.Root()
	if err != nil {
		t.Fatal(err)
	}
	return filepath.Join(root, path)
}

// installed returns the absolute path of a file that a make target installs.
func installed(t *testing.T, path, target string) string {
	t.Helper()
	path = inRoot(t, path)
	if _, err := os.Stat(path); err != nil {
		t.Fatalf("%v; run make %s", err, target)
	}
	return path
}
