package proxy

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// configureAuditLog passes on the destination in a Table. The caller has configured the providers.
func (p *Proxy) configureAuditLog(table *routing.Table) {
	var wanted *auditlog.Destination
	for _, f := range table.Filters {
		if f.Name == auditlog.Filter {
			wanted = auditlog.DecodeDestination(f.Secret)
		}
	}
	// The first configuration arrives in stages, and an early one lacks the filters.
	if wanted != nil || len(table.Listeners) > 0 {
		p.audit.Configure(wanted, p.providers.HTTPProxy())
	}
}

// closeAuditLog exports the remaining records, and may use the rest of the drain for that.
func (p *Proxy) closeAuditLog(drainEnd time.Time) {
	if p.audit == nil {
		return
	}
	p.audit.Close(time.Until(drainEnd))
	if !p.isReporting.Load() {
		return
	}
	// Unless the control plane gets the final state, it must assume that this Pod has lost its records. The first report carries
	// that state, and the start of the second shows that it has arrived.
	timeout := time.After(3 * demand.Interval)
	for range 2 {
		select {
		case <-p.reported:
		case <-timeout:
			return
		}
	}
}
