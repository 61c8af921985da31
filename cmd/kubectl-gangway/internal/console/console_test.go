package console

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/client-go/rest"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/podlog"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/fixture"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// The tests in a browser are in e2e/gateway.

var server *kubetest.APIServer

func TestMain(m *testing.M) {
	klog.SetLogger(logr.Discard())
	kubetest.RunWithAPIServer(m, kubetest.APIServerOptions{}, &server)
}

func execute(ctx context.Context, stdout, stderr io.Writer, args ...string) int {
	o := cli.NewOptions(genericiooptions.IOStreams{Out: stdout, ErrOut: stderr})
	root := &cobra.Command{SilenceErrors: true, SilenceUsage: true}
	o.AddFlags(root)
	root.AddCommand(NewCommand(o))
	return cli.Execute(ctx, root, append([]string{"console", "--no-browser"}, args...), stderr)
}

// running is a console, by the URL that it has printed.
type running struct {
	url  *url.URL
	stop func()
}

func run(t testing.TB, args ...string) running {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	lines, stdout := io.Pipe()
	var ended sync.WaitGroup
	ended.Go(func() {
		defer stdout.Close()
		var stderr bytes.Buffer
		if code := execute(ctx, stdout, &stderr, args...); code != 0 {
			t.Errorf("exit code %d: %s", code, &stderr)
		}
	})
	c := running{stop: func() { cancel(); ended.Wait() }}
	t.Cleanup(c.stop)
	line, err := bufio.NewReader(lines).ReadString('\n')
	if err == nil {
		c.url, err = url.Parse(strings.TrimSpace(line))
	}
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// shows fetches a view, and returns an error if that lacks a text.
func (c running) shows(ctx context.Context, path, text string) error {
	address := *c.url
	address.Path, address.RawQuery, _ = strings.Cut(path, "?")
	address.RawQuery += "&" + c.url.RawQuery
	page, err := gangwaytesting.Get(ctx, address.String())
	if err == nil && !strings.Contains(page, text) {
		return fmt.Errorf("%s lacks %q:\n%.6000s", path, text, page)
	}
	return err
}

func (c running) await(t testing.TB, path, text string) {
	t.Helper()
	gangwaytesting.Eventually(t, path+" has "+text, func(ctx context.Context) error { return c.shows(ctx, path, text) })
}

// store puts a model into the API server as the manager would have left it. With isFailing, its first Pod cannot pull its image.
func store(t testing.TB, namespace, name string, groups, podsOfGroup int32, isFailing bool) {
	t.Helper()
	role := gangwaytesting.MakeRole("server").Workers(podsOfGroup-1).Limit("nvidia.com/gpu", "1")
	f := fixture.New(t, gangwaytesting.MakeModelServing(name).Namespace(namespace).SchedulerName("default-scheduler").Replicas(groups).Role(role.Obj())).Converge()
	if isFailing {
		f.Pod(name+"-0-server-0-0").Starting(f.Now).Waiting("ImagePullBackOff", "no such image")
		f.Reconcile()
	}
	storeFixture(t, f)
}

func storeFixture(t testing.TB, f *fixture.Fixture) {
	t.Helper()
	for _, revision := range f.Revisions {
		server.Store(t, revision)
	}
	for _, service := range f.Services {
		server.Store(t, service)
	}
	for _, pod := range f.Pods {
		server.Store(t, pod)
	}
	server.Store(t, f.ModelServing)
}

// counter is an API server and a control plane that count their requests by path.
type counter struct {
	mu     sync.Mutex
	counts map[string]int
}

func (c *counter) take() map[string]int {
	c.mu.Lock()
	defer c.mu.Unlock()
	counts := c.counts
	c.counts = map[string]int{}
	return counts
}

// start returns the flags with which a console uses the counter. The control plane knows one model.
func (c *counter) start(t testing.TB, model string) []string {
	c.take()
	transport, err := rest.TransportFor(server.Config)
	target, parseErr := url.Parse(server.Config.Host)
	if err = errors.Join(err, parseErr); err != nil {
		t.Fatal(err)
	}
	apiServer := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(target) }, Transport: transport, ErrorLog: log.New(io.Discard, "", 0)}
	answers := map[string]string{
		"/v1/top":      fmt.Sprintf(`{"items": [{"gateway": "ai/llm", "models": [{"name": %q, "open": 4}]}]}`, model),
		"/v1/backends": `{"items": [{"load": [{"server": "192.0.2.1:80"}]}]}`,
		"/v1/summary":  `{"items": [{"name": "ai/llm"}]}`,
		"/v1/usage":    `{"rows": [{"client": "alice", "user": "ada", "requests": 1}], "stored": true}`,
	}
	both := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		c.mu.Lock()
		c.counts[r.URL.Path]++
		c.mu.Unlock()
		if answer, exists := answers[r.URL.Path]; exists {
			_, _ = io.WriteString(w, answer)
		} else {
			apiServer.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(both.Close)
	token := filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(token, []byte("token-0123456789abcdef"), 0o600); err != nil {
		t.Fatal(err)
	}
	t.Setenv("KUBECONFIG", os.DevNull)
	return []string{"--server=" + both.URL, "--admin-url=" + both.URL, "--admin-token-file=" + token, "--gangway-namespace=gangway"}
}

