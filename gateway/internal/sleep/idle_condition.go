package sleep

import (
	"cmp"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/names"
)

// Reasons of names.ConditionIdle.
const (
	reasonIdle          = "Idle"
	reasonActive        = "Active"
	reasonWindow        = "Window"
	reasonReportMissing = "ReportMissing"
)

// Witness is a running Pod of a Gateway that routes to a model.
type Witness struct {
	Name string
	// State is what it has last reported for the model, or empty.
	State string
	// Use is its demand.Use with a time. It is empty without yieldSeconds.
	Use string
	// Replica is the replica of the control plane to which it is connected, or empty.
	Replica string
	// Configured says that it has reported with a complete configuration.
	Configured bool
}

// DecideAlone returns names.ConditionIdle for a model that takes no turns. stored are the conditions of its route.
func DecideAlone(planes []Witness, stored []metav1.Condition, idle time.Duration, now time.Time) metav1.Condition {
	w, isAsleep := readWindow(stored, now), meta.IsStatusConditionTrue(stored, names.ConditionIdle)
	if w.holds || !isAsleep && w.heldWithin(idle) {
		return w.awakeCondition(idle)
	}
	return idleCondition(planes, isAsleep, idle)
}

// idleCondition returns the condition of a model outside of windows. Only a request wakes it, and only all data planes together
// let it sleep, so restarts change nothing.
func idleCondition(planes []Witness, asleep bool, idle time.Duration) metav1.Condition {
	awake := func(reason, message string) metav1.Condition {
		return metav1.Condition{Type: names.ConditionIdle, Status: metav1.ConditionFalse, Reason: reason, Message: message}
	}
	missing := ""
	if len(planes) == 0 {
		missing = "no proxy Pod is running"
	}
	for _, p := range planes {
		switch {
		case p.State == demand.Active:
			return awake(reasonActive, fmt.Sprintf("it received requests recently and scales to zero after %s without a request", idle))
		case p.Replica == "":
			missing = cmp.Or(missing, fmt.Sprintf("proxy Pod %s is not connected to the control plane", p.Name))
		case p.State == "" && p.Configured:
			// Its requests could not wake the model.
			return awake(reasonReportMissing, fmt.Sprintf("proxy Pod %s does not report requests for it; if this persists, update the Pod's image", p.Name))
		case p.State != demand.Idle:
			missing = cmp.Or(missing, fmt.Sprintf("proxy Pod %s has not yet observed it serving for %s without a request", p.Name, idle))
		}
	}
	if missing != "" && !asleep {
		return awake(reasonReportMissing, missing)
	}
	return metav1.Condition{
		Type: names.ConditionIdle, Status: metav1.ConditionTrue, Reason: reasonIdle,
		Message: fmt.Sprintf("it received no requests for %s, and the next request scales it up", idle),
	}
}
