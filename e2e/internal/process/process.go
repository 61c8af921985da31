// Package process runs real servers, such as an inference engine, for tests that do not need a cluster.
package process

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// StartLimit allows for the startup of an engine on a busy machine.
const StartLimit = 8 * time.Minute

// Start runs a server until the test ends, and returns when isReady succeeds. The server leads a new process group, so that its
// children end with it. If the test fails, it shows the end of the server's log.
func Start(t *testing.T, name string, cmd *exec.Cmd, isReady func(context.Context) error) {
	t.Helper()
	log, err := os.Create(filepath.Join(t.TempDir(), "log"))
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	cmd.Stdout, cmd.Stderr, cmd.SysProcAttr = log, log, &syscall.SysProcAttr{Setpgid: true}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	exited, exit := context.WithCancel(context.Background())
	go func() {
		defer exit()
		_ = cmd.Wait() // Tests kill their servers, so the exit code is meaningless.
	}()
	t.Cleanup(func() {
		_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) // The processes may have ended.
		<-exited.Done()
		if t.Failed() {
			text, err := os.ReadFile(log.Name())
			t.Logf("the end of the log of %s (%v):\n%s", name, err, text[max(0, len(text)-6000):])
		}
	})
	if err := gangwaytesting.Await(exited, StartLimit, isReady); err != nil {
		t.Fatalf("%s has not become ready: %v", name, errors.Join(exited.Err(), err))
	}
}

// Responds returns a readiness check that requests a URL.
func Responds(url string) func(context.Context) error {
	return func(ctx context.Context) error {
		_, err := gangwaytesting.Get(ctx, url)
		return err
	}
}
