package modelserver

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"syscall"
	"testing"
	"time"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// run starts a Container. stop sends SIGTERM.
func run(t *testing.T, env map[string]string, args ...string) (url string, stop func(), exited <-chan exit) {
	t.Helper()
	c, err := NewContainer(args, func(name string) string { return env[name] })
	if err != nil {
		t.Fatal(err)
	}
	l, err := net.Listen("tcp", gangwaytesting.FreeAddress(t)) // The port is closed while the model loads.
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	result, done := make(chan exit, 1), make(chan struct{})
	go func() {
		defer close(done)
		code, err := c.Serve(ctx, l)
		result <- exit{code, err}
	}()
	t.Cleanup(func() { stop(); <-done })
	return "http://" + l.Addr().String(), stop, result
}

func health(ctx context.Context, url string) (Response, error) {
	return Request(ctx, http.DefaultClient, http.MethodGet, url+"/health", "")
}

func waitHealthy(t *testing.T, url string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the server is healthy", func(ctx context.Context) error {
		r, err := health(ctx, url)
		return errors.Join(err, gangwaytesting.Equal(http.StatusOK, r.Code))
	})
}

func waitRefused(t *testing.T, url string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the server refuses connections", func(ctx context.Context) error {
		if r, err := health(ctx, url); !errors.Is(err, syscall.ECONNREFUSED) {
			return errors.Join(err, fmt.Errorf("status %d", r.Code))
		}
		return nil
	})
}

func TestContainerWithoutModel(t *testing.T) {
	url, stop, exited := run(t, nil, "sleep", "infinity")
	if resp, _ := do(t, http.MethodGet, url+"/health", ""); resp.StatusCode != http.StatusOK {
		t.Errorf("/health: %s", resp.Status)
	}
	stop()
	if got := <-exited; got != (exit{}) {
		t.Errorf("exit %+v, want code 0", got)
	}
}

func TestCrashSetsTheEnvironmentOfTheNextContainer(t *testing.T) {
	env := map[string]string{EnvStateDir: t.TempDir()}
	url, _, exited := run(t, env)
	if resp, body := do(t, http.MethodPost, url+"/crash?code=3&"+EnvStartDelay+"=1ms", ""); resp.StatusCode != http.StatusOK {
		t.Fatalf("/crash: %s %s", resp.Status, body)
	}
	if got := <-exited; got != (exit{code: 3}) {
		t.Errorf("exit %+v, want code 3", got)
	}

	// The next container loads the model, and after its crash all exit at their start.
	url, _, exited = run(t, env)
	waitHealthy(t, url)
	if _, body := do(t, http.MethodGet, url+"/env?name="+EnvStartDelay, ""); body != "1ms" {
		t.Errorf("%s is %s, want 1ms", EnvStartDelay, body)
	}
	do(t, http.MethodPost, url+"/crash?"+EnvExitCode+"=4", "")
	if got := <-exited; got != (exit{code: 1}) {
		t.Errorf("exit %+v, want code 1", got)
	}
	for range 2 {
		_, _, exited = run(t, env)
		if got := <-exited; got != (exit{code: 4}) {
			t.Errorf("exit %+v, want code 4", got)
		}
	}
}

func TestInvalidCrash(t *testing.T) {
	url, _, _ := run(t, nil)
	for query, want := range map[string]string{
		"code=0":              `code is \"0\"; use a number from 1 to 255`,
		EnvStartDelay + "=1h": EnvStateDir + " is not set",
	} {
		if resp, body := do(t, http.MethodPost, url+"/crash?"+query, ""); resp.StatusCode < 400 || !strings.Contains(body, want) {
			t.Errorf("/crash?%s: %s %s, want %s", query, resp.Status, body, want)
		}
	}
	if resp, _ := do(t, http.MethodGet, url+"/health", ""); resp.StatusCode != http.StatusOK {
		t.Errorf("/health: %s", resp.Status)
	}
}

// openStream starts a stream of three tokens. complete waits for its end.
func openStream(t *testing.T, url string) (complete func() bool) {
	t.Helper()
	resp, err := http.Post(url+"/v1/chat/completions", "application/json", strings.NewReader(ChatBody("m", "one two three", true)))
	if err != nil || resp.StatusCode != http.StatusOK {
		t.Fatalf("open a stream: %v, %v", resp, err)
	}
	return func() bool {
		defer resp.Body.Close() //nolint:errcheck // Read only.
		body, err := io.ReadAll(resp.Body)
		return err == nil && strings.HasSuffix(string(body), "data: [DONE]\n\n")
	}
}

