// Package loadquery asks Gangway's own Gateway which of a model's servers are unresponsive, and how much work the other
// servers have. The ModelServing and VLLMService planners use this to choose which replicas to remove in a scale-down.
//
// The planner starts a query by setting the ScaleDownPending condition in the model's status. The Gateway adds the
// result to its report on the model's HTTPRoute. The plan that chooses the replicas removes the condition, and the
// Gateway then removes the result.
package loadquery

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
)

// Timeout is how long a scale-down waits for the Gateway to report the servers' load, which usually takes about three
// seconds.
const Timeout = 10 * time.Second

// Query is the state of one model's request to the Gateway for the load of its servers.
type Query struct {
	// Wait is how much longer a scale-down has to wait for the Gateway's result. It is 0 if the result has arrived or
	// is no longer expected.
	Wait time.Duration

	asked   time.Time
	servers map[string]demand.ServerState
}

// Read returns a model's Query, based on its status conditions and the Gateway's report. report is nil if the model is
// not behind Gangway's own Gateway.
func Read(conditions []metav1.Condition, report *podreport.Report, now time.Time) Query {
	s := Query{asked: podreport.LoadQueryTime(conditions)}
	if s.asked.IsZero() {
		s.asked = now.Truncate(time.Second) // A condition stores whole seconds.
	}
	switch {
	case report == nil:
	case report.LoadQueryResult.Answers(s.asked):
		s.servers = report.LoadQueryResult.Servers
	default:
		s.Wait = max(0, s.asked.Add(Timeout).Sub(now))
	}
	return s
}

// Of returns the state that the Gateway reported for a Pod's server. Without a result, every server counts as healthy
// and idle.
func (q *Query) Of(pod *corev1.Pod) demand.ServerState {
	if q.IsEmpty() {
		return demand.ServerState{}
	}
	return q.servers[podreport.Key(pod)]
}

// IsEmpty reports whether no server is known to be unresponsive or busy.
func (q *Query) IsEmpty() bool { return len(q.servers) == 0 }

// RequestCondition returns the ScaleDownPending condition, which asks the Gateway to report the load of the model's
// servers.
func (q *Query) RequestCondition(generation int64) metav1.Condition {
	return metav1.Condition{
		Type: podreport.ConditionScaleDownPending, Status: metav1.ConditionTrue, Reason: "WaitingForGateway",
		Message:            "waiting for the Gateway to report which replicas are unresponsive and which are the least busy",
		ObservedGeneration: generation, LastTransitionTime: metav1.NewTime(q.asked),
	}
}
