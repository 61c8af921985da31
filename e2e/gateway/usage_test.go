package gateway

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/openai/openai-go/v3"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// usagePage follows docs/usage.md in the namespace of a Gateway with two data planes and a store. The test on kind installs the
// store as the page says.
type usagePage struct {
	*guarded
	text string
	// kubeconfig has the namespace in its context.
	kubeconfig string
}

func TestThePageOnUsage(t *testing.T) {
	t.Parallel()
	m := newModel(t, withWorker(0))
	m.Name = "chat"
	p := usagePage{newGuardedModel(t, m), string(readRepositoryFile(t, "docs/usage.md")), filepath.Join(t.TempDir(), "kubeconfig")}
	p.mustRun(t, fmt.Sprintf("cp %q %q; kubectl config set-context --current --namespace=%s", local.Kubeconfig(), p.kubeconfig, p.Namespace))
	p.mustRun(t, "kubectl create secret generic api-keys --from-literal=alice=sk-alice --from-literal=bob=sk-bob")
	// The policy gets its target last, so data planes that ask for a key have the prices too.
	p.mustRun(t, "sed 's/name: llm/name: none/' config/samples/policies/tokenpolicy.yaml | kubectl apply -f -")
	p.mustRun(t, codeUnder(t, p.text, "Set prices and a budget")[0])
	p.mustRun(t, "kubectl apply -f config/samples/policies/tokenpolicy.yaml")
	p.awaitStatus(t, "stranger", http.StatusUnauthorized)
	for _, name := range []string{"alice", "bob", "bob"} {
		question := openai.ChatCompletionNewParams{Model: "llm", Messages: []openai.ChatCompletionMessageParamUnion{openai.UserMessage(strings.Repeat("a ", 400))}}
		if _, err := p.api.Chat.Completions.New(t.Context(), question, keyOf(name)); err != nil {
			t.Fatal(err)
		}
	}
	for _, example := range strings.Split(codeUnder(t, p.text, "See the usage")[0], "$ ")[1:] {
		line, want, _ := strings.Cut(example, "\n")
		gangwaytesting.Eventually(t, line, func(ctx context.Context) error {
			got, err := p.run(ctx, line+" -n "+p.Namespace)
			return errors.Join(err, gangwaytesting.Equal(want, got))
		})
	}

	t.Run("a client reads its own", p.testOwnUsage)
	t.Run("who may read it", p.testAccess)

	p.store.Kill()
	p.awaitOutput(t, "kubectl gangway usage -n "+p.Namespace, "error: no usage of Gateway default/llm: the store cannot be read: ")
}

func (p usagePage) testOwnUsage(t *testing.T) {
	_, shown, _ := strings.Cut(codeUnder(t, p.text, "Let a client see its own usage")[0], "\n")
	now := time.Now().UTC()
	want := strings.NewReplacer(
		"\n", "", " ", "", "default/", p.Namespace+"/", "2026-12", now.Format("2006-01"), "2027-01", spending.Month.End(now).Format("2006-01"),
	).Replace(shown)
	gangwaytesting.Eventually(t, "bob gets the answer that the page shows", func(ctx context.Context) error {
		var got []byte
		err := p.api.Get(ctx, "gangway/usage", nil, &got, keyOf("bob"))
		return errors.Join(err, gangwaytesting.Equal(want, strings.TrimSpace(string(got))))
	})
}

func (p usagePage) testAccess(t *testing.T) {
	const asFinance = "kubectl gangway usage --as=someone --as-group=finance"
	other := makeGateway(namespace(t, nil), listener(nil))
	other.Name = "llm"
	create(t, other)
	viewer := "viewer-" + p.Namespace
	p.mustRun(t, fmt.Sprintf("kubectl -n gangway-system create rolebinding %s --role=gangway-gateway-viewer --user=%[1]s", viewer))
	p.awaitOutput(t, "kubectl gangway usage --as="+viewer, "you may not list the ServiceAccounts of namespace default")
	grants := codeUnder(t, p.text, "Let others see it")
	p.mustRun(t, grants[0])
	p.awaitOutput(t, asFinance, "you may not reach the admin API")
	t.Cleanup(func() {
		if out, err := p.run(context.Background(), "kubectl -n gangway-system delete role,rolebinding reach-admin-api"); err != nil {
			t.Error(out)
		}
	})
	p.mustRun(t, grants[1])
	p.awaitOutput(t, asFinance, "(total)")

	config, err := clientcmd.BuildConfigFromFlags("", local.Kubeconfig())
	if err != nil {
		t.Fatal(err)
	}
	query := map[string]string{"gateway": p.Namespace + "/llm", "from": "2026-12-01", "to": "2026-12-31"}
	for account, want := range map[string]int{
		"llm-gangway -n " + p.Namespace:            http.StatusOK,
		"llm-gangway -n " + other.Namespace:        http.StatusForbidden,
		"gangway-gateway-viewer -n gangway-system": http.StatusForbidden,
	} {
		gangwaytesting.Eventually(t, "a token of "+account, func(ctx context.Context) error {
			token, err := p.run(ctx, "kubectl create token --audience="+adminapi.Audience+" "+account)
			request := kubernetes.NewForConfigOrDie(config).CoreV1().RESTClient().Get().SetHeader(adminapi.TokenHeader, strings.TrimSpace(token)).
				AbsPath("/api/v1/namespaces/gangway-system/services/https:gangway-gateway:admin/proxy", adminapi.UsagePath)
			for name, value := range query {
				request.Param(name, value)
			}
			var status int
			request.Do(ctx).StatusCode(&status)
			return errors.Join(err, gangwaytesting.Equal(want, status))
		})
	}
}

// codeUnder returns the blocks of code in the section of a page that has a heading or its title.
func codeUnder(t *testing.T, page, heading string) (blocks []string) {
	t.Helper()
	_, section, _ := strings.Cut(page, "# "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n## ")
	for _, match := range regexp.MustCompile("(?s)```\\w+\n(.*?)```").FindAllStringSubmatch(section, -1) {
		blocks = append(blocks, match[1])
	}
	if len(blocks) == 0 {
		t.Fatalf("the page has no code under %q", heading)
	}
	return blocks
}

// run runs commands this month, with the namespace of the test in the place of default.
func (p usagePage) run(ctx context.Context, script string) (string, error) {
	script = strings.ReplaceAll(script, "--month=2026-12", "--month="+time.Now().UTC().Format("2006-01"))
	cmd := exec.CommandContext(ctx, "bash", "-ec", script)
	cmd.Dir = root
	cmd.Env = append(os.Environ(), "KUBECONFIG="+p.kubeconfig, "PATH="+filepath.Join(root, "bin")+":"+filepath.Join(root, "bin/assets")+":"+os.Getenv("PATH"))
	out, err := cmd.CombinedOutput()
	return strings.ReplaceAll(string(out), p.Namespace, "default"), err
}

func (p usagePage) mustRun(t *testing.T, script string) {
	t.Helper()
	if out, err := p.run(t.Context(), script); err != nil {
		t.Fatalf("%s: %v\n%s", script, err, out)
	}
}

// awaitOutput waits until a command prints a text, also if it fails.
func (p usagePage) awaitOutput(t *testing.T, script, want string) {
	t.Helper()
	gangwaytesting.Eventually(t, script+" prints "+want, func(ctx context.Context) error {
		if out, _ := p.run(ctx, script); !strings.Contains(out, want) {
			return errors.New(out)
		}
		return nil
	})
}
