package load

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// SetLoadQueryHandler sets the function that adds the load of the backend's servers to a demand.Survey, the result of a
// per-server load query.
func (b *Backend) SetLoadQueryHandler(surveyor func(*demand.Survey)) { b.surveyor.Store(&surveyor) }

// runLoadQuery computes the result of the control plane's per-server load query, once for each query time. Later
// reports repeat that result until the query ends, so they do not cause writes. The caller must not hold the mutex,
// because the handler locks the backend cluster's mutex, which must be locked first.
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
