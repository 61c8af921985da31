package hold

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// reviewUse brings the Use of a model with yieldSeconds up to date. It must follow each change of the model.
func (all *Models) reviewUse(m *model) {
	use, since := m.currentUse()
	if use == m.use && (use == demand.Wanted || since.Equal(m.useSince)) {
		return
	}
	m.use, m.useSince = use, since
	all.notify()
}

func (m *model) currentUse() (use demand.Use, since time.Time) {
	serves := m.Ready && !m.HoldsRequests
	isSpare := m.open == 0 && m.timeLeft(m.Yield) <= 0
	switch {
	case m.Yield == 0:
		return "", time.Time{}
	case isSpare && m.HoldsRequests:
		return demand.Released, m.since
	case isSpare:
		return demand.Spare, m.since
	case serves:
		return demand.Busy, time.Time{}
	case m.open > 0:
		return demand.Wanted, time.Now()
	default:
		return demand.Quiet, time.Time{}
	}
}
