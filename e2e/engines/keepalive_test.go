package engines

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/gangway-serving/gangway/e2e/internal/process"
	"github.com/gangway-serving/gangway/e2e/internal/sdks"
	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/enginerecordings"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

const (
	// idleTimeout is that of nginx or of a client. On a busy machine, a keep-alive can be late by almost that much.
	idleTimeout       = 8 * time.Second
	keepAliveInterval = 250 * time.Millisecond
	// silence is how long a request with keep-alives waits. One without waits until it is cut, so that no race decides.
	silence = idleTimeout + 2*time.Second
	forEver = time.Hour
)

// requiresVLLM keeps a test that starts no engine from running again with each of them.
func requiresVLLM(t *testing.T) {
	t.Helper()
	if !slices.Contains(strings.Split(*selected, ","), vllm.name) {
		t.Skip("-engines does not have vllm")
	}
}

func TestSDKsWaitBehindNginxOnlyWithKeepAlives(t *testing.T) {
	requiresVLLM(t)
	direct := replaying(t, false, 0)
	asleep := func(servers ...*server) *ir.Snapshot {
		config := configurationFor(t, servers...)
		config.Backends[0].ScaleToZero = demand.Settings{Model: modelName, Idle: time.Hour, Hold: forEver, MaxHeld: 100}
		return config
	}
	full := func(timeout time.Duration, change func(*ir.Snapshot) *ir.Snapshot) *dataPlane {
		config := configurationFor(t, replaying(t, false, forEver))
		config.Backends[0].Balancing.Queue = balancing.Queue{RequestsPerServer: 1, MaxWaiting: 100, Timeout: timeout}
		d := startDataPlane(t, change(config))
		d.occupy(t)
		return d
	}
	waking := startDataPlane(t, keptAlive(asleep()))
	// want is a part of the error, or empty for the answer of the engine.
	ways := map[string]struct {
		plane *dataPlane
		want  string
	}{
		"cold start":              {waking, ""},
		"long prompt":             {startDataPlane(t, keptAlive(configurationFor(t, replaying(t, false, silence)))), ""},
		"between tokens":          {startDataPlane(t, keptAlive(configurationFor(t, replaying(t, true, silence)))), ""},
		"refused by the queue":    {full(silence, keptAlive), "queue_timeout"},
		"control: cold start":     {startDataPlane(t, asleep()), "504"},
		"control: queue":          {full(forEver, func(s *ir.Snapshot) *ir.Snapshot { return s }), "504"},
		"control: between tokens": {startDataPlane(t, configurationFor(t, replaying(t, true, forEver))), "status 0"},
	}
	calls := map[string]sdks.Call{}
	addCalls := func(way string, s *server) {
		for api, body := range sdkBodies {
			calls[way+"/"+api] = sdks.Call{Address: s.address(), API: api, Body: json.RawMessage(body), Stream: true}
		}
	}
	addCalls("direct", direct)
	for name, way := range ways {
		addCalls(name, behindNginx(t, way.plane.server))
	}

	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	defer running.Wait()
	defer cancel()
	for _, language := range sdks.Languages {
		running.Go(func() {
			results, err := language.Run(ctx, calls)
			if err != nil {
				t.Error(err)
				return
			}
			for name, way := range ways {
				for _, api := range sdks.APIs {
					if err := endsWith(t, way.want, results[name+"/"+api], results["direct/"+api]); err != nil {
						t.Errorf("%s, %s, %s: %v", language, name, api, err)
					}
				}
			}
		})
	}
	gangwaytesting.EventuallyWithin(t, process.StartLimit, "all SDKs wait for the model", func(context.Context) error {
		return gangwaytesting.Equal(len(sdks.Languages)*len(sdks.APIs), waking.sum(t, "gangway_proxy_model_waiting_requests"))
	})
	time.Sleep(silence) // This is the cold start.
	waking.apply(t, keptAlive(asleep(direct)))
	running.Wait()
}

// endsWith checks that a result has an error with a text, or without a text the same answer as another.
func endsWith(t *testing.T, text string, got, direct sdks.Result) error {
	failure := fmt.Sprintf("%s with status %d: %s", got.Error, got.Status, got.Details)
	switch diff := cmp.Diff(readingOf(t, direct), readingOf(t, got)); {
	case text != "" && (got.Error == "" || !strings.Contains(failure, text)):
		return fmt.Errorf("the error is %s, want %q", failure, text)
	case text != "":
		return nil
	case got.Error == "" && diff != "":
		return fmt.Errorf("(-direct +behind nginx):\n%s", diff)
	}
	return isAnswer(got, "length")
}

