package sharing

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/turn"
)

// After a failed turn, nobody gives way for a model for firstPause. That doubles with each further failure, up to longestPause.
const (
	firstPause   = 5 * time.Minute
	longestPause = time.Hour
)

// hasFailed reports whether the manager says that a model does not start. The data planes can know of a late start first.
func (m *member) hasFailed() bool { return m.StartFailure != "" && m.Use != demand.Busy }

// sitsOut reports whether nobody gives way for a model, because its last turn has failed. It can still wake on free GPUs.
func (p *pass) sitsOut(m *member) bool { return p.now.Before(m.failure.Until) }

// forgetFailure gives a model a fresh start once it has served, or its Pods are edited. An expired pause is cleared only for a
// model in demand, so that no route is written at rest.
func (p *pass) forgetFailure(m *member) {
	isEdited := p.cluster != nil && m.Template != m.failure.Template
	switch {
	case isEdited, m.Serves, m.Use == demand.Busy:
		m.failure = turn.Failure{}
	case m.isInDemand() && !p.sitsOut(m):
		m.failure.Until = time.Time{}
	}
}

// noteFailedStart ends the turn of a model that falls asleep without having started.
func (p *pass) noteFailedStart(m *member) {
	if m.hasFailed() && !m.IsAsleep && m.next.IsAsleep {
		p.fail(m, m.StartFailure)
	}
}

// noteLostRoom ends the turn of a model that has not got the room that was freed for it. Otherwise one model after the other
// would give way in vain. The turn has not failed if the room went to a new Pod of a model that takes turns.
func (p *pass) noteLostRoom(m *member) {
	helped := m.next.Turn.Helped
	m.next.Turn.Helped = time.Time{}
	if !helped.IsZero() && (p.isOverdue(m) || !p.hasPlacedSince(helped, m.nodes)) {
		p.fail(m, "the scheduler rejected its Pods, or other Pods took the GPUs that were freed for it")
	}
}

func (p *pass) fail(m *member, cause string) {
	pause := min(max(firstPause, 2*m.failure.Pause), longestPause)
	m.failure = turn.Failure{Cause: cause, Template: m.Template, Pause: pause, Until: p.now.Add(pause)}
}

// hasPlacedSince reports whether one of the nodes has got a Pod of a model with yieldSeconds at t or later.
func (p *pass) hasPlacedSince(t time.Time, nodes sets.Set[string]) bool {
	for pod := range p.owners {
		if nodes.Has(pod.Spec.NodeName) && !placedAt(pod).Before(t.Truncate(time.Second)) {
			return true
		}
	}
	return false
}

func placedAt(pod *corev1.Pod) time.Time {
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodScheduled {
			return c.LastTransitionTime.Time
		}
	}
	return pod.CreationTimestamp.Time
}
