package node

import "syscall"

// asProcessOne starts a process in a new PID namespace.
func asProcessOne() syscall.SysProcAttr { return syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWPID} }
