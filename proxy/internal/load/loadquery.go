package load

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// SetLoadQueryHandler sets the function that adds the servers of the backend's cluster to a survey.
func (b *Backend) SetLoadQueryHandler(surveyor func(*demand.Survey)) { b.surveyor.Store(&surveyor) }

// takeSurvey answers a question once. Later reports repeat that answer until the question ends, and so cause no writes.
// The caller must not hold the mutex, because a cluster takes its own one first.
func (b *Backend) takeSurvey(asked time.Time) {
	switch surveyor := b.surveyor.Load(); {
	case asked.IsZero(), surveyor == nil:
		b.survey.Store(nil)
	case !b.survey.Load().Answers(asked):
		survey := &demand.Survey{Asked: asked}
		(*surveyor)(survey)
		b.survey.Store(survey)
	}
}
