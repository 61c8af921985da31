package modelserver

import (
	"context"
	"errors"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// startStream returns the body of a stream, which ends with ctx.
func startStream(ctx context.Context, t *testing.T, url string) io.Reader {
	t.Helper()
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, url+"/v1/chat/completions", strings.NewReader(ChatBody("m", "one two three", true)))
	if err != nil {
		t.Fatal(err)
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil || resp.StatusCode != http.StatusOK {
		t.Fatalf("open a stream: %v, %v", resp, err)
	}
	t.Cleanup(func() { _ = resp.Body.Close() })
	return resp.Body
}

// wantHang checks that a stream neither completes nor fails by itself, and returns what it has sent.
func wantHang(t *testing.T, stream io.Reader, giveUp context.CancelFunc) string {
	t.Helper()
	time.AfterFunc(200*time.Millisecond, giveUp)
	body, err := io.ReadAll(stream)
	if !errors.Is(err, context.Canceled) {
		t.Errorf("the stream ended with %v after %q, want it to hang", err, body)
	}
	return string(body)
}

func TestDeadEngine(t *testing.T) {
	for version, want := range map[string]string{
		"":        `"The server had an error while processing your request.","type":"InternalServerError"`,
		"v0.10.2": `"EngineCore encountered an issue. See stack trace (above) for the root cause.", "type": "BadRequestError"`,
	} {
		url, _, _ := run(t, map[string]string{envVersion: version, EnvTokenInterval: "1h", "VLLM_KEEP_ALIVE_ON_ENGINE_DEATH": "1"}, "--model=m")
		stream := startStream(t.Context(), t, url)
		do(t, http.MethodPost, url+"/engine/kill", "")
		if body, err := io.ReadAll(stream); err != nil || !strings.Contains(string(body), want) || !strings.HasSuffix(string(body), "\n\ndata: [DONE]\n\n") {
			t.Errorf("the stream is %q, %v; want it to end with %q", body, err, want)
		}
		for path, method := range map[string]string{"/health": http.MethodGet, "/v1/chat/completions": http.MethodPost} {
			if resp, _ := do(t, method, url+path, ChatBody("m", "one", true)); resp.StatusCode != http.StatusInternalServerError {
				t.Errorf("%s: %s, want 500", path, resp.Status)
			}
		}
	}
}

func TestAStoppingServerIsHealthyAndFailsNewRequests(t *testing.T) {
	url, stop, exited := run(t, map[string]string{EnvTokenInterval: "1h"}, "--model=m", "--shutdown-timeout=3600")
	ctx, leave := context.WithCancel(t.Context())
	startStream(ctx, t, url)
	stop()
	gangwaytesting.Eventually(t, "a new request fails", func(ctx context.Context) error {
		r, err := Request(ctx, http.DefaultClient, http.MethodPost, url+"/v1/chat/completions", ChatBody("m", "", false))
		return errors.Join(err, gangwaytesting.Equal(http.StatusInternalServerError, r.Code))
	})
	waitHealthy(t, url)
	leave()
	if got := <-exited; got != (exit{}) {
		t.Errorf("exit %+v after the client has left, want code 0", got)
	}
}

func TestServerExitsAfterItsEngine(t *testing.T) {
	before := watchdogDelay
	watchdogDelay = 100 * time.Millisecond
	t.Cleanup(func() { watchdogDelay = before })
	url, _, exited := run(t, nil, "--model=m")
	_, _ = Request(t.Context(), http.DefaultClient, http.MethodPost, url+"/engine/kill", "") // The server may exit before it answers.
	if got := <-exited; got != (exit{0, errEngineDead}) {
		t.Errorf("exit %+v, want code 0: %v", got, errEngineDead)
	}
}

func TestFrozenEngine(t *testing.T) {
	url, _, _ := run(t, nil, "--model=m")
	do(t, http.MethodPost, url+"/engine/freeze", "")
	ctx, giveUp := context.WithCancel(t.Context())
	if body := wantHang(t, startStream(ctx, t, url), giveUp); body != "" {
		t.Errorf("the stream has %q, want only headers", body)
	}
	waitHealthy(t, url)
}

func TestStreamsOfAnOldVersionHangAfterSIGTERM(t *testing.T) {
	url, stop, exited := run(t, map[string]string{envVersion: "v0.17.1", EnvTokenInterval: "1h"}, "--model=m")
	ctx, giveUp := context.WithCancel(t.Context())
	stream := startStream(ctx, t, url)
	stop()
	waitRefused(t, url)
	wantHang(t, stream, giveUp)
	if got := <-exited; got != (exit{}) {
		t.Errorf("exit %+v after the client has left, want code 0", got)
	}
}
