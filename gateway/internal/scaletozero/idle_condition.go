package scaletozero

import (
	"cmp"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/names"
)

// These are the reasons of names.ConditionIdle.
const (
	reasonIdle          = "Idle"
	reasonActive        = "Active"
	reasonSchedule      = "Window"
	reasonReportMissing = "ReportMissing"
)

// ProxyReport is what a running proxy Pod reports about a model that its Gateway routes to.
type ProxyReport struct {
	// Name is the proxy Pod's NAMESPACE/NAME.
	Name string
	// State is the last state that the proxy Pod reported for the model (Active, Idle or Unknown), or empty.
	State string
	// Use is the Pod's reported demand.Use for the model, followed by a timestamp. It is empty for a model without
	// yieldSeconds.
	Use string
	// Replica is the control plane replica that the proxy Pod is connected to, or empty.
	Replica string
	// Configured is true if the proxy Pod had a complete configuration when it reported.
	Configured bool
}

// DecideIdle returns names.ConditionIdle for a model without yieldSeconds. stored are the conditions of its route.
func DecideIdle(reports []ProxyReport, stored []metav1.Condition, idle time.Duration, now time.Time) metav1.Condition {
	s, isAtZero := readSchedule(stored, now), meta.IsStatusConditionTrue(stored, names.ConditionIdle)
	if s.isActive || !isAtZero && s.wasActiveWithin(idle) {
		return s.runningCondition(idle)
	}
	return idleCondition(reports, isAtZero, idle)
}

// idleCondition decides whether a model is idle. It uses only the proxy Pods' reports, and ignores schedules.
// Restarting a proxy Pod does not change whether the model is scaled to zero, because only a request scales it up, and
// it scales to zero only if all proxy Pods agree.
func idleCondition(reports []ProxyReport, isAtZero bool, idle time.Duration) metav1.Condition {
	running := func(reason, message string) metav1.Condition {
		return metav1.Condition{Type: names.ConditionIdle, Status: metav1.ConditionFalse, Reason: reason, Message: message}
	}
	missing := ""
	if len(reports) == 0 {
		missing = "no proxy Pod is running"
	}
	for _, p := range reports {
		switch {
		case p.State == demand.Active:
			return running(reasonActive, fmt.Sprintf("it received requests recently and scales to zero after %s without a request", idle))
		case p.Replica == "":
			missing = cmp.Or(missing, fmt.Sprintf("proxy Pod %s is not connected to the control plane", p.Name))
		case p.State == "" && p.Configured:
			// Requests through this proxy Pod could not scale the model up again.
			return running(reasonReportMissing, fmt.Sprintf("proxy Pod %s does not report requests for it; if this persists, run kubectl gangway gateway nodes", p.Name))
		case p.State != demand.Idle:
			missing = cmp.Or(missing, fmt.Sprintf("proxy Pod %s has not yet observed it serving for %s without a request", p.Name, idle))
		}
	}
	if missing != "" && !isAtZero {
		return running(reasonReportMissing, missing)
	}
	return metav1.Condition{
		Type: names.ConditionIdle, Status: metav1.ConditionTrue, Reason: reasonIdle,
		Message: fmt.Sprintf("it received no requests for %s, and the next request scales it up", idle),
	}
}
