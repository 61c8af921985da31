package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// kubectl completes the arguments of the plugin with a link to it.
func TestKubectlCompletesArguments(t *testing.T) {
	ns := createSample(t)
	assets, err := kubetest.Assets()
	if err != nil {
		t.Fatal(err)
	}
	program, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	bin := t.TempDir()
	for _, name := range []string{"kubectl-gangway", cli.CompletionProgram} {
		if err := os.Symlink(program, filepath.Join(bin, name)); err != nil {
			t.Fatal(err)
		}
	}
	kubeconfig := filepath.Join(bin, "kubeconfig")
	if err := os.WriteFile(kubeconfig, server.Environment.KubeConfig, 0o600); err != nil {
		t.Fatal(err)
	}
	for line, want := range map[string]string{
		"gangway hist":                      "history",
		"gangway undo --to-re":              "--to-revision",
		"gangway undo -n " + ns + " ms/":    "ms/sample",
		"gangway restart -n " + ns + " sam": "sample",
		"gangway why -n " + ns + " vllm/":   "",
	} {
		cmd := exec.CommandContext(t.Context(), filepath.Join(assets, "kubectl"), append([]string{"__completeNoDesc"}, strings.Split(line, " ")...)...)
		cmd.Env = append(gangwaytesting.ProgramEnv(), "PATH="+bin, "HOME="+bin, "KUBECONFIG="+kubeconfig)
		out, err := cmd.Output()
		if err != nil {
			t.Fatal(err)
		}
		if got, _, _ := strings.Cut(string(out), ":"); strings.TrimSpace(got) != want {
			t.Errorf("choices for %q are %q, want %q", line, got, want)
		}
	}
}
