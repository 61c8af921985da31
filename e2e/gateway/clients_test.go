package gateway

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/tidwall/gjson"
	corev1 "k8s.io/api/core/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const (
	// pageURL is the address in docs/guide/clients.md, and clientAddress the one that takes its place.
	pageURL       = "http://llm.default.internal:8080"
	clientAddress = "127.0.0.1:8080"
	clientKey     = "sk-alice"
	notes         = "buy marmalade"
)

// acceptsTheClientsOfThePage lets each client talk to a scripted engine behind a Gateway with keys, because no model that a
// test can run follows the instructions of an agent. The real engine of the fleet then gets the same requests.
func (f *fleet) acceptsTheClientsOfThePage(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresAgents(t)
	scripted := &scriptedEngine{}
	gateway := serveBehindAGateway(t, scripted, clientKey, func(ns string) gangwayv1alpha1.TokenPolicySpec {
		create(t, &corev1.Secret{Namespace: ns, Name: "keys", StringData: map[string]string{"alice": clientKey}})
		return gangwayv1alpha1.TokenPolicySpec{APIKeys: &gangwayv1alpha1.TokenPolicyKeys{Secret: "keys"}}
	})
	for heading, want := range map[string]string{
		"OpenAI SDK": greeting, "Anthropic SDK": greeting, "Codex": strings.ToUpper(notes), "opencode": strings.ToUpper(notes),
	} {
		t.Run(heading, func(t *testing.T) {
			out, err := readClientSection(t, heading).run(t, gateway)
			requests := scripted.take()
			if err != nil || !strings.Contains(out, want) {
				t.Errorf("want %q in the output; after %d requests, the error is %v:\n%s", want, len(requests), err, out)
			}
			for i, r := range requests {
				if err := f.beginsAnswer(t.Context(), r); err != nil {
					t.Errorf("request %d of %d to %s: %v", i+1, len(requests), r.path, err)
				}
			}
		})
	}
}

func requiresAgents(t *testing.T) {
	if _, err := os.Stat(filepath.Join(root, "e2e/agents/node_modules")); err != nil {
		t.Fatalf("%v; `make need-agents` installs the agents", err)
	}
}

// serveBehindAGateway makes a handler the server of a model with the name and the paths of the guide's model. It returns
// a proxy to its Gateway, once the policy accepts validKey. The argument of policy is the model's namespace.
func serveBehindAGateway(t *testing.T, server http.Handler, validKey string, policy func(ns string) gangwayv1alpha1.TokenPolicySpec) http.Handler {
	pod := template(corev1.Container{Name: "server", Image: "registry.example/llm:1", Ports: []corev1.ContainerPort{{ContainerPort: modelserver.DefaultPort}}})
	pod.Metadata = &workloadv1alpha1.PodMetadata{Annotations: map[string]string{"test.gangway.dev/behavior": "ready"}} // The node runs nothing in it.
	m := newModel(t, engine{role: workloadv1alpha1.Role{Name: "server", EntryTemplate: pod}})
	m.Spec.Replicas, m.Spec.GatewayRef.Models, m.Spec.GatewayRef.Paths = new(int32(1)), &[]string{"chat"}, &[]string{"/v1"}
	address, err := url.Parse(hostURL(m.Spec.GatewayRef.Host))
	if err != nil {
		t.Fatal(err)
	}
	create(t, m.policy(policy(m.Namespace)), m.gateway, m.ModelServing)
	m.waitSettled(t)
	// The address of each Pod is one of this machine.
	listener, err := net.Listen("tcp", net.JoinHostPort(m.pods(t)[0].Status.PodIP, strconv.Itoa(modelserver.DefaultPort)))
	if err != nil {
		t.Fatal(err)
	}
	serveUntilTheEnd(t, listener, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/v1/ready" {
			server.ServeHTTP(w, r)
		}
	}))
	gangwaytesting.Eventually(t, "each data plane asks for a key, and reaches the server", func(ctx context.Context) error {
		planes, err := dataPlanes(ctx, m.Namespace)
		for _, plane := range planes {
			for key, want := range map[string]int{"": http.StatusUnauthorized, validKey: http.StatusOK} {
				err = errors.Join(err, expectStatus(ctx, clientFor(plane), address.String()+"/v1/ready", key, want))
			}
		}
		return err
	})
	return &httputil.ReverseProxy{Transport: httpClient(m.gateway, nil).Transport, Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(address) }}
}

func expectStatus(ctx context.Context, c *http.Client, url, key string, want int) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, url, strings.NewReader(`{"model": "chat"}`))
	if err != nil {
		return err
	}
	request.Header = http.Header{"Authorization": {"Bearer " + key}, "Content-Type": {"application/json"}}
	response, err := c.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	return gangwaytesting.Equal(want, response.StatusCode)
}

func serveUntilTheEnd(t *testing.T, listener net.Listener, handler http.Handler) {
	server := &http.Server{Handler: handler, ReadHeaderTimeout: timeout}
	go func() { _ = server.Serve(listener) }()
	t.Cleanup(func() { _ = server.Close() })
}

