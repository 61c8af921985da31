//go:build !kind

package e2e

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/gangway-serving/gangway/e2e/internal/transcript"
)

// documentedNamespace is the namespace in the transcripts. The real one has as many characters, so that tables stay
// aligned: the API server appends five to a generateName.
const documentedNamespace = "models"

// The commands in the documentation of the kubectl plugin have the output that it shows.
//
// A block with the language console contains commands after "$ ", each followed by its output. Further lines of a
// command start with "> ". The commands of an HTML comment that starts with "<!-- console" prepare the state that the
// page shows; they must succeed, and their output is ignored. All commands of a page run in order, by bash, in a
// namespace of their own and in a copy of the folder testdata/PAGE.
func TestTranscripts(t *testing.T) {
	pages, err := filepath.Glob(repositoryPath("docs/kubectl*.md"))
	if err != nil || len(pages) == 0 {
		t.Fatalf("no pages match docs/kubectl*.md: %v", err)
	}
	pages = append([]string{repositoryPath("docs/rollouts.md")}, pages...)
	for _, path := range append(pages, repositoryPath("docs/recipes/pending-gang.md"), repositoryPath("docs/recipes/gpu-quota.md")) {
		page := strings.TrimSuffix(filepath.Base(path), ".md")
		t.Run(page, func(t *testing.T) {
			documented, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			got := replay(string(documented), newShell(t, page).run)
			if got == string(documented) {
				return
			}
			if flag.Lookup("update").Value.String() != "true" { // The flag of gangwaytesting.Golden.
				t.Errorf("%s (-documented +output); if the change is intended, run the test with -update:\n%s",
					path, cmp.Diff(strings.Split(string(documented), "\n"), strings.Split(got, "\n")))
				return
			}
			if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
				t.Fatal(err)
			}
		})
	}
}

// replay runs the commands of a page and returns the page with their output. Output that differs only in what changes
// in each run stays as it was.
func replay(page string, run func(command string, hidden bool) string) string {
	var out strings.Builder
	lines := strings.SplitAfter(page, "\n")
	next := func() string {
		line := lines[0]
		lines = lines[1:]
		return line
	}
	for len(lines) > 0 {
		line := next()
		out.WriteString(line)
		switch line {
		case "<!-- console\n":
			script := ""
			for len(lines) > 0 && lines[0] != "-->\n" {
				script += next()
			}
			out.WriteString(script)
			run(script, true)
		case "```console\n":
			for len(lines) > 0 && strings.HasPrefix(lines[0], "$ ") {
				line := next()
				out.WriteString(line)
				command := strings.TrimPrefix(line, "$ ")
				for len(lines) > 0 && strings.HasPrefix(lines[0], "> ") {
					line := next()
					out.WriteString(line)
					command += strings.TrimPrefix(line, "> ")
				}
				documented := ""
				for len(lines) > 0 && lines[0] != "```\n" && !strings.HasPrefix(lines[0], "$ ") {
					documented += next()
				}
				output := run(command, false)
				for end := time.Now().Add(settleTime); readsOnly.MatchString(command) &&
					transcript.Normalize(output) != transcript.Normalize(documented) && time.Now().Before(end); {
					output = run(command, false)
				}
				if transcript.Normalize(output) == transcript.Normalize(documented) {
					output = documented
				}
				out.WriteString(output)
			}
		}
	}
	return out.String()
}

// readsOnly matches the commands that are repeated for up to settleTime, until the cluster has the documented state.
var readsOnly = regexp.MustCompile(`^kubectl gangway (status|why|history|plan)\b`)

const settleTime = 15 * time.Second

// shell runs the commands of one page.
type shell struct {
	*testing.T
	dir, namespace string
	env            []string
}

func newShell(t *testing.T, page string) *shell {
	t.Helper()
	s := &shell{T: t, dir: t.TempDir(), namespace: namespaceWithPrefix(t, documentedNamespace[:1])}
	if err := os.CopyFS(s.dir, os.DirFS(filepath.Join("testdata", page))); err != nil && !errors.Is(err, fs.ErrNotExist) {
		t.Fatal(err)
	}
	config, err := clientcmd.LoadFromFile(kubeconfig)
	if err != nil {
		t.Fatal(err)
	}
	config.Contexts[config.CurrentContext].Namespace = s.namespace
	home := t.TempDir() // kubectl stores which APIs the cluster has.
	file := filepath.Join(home, "kubeconfig")
	if err := clientcmd.WriteToFile(*config, file); err != nil {
		t.Fatal(err)
	}
	s.env = append(os.Environ(), "HOME="+home, "KUBECONFIG="+file,
		fmt.Sprintf("PATH=%s:%s:%s", repositoryPath("bin"), repositoryPath("bin/assets"), os.Getenv("PATH")))
	return s
}

// run runs a command and returns what it prints.
func (s *shell) run(command string, hidden bool) string {
	s.Helper()
	ctx, cancel := context.WithTimeout(s.Context(), timeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, "bash", "-euo", "pipefail", "-c", command)
	cmd.Dir, cmd.Env, cmd.WaitDelay = s.dir, s.env, time.Second
	out, err := cmd.CombinedOutput()
	// Documented commands may fail, and then print why.
	if err != nil && (hidden || ctx.Err() != nil) {
		s.Fatalf("%s: %v: %s", strings.TrimSpace(command), err, out)
	}
	return strings.ReplaceAll(transcript.WithoutSlowDryRuns(string(out)), s.namespace, documentedNamespace)
}
