package status

import (
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

const (
	// recentLoss is how long a loss makes AuditLogReady False. Running Pods report theirs for as long.
	recentLoss = 5 * time.Minute
	// lossRetention is how long AuditRecordsLost stays. It outlasts a long weekend, and then lets a healthy Gateway look healthy.
	lossRetention = 7 * 24 * time.Hour
)

// auditHistory is what the leader remembers about the audit log of a Gateway. A Pod's Lease is deleted with the Pod, so only the
// last report that the leader saw can show that the Pod took records with it.
type auditHistory struct {
	// pods has the last reported state by the name of the Pod.
	pods map[string]auditlog.State
	// loss is the condition AuditRecordsLost, or nil. The Gateway's status stores it, and this copy survives a failed write.
	loss *metav1.Condition
	// published has the reasons for which auditProblems has a series.
	published sets.Set[string]
}

// auditHistoryOf returns a history that only the caller uses, because a Gateway is never reconciled concurrently.
func (w *Writer) auditHistoryOf(g *gatewayv1.Gateway) *auditHistory {
	w.mu.Lock()
	defer w.mu.Unlock()
	name := client.ObjectKeyFromObject(g)
	if w.auditHistories[name] == nil {
		w.auditHistories[name] = &auditHistory{loss: meta.FindStatusCondition(g.Status.Conditions, conditions.AuditRecordsLost).DeepCopy()}
	}
	return w.auditHistories[name]
}

// publish sets the series of a Gateway in auditProblems.
func (h *auditHistory) publish(gateway types.NamespacedName, reasons sets.Set[string]) {
	for reason := range h.published.Difference(reasons) {
		auditProblems.DeleteLabelValues(gateway.String(), reason)
	}
	for reason := range reasons {
		auditProblems.WithLabelValues(gateway.String(), reason).Set(1)
	}
	h.published = reasons
}

// update takes note of the current reports. exists says whether a Pod is still running.
func (h *auditHistory) update(reports map[string]auditlog.State, exists func(pod string) bool, now time.Time) {
	var stopped, dropping []string
	known := map[string]auditlog.State{}
	for name, last := range h.pods {
		current, isReporting := reports[name]
		hasRestarted := isReporting && current.Process != last.Process
		if isReporting && !hasRestarted {
			last = current // The Lease can outlive its Pod, and then has the final report.
		}
		if exists(name) && !hasRestarted {
			known[name] = last
		} else if last.Holding || last.Dropping {
			stopped = append(stopped, name)
		}
	}
	for name, current := range reports {
		if exists(name) {
			known[name] = current
			if current.Dropping {
				dropping = append(dropping, name)
			}
		}
	}
	h.pods = known

	switch {
	case len(stopped) > 0:
		h.noteLoss(conditions.ReasonPodStopped, now, "%s stopped without confirming that all records were exported. "+
			"Requests that were served shortly before may have no record; compare the audit log with the access log.", stopped)
	case len(dropping) > 0 && (h.loss == nil || now.Sub(h.loss.LastTransitionTime.Time) >= recentLoss):
		h.noteLoss(conditions.ReasonRecordsDropped, now, "%s reported lost records; gangway_proxy_audit_records_total has their number.", dropping)
	case h.loss != nil && now.Sub(h.loss.LastTransitionTime.Time) >= lossRetention:
		h.loss = nil
	}
}

func (h *auditHistory) noteLoss(reason string, now time.Time, format string, pods []string) {
	slices.Sort(pods)
	h.loss = &metav1.Condition{
		Type: conditions.AuditRecordsLost, Status: metav1.ConditionTrue, Reason: reason, LastTransitionTime: metav1.NewTime(now.Truncate(time.Second)),
		Message: "At " + now.UTC().Format(time.RFC3339) + ", " + fmt.Sprintf(format, describePods(pods)),
	}
}

// recentStop returns the message about a Pod that has just stopped with records, or "".
func (h *auditHistory) recentStop(now time.Time) string {
	if h.loss == nil || h.loss.Reason != conditions.ReasonPodStopped || now.Sub(h.loss.LastTransitionTime.Time) >= recentLoss {
		return ""
	}
	return h.loss.Message
}

// nextChange returns when time alone changes a condition, or 0.
func (h *auditHistory) nextChange(now time.Time) time.Duration {
	if h.loss == nil {
		return 0
	}
	age := now.Sub(h.loss.LastTransitionTime.Time)
	if age < recentLoss {
		return recentLoss - age
	}
	return lossRetention - age
}
