package fleet

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/internal/wire/revisionerrors"
)

// evidenceIn returns the sum of the evidence on the model's new version, or nil.
func (m *model) evidenceIn(loads []demand.Load) (sum *revisionerrors.Evidence) {
	for i := range loads {
		sum = revisionerrors.Sum(m.comparison, sum, loads[i].Evidence)
	}
	return sum
}

// failure returns nil unless the new version of the model fails requests. A verdict stands until the manager has recorded it. It
// does not wait for data planes that do not report, since a hold takes nothing away from a model.
func (m *model) failure(last *podreport.Failure, planes []demand.Plane, key string, now time.Time) *podreport.Failure {
	if last != nil && last.Comparison == m.comparison {
		return last
	}
	loads := make([]demand.Load, len(planes))
	for i, p := range planes {
		loads[i] = p.Report[key]
	}
	return podreport.Analyze(m.evidenceIn(loads), m.podAt, now)
}
