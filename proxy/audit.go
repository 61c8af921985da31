package proxy

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	loadexchange "github.com/gangway-serving/gangway/internal/wire/demand/exchange"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// finalReportTimeout limits the wait for the audit log's final state to reach the control plane. It is long enough to
// reconnect to another control plane replica, and ends within the Pod's grace period.
const finalReportTimeout = 6 * time.Second

// configureAuditLog gives the audit log the destination from table. The caller must configure the providers first,
// because the audit log uses their HTTP proxy.
func (p *Proxy) configureAuditLog(table *routing.Table) {
	var wanted *auditlog.Destination
	for _, f := range table.Filters {
		if f.Name == auditlog.Filter {
			wanted = auditlog.DecodeDestination(f.Secret)
		}
	}
	// The first configuration arrives in stages, and the early stages lack the filters. A missing destination therefore
	// counts only once there are listeners.
	if wanted != nil || len(table.Listeners) > 0 {
		p.audit.Configure(wanted, p.providers.HTTPProxy())
	}
}

// closeAuditLog exports the remaining audit records, which may take until drainEnd. It then waits for the audit log's
// final state to reach the control plane.
func (p *Proxy) closeAuditLog(drainEnd time.Time) {
	p.audit.Close(time.Until(drainEnd))
	if p.audit == nil || !p.isReporting.Load() {
		return
	}
	// Unless the control plane gets the final state, it must assume that this Pod has lost its records. Waiting for a
	// second report gives the control plane time to write that state to the Pod's Lease before the Pod is gone.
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
