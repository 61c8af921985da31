package gateway

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/gangway-serving/gangway/e2e/internal/browser"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/explain"
)

var screenshots = flag.String("screenshots", "", "the `directory` for a screenshot of each view that the tests of the console audit")

// markup would show a dialog if a page took it for HTML.
const markup = `<img src=x onerror=alert(1)><script>alert(2)</script>`

// consolePage is a tab of Chromium with kubectl gangway console.
type consolePage struct {
	browser.Tab
	browser *browser.Browser
	// url is what the command has printed.
	url *url.URL
	// stop ends the command, as Ctrl-C does.
	stop func() error
}

// openConsole runs the command with flags, and opens its URL.
func openConsole(t *testing.T, flags ...string) *consolePage {
	t.Helper()
	cmd := exec.Command(filepath.Join(root, "bin/kubectl-gangway"), append([]string{"console", "--no-browser", "--kubeconfig=" + local.Kubeconfig()}, flags...)...)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	stdout, err := cmd.StdoutPipe()
	if err = errors.Join(err, cmd.Start()); err != nil {
		t.Fatal(err)
	}
	p := &consolePage{stop: sync.OnceValue(func() error { return errors.Join(cmd.Process.Signal(os.Interrupt), cmd.Wait()) })}
	t.Cleanup(func() {
		if err := p.stop(); err != nil {
			t.Errorf("the console: %v\n%s", err, &stderr)
		}
	})
	line, err := bufio.NewReader(stdout).ReadString('\n')
	if err == nil {
		p.url, err = url.Parse(strings.TrimSpace(line))
	}
	if err == nil {
		p.browser, err = browser.Start(root, 1)
	}
	if err != nil {
		t.Fatal(err)
	}
	p.Tab = p.browser.NewTab()
	t.Cleanup(func() {
		problems, err := p.Do("problems")
		if err = errors.Join(err, p.browser.Close()); err != nil || problems != "" {
			t.Errorf("the browser: %v\n%s", err, problems)
		}
	})
	p.do(t, "goto", p.url.String())
	return p
}

func (p *consolePage) do(t *testing.T, command string, args ...string) string {
	t.Helper()
	result, err := p.Do(command, args...)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

// follow clicks on the link to a path.
func (p *consolePage) follow(t *testing.T, path string) {
	t.Helper()
	p.do(t, "click", fmt.Sprintf("a[href=%q]", path))
}

// text returns what a person reads in some elements, on one line.
func (p *consolePage) text(selector string) (string, error) {
	text, err := p.Do("text", selector)
	return strings.Join(strings.Fields(text), " "), err
}

// await waits until the text of some elements matches a regular expression.
func (p *consolePage) await(t *testing.T, selector, pattern string) {
	t.Helper()
	gangwaytesting.EventuallyWithin(t, 2*timeout, selector+" matches "+pattern, func(context.Context) error {
		text, err := p.text(selector)
		if err == nil && !regexp.MustCompile(pattern).MatchString(text) {
			page, _ := p.text("body")
			return fmt.Errorf("it has %q, on the page %q", text, page)
		}
		return err
	})
}

// awaitTrue waits for an expression of JavaScript.
func (p *consolePage) awaitTrue(t *testing.T, expression string) {
	t.Helper()
	gangwaytesting.Eventually(t, expression, func(context.Context) error {
		result, err := p.Do("evaluate", expression)
		return errors.Join(err, gangwaytesting.Equal("true", result))
	})
}

// ask sends a question in the chat.
func (p *consolePage) ask(t *testing.T, question string) {
	t.Helper()
	p.do(t, "wait", "[name=send]:not([hidden])")
	p.do(t, "fill", "[name=question]", question)
	p.do(t, "press", "Enter")
}

// lastAnswer selects that in the chat.
const lastAnswer = ".answer:last-child"

// rowOf selects a model, such as ms/chat, in the table.
func rowOf(namespace, model string) string {
	return fmt.Sprintf(`tbody[data-key="%s/%s"]`, namespace, model)
}

// ages differ between two readers of the same state.
var ages = regexp.MustCompile(`\((for|in) \w+\)|at \d\d:\d\d:\d\d|\w+ ago\b`)

// awaitWordsOfWhy waits until some elements have what pick takes from the answer of kubectl gangway why.
func (p *consolePage) awaitWordsOfWhy(t *testing.T, selector, namespace, model string, pick func(explain.Answer) []string) {
	t.Helper()
	gangwaytesting.Eventually(t, selector+" has the words of why", func(context.Context) error {
		var answer explain.Answer
		if err := json.Unmarshal([]byte(command(t, "bin/kubectl-gangway", "why", "-n", namespace, model, "-o", "json")), &answer); err != nil {
			return err
		}
		text, err := p.text(selector)
		for _, want := range pick(answer) {
			if !strings.Contains(ages.ReplaceAllString(text, ""), ages.ReplaceAllString(strings.Join(strings.Fields(want), " "), "")) {
				return fmt.Errorf("%q lacks %q", text, want)
			}
		}
		return err
	})
}

// allWords has the summary only where no finding says the same.
func allWords(a explain.Answer) (words []string) {
	if len(a.Findings) == 0 {
		return []string{a.Summary}
	}
	for _, f := range a.Findings {
		words = append(append(words, f.State, f.Advice), f.Why...)
	}
	return words
}

// audit runs axe-core on the view, and checks that it fits the window. With variants, it does so in all four looks.
func (p *consolePage) audit(t *testing.T, name string) {
	t.Helper()
	looks := [][3]string{{"dark", "375", "740"}, {"light", "1440", "900"}}
	if gangwaytesting.AllVariants() {
		looks = append([][3]string{{"light", "375", "740"}, {"dark", "1440", "900"}}, looks...)
	}
	for _, look := range looks {
		p.do(t, "scheme", look[0])
		p.do(t, "resize", look[1], look[2])
		if faults := p.do(t, "axe"); faults != "" {
			t.Errorf("%s, %v:\n%s", name, look, faults)
		}
		if excess := p.do(t, "evaluate", "document.documentElement.scrollWidth - document.documentElement.clientWidth"); excess != "0" {
			t.Errorf("%s, %v: %s pixels too wide", name, look, excess)
		}
		if *screenshots != "" {
			p.do(t, "screenshot", filepath.Join(*screenshots, fmt.Sprintf("%s-%s-%s.png", name, look[0], look[1])), "page")
		}
	}
}

// applyIn applies a manifest in a namespace.
func applyIn(t testing.TB, namespace, manifest string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "manifest.yaml")
	if err := os.WriteFile(file, []byte(manifest), 0o600); err != nil {
		t.Fatal(err)
	}
	kubectl(t, "apply", "--namespace="+namespace, "--filename="+file)
}
