package main

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

var server *kubetest.APIServer

func TestMain(m *testing.M) {
	if gangwaytesting.IsProgram() {
		main()
		return
	}
	kubetest.RunWithAPIServer(m, kubetest.APIServerOptions{}, &server)
}

// outcome is the result of a command.
type outcome struct {
	Code           int
	Stdout, Stderr string
}

// run runs the plugin with the kubeconfig of an administrator.
func run(t testing.TB, args ...string) outcome {
	t.Helper()
	dir := t.TempDir()
	kubeconfig := filepath.Join(dir, "kubeconfig")
	if err := os.WriteFile(kubeconfig, server.Environment.KubeConfig, 0o600); err != nil {
		t.Fatal(err)
	}
	var stdout, stderr bytes.Buffer
	o := cli.NewOptions(genericiooptions.IOStreams{In: strings.NewReader(""), Out: &stdout, ErrOut: &stderr})
	code := cli.Execute(t.Context(), newCommand(o), append(args, "--kubeconfig="+kubeconfig, "--cache-dir="+dir), &stderr)
	return outcome{code, stdout.String(), stderr.String()}
}

// pluginCommand is a command of the plugin with the arguments of its usage line.
type pluginCommand struct {
	*cobra.Command
	args []string
}

// commands returns all commands that do something.
func commands() []pluginCommand {
	var all []pluginCommand
	var add func(*cobra.Command)
	add = func(c *cobra.Command) {
		for _, sub := range c.Commands() {
			add(sub)
		}
		if c.HasParent() && !c.HasSubCommands() && c.Name() != "help" {
			all = append(all, pluginCommand{c, usageArguments(c)})
		}
	}
	add(newCommand(cli.NewOptions(genericiooptions.NewTestIOStreamsDiscard())))
	return all
}

// usageArguments returns the command line in the usage of a command, with the first of several alternatives and without
// what is optional except for names.
func usageArguments(c *cobra.Command) []string {
	_, path, _ := strings.Cut(c.CommandPath(), "gangway ")
	args := strings.Fields(path)
	skip := false
	for _, word := range strings.Fields(c.Use)[1:] {
		optional := strings.HasPrefix(word, "[") && !strings.Contains(word, "NAME")
		if !skip && !optional && word != "|" {
			args = append(args, strings.Trim(word, "([])"))
		}
		if word == "|" || strings.HasSuffix(word, "|") {
			skip = true
		}
		if strings.HasSuffix(word, ")") || strings.HasSuffix(word, "]") {
			skip = false
		}
	}
	return args
}

// with returns the arguments with another value for a placeholder of the usage line. ok is false if it has none.
func (c pluginCommand) with(placeholder, value string) (args []string, ok bool) {
	for _, arg := range c.args {
		ok = ok || strings.Contains(arg, placeholder)
		args = append(args, strings.NewReplacer(placeholder, value, "ROLE", "decode", "=N", "=1").Replace(arg))
	}
	return args, ok
}

// errorCode returns the exit code of a command after an error.
func (c pluginCommand) errorCode() int {
	if c.Name() == "diff" {
		return 2 // 1 means that there are differences.
	}
	return 1
}

// expectError checks that the command failed with one line that contains the words.
func (o outcome) expectError(t *testing.T, args []string, code int, words ...string) {
	t.Helper()
	for _, word := range words {
		if !strings.Contains(o.Stderr, word) {
			t.Errorf("%v: stderr does not contain %q:\n%s", args, word, o.Stderr)
		}
	}
	if o.Code != code || o.Stdout != "" || strings.Count(o.Stderr, "\n") != 1 || !strings.HasPrefix(o.Stderr, "error: ") {
		t.Errorf("%v: exit code %d, stdout %q, stderr:\n%swant exit code %d and one line on stderr", args, o.Code, o.Stdout, o.Stderr, code)
	}
}
