package main

import (
	"os"
	"testing"
)

// asRunner makes the test binary run the command that follows it as a phase, so that a test can kill the runner.
const asRunner = "-as-runner"

func TestMain(m *testing.M) {
	superviseIfAsked()
	if len(os.Args) > 2 && os.Args[1] == asRunner {
		cmd := supervised(os.Args[2:]...)
		cmd.Stdout = os.Stdout
		_ = cmd.Run() // The test kills this process first.
		return
	}
	m.Run()
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
