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

// destinations says where records go. The Log's mutex guards it.
//
// New settings become a candidate first, and replace the current endpoint only after they have accepted a probe. A mistake in them
// therefore changes nothing. The waiting records belong to the Log and not to an endpoint, so they follow the switch.
type destinations struct {
	// current is nil until the first configuration arrives. currentID is its auditlog.Destination.ID.
	current   *endpoint
	currentID string
	// failure is the result of the latest export to current.
	failure auditlog.Failure
	// hasAccepted says that an export has succeeded since the process started.
	hasAccepted bool
	// candidate is nil while the current settings are the wanted ones.
	candidate *candidate

	httpProxy egress.Proxy
	// followsFlags says that the control plane sends no Destination, because it is older or the parameters are invalid.
	followsFlags bool
}

type candidate struct {
	*endpoint
	id      string
	failure auditlog.Failure
	cancel  context.CancelFunc
}

// Configure is called for each configuration, with the company's HTTP proxy and CAs. wanted can be nil, and so can the Log.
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
			l.want(wanted)
		}
	}
	l.mu.Unlock()
	l.followFlags()
}

// start begins with the settings that are most likely to work. While a change is not confirmed, the control plane keeps the
// previous endpoint in the flags.
func (l *Log) start(wanted *auditlog.Destination) {
	saved, _ := os.ReadFile(l.settings.ConfirmedFile) // It does not exist before the first confirmation.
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

// followFlags makes the mounted Secret a candidate if its content has changed. It runs before each export, so a credential can be
// rotated without the control plane.
func (l *Log) followFlags() {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case !l.followsFlags, l.ctx.Err() != nil:
	case l.current.Endpoint == l.settings.Endpoint:
		d := l.readFlags()
		d.UseProxy = l.current.UseProxy
		l.want(d)
	default:
		l.dropCandidate() // The Pod has already left the endpoint in its flags.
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

// want starts a trial of a Destination, unless it is in use or on trial already.
func (l *Log) want(d *auditlog.Destination) {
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
		l.workers.Go(func() { l.try(ctx, c) })
	}
}

func (l *Log) dropCandidate() {
	if l.candidate != nil {
		l.candidate.cancel()
		l.candidate = nil
	}
}

// try probes a candidate until it works or is dropped. It runs beside the exporter, so that neither endpoint can delay the other.
func (l *Log) try(ctx context.Context, c *candidate) {
	for delays := l.newBackoff(); ; {
		result := c.export(ctx, l.envelope.wrap(newProbe()))
		c.disconnect() // The exporter opens its own connection.
		if isOver := l.concludeTrial(ctx, c, result); isOver {
			return
		}
		select {
		case <-time.After(delays.after(result)):
		case <-ctx.Done():
			return
		}
	}
}

func (l *Log) concludeTrial(ctx context.Context, c *candidate, result outcome) (isOver bool) {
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

// publish records the result of an export, unless its endpoint has been replaced in the meantime.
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
