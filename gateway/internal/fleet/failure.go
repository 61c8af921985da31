package fleet

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/internal/wire/revisionerrors"
)

// evidenceIn sums the proxy Pods' evidence about request errors of the model's new revision. It returns nil if there is
// none.
func (m *model) evidenceIn(loads []demand.Load) (sum *revisionerrors.Evidence) {
	for i := range loads {
		sum = revisionerrors.Sum(m.comparison, sum, loads[i].Evidence)
	}
	return sum
}

// failure returns a Failure if the model's new revision fails requests, and nil otherwise. Once found, a Failure is
// kept until the manager has recorded it. The analysis does not wait for proxy Pods whose reports are missing, because
// holding a rollout takes no capacity away from the model.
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
