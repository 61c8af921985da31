package tcpconn

import (
	"errors"
	"io"
	"net"
	"os"
	"sync"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"
)

// maxDirect limits the bytes per system call, because the Go scheduler cannot preempt a goroutine during a raw system
// call.
const maxDirect = 64 << 10

// Direct returns a reader and writer for conn that uses less CPU, with the same deadlines and errors. It returns conn
// itself if that is not a plain TCP connection.
//
// Package net notifies the Go scheduler of every system call, although calls on its sockets never block. The process
// sleeps between the events of streams, so each event would also wake the scheduler's monitor thread.
func Direct(conn net.Conn) io.ReadWriter {
	socket, ok := conn.(*net.TCPConn)
	if !ok {
		return conn
	}
	raw, err := socket.SyscallConn()
	if err != nil {
		return conn
	}
	return &direct{
		newOperation("read", unix.SYS_RECVFROM, socket, raw.Read),
		newOperation("write", unix.SYS_SENDTO, socket, raw.Write),
	}
}

type direct struct{ read, write *operation }

func (d *direct) Read(p []byte) (int, error) {
	if len(p) == 0 {
		return 0, nil
	}
	d.read.mu.Lock()
	defer d.read.mu.Unlock()
	n, err := d.read.do(p)
	if n == 0 && err == nil {
		return 0, io.EOF
	}
	return n, err
}

func (d *direct) Write(p []byte) (written int, err error) {
	d.write.mu.Lock()
	defer d.write.mu.Unlock()
	for n := 0; written < len(p) && err == nil; written += n {
		n, err = d.write.do(p[written:])
	}
	return written, err
}

// operation performs either the reads or the writes of a socket. It keeps arguments and results in fields, so that a
// call does not allocate.
type operation struct {
	name string
	conn *net.TCPConn
	// poll calls try whenever the socket may be ready, until try returns true.
	poll func(try func(fd uintptr) bool) error
	try  func(fd uintptr) bool

	mu     sync.Mutex
	buffer []byte
	n      uintptr
	errno  syscall.Errno
}

func newOperation(name string, trap uintptr, conn *net.TCPConn, poll func(func(uintptr) bool) error) *operation {
	o := &operation{name: name, conn: conn, poll: poll}
	o.try = func(fd uintptr) bool {
		for o.errno = unix.EINTR; o.errno == unix.EINTR; {
			o.n, _, o.errno = syscall.RawSyscall6(trap, fd, uintptr(unsafe.Pointer(&o.buffer[0])), uintptr(len(o.buffer)), unix.MSG_DONTWAIT, 0, 0)
		}
		return o.errno != unix.EAGAIN
	}
	return o
}

func (o *operation) do(p []byte) (int, error) {
	o.buffer = p[:min(len(p), maxDirect)]
	err := o.poll(o.try)
	o.buffer = nil
	if err == nil && o.errno == 0 {
		return int(o.n), nil
	}
	if wrapped, ok := errors.AsType[*net.OpError](err); ok {
		wrapped.Op = o.name
	} else if err == nil {
		err = &net.OpError{Op: o.name, Net: "tcp", Source: o.conn.LocalAddr(), Addr: o.conn.RemoteAddr(), Err: os.NewSyscallError(o.name, o.errno)}
	}
	return 0, err
}
