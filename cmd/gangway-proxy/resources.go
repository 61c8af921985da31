package main

import (
	"cmp"
	"math"
	"os"
	"runtime/debug"
	"syscall"

	"github.com/KimMachineGun/automemlimit/memlimit"

	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/proxy"
)

const (
	// connectionMemory is the memory needed for a TLS connection with an open request, including headroom for the
	// garbage collector.
	connectionMemory = 96 << 10
	// reservedFiles is the number of file descriptors set aside for listeners, the control plane connection, probes and
	// rejected connections.
	reservedFiles = 256
)

// resources holds the process's limits on memory, in bytes, and on open files.
type resources struct{ memory, files int64 }

// limitResources returns the process's memory and file limits, and configures the garbage collector accordingly.
func limitResources() resources {
	if os.Getenv("GOGC") == "" {
		paceCollector(0)
	}
	r := resources{memory: debug.SetMemoryLimit(-1), files: math.MaxInt32}
	// An error means that the container has no memory limit, or that the limit cannot be determined.
	if limit, err := memlimit.FromCgroup(); err == nil && limit < uint64(r.memory) {
		r.memory = int64(limit)
		if os.Getenv("GOMEMLIMIT") == "" {
			// Leave a quarter for the program's code and socket buffers, which also count towards the container's
			// limit.
			debug.SetMemoryLimit(r.memory / 4 * 3)
		}
	}
	var files syscall.Rlimit
	if syscall.Getrlimit(syscall.RLIMIT_NOFILE, &files) == nil {
		r.files = int64(min(files.Cur, math.MaxInt32))
	}
	return r
}

// fit derives the unset buffer and connection limits in o from the process's resources, so that the proxy rejects
// clients before it runs out of memory or file descriptors. It also caps the audit log buffer at half of the memory.
func (r resources) fit(o *proxy.Options) {
	o.BodyBufferBudget = cmp.Or(o.BodyBufferBudget, min(defaults.BodyBufferBudget, r.memory/4))
	if s := o.AuditLog; s != nil {
		s.BufferSize = cmp.Or(s.BufferSize, min(auditlog.DefaultBufferSize, r.memory/8))
		// The control plane has already sized the buffer for the Pod's resources, but a LimitRange can add a lower
		// memory limit.
		if most := r.memory / 2; s.BufferSize > most {
			o.Log.Info("The audit log buffer is reduced to half of the memory limit", "size", quantity(most))
			s.BufferSize = most
		}
	}
	// Each request needs a second connection, to the upstream server.
	connections := min(int64(defaults.MaxConnections), r.memory/2/connectionMemory, (r.files-reservedFiles)/2)
	o.MaxConnections = cmp.Or(o.MaxConnections, int(max(connections, 1)))
}
