//go:build !linux

package node

import "syscall"

// asProcessOne only lets the package compile. A Node needs Linux.
func asProcessOne() syscall.SysProcAttr { return syscall.SysProcAttr{} }