func TestCodexWaitsOnlyWithKeepAlives(t *testing.T) {
	gangwaytesting.Variant(t) // It has 400 MB.
	requiresVLLM(t)
	// The server sends comments, which shows that they are not enough.
	commenting := func(duration time.Duration) *ir.Snapshot {
		return configurationFor(t, serve(t, func(w http.ResponseWriter, r *http.Request) {
			_, _ = io.Copy(io.Discard, r.Body)
			w.Header().Set("Content-Type", "text/event-stream")
			for end := time.Now().Add(duration); time.Now().Before(end) && r.Context().Err() == nil; time.Sleep(keepAliveInterval / 2) {
				fmt.Fprint(w, ": ping\n\n")
				w.(http.Flusher).Flush()
			}
			for _, event := range []string{
				`{"type":"response.created","response":{"id":"r"}}`,
				`{"type":"response.output_item.done","item":{"type":"message","role":"assistant","content":[{"type":"output_text","text":"marmalade"}]}}`,
				`{"type":"response.completed","response":{"id":"r"}}`,
			} {
				fmt.Fprintf(w, "data: %s\n\n", event)
			}
		}))
	}
	var running sync.WaitGroup
	for want, config := range map[string]*ir.Snapshot{"marmalade": keptAlive(commenting(silence)), "idle timeout waiting for SSE": commenting(forEver)} {
		provider := fmt.Sprintf(`model_providers.gangway={name="gangway",base_url="%s/v1",wire_api="responses",stream_idle_timeout_ms=%d,stream_max_retries=0}`,
			startDataPlane(t, config).url, idleTimeout.Milliseconds())
		ctx, cancel := context.WithTimeout(t.Context(), process.StartLimit)
		t.Cleanup(cancel)
		codex := exec.CommandContext(ctx, inRoot(t, "e2e/agents/node_modules/.bin/codex"),
			"exec", "--skip-git-repo-check", "--model", modelName, "-c", "model_provider=gangway", "-c", provider, "Hello")
		codex.Dir = t.TempDir()
		codex.Env = []string{"HOME=" + codex.Dir, "PATH=" + os.Getenv("PATH")}
		running.Go(func() {
			if output, err := codex.CombinedOutput(); !bytes.Contains(output, []byte(want)) {
				t.Errorf("want %q; Codex, which `make e2e-engines` installs, ends with %v:\n%s", want, err, output)
			}
		})
	}
	running.Wait()
}

func keptAlive(config *ir.Snapshot) *ir.Snapshot {
	config.Backends[0].Balancing.KeepAlive = keepAliveInterval
	return config
}

// occupy sends a request that stays open until the end of the test.
func (d *dataPlane) occupy(t *testing.T) {
	t.Helper()
	go func() {
		if response, err := d.open(t.Context(), http.MethodPost, "/v1/completions", sdkBodies[sdks.Completions]); err == nil {
			_ = response.Body.Close() // Only the end of the test ends it.
		}
	}()
	gangwaytesting.Eventually(t, "the slot is taken", func(context.Context) error {
		return gangwaytesting.Equal(1, d.sum(t, "gangway_proxy_model_open_requests"))
	})
}

// replaying returns a server with the recorded streams of vLLM. It pauses before its headers, or else after its first token.
func replaying(t *testing.T, afterFirstToken bool, pause time.Duration) *server {
	t.Helper()
	var all []enginerecordings.Call
	if err := enginerecordings.VLLM.Read(enginerecordings.Generation, &all); err != nil {
		t.Fatal(err)
	}
	return serve(t, func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		i := slices.IndexFunc(all, func(c enginerecordings.Call) bool {
			return c.Path == r.URL.Path && strings.Contains(c.Request, `"stream":true`)
		})
		if i < 0 {
			http.NotFound(w, r)
			return
		}
		w.Header().Set("Content-Type", all[i].Response.ContentType)
		events, before := strings.SplitAfter(all[i].Response.Body, "\n\n"), 0
		if afterFirstToken {
			before = 1 + slices.IndexFunc(events, hasText.MatchString)
			_, _ = io.WriteString(w, strings.Join(events[:before], ""))
			w.(http.Flusher).Flush()
		}
		select {
		case <-time.After(pause):
			_, _ = io.WriteString(w, strings.Join(events[before:], ""))
		case <-r.Context().Done():
		}
	})
}

var hasText = regexp.MustCompile(`"(content|text|delta)": ?"[^"]`)

// behindNginx returns an nginx before a server.
func behindNginx(t *testing.T, s *server) *server {
	t.Helper()
	dir, address := t.TempDir(), gangwaytesting.FreeAddress(t)
	config := strings.NewReplacer("@DIR@", dir, "@LISTEN@", address, "@BACKEND@", s.url, "@TIMEOUT@", idleTimeout.String()).
		Replace(readAbsolute(t, inRoot(t, "e2e/engines/testdata/nginx.conf")))
	if err := os.WriteFile(filepath.Join(dir, "conf"), []byte(config), 0o600); err != nil {
		t.Fatal(err)
	}
	program, err := exec.LookPath("nginx")
	if err != nil {
		program = "/usr/sbin/nginx"
	}
	nginx := exec.CommandContext(t.Context(), program, "-e", filepath.Join(dir, "log"), "-c", filepath.Join(dir, "conf"))
	if err := nginx.Start(); err != nil {
		t.Fatalf("%v; `make need-nginx` installs it", err)
	}
	t.Cleanup(func() { _ = nginx.Wait() }) // The end of the test kills it.
	gangwaytesting.Eventually(t, "nginx listens", func(context.Context) error {
		c, err := net.Dial("tcp", address)
		if err == nil {
			err = c.Close()
		}
		return err
	})
	return &server{url: "http://" + address}
}
