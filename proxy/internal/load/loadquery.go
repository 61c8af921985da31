package load

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// SetLoadQueryHandler sets the function that adds the load of the backend's servers to a demand.Survey, the result of a
// per-server load query.
func (b *Backend) SetLoadQueryHandler(handler func(*demand.Survey)) {
	b.loadQueryHandler.Store(&handler)
}

// runLoadQuery computes the result of the control plane's query for the load of each server. It does so once per query,
// which the asked argument identifies by its time. Later load reports repeat that result until the query ends, so they
// do not cause writes. The caller must not hold b's mutex, because the query's handler locks the backend cluster's
// mutex, which must be locked first.
func (b *Backend) runLoadQuery(asked time.Time) {
	switch handler := b.loadQueryHandler.Load(); {
	case asked.IsZero(), handler == nil:
		b.loadQuery.Store(nil)
	case !b.loadQuery.Load().Answers(asked):
		result := &demand.Survey{Asked: asked}
		(*handler)(result)
		b.loadQuery.Store(result)
	}
}
