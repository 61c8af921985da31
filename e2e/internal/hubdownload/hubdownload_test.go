package hubdownload

import (
	"crypto/sha256"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

const config = `{"a": 1}`

var (
	weights = strings.Repeat("weights ", 625_000)
	model   = Model{Repository: "owner/model", Commit: "abc", Files: []File{pin("config.json", config), pin("weights", weights)}}
)

func pin(name, content string) File {
	return File{Name: name, Size: int64(len(content)), SHA256: fmt.Sprintf("%x", sha256.Sum256([]byte(content)))}
}

// fakeHub serves only the pinned commit, below a path as mirrors do. As Hugging Face, it redirects to large files.
type fakeHub struct {
	*httptest.Server
	// fault, if set, answers for the large file.
	fault     atomic.Pointer[http.HandlerFunc]
	downloads atomic.Int32
}

// startHub also gives the test an empty cache.
func startHub(t *testing.T) *fakeHub {
	h, mux := &fakeHub{}, http.NewServeMux()
	mux.HandleFunc("GET /mirror/owner/model/resolve/abc/config.json", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, config) })
	mux.Handle("GET /mirror/owner/model/resolve/abc/weights", http.RedirectHandler("/large?signature=secret", http.StatusFound))
	mux.HandleFunc("GET /large", func(w http.ResponseWriter, r *http.Request) {
		if fault := h.fault.Load(); fault != nil {
			(*fault)(w, r)
			return
		}
		h.downloads.Add(1)
		fmt.Fprint(w, weights)
	})
	h.Server = httptest.NewServer(mux)
	t.Cleanup(h.Close)
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Setenv("HF_ENDPOINT", strings.Replace(h.URL, "//", "//user:secret@", 1)+"/mirror/")
	t.Setenv("HF_HUB_OFFLINE", "")
	return h
}

// newClient returns a client that waits for as long as a busy machine takes.
func newClient(t *testing.T, out io.Writer) *Client {
	t.Helper()
	c, err := NewClient(out)
	if err != nil {
		t.Fatal(err)
	}
	c.responseTimeout, c.idleTimeout = time.Hour, time.Hour
	return c
}

// expectModel gets the model, and returns its folder.
func expectModel(t *testing.T, c *Client) string {
	t.Helper()
	dir, err := c.Get(t.Context(), model)
	if err != nil {
		t.Error(err)
	}
	for name, want := range map[string]string{"config.json": config, "weights": weights} {
		if got, err := os.ReadFile(filepath.Join(dir, name)); string(got) != want {
			t.Errorf("%s has %d other bytes: %v", name, len(got), err)
		}
	}
	return dir
}

func expectError(t *testing.T, c *Client, m Model, want string) {
	t.Helper()
	_, err := c.Get(t.Context(), m)
	if text := fmt.Sprint(err); !strings.Contains(text, want) || strings.Contains(text, "\n") || strings.Contains(text, "secret") {
		t.Errorf("got %q, want one line with %q and no secret", text, want)
	}
}

func TestModelIsDownloadedOnceWithProgress(t *testing.T) {
	h := startHub(t)
	var outs [3]strings.Builder
	var runs sync.WaitGroup
	for i := range outs {
		c := newClient(t, &outs[i])
		runs.Go(func() { expectModel(t, c) })
	}
	runs.Wait()
	out := outs[0].String() + outs[1].String() + outs[2].String()
	if h.downloads.Load() != 1 || !strings.HasPrefix(out, "downloading owner/model (5 MB) to ") ||
		!strings.HasSuffix(out, "  4 of 5 MB of the model\n  5 of 5 MB of the model\n") || strings.Count(out, "\n") != 6 {
		t.Errorf("three runs made %d downloads, and printed:\n%s", h.downloads.Load(), out)
	}
	h.Close()
	expectModel(t, newClient(t, io.Discard))
}

func TestFailedDownloadLeavesNothing(t *testing.T) {
	for name, tc := range map[string]struct {
		fault http.HandlerFunc
		want  string
	}{
		"refused": {func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusForbidden) }, "status 403"},
		"changed": {func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "W", weights[1:]) }, "pinned checksum"},
		"short":   {func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, weights[:100]) }, "pinned checksum"},
		"cut": {func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Length", fmt.Sprint(len(weights)))
			fmt.Fprint(w, weights[:100])
		}, "unexpected EOF"},
		"endless": {func(w http.ResponseWriter, r *http.Request) {
			for r.Context().Err() == nil {
				fmt.Fprint(w, weights)
			}
		}, "pinned checksum"},
	} {
		t.Run(name, func(t *testing.T) {
			h, c := startHub(t), newClient(t, io.Discard)
			h.fault.Store(&tc.fault)
			expectError(t, c, model, tc.want)
			if left, err := filepath.Glob(filepath.Join(c.cache, "*", "weights*")); err != nil || len(left) > 0 {
				t.Errorf("left in the cache: %v, %v", left, err)
			}
			h.fault.Store(nil)
			expectModel(t, c)
		})
	}
}

func TestSilentHubIsGivenUp(t *testing.T) {
	h, onlyWeights := startHub(t), model
	onlyWeights.Files = model.Files[1:]
	for _, begins := range []bool{false, true} {
		stall := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if begins {
				fmt.Fprint(w, weights[:megabyte])
			}
			<-r.Context().Done()
		})
		h.fault.Store(&stall)
		c := newClient(t, io.Discard)
		if begins {
			c.idleTimeout = 10 * time.Millisecond
		} else {
			c.responseTimeout = 10 * time.Millisecond
		}
		expectError(t, c, onlyWeights, "does not respond")
	}
}

func TestDamagedCacheIsNotTrusted(t *testing.T) {
	h, c := startHub(t), newClient(t, io.Discard)
	dir := expectModel(t, c)
	// A killed run leaves the second file.
	for _, name := range []string{"weights", "weights.partial"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(strings.ToUpper(weights)), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	expectModel(t, c)
	if files, err := os.ReadDir(dir); len(files) != len(model.Files) || h.downloads.Load() != 2 {
		t.Errorf("after %d downloads, the cache has %v: %v", h.downloads.Load(), files, err)
	}
}

func TestOfflineUsesOnlyTheCache(t *testing.T) {
	h := startHub(t)
	for _, value := range []string{"1", "true", "On", "YES"} {
		t.Setenv("HF_HUB_OFFLINE", value)
		expectError(t, newClient(t, io.Discard), model, "HF_HUB_OFFLINE is set")
	}
	for _, value := range []string{"0", "1"} {
		t.Setenv("HF_HUB_OFFLINE", value)
		expectModel(t, newClient(t, io.Discard))
	}
	if h.downloads.Load() != 1 {
		t.Errorf("the hub got %d requests", h.downloads.Load())
	}
}

func TestWithoutTheHubThereIsOnlyAnError(t *testing.T) {
	startHub(t).Close()
	var out strings.Builder
	expectError(t, newClient(t, &out), model, "connection refused")
	if out.Len() > 0 {
		t.Errorf("the output is %q", out.String())
	}
	for _, endpoint := range []string{"mirror.example", "ftp://mirror.example", "https://user:secret@[mirror"} {
		t.Setenv("HF_ENDPOINT", endpoint)
		if _, err := NewClient(&out); err == nil || strings.Contains(err.Error(), "secret") {
			t.Errorf("%s: got %v", endpoint, err)
		}
	}
}
