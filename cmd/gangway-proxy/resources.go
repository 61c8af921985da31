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
	// connectionMemory is what a connection with TLS and an open request needs, with room for the garbage collector.
	connectionMemory = 96 << 10
	// ownFiles are those for listeners, the control plane, probes and refusals.
	ownFiles = 256
)

// resources are the limits of the process.
type resources struct{ memory, files int64 }

// limitResources returns the limits of the process, and sets up the garbage collector for them.
func limitResources() resources {
	if os.Getenv("GOGC") == "" {
		paceCollector(0)
	}
	r := resources{memory: debug.SetMemoryLimit(-1), files: math.MaxInt32}
	// An error means that there is no limit, or that it cannot be known.
	if limit, err := memlimit.FromCgroup(); err == nil && limit < uint64(r.memory) {
		r.memory = int64(limit)
		if os.Getenv("GOMEMLIMIT") == "" {
			// The program's code and the buffers of its sockets count for the container too.
			debug.SetMemoryLimit(r.memory / 4 * 3)
		}
	}
	var files syscall.Rlimit
	if syscall.Getrlimit(syscall.RLIMIT_NOFILE, &files) == nil {
		r.files = int64(min(files.Cur, math.MaxInt32))
	}
	return r
}

// fit sets the limits that are not set, so that clients are refused before the resources are used up.
func (r resources) fit(o *proxy.Options) {
	o.BodyBufferBudget = cmp.Or(o.BodyBufferBudget, min(defaults.BodyBufferBudget, r.memory/4))
	if s := o.AuditLog; s != nil {
		s.BufferSize = cmp.Or(s.BufferSize, min(auditlog.DefaultBufferSize, r.memory/8))
		// The control plane has already fitted the buffer to the Pod's resources, but a LimitRange can add a lower limit.
		if most := r.memory / 2; s.BufferSize > most {
			o.Log.Info("The audit log buffer is reduced to half of the memory limit", "size", quantity(most))
			s.BufferSize = most
		}
	}
	// Each request has a second connection, to its server.
	connections := min(int64(defaults.MaxConnections), r.memory/2/connectionMemory, (r.files-ownFiles)/2)
	o.MaxConnections = cmp.Or(o.MaxConnections, int(max(connections, 1)))
}