// sectionBlock matches a block of code. If the text before it ends with a path and a colon, the block is that file.
var sectionBlock = regexp.MustCompile("(?s)(?:`~/([^`\n]+)`:\n+)?```(\\w+)\n(.*?)```")

// clientSetup is the files in a new user's home directory, and the commands that the user runs.
type clientSetup struct {
	files  map[string]string
	script string
}

// readClientSection returns what a section of the page says, for a user with a repository that has the file notes.txt.
func readClientSection(t *testing.T, heading string) clientSetup {
	_, section, _ := strings.Cut(string(readRepositoryFile(t, "docs/guide/clients.md")), "\n## "+heading+"\n")
	section, _, _ = strings.Cut(strings.ReplaceAll(section, pageURL, "http://"+clientAddress), "\n## ")
	files, script := map[string]string{"work/notes.txt": notes}, "cd ~/work && git init --quiet\n"
	for _, block := range sectionBlock.FindAllStringSubmatch(section, -1) {
		switch file, language, code := block[1], block[2], block[3]; {
		case file != "":
			files[file] = code
		case language == "python":
			files["client.py"], script = code, script+`"$VLLM" python3 ~/client.py`+"\n"
		default:
			script += code
		}
	}
	return clientSetup{files, script}
}

func (s clientSetup) run(t *testing.T, gateway http.Handler) (output string, _ error) {
	home := t.TempDir()
	for name, content := range s.files {
		name = filepath.Join(home, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o700), os.WriteFile(name, []byte(content), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	ctx, cancel := context.WithTimeout(t.Context(), engineWaitLimit)
	defer cancel()
	// When the first process of a PID namespace ends, the servers that an agent has started end too.
	cmd := exec.CommandContext(ctx, "unshare", "--pid", "--mount-proc", "--kill-child", "bash", "-euc", s.script)
	// The packages of opencode and Claude Code need an installation script, which .npmrc forbids, so these are their builds
	// for one platform.
	modules := filepath.Join(root, "e2e/agents/node_modules")
	cmd.WaitDelay, cmd.Env = time.Second, []string{
		"HOME=" + home, "KEY=" + clientKey, "VLLM=" + filepath.Join(root, "e2e/vllm/run.sh"),
		"PATH=" + modules + "/opencode-linux-x64-baseline/bin:" + modules + "/@anthropic-ai/claude-code-linux-x64:" +
			modules + "/.bin:" + home + "/.local/bin:" + os.Getenv("PATH"),
		"OPENCODE_DISABLE_MODELS_FETCH=1", "OPENCODE_DISABLE_AUTOUPDATE=1", "OPENCODE_DISABLE_DEFAULT_PLUGINS=1",
	}
	return runWithOnly(t, gateway, cmd)
}

// runWithOnly runs a command in a network namespace that has nothing but a handler at clientAddress.
func runWithOnly(t *testing.T, handler http.Handler, cmd *exec.Cmd) (output string, err error) {
	done := make(chan error)
	go func() {
		runtime.LockOSThread() // The thread ends with the goroutine, so nothing else runs in its namespace.
		done <- func() error {
			if err := syscall.Unshare(syscall.CLONE_NEWNET); err != nil {
				return fmt.Errorf("create a network namespace: %w", err)
			}
			if out, err := exec.Command("ip", "link", "set", "lo", "up").CombinedOutput(); err != nil {
				return fmt.Errorf("bring up the loopback device: %w: %s", err, out)
			}
			listener, err := net.Listen("tcp", clientAddress)
			if err != nil {
				return err
			}
			serveUntilTheEnd(t, listener, handler)
			out, err := cmd.CombinedOutput()
			output = string(out)
			return err
		}()
	}()
	err = <-done
	return output, err
}

// beginsAnswer sends a request through the Gateway, and waits for the first token. The model might never end its answer.
func (f *fleet) beginsAnswer(ctx context.Context, r recordedRequest) error {
	ctx, cancel := context.WithTimeout(ctx, engineWaitLimit)
	defer cancel()
	body := regexp.MustCompile(`"model": ?"chat"`).ReplaceAllString(r.body, `"model":"llm"`)
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, f.address()+r.path, strings.NewReader(body))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")
	response, err := httpClient(f.gateway, nil).Transport.RoundTrip(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	for lines := bufio.NewReader(response.Body); ; {
		line, err := lines.ReadString('\n')
		event := gjson.Parse(strings.TrimPrefix(line, "data: "))
		switch kind := event.Get("type").Str; {
		case response.StatusCode != http.StatusOK, event.Get("error").IsObject(), kind == "response.failed":
			return fmt.Errorf("status %d: %.2000s", response.StatusCode, line)
		case event.Get("choices").Exists(), event.Get("usage").IsObject(), strings.HasSuffix(kind, "delta"), kind == "response.completed":
			return nil
		case errors.Is(err, io.EOF):
			return errors.New("the answer has no token")
		case err != nil:
			return err
		}
	}
}
