package fleet

import (
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
)

// Servers returns the report for the manager about a model's Pods. The own argument names the Gateway of the model's
// own route. The report is nil if that Gateway does not route to the model or runs Envoy. The last argument is the
// previous report, or nil. While isWatched is true, the result can change without an event.
func (v *View) Servers(ctx context.Context, key string, own types.NamespacedName, last *podreport.Report) (_ *podreport.Report, isWatched bool, _ error) {
	x := v.index.Load()
	if x == nil {
		return last, false, nil // The first translation triggers another reconcile.
	}
	if x.routed[own][key] == nil || x.envoy[own] {
		return nil, false, nil
	}
	planes, err := v.Of(ctx, x.models[key].gateways...)
	drains := x.models[key].draining
	isWatched = len(drains) > 0 || slices.ContainsFunc(planes, func(p Plane) bool { return len(p.Load.ByModel[key].Hung) > 0 })
	if err == nil && isWatched {
		err = v.CheckReplicas(ctx, planes)
	}
	if last == nil {
		last = &podreport.Report{}
	}
	all, now := reports(planes), time.Now().UTC().Truncate(time.Second)
	next := nextReport(last, all, key, drains, now)
	next.Failure = x.models[key].failure(last.Failure, all, key, now)
	next.LoadQueryResult = x.models[key].totalLoadQuery(last.LoadQueryResult, all, key)
	return next, isWatched, err
}

// nextReport computes the report on a model's draining and hung Pods. The result equals last unless there is something
// new for the manager, which avoids needless writes.
func nextReport(last *podreport.Report, planes []demand.Plane, model string, drains map[string][]string, now time.Time) *podreport.Report {
	total := demand.Sum(planes, model)
	next := &podreport.Report{Hung: total.Hung}
	isOpen, hasRequests := false, false
	for key := range drains {
		n, known := total.Draining[key]
		if before, was := last.Draining[key]; !known && was && before == 0 {
			// The last report showed no requests on this Pod, so it still counts as drained. The count is unknown only
			// because a proxy Pod has started or disconnected since then, and that proxy Pod has not used this Pod.
			known = true
		}
		if known {
			if next.Draining == nil {
				next.Draining = map[string]int{}
			}
			next.Draining[key] = n
		}
		isOpen, hasRequests = isOpen || !known || n > 0, hasRequests || n > 0
	}
	if isOpen {
		next.Missing = total.Missing
	}
	if isOpen && slices.ContainsFunc(planes, func(p demand.Plane) bool { return p.Missing != "" && p.CanReport }) {
		if next.MissingSince = last.MissingSince; next.MissingSince.IsZero() {
			next.MissingSince = now
		}
	}
	// A proxy Pod that has just reconnected may not have been asked about a drain yet. The report must not look
	// outdated because of that.
	awaitsResponse := isOpen && next.Missing == ""
	switch isRenewed := hasRequests || len(next.Hung) > 0; {
	case isRenewed && now.Sub(last.Time) >= podreport.Renewal, awaitsResponse && !last.MissingSince.IsZero():
		next.Time = now
	case isRenewed, awaitsResponse:
		next.Time = last.Time
	}
	return next
}