func TestOpenStreamsAtSIGTERM(t *testing.T) {
	for name, tc := range map[string]struct {
		args, tokenInterval string
		wantComplete        bool
	}{
		"are cut by default":            {"--model=m", "1h", false},
		"complete within the timeout":   {"--model=m --shutdown-timeout 3600", "50ms", true},
		"are cut when the timeout ends": {"--model=m --shutdown-timeout=1", "1h", false},
	} {
		t.Run(name, func(t *testing.T) {
			url, stop, exited := run(t, map[string]string{EnvTokenInterval: tc.tokenInterval}, strings.Fields(tc.args)...)
			complete := openStream(t, url)
			stop()
			if got := complete(); got != tc.wantComplete {
				t.Errorf("the stream is complete: %v, want %v", got, tc.wantComplete)
			}
			if got := <-exited; got != (exit{}) {
				t.Errorf("exit %+v, want code 0", got)
			}
		})
	}
}

func TestEntryNeedsItsWorker(t *testing.T) {
	host, port, _ := net.SplitHostPort(gangwaytesting.FreeAddress(t))
	args := []string{"--model=m", "--shutdown-timeout=3600", "--master-port=" + port}
	url, _, exited := run(t, map[string]string{names.EnvGroupSize: "2", EnvTokenInterval: "1h"}, args...)
	waitRefused(t, url)
	_, stopWorker, _ := run(t, map[string]string{names.EnvGroupSize: "2", names.EnvWorkerIndex: "1", names.EnvEntryAddress: host}, args...)
	waitHealthy(t, url)
	complete := openStream(t, url)
	stopWorker()
	if complete() {
		t.Error("the stream was completed without the worker")
	}
	if got := <-exited; got != (exit{1, errWorkerGone}) {
		t.Errorf("exit %+v, want code 1: %v", got, errWorkerGone)
	}
}

func TestInvalidShutdownTimeout(t *testing.T) {
	const want = `--shutdown-timeout is "30s"; use a whole number, 0 or more`
	if _, err := NewContainer([]string{"--shutdown-timeout=30s"}, func(string) string { return "" }); err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}

func TestStopDelayServesNewRequests(t *testing.T) {
	url, stop, exited := run(t, map[string]string{EnvStopDelay: "1h"})
	stop()
	if resp, _ := do(t, http.MethodGet, url+"/health", ""); resp.StatusCode != http.StatusOK {
		t.Errorf("/health: %s", resp.Status)
	}
	do(t, http.MethodPost, url+"/crash", "")
	if got := <-exited; got != (exit{code: 1}) {
		t.Errorf("exit %+v, want code 1", got)
	}
}

func TestResolveAndEnv(t *testing.T) {
	url, _, _ := run(t, map[string]string{"GROUP": "sample-0"})
	for path, want := range map[string]struct {
		code int
		body string
	}{
		"/resolve?host=127.0.0.1":     {http.StatusOK, `["127.0.0.1"]`},
		"/resolve?host=no-such..name": {http.StatusBadGateway, "no such host"},
		"/env?name=GROUP":             {http.StatusOK, "sample-0"},
		"/env?name=ROLE":              {http.StatusNotFound, `\"ROLE\" is not set`},
	} {
		if resp, body := do(t, http.MethodGet, url+path, ""); resp.StatusCode != want.code || !strings.Contains(body, want.body) {
			t.Errorf("%s: %s %s, want %d %s", path, resp.Status, body, want.code, want.body)
		}
	}
}

func TestInvalidEnvironment(t *testing.T) {
	for name, want := range map[string]string{
		EnvStartDelay: `MODELSERVER_START_DELAY is "x"; use a duration, for example 5s`,
		EnvExitCode:   `MODELSERVER_EXIT_CODE is "x"; use a number from 1 to 255`,
	} {
		if _, err := NewContainer(nil, func(n string) string { return map[string]string{name: "x"}[n] }); err == nil || err.Error() != want {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestConnectionsAreRefusedWhileTheModelLoads(t *testing.T) {
	url, stop, exited := run(t, map[string]string{EnvStartDelay: "1h"})
	waitRefused(t, url)
	stop()
	if got := <-exited; got != (exit{}) {
		t.Errorf("exit %+v, want code 0", got)
	}

	begin := time.Now()
	url, _, _ = run(t, map[string]string{EnvStartDelay: "200ms"})
	waitHealthy(t, url)
	if elapsed := time.Since(begin); elapsed < 200*time.Millisecond {
		t.Errorf("loaded after %s", elapsed)
	}
}
