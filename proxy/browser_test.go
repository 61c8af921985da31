//go:build browser && unix

package proxy

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

// pageScript reports what it sees of the hosts with and without cors.
const pageScript = `<script type="module">
const [host, plain] = [%q, %q]
async function call(host, key, body) {
  try {
    const response = await fetch('http://' + host + (body ? '/v1/chat/completions' : '/v1/models'), {
      method: body ? 'POST' : 'GET', body: JSON.stringify(body),
      headers: key ? {Authorization: 'Bearer ' + key, 'Content-Type': 'application/json', 'X-Stainless-Lang': 'js'} : {},
    })
    const answer = await response.json()
    return [response.status, answer.error?.code, answer.data?.map(m => m.id), response.headers.has('Retry-After') && 'Retry-After'].filter(Boolean).join(' ')
  } catch {
    return 'hidden'
  }
}
const open = key => new Promise(done => {
  const socket = new WebSocket('ws://' + host + '/v1/realtime?model=mine', ['realtime', 'openai-insecure-api-key.' + key])
  socket.onmessage = message => done('the engine got ' + message.data)
  socket.onerror = () => done('refused')
})
await fetch('/', {method: 'POST', body: [
  await call(host, 'sk-alice'),
  await call(host, 'wrong', {model: 'mine'}),
  await call(host, 'sk-alice', {model: 'mien'}),
  await call(host, 'sk-alice', {model: 'mine'}),
  await call(host, 'sk-alice', {model: 'mine'}),
  await call(host, 'sk-alice', {model: 'mine', prompt: 'x'.repeat(5000)}),
  await call(host, 'sk-alice', {model: 'theirs'}),
  await open('sk-bob'),
  await open('wrong'),
  await call(plain),
  await call(plain, 'none'),
  await call(plain, 'none', {model: 'plain'}),
].join('\n')})
</script>`

func TestPageInChromium(t *testing.T) {
	mux, seen := http.NewServeMux(), make(chan string, 1)
	page := httptest.NewServer(mux)
	defer page.Close()
	plain := withRoutes(nil)
	addEngine(plain, "plain", openEngine(t, "*"))
	script := fmt.Sprintf(pageScript, hostOfPages(t, page.URL).address("80"), newBed(t, plain).address("80"))
	mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, script) })
	mux.HandleFunc("POST /{$}", func(_ http.ResponseWriter, r *http.Request) {
		text, _ := io.ReadAll(r.Body)
		seen <- string(text)
	})

	// The browser can resolve no name, so it reaches only the servers of this test.
	browser := exec.CommandContext(t.Context(), "chromium", "--headless", "--no-sandbox", "--disable-gpu", "--disable-background-networking",
		"--no-proxy-server", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1", "--remote-debugging-port=0", "--user-data-dir="+t.TempDir(), page.URL)
	browser.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	browser.Cancel = func() error { return syscall.Kill(-browser.Process.Pid, syscall.SIGKILL) }
	if err := browser.Start(); err != nil {
		t.Fatalf("%v; make need-chromium installs it", err)
	}
	t.Cleanup(func() { _ = browser.Wait() }) // It is killed.

	const want = `200 mine
401 invalid_api_key
404 model_not_found
200
429 rate_limit_exceeded Retry-After
413 request_too_large
hidden
the engine got realtime
refused
200 plain
200 plain
200`
	select {
	case got := <-seen:
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("the page sees (-want +got):\n%s", diff)
		}
	case <-time.After(2 * time.Minute):
		t.Fatal("the page has reported nothing")
	}
}
