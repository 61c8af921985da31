package main

import (
	"bytes"
	"context"
	"testing"

	"github.com/gangway-serving/gangway/internal/command"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// server is the API server of the tests that start a manager.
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

// runWith executes the command with the arguments. It calls start instead of running the manager.
func runWith(t *testing.T, start func(context.Context, options) error, args ...string) outcome {
	t.Helper()
	var stdout, stderr bytes.Buffer
	code := command.Execute(t.Context(), newCommand(start), args, &stdout, &stderr)
	return outcome{code, stdout.String(), stderr.String()}
}
