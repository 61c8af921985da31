// Package loadquery asks Gangway's own Gateway which servers do not answer, and how much work the others have. The planners of
// both kinds of models do that before they scale down.
//
// The question is the condition ScaleDownPending in the status of the model, and the answer is part of the report in its
// HTTPRoute. The plan that has chosen the replicas removes the condition, and the Gateway then removes its answer.
package loadquery

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
)

// Timeout is how long a scale-down waits for the answer, which usually takes about three seconds. Gangway 0.3.0 never answers.
const Timeout = 10 * time.Second

// Query is the state of the question for one model.
type Query struct {
	// Wait is how much longer a scale-down has to wait for the answer. It is 0 if the answer is there, or will not come.
	Wait time.Duration

	asked   time.Time
	servers map[string]demand.ServerState
}

// Read returns the Query of a model with these conditions. report is nil behind another Gateway.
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

// Of returns the state of a Pod's server. Without an answer, all servers count as healthy and idle.
func (s *Query) Of(pod *corev1.Pod) demand.ServerState {
	if s.IsEmpty() {
		return demand.ServerState{}
	}
	return s.servers[podreport.Key(pod)]
}

// IsEmpty reports whether no server is known to be unresponsive or busy.
func (s *Query) IsEmpty() bool { return len(s.servers) == 0 }

// RequestCondition returns the condition that asks for the answer.
func (s *Query) RequestCondition(generation int64) metav1.Condition {
	return metav1.Condition{
		Type: podreport.ConditionScaleDownPending, Status: metav1.ConditionTrue, Reason: "WaitingForGateway",
		Message:            "waiting for the Gateway to report which replicas are unresponsive and which are the least busy",
		ObservedGeneration: generation, LastTransitionTime: metav1.NewTime(s.asked),
	}
}
