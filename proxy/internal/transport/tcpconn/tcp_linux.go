package tcpconn

import (
	"net"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// tcpRTOMaxMS is the socket option TCP_RTO_MAX_MS, available since Linux 6.15. It limits the time between
// retransmissions and between zero-window probes.
const tcpRTOMaxMS = 44

// limitRetransmissions sets TCP_USER_TIMEOUT, so that the connection fails if data stays unacknowledged for limit. That
// option also closes a connection whose peer is alive but not reading, such as a busy server with a large request in
// its queue. The timeout is therefore lifted while the peer acknowledges zero-window probes.
//
// Errors are ignored, because a kernel without these options still applies its own, longer limits.
func limitRetransmissions(conn *net.TCPConn, limit time.Duration) {
	raw, err := conn.SyscallConn()
	if err != nil {
		return
	}
	var current time.Duration
	adjust := func(fd uintptr) {
		wanted := limit
		info, err := unix.GetsockoptTCPInfo(int(fd), unix.IPPROTO_TCP, unix.TCP_INFO)
		if err == nil && info.Unacked == 0 && info.Notsent_bytes > 0 && info.Probes < 3 {
			wanted = 0
			_ = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, tcpRTOMaxMS, int(max(limit/5, time.Second).Milliseconds()))
		}
		if wanted != current {
			current = wanted
			_ = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT, int(wanted.Milliseconds()))
		}
	}
	var watch func()
	watch = func() {
		if raw.Control(adjust) == nil { // Control fails once the connection is closed.
			time.AfterFunc(limit/3, watch)
		}
	}
	watch()
}

// Quiet reports whether a connection is open and has nothing to read. If it returns false, the connection must not be
// used again.
func Quiet(conn *net.TCPConn) bool {
	raw, err := conn.SyscallConn()
	if err != nil {
		return false
	}
	var errno unix.Errno
	err = raw.Control(func(fd uintptr) {
		// As in Direct, a raw system call avoids notifying the Go scheduler of a call that never blocks.
		var b byte
		_, _, errno = unix.RawSyscall6(unix.SYS_RECVFROM, fd, uintptr(unsafe.Pointer(&b)), 1, unix.MSG_DONTWAIT, 0, 0)
	})
	return err == nil && errno == unix.EAGAIN
}
