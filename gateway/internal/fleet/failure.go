package fleet

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/contradiction"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/servers"
)

// evidenceIn returns the sum of the evidence on the model's new version, or nil.
func (m *model) evidenceIn(loads []demand.Load) (sum *contradiction.Evidence) {
	for i := range loads {
		sum = contradiction.Sum(m.comparison, sum, loads[i].Evidence)
	}
	return sum
}

// failure returns nil unless the new version of the model fails requests. A verdict stands until the manager has recorded it. It
// does not wait for data planes that do not report, since a hold takes nothing away from a model.
func (m *model) failure(last *servers.Failure, planes []demand.Plane, key string, now time.Time) *servers.Failure {
	if last != nil && last.Comparison == m.comparison {
		return last
	}
	loads := make([]demand.Load, len(planes))
	for i, p := range planes {
		loads[i] = p.Report[key]
	}
	e := m.evidenceIn(loads)
	if !e.IsEnough() {
		return nil
	}
	return &servers.Failure{Comparison: m.comparison, Evidence: workloadv1alpha1.RevisionFailure{
		Time: metav1.NewTime(now), Requests: int32(max(e.New.Requests, e.New.Contradictions)), Contradictions: int32(e.New.Contradictions),
		Statuses: e.Statuses, Clients: e.Clients, RequestIDs: e.RequestIDs,
	}}
}
