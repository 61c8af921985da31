package cluster

import (
	"os"
	"os/exec"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

func TestParseStat(t *testing.T) {
	const rest = " 1 4 4 0 -1 4194560 10 0 0 0 1 2 3 4 20 0 1 0 98765 1000 10"
	type result struct {
		Exited bool
		Start  uint64
		Fails  bool
	}
	tests := map[string]struct {
		stat string
		want result
	}{
		"a plain name":                       {"7 (etcd) S" + rest, result{Start: 98765}},
		"a name with spaces and parentheses": {"7 (a) R 1 (b)) Z" + rest, result{Exited: true, Start: 98765}},
		"a zombie with running threads":      {"7 (etcd) Z 1 4 4 0 -1 4194560 10 0 0 0 1 2 3 4 20 0 5 0 98765 1000", result{Start: 98765}},
		"no name":                            {"7 etcd S" + rest, result{Fails: true}},
		"too few fields":                     {"7 (etcd) S 1 2 3", result{Fails: true}},
		"a start time that is not a number":  {"7 (etcd) S 1 4 4 0 -1 4194560 10 0 0 0 1 2 3 4 20 0 1 0 now 1000", result{Fails: true}},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			exited, start, err := parseStat(tt.stat)
			if diff := cmp.Diff(tt.want, result{exited, start, err != nil}); diff != "" {
				t.Errorf("-want +got:\n%s", diff)
			}
		})
	}
}

// startProcess starts a process that runs until it is stopped, and that may ignore
// SIGTERM.
func startProcess(t *testing.T, ignoreTerm bool, env ...string) identity {
	t.Helper()
	script := "echo ready; exec sleep 600"
	if ignoreTerm {
		script = "trap '' TERM; echo ready; while :; do sleep 600; done"
	}
	cmd := exec.Command("sh", "-c", script)
	cmd.Env = append(os.Environ(), env...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	pid := cmd.Process.Pid
	t.Cleanup(func() {
		// Kill the process group, because the shell may have a child process.
		_ = syscall.Kill(-pid, syscall.SIGKILL)
		_ = cmd.Wait()
	})
	if _, err := out.Read(make([]byte, 6)); err != nil {
		t.Fatal(err)
	}
	id, err := identify(pid)
	if err != nil {
		t.Fatal(err)
	}
	return id
}

func TestStopWaitsUntilTheProcessExits(t *testing.T) {
	for name, ignoreTerm := range map[string]bool{"exits on SIGTERM": false, "ignores SIGTERM": true} {
		t.Run(name, func(t *testing.T) {
			id := startProcess(t, ignoreTerm)
			if !id.alive() {
				t.Fatal("the process is not running after its start")
			}
			if err := id.stop(200 * time.Millisecond); err != nil {
				t.Fatal(err)
			}
			if id.alive() {
				t.Error("stop returned nil and the process is running")
			}
			if err := id.stop(time.Second); err != nil {
				t.Errorf("second stop: %v", err)
			}
		})
	}
}

func TestStopIgnoresAnotherProcessWithTheSamePID(t *testing.T) {
	id := startProcess(t, false)
	for name, old := range map[string]identity{
		"started at another time": {PID: id.PID, Start: id.Start - 1, Boot: id.Boot},
		"from before a reboot":    {PID: id.PID, Start: id.Start, Boot: "another-boot"},
		"without a pid":           {Start: id.Start, Boot: id.Boot},
	} {
		t.Run(name, func(t *testing.T) {
			if old.alive() {
				t.Error("alive = true, want false")
			}
			if err := old.stop(time.Second); err != nil {
				t.Error(err)
			}
			if !id.alive() {
				t.Fatal("the running process was stopped")
			}
		})
	}
}

func TestMarkedReturnsTheProcessesOfOneStateDirectory(t *testing.T) {
	dir := t.TempDir()
	mine := startProcess(t, false, MarkerVariable+"="+dir)
	startProcess(t, false, MarkerVariable+"="+dir+"/other")
	startProcess(t, false)
	if diff := cmp.Diff([]identity{mine}, marked(dir)); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
	if slices.Contains(marked(t.TempDir()), mine) {
		t.Error("marked returns a process of another directory")
	}
}
