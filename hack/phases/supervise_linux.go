package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strconv"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

const (
	// superviseArgument makes this program the supervisor of the command that follows it.
	superviseArgument = "-supervise"
	// leftoverGrace is the time between SIGTERM and SIGKILL for the processes that outlive the command.
	leftoverGrace = 5 * time.Second
)

// supervised returns a command that leaves no process behind, whether it ends, gets SIGTERM, or loses this program to SIGKILL.
//
// A process group is not enough for that: API servers, engines and the programs of a cluster each start a group of their own.
// So a second process of this program runs the command, and inherits every descendant whose parent has ended.
func supervised(args ...string) *exec.Cmd {
	cmd := exec.Command("/proc/self/exe", append([]string{superviseArgument}, args...)...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGTERM}
	return cmd
}

// superviseIfAsked does not return in a process that supervised has started.
func superviseIfAsked() {
	if len(os.Args) < 3 || os.Args[1] != superviseArgument {
		return
	}
	code, err := supervise(os.Args[2:])
	if err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
	}
	os.Exit(code)
}

// supervise runs a command, and returns its exit code when all of its descendants have ended.
func supervise(args []string) (int, error) {
	if err := unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0); err != nil {
		return 1, fmt.Errorf("adopt orphaned processes: %w", err)
	}
	interrupted := make(chan os.Signal, 1)
	signal.Notify(interrupted, syscall.SIGTERM)
	cmd := exec.Command(args[0], args[1:]...)
	cmd.Stdout, cmd.Stderr, cmd.SysProcAttr = os.Stdout, os.Stderr, &syscall.SysProcAttr{Setpgid: true}
	if err := cmd.Start(); err != nil {
		return 1, err
	}
	exited, allEnded := make(chan int, 1), make(chan struct{})
	go reap(cmd.Process.Pid, exited, allEnded)

	code := 1
	select {
	case code = <-exited:
	case <-interrupted:
		_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGTERM) // It may have ended by itself.
		select {
		case <-exited:
		case <-time.After(interruptGrace):
		}
	}
	endChildren(allEnded)
	return code, nil
}

// reap waits for all children, also for inherited ones, and sends the exit code of one of them.
func reap(command int, exited chan<- int, allEnded chan<- struct{}) {
	defer close(allEnded)
	for {
		var status syscall.WaitStatus
		switch pid, err := syscall.Wait4(-1, &status, 0, nil); {
		case errors.Is(err, syscall.EINTR):
		case err != nil:
			return
		case pid == command && status.Signaled():
			exited <- 128 + int(status.Signal())
		case pid == command:
			exited <- status.ExitStatus()
		}
	}
}

// endChildren signals the children again and again, because each one that ends can leave children of its own.
func endChildren(allEnded <-chan struct{}) {
	deadline, asked := time.Now().Add(leftoverGrace), map[int]bool{}
	for {
		for _, pid := range children() {
			switch {
			case time.Now().After(deadline):
				_ = syscall.Kill(pid, syscall.SIGKILL) // It may have ended since the list was read.
			case !asked[pid]:
				asked[pid] = true
				_ = syscall.Kill(pid, syscall.SIGTERM)
			}
		}
		select {
		case <-allEnded:
			return
		case <-time.After(50 * time.Millisecond):
		}
	}
}

func children() (pids []int) {
	own := fmt.Appendf(nil, "\nPPid:\t%d\n", os.Getpid())
	files, _ := filepath.Glob("/proc/[0-9]*/status") // The pattern is valid.
	for _, file := range files {
		status, _ := os.ReadFile(file) // A process that has ended has none.
		if pid, err := strconv.Atoi(filepath.Base(filepath.Dir(file))); err == nil && bytes.Contains(status, own) {
			pids = append(pids, pid)
		}
	}
	return pids
}

// interrupt ends a command of supervised with its descendants.
func interrupt(cmd *exec.Cmd) {
	_ = cmd.Process.Signal(syscall.SIGTERM) // It may have ended.
}
