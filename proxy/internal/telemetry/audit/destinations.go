package audit

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

// destinations tracks the endpoint to which audit records are sent. It is guarded by the Log's mutex.
//
// New settings become a candidate first, and replace the current endpoint only after they have accepted a probe. A
// mistake in the settings therefore changes nothing. Queued records belong to the Log and not to an endpoint, so they
// go to the new endpoint after a switch.
type destinations struct {
	// current is nil until the first configuration arrives. currentID is its auditlog.Destination.ID.
	current   *endpoint
	currentID string
	// failure is the failure of the latest export to the current endpoint, or "" if that export succeeded.
	failure auditlog.Failure
	// hasAccepted is true once any export has succeeded since the process started.
	hasAccepted bool
	// candidate holds new settings that are still being probed. It is nil while the current settings are the desired
	// ones.
	candidate *candidate

	httpProxy egress.Proxy
	// followsFlags is true if the destination comes from the command-line flags. That happens when the control plane
	// sends no Destination, because the parameters are invalid.
	followsFlags bool
}

type candidate struct {
	*endpoint
	id      string
	failure auditlog.Failure
	cancel  context.CancelFunc
}

// Configure applies the audit log destination of a new configuration, together with the corporate HTTP proxy and CAs.
// The first call starts the exporter. Both wanted and l can be nil.
func (l *Log) Configure(wanted *auditlog.Destination, httpProxy egress.Proxy) {
	if l == nil {
		return
	}
	l.mu.Lock()
	if l.ctx.Err() == nil {
		l.httpProxy, l.followsFlags = httpProxy, wanted == nil
		if l.current == nil {
			l.start(wanted)
		}
		if wanted != nil {
			l.requestSwitch(wanted)
		}
	}
	l.mu.Unlock()
	l.followFlags()
}

// start starts the exporter with the settings that are most likely to work. These are normally the last confirmed
// settings or, if there are none, the command-line flags. The control plane keeps the previous endpoint in the flags
// until a change is confirmed.
func (l *Log) start(wanted *auditlog.Destination) {
	saved, _ := os.ReadFile(l.settings.ConfirmedFile) // The file does not exist before the first confirmation.
	first := auditlog.DecodeDestination(saved)
	switch {
	case first != nil:
	case wanted != nil && wanted.Endpoint == l.settings.Endpoint && wanted.UseProxy:
		first = wanted // The flags cannot select the HTTP proxy, and the export must not try a direct connection.
	default:
		first = l.readFlags()
	}
	l.current, l.currentID = l.newEndpoint(first), first.ID
	timeout := time.AfterFunc(startTimeout, l.endStarting)
	l.workers.Go(func() {
		defer timeout.Stop()
		l.export()
	})
}

// followFlags rereads the mounted Secret as long as the destination comes from the command-line flags. Changed settings
// become the candidate destination (see destinations). It runs before each export, so a credential can be rotated
// without the control plane.
func (l *Log) followFlags() {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case !l.followsFlags, l.ctx.Err() != nil:
	case l.current.Endpoint == l.settings.Endpoint:
		d := l.readFlags()
		d.UseProxy = l.current.UseProxy
		l.requestSwitch(d)
	default:
		l.dropCandidate() // The Pod has already switched away from the endpoint in its flags.
	}
}

func (l *Log) readFlags() *auditlog.Destination {
	d, dir := &auditlog.Destination{Endpoint: l.settings.Endpoint}, l.settings.HeadersDir
	if dir == "" {
		return d
	}
	data := map[string][]byte{}
	files, err := os.ReadDir(dir)
	for _, file := range files {
		// The kubelet keeps the versions of a volume under names that start with two dots.
		if name := file.Name(); err == nil && !strings.HasPrefix(name, "..") {
			data[name], err = os.ReadFile(filepath.Join(dir, name))
		}
	}
	if err != nil {
		d.SecretProblem = "read auditLogSecret: " + err.Error()
	} else {
		d.SetHeaders(data)
	}
	return d
}

// requestSwitch makes d the candidate and starts probing it, unless d is already in use or being probed.
func (l *Log) requestSwitch(d *auditlog.Destination) {
	e := l.newEndpoint(d)
	switch {
	case e.equals(l.current):
		l.currentID = d.ID
		l.dropCandidate()
	case l.candidate != nil && e.equals(l.candidate.endpoint):
		l.candidate.id = d.ID
	default:
		l.dropCandidate()
		ctx, cancel := context.WithCancel(l.ctx)
		c := &candidate{endpoint: e, id: d.ID, cancel: cancel}
		l.candidate = c
		l.workers.Go(func() { l.probeCandidate(ctx, c) })
	}
}

func (l *Log) dropCandidate() {
	if l.candidate != nil {
		l.candidate.cancel()
		l.candidate = nil
	}
}

// probeCandidate probes a candidate endpoint until it works or is dropped. It runs concurrently with the exporter, so
// that neither endpoint can delay the other.
func (l *Log) probeCandidate(ctx context.Context, c *candidate) {
	for delays := l.newBackoff(); ; {
		result := c.export(ctx, l.envelope.wrap(newProbe()))
		c.disconnect() // This connection is only for the test export. The exporter opens its own.
		if isOver := l.handleCandidateProbe(ctx, c, result); isOver {
			return
		}
		select {
		case <-time.After(delays.after(result)):
		case <-ctx.Done():
			return
		}
	}
}

func (l *Log) handleCandidateProbe(ctx context.Context, c *candidate, result outcome) (isOver bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	defer l.checkStarted()
	switch {
	case ctx.Err() != nil:
		return true
	case result.failure != "":
		if c.failure != result.failure {
			l.log.Error(result.cause, "Cannot switch to the new audit log settings", "reason", result.failure, "endpoint", c.Endpoint.URL)
		}
		c.failure = result.failure
		return false
	}
	l.log.Info("Switched to the new audit log settings", "endpoint", c.Endpoint.URL)
	l.current, l.currentID, l.failure, l.hasAccepted = c.endpoint, c.id, "", true
	l.dropCandidate()
	l.buffer.notify()
	return true
}

// publish records and logs the result of an export for the Log's State, unless the endpoint has been replaced in the
// meantime.
func (l *Log) publish(e *endpoint, result outcome) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if e != l.current || l.ctx.Err() != nil {
		return
	}
	switch result.failure {
	case l.failure:
	case "":
		l.log.Info("The audit log endpoint accepts records again")
	default:
		l.log.Error(result.cause, "Cannot export audit records", "reason", result.failure, "endpoint", e.Endpoint.URL)
	}
	l.failure, l.hasAccepted = result.failure, l.hasAccepted || result.failure == ""
	l.checkStarted()
}

// checkStarted releases the requests that wait for the first export, once an endpoint has worked or all have failed.
func (l *Log) checkStarted() {
	if l.hasAccepted || l.failure != "" && (l.candidate == nil || l.candidate.failure != "") {
		l.endStarting()
	}
}

// status returns the current endpoint, its latest failure, and whether any export has succeeded.
func (l *Log) status() (_ *endpoint, _ auditlog.Failure, hasAccepted bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.current, l.failure, l.hasAccepted
}
