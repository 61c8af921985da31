package status

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/plan/names"
)

const (
	// recentLoss is how long AuditLogReady stays False after audit records were lost. Running Pods report their own
	// losses for the same period.
	recentLoss = 5 * time.Minute
	// lossRetention is how long the AuditRecordsLost condition is kept. The period outlasts a long weekend, and then
	// lets a healthy Gateway look healthy again.
	lossRetention = 7 * 24 * time.Hour

	// annotationHolders tells the next leader which proxy Pods had unsent audit records, in case those Pods are gone by
	// then. The annotation is on the Pods' ServiceAccount, because changing their Deployment or Service would trigger
	// other controllers.
	annotationHolders = "gangway.dev/audit-record-holders"
)

// auditHistory is what the leader remembers about a Gateway's audit log. A proxy Pod's Lease is deleted with the Pod,
// so only the last report that the leader saw can show that the Pod stopped with unsent records.
type auditHistory struct {
	// pods contains each proxy Pod's last reported state, by Pod name.
	pods map[string]auditlog.State
	// storedHolders is the value of annotationHolders that is currently stored on the ServiceAccount.
	storedHolders string
	// loss is the AuditRecordsLost condition, or nil. The Gateway's status stores the condition, but this copy survives
	// a failed status write.
	loss *metav1.Condition
	// published contains the reasons for which the auditProblems metric currently has a series.
	published sets.Set[string]
}

// auditHistoryOf returns a Gateway's audit history, which it restores from the cluster on first use. The caller can use
// the history without locking, because a Gateway is never reconciled concurrently.
func (w *Writer) auditHistoryOf(ctx context.Context, g *gatewayv1.Gateway) (*auditHistory, error) {
	name := client.ObjectKeyFromObject(g)
	w.mu.Lock()
	h := w.auditHistories[name]
	w.mu.Unlock()
	if h != nil {
		return h, nil
	}
	account := serviceAccountOf(g)
	if meta.FindStatusCondition(g.Status.Conditions, conditions.AuditLogReady) != nil {
		if err := w.live.Get(ctx, client.ObjectKeyFromObject(account), account); client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("read ServiceAccount %s: %w", account.Name, err)
		}
	}
	h = restoreAuditHistory(g.Status.Conditions, account.Annotations[annotationHolders])
	w.mu.Lock()
	defer w.mu.Unlock()
	w.auditHistories[name] = h
	return h, nil
}

func restoreAuditHistory(status []metav1.Condition, holders string) *auditHistory {
	h := &auditHistory{loss: meta.FindStatusCondition(status, conditions.AuditRecordsLost).DeepCopy(), storedHolders: holders}
	_ = json.Unmarshal([]byte(holders), &h.pods) // An invalid annotation is replaced.
	return h
}

// holders returns the value of annotationHolders, which is empty if no Pod has unsent records.
func (h *auditHistory) holders() string {
	holders := map[string]auditlog.State{}
	for name, s := range h.pods {
		if s.Holding {
			holders[name] = auditlog.State{Enabled: true, Process: s.Process, Holding: true}
		}
	}
	if len(holders) == 0 {
		return ""
	}
	encoded, _ := json.Marshal(holders) // This type cannot fail to encode.
	return string(encoded)
}

// +kubebuilder:rbac:groups="",resources=serviceaccounts,verbs=get;patch

func (w *Writer) storeHolders(ctx context.Context, g *gatewayv1.Gateway, h *auditHistory) error {
	holders := h.holders()
	if holders == h.storedHolders {
		return nil
	}
	account := serviceAccountOf(g)
	if err := w.live.Get(ctx, client.ObjectKeyFromObject(account), account); err != nil || !metav1.IsControlledBy(account, g) {
		return client.IgnoreNotFound(err)
	}
	patch := client.MergeFrom(account.DeepCopy())
	metav1.SetMetaDataAnnotation(&account.ObjectMeta, annotationHolders, holders)
	if err := w.client.Patch(ctx, account, patch); err != nil {
		return err
	}
	h.storedHolders = holders
	return nil
}

func serviceAccountOf(g *gatewayv1.Gateway) *corev1.ServiceAccount {
	return &corev1.ServiceAccount{Namespace: g.Namespace, Name: names.DataPlane(g.Name, string(g.Spec.GatewayClassName))}
}

// publish updates a Gateway's series in the auditProblems metric to match the given reasons.
func (h *auditHistory) publish(gateway types.NamespacedName, reasons sets.Set[string]) {
	for reason := range h.published.Difference(reasons) {
		auditProblems.DeleteLabelValues(gateway.String(), reason)
	}
	for reason := range reasons {
		auditProblems.WithLabelValues(gateway.String(), reason).Set(1)
	}
	h.published = reasons
}

// update records the current reports, and sets or expires the AuditRecordsLost condition. exists reports whether a Pod
// is still running.
func (h *auditHistory) update(reports map[string]auditlog.State, exists func(pod string) bool, now time.Time) {
	var stopped, dropping []string
	known := map[string]auditlog.State{}
	for name, last := range h.pods {
		current, isReporting := reports[name]
		hasRestarted := isReporting && current.Process != last.Process
		if isReporting && !hasRestarted {
			last = current // A Lease can outlive its Pod, and then contains the Pod's final report.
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

// recentStop returns the message about a Pod that recently stopped with unsent records, or "".
func (h *auditHistory) recentStop(now time.Time) string {
	if h.loss == nil || h.loss.Reason != conditions.ReasonPodStopped || now.Sub(h.loss.LastTransitionTime.Time) >= recentLoss {
		return ""
	}
	return h.loss.Message
}

// nextChange returns the delay until a condition changes only because time has passed, or 0 if no such change is
// pending.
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
