package status

import (
	"cmp"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/names"
)

// Reasons of names.ConditionIdle.
const (
	reasonIdle          = "Idle"
	reasonActive        = "Active"
	reasonReportMissing = "ReportMissing"
)

// witness is a running Pod of a Gateway that routes to a model.
type witness struct {
	name string
	// state is what it has last reported for the model, or empty.
	state string
	// use is its demand.Use with a time. It is empty without yieldSeconds.
	use string
	// replica is that of the control plane to which it is connected, or empty.
	replica string
	// configured says that it has reported with a complete configuration.
	configured bool
}

// idleCondition returns the condition of a model. Only a request wakes it, and only all data planes together let it sleep, so
// restarts change nothing.
func idleCondition(planes []witness, asleep bool, idle time.Duration) metav1.Condition {
	awake := func(reason, message string) metav1.Condition {
		return metav1.Condition{Type: names.ConditionIdle, Status: metav1.ConditionFalse, Reason: reason, Message: message}
	}
	missing := ""
	if len(planes) == 0 {
		missing = "no data plane runs"
	}
	for _, p := range planes {
		switch {
		case p.state == demand.Active:
			return awake(reasonActive, fmt.Sprintf("it has had requests, and sleeps after %s without one", idle))
		case p.replica == "":
			missing = cmp.Or(missing, fmt.Sprintf("data plane %s is not connected to the control plane", p.name))
		case p.state == "" && p.configured:
			// Its requests could not wake the model.
			return awake(reasonReportMissing, fmt.Sprintf("data plane %s does not report requests for it; if this lasts, update its image", p.name))
		case p.state != demand.Idle:
			missing = cmp.Or(missing, fmt.Sprintf("data plane %s has not yet seen it serve for %s without a request", p.name, idle))
		}
	}
	if missing != "" && !asleep {
		return awake(reasonReportMissing, missing)
	}
	return metav1.Condition{
		Type: names.ConditionIdle, Status: metav1.ConditionTrue, Reason: reasonIdle,
		Message: fmt.Sprintf("it had no request for %s, and the next one wakes it", idle),
	}
}