func TestTenTabsAskNoMoreThanOne(t *testing.T) {
	ns := server.Namespace(t, nil)
	store(t, ns, "llm", 2, 2, true)
	var requests counter
	c := run(t, requests.start(t, ns+"/llm")...)
	model := "/models/" + ns + "/ms/llm"
	views := map[string]string{"/": "correct the image", model: "192.0.2.1:80", "/usage": "alice", "/gpus": "Waiting", "/chat": "add a gatewayRef"}
	views["/usage/users?gateway=ai/llm&client=alice"] = ">ada<"
	for path, text := range views {
		c.await(t, path, text)
	}
	pod := &corev1.Pod{Namespace: ns, Name: "llm-1-server-0-1"}
	if err := server.Client.Delete(t.Context(), pod, client.GracePeriodSeconds(0)); err != nil {
		t.Fatal(err)
	}
	c.await(t, model, "llm-1-server-0-1: Missing")

	start := time.Now()
	requests.take()
	var tabs sync.WaitGroup
	for range 10 {
		tabs.Go(func() {
			for range 20 {
				for path, text := range views {
					if err := c.shows(t.Context(), path, text); err != nil {
						t.Error(err)
						return
					}
				}
			}
		})
	}
	tabs.Wait()
	counts := requests.take()
	// What is asked at all is asked by the clock, as for one tab.
	every := func(period time.Duration) int { return int(time.Since(start)/period) + 2 }
	discovery := 8 * every(time.Minute) // Each kind that the cluster lacks is looked for.
	limits := map[string]int{
		"/api": every(2*time.Second) + discovery, "/apis": discovery, "/v1/top": every(2 * time.Second), "/v1/backends": every(loadAge),
		"/v1/summary": every(usageAge) + every(usersAge), "/v1/usage": 3*every(usageAge) + every(usersAge),
		"/api/v1/namespaces/" + ns + "/pods/llm-0-server-0-1/log": every(podlog.RetryTime),
	}
	for path, n := range counts {
		// A watch may have begun late.
		if limit := cmp.Or(limits[path], every(time.Minute)); n > limit {
			t.Errorf("the views have caused %d requests for %s, want at most %d", n, path, limit)
		}
	}
}

func TestWithoutAControlPlane(t *testing.T) {
	ns := server.Namespace(t, nil)
	store(t, ns, "llm", 1, 1, false)
	c := run(t, "--kubeconfig="+server.KubeConfig(t, "admin", "system:masters"), "--namespace="+ns)
	for _, path := range []string{"/", "/models/" + ns + "/ms/llm", "/usage"} {
		c.await(t, path, "install it with the Helm value gateway.enabled=true")
	}
	c.await(t, "/", "All models are ready")
	c.await(t, "/models/"+ns+"/ms/llm", "llm-0-server-0-0: Ready")
}

func TestTheBrowserGetsAURLThatWorksOnce(t *testing.T) {
	dir := t.TempDir()
	for _, opener := range []string{"xdg-open", "open"} {
		if err := os.WriteFile(filepath.Join(dir, opener), []byte("#!/bin/sh\nprintf %s \"$1\" >\"$0.url\"\n"), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	t.Setenv("PATH", dir)
	c := run(t, "--kubeconfig="+server.KubeConfig(t, "admin", "system:masters"), "--no-browser=false")
	var address []byte
	gangwaytesting.Eventually(t, "the browser is opened", func(context.Context) error {
		if files, _ := filepath.Glob(filepath.Join(dir, "*.url")); len(files) == 1 {
			address, _ = os.ReadFile(files[0])
		}
		return gangwaytesting.Equal(len(c.url.String()), len(address))
	})
	if page, err := gangwaytesting.Get(t.Context(), string(address)); err != nil || !strings.Contains(page, c.url.Query().Get("token")) {
		t.Errorf("the first use gives no token: %v", err)
	}
	if _, err := gangwaytesting.Get(t.Context(), string(address)); err == nil {
		t.Error("the second use works too")
	}
}

func TestTheCommandSaysWhyItCannotStart(t *testing.T) {
	taken := httptest.NewServer(http.NotFoundHandler())
	defer taken.Close()
	kubeconfig := "--kubeconfig=" + server.KubeConfig(t, "admin", "system:masters")
	for flag, want := range map[string]string{
		"--port=70000": "--port=70000 is invalid: use a number up to 65535",
		"--as=jane":    `User "jane" cannot list resource`,
		"--server=https://" + gangwaytesting.FreeAddress(t):              "cannot connect to the API server",
		fmt.Sprint("--port=", taken.Listener.Addr().(*net.TCPAddr).Port): "cannot be used",
	} {
		var stdout, stderr bytes.Buffer
		if code := execute(t.Context(), &stdout, &stderr, kubeconfig, flag); code != 1 || stdout.Len() > 0 || !strings.Contains(stderr.String(), want) {
			t.Errorf("%s: exit code %d, stdout %q, stderr %q", flag, code, &stdout, &stderr)
		}
	}
}
