package gateway

import (
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/e2e/internal/simulatedimages"
	"github.com/gangway-serving/gangway/e2e/internal/transcript"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
	"github.com/gangway-serving/gangway/internal/testing/redis"
)

// monthOfThePages stands for the current month.
const monthOfThePages = "2027-01"

// guide is the terminal of somebody who reads the guide.
type guide struct {
	pageShell
	// wholeTest owns the servers that must outlast the subtest of their page.
	wholeTest *testing.T
	// page is the text of the open page.
	page string
	// hub has the models that kubectl gangway serve can find.
	hub      *hubtest.Hub
	store    *redis.Server
	storeURL string
}

func newGuide(t *testing.T) *guide {
	ns := namespace(t, nil)
	g := &guide{wholeTest: t, hub: hubtest.Start(t), pageShell: newPageShell(t, ns,
		// Other tests have Gateways too.
		"kubectl gangway serve ", "kubectl gangway serve --image="+simulatedimages.MockEngine+" --gateway="+ns+"/llm --timeout=3m ",
		"kubectl gangway usage", "kubectl gangway usage -n "+ns,
		"vllm/vllm-openai-cpu:v0.36.0", simulatedimages.MockEngine,
		"config/samples/", root+"/config/samples/",
		"--month="+monthOfThePages, "--month="+thisMonth(),
		// forwardPortTo sets ADDRESS. The second line does what /etc/hosts does for the reader.
		"localhost:8080", "$ADDRESS:80",
		"http://llm.default.internal:8080", "--connect-to ::$ADDRESS:80 http://llm."+ns+".internal:8080",
	)}
	g.store, g.storeURL = startStore(t, ns)
	g.mustRun(t, "HF_ENDPOINT="+g.hub.URL)
	return g
}

func thisMonth() string { return time.Now().UTC().Format("2006-01") }

func (g *guide) open(t *testing.T, page string) {
	g.page = string(readRepositoryFile(t, "docs/"+page))
}

// replace changes a text of the open page that cannot run here.
func (g *guide) replace(t *testing.T, old, replacement string) {
	t.Helper()
	if !strings.Contains(g.page, old) {
		t.Fatalf("the page no longer has %q", old)
	}
	g.page = strings.ReplaceAll(g.page, old, replacement)
}

// forwardPortTo sends the reader's requests to one data plane, as kubectl port-forward does.
func (g *guide) forwardPortTo(t *testing.T, plane string) { g.mustRun(t, "ADDRESS="+plane) }

// follow follows sections of the open page.
func (g *guide) follow(t *testing.T, headings ...string) {
	t.Helper()
	for _, heading := range headings {
		g.followText(t, sectionOf(g.page, heading))
	}
}

var (
	// guideStep matches the blocks that the test follows. A block without a language is not run.
	guideStep = regexp.MustCompile("(?s)```(sh|console|yaml)\n(.*?)```")
	// shellPrompt begins each command of a block with the language console.
	shellPrompt = regexp.MustCompile(`(?m)^\$ `)
)

func (g *guide) followText(t *testing.T, text string) {
	t.Helper()
	steps := guideStep.FindAllStringSubmatch(text, -1)
	if len(steps) == 0 {
		t.Fatalf("the section is missing, or has no steps: %q", text)
	}
	for _, step := range steps {
		switch language, code := step[1], step[2]; {
		case language == "sh":
			g.mustRun(t, code)
		case language == "console":
			g.awaitTranscript(t, code)
		case strings.Contains(code, "apiVersion:"):
			g.apply(t, code)
		case strings.HasPrefix(code, "clients:"), strings.HasPrefix(code, "jwt:"):
			g.editPolicy(t, code)
		default:
			t.Fatalf("the test does not know where this YAML belongs:\n%s", code)
		}
	}
}

// awaitTranscript repeats each command until it prints what the page shows, which can be an error.
func (g *guide) awaitTranscript(t *testing.T, block string) {
	t.Helper()
	for _, example := range shellPrompt.Split(strings.ReplaceAll(block, "\\\n", ""), -1)[1:] {
		line, shown, _ := strings.Cut(example, "\n")
		shown = strings.ReplaceAll(shown, monthOfThePages, thisMonth())
		g.await(t, line, shown, func(output string) bool { return transcript.Matches(shown, output) })
	}
}

// awaitOutput repeats a command until its output contains a text.
func (g *guide) awaitOutput(t *testing.T, script, want string) {
	t.Helper()
	g.await(t, script, want, func(output string) bool { return strings.Contains(output, want) })
}

func (g *guide) await(t *testing.T, script, want string, isRight func(output string) bool) {
	t.Helper()
	gangwaytesting.Eventually(t, script, func(ctx context.Context) error {
		output, _ := g.run(ctx, script) // Pages also show commands that fail.
		output = strings.ReplaceAll(output, g.ns, "default")
		if !isRight(output) {
			return fmt.Errorf("the output is:\n%s\nwant:\n%s", output, want)
		}
		return nil
	})
}

// editPolicy adds fields to the spec of the TokenPolicy clients, as the reader does with kubectl edit. An entry of the list
// clients keeps the fields that it has from earlier pages.
func (g *guide) editPolicy(t *testing.T, fragment string) {
	t.Helper()
	var added map[string]any
	if err := yaml.UnmarshalStrict([]byte(fragment), &added); err != nil {
		t.Fatal(err)
	}
	policy := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "gangway.dev/v1alpha1", "kind": "TokenPolicy", "metadata": map[string]any{"namespace": g.ns, "name": "clients"},
	}}
	edit(t, policy, func(policy *unstructured.Unstructured) {
		spec := policy.Object["spec"].(map[string]any)
		oldClients, _ := spec["clients"].([]any)
		addedClients, _ := added["clients"].([]any)
		maps.Copy(spec, added)
		spec["clients"] = mergeByName(oldClients, addedClients)
	})
}

func mergeByName(entries, added []any) []any {
	for _, entry := range added {
		fields := entry.(map[string]any)
		i := slices.IndexFunc(entries, func(old any) bool { return old.(map[string]any)["name"] == fields["name"] })
		if i < 0 {
			entries = append(entries, entry)
			continue
		}
		maps.Copy(entries[i].(map[string]any), fields)
	}
	return entries
}
