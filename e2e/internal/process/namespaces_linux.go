package process

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"syscall"
	"testing"
)

// MainInNamespaces is a TestMain that runs the tests as process 1 of new network and PID namespaces, which requires root. Some
// servers listen on all of the machine's addresses, and their child processes would outlive a test that is killed.
func MainInNamespaces(m *testing.M) {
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
