package engines

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"syscall"
	"testing"
)

// TestMain runs the tests as process 1 of namespaces of their own. The engines listen on all addresses of the machine for
// their internal traffic, and their child processes would outlive a test that is killed.
func TestMain(m *testing.M) {
	flag.Parse()
	if os.Getpid() != 1 {
		os.Exit(runInNamespaces())
	}
	if out, err := exec.Command("ip", "link", "set", "lo", "up").CombinedOutput(); err != nil {
		fmt.Fprintf(os.Stderr, "bring up the loopback device: %v\n%s", err, out)
		os.Exit(1)
	}
	os.Exit(m.Run())
}

func runInNamespaces() (exitCode int) {
	cmd := exec.Command("unshare", append([]string{"--net", "--pid", "--mount-proc", "--kill-child"}, os.Args...)...)
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	err := cmd.Run()
	if _, ran := errors.AsType[*exec.ExitError](err); err != nil && !ran {
		fmt.Fprintln(os.Stderr, "run the tests in namespaces:", err)
	}
	return cmd.ProcessState.ExitCode()
}
