package audit

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	tracepb "go.opentelemetry.io/proto/otlp/trace/v1"
	"google.golang.org/protobuf/proto"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const forwarderConfig = "testdata/forwarder.yaml"

func TestAForwardingCollectorConfirmsOnlyWhatTheDestinationHas(t *testing.T) {
	destination := startCollector(t)
	forwarder := startCollectorWith(t, forwarderConfig, "DESTINATION=http://"+destination.httpAddress)
	exports := observeExports(t, forwarder)
	url := "http://" + startProxy(t, startMockModel(t, shortResponse), exports.url) + chatPath
	post(t, url, "before", chatWith(t, []string{lastQuestion}))
	destination.await(t, 1)

	destination.kill(t)
	confirmed := exports.confirmed.Load()
	const count = 20
	for i := range count {
		post(t, url, fmt.Sprint("during-", i), chatWith(t, []string{lastQuestion}))
	}
	gangwaytesting.Eventually(t, "the forwarder responds to an export", func(context.Context) error {
		return gangwaytesting.Equal(true, exports.failed.Load() > 0 || exports.confirmed.Load() > confirmed)
	})
	// The forwarder loses whatever it holds, so the records can only come from the proxy.
	forwarder.kill(t)
	if more := exports.confirmed.Load() - confirmed; more > 0 {
		t.Fatalf("the forwarder confirmed %d exports while the destination was down", more)
	}

	if err := os.Remove(destination.file); err != nil {
		t.Fatal(err)
	}
	destination.start(t)
	forwarder.start(t)
	records := destination.await(t, count)
	for i := range count {
		wantAttribute(t, records[fmt.Sprint("during-", i)], inputKey, []message{{Role: "user", Parts: []part{{Type: "text", Content: lastQuestion}}}})
	}
}

func TestAForwardingCollectorPassesOnARefusal(t *testing.T) {
	for _, status := range []int{http.StatusUnauthorized, http.StatusInternalServerError} {
		destination := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(status) }))
		t.Cleanup(destination.Close)
		if isFirstExportConfirmed(t, forwarderConfig, destination.URL) {
			t.Errorf("the forwarder confirmed an export that the destination refused with status %d", status)
		}
	}
}

// This is why the configuration needs its settings. It also shows that the other tests can detect a false confirmation.
func TestACollectorWithTheDefaultQueueConfirmsTooEarly(t *testing.T) {
	text, err := os.ReadFile(forwarderConfig)
	if err != nil {
		t.Fatal(err)
	}
	config := filepath.Join(t.TempDir(), "collector.yaml")
	if err := os.WriteFile(config, []byte(strings.ReplaceAll(string(text), "sending_queue: {enabled: false}", "")), 0o600); err != nil {
		t.Fatal(err)
	}
	destination := startCollector(t)
	destination.kill(t)
	if !isFirstExportConfirmed(t, config, "http://"+destination.httpAddress) {
		t.Error("the collector did not confirm an export while its destination was down")
	}
}

func isFirstExportConfirmed(t *testing.T, config, destination string) bool {
	t.Helper()
	exports := observeExports(t, startCollectorWith(t, config, "DESTINATION="+destination))
	post(t, "http://"+startProxy(t, startMockModel(t, shortResponse), exports.url)+chatPath, "first", chatWith(t, []string{lastQuestion}))
	gangwaytesting.Eventually(t, "the forwarder responds to an export", func(context.Context) error {
		return gangwaytesting.Equal(true, exports.failed.Load()+exports.confirmed.Load() > 0)
	})
	return exports.confirmed.Load() > 0
}

// exportObserver is an endpoint that passes exports on to a collector, and counts the collector's responses.
type exportObserver struct {
	url               string
	confirmed, failed atomic.Int64
}

func observeExports(t *testing.T, c *collector) *exportObserver {
	o := &exportObserver{}
	relay := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: c.httpAddress})
	relay.ErrorHandler = func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(http.StatusBadGateway) }
	relay.ModifyResponse = func(response *http.Response) error {
		if response.StatusCode == http.StatusOK {
			o.confirmed.Add(1)
		} else {
			o.failed.Add(1)
		}
		return nil
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err != nil {
			return // The proxy has closed the connection.
		}
		var export tracepb.TracesData // It has the same encoding as an export request.
		if err := proto.Unmarshal(body, &export); err != nil {
			t.Errorf("cannot decode an export: %v", err)
		}
		// A collector confirms an export without spans and does not ask its destination, so such an export is not counted.
		hasSpans := slices.ContainsFunc(export.GetResourceSpans(), func(resource *tracepb.ResourceSpans) bool {
			return slices.ContainsFunc(resource.GetScopeSpans(), func(scope *tracepb.ScopeSpans) bool { return len(scope.GetSpans()) > 0 })
		})
		if hasSpans {
			r.Body = io.NopCloser(bytes.NewReader(body))
			relay.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(server.Close)
	o.url = server.URL
	return o
}
