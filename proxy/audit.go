package proxy

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	loadexchange "github.com/gangway-serving/gangway/internal/wire/demand/exchange"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// finalReportTimeout allows for reconnecting to another control plane replica, and ends within the Pod's grace period.
const finalReportTimeout = 6 * time.Second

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
	p.audit.Close(time.Until(drainEnd))
	if p.audit == nil || !p.isReporting.Load() {
		return
	}
	// Unless the control plane gets the final state, it must assume that this Pod has lost its records. Waiting for a second report
	// gives it time to write the Lease before the Pod is gone.
	timeout := time.After(finalReportTimeout)
	for delivered := 0; delivered < 2; {
		select {
		case state := <-p.reported:
			if state == p.audit.State() {
				delivered++
			}
		case <-timeout:
			return
		}
	}
}

func (p *Proxy) noteReport(m *loadexchange.Message) {
	select {
	case p.reported <- m.AuditLog:
	default:
	}
}
