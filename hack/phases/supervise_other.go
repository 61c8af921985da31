//go:build !linux

package main

import (
	"os/exec"
	"syscall"
)

// supervised returns a command in a process group of its own. Only Linux can also follow the descendants that leave the group.
func supervised(args ...string) *exec.Cmd {
	cmd := exec.Command(args[0], args[1:]...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	return cmd
}

func superviseIfAsked() {}

// interrupt ends a command of supervised with its process group.
func interrupt(cmd *exec.Cmd) {
	_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGTERM) // It may have ended.
}
