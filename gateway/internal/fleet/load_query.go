package fleet

import (
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
)

// Before a scale-down, the manager requests a load query (a demand.Survey of each server's load) through the model's
// status. The query reaches the proxy Pods in the control plane's demand.Advice, and each Pod's result comes back in
// its Lease. The leader then writes the sum to the model's HTTPRoute.

// addLoadQueries records the models for which the manager has requested a load query.
func (x *index) addLoadQueries(r *input.Resources) {
	add := func(view modelinfo.View) {
		asked := podreport.LoadQueryTime(view.Conditions)
		if asked.IsZero() {
			return
		}
		if m := x.models[view.ID.Key()]; m != nil {
			m.loadQueryTime = asked
		}
	}
	for _, ms := range r.ModelServings {
		add(modelinfo.Of(ms))
	}
	for _, v := range r.VLLMServices {
		add(modelinfo.Of(v))
	}
}

// acceptLoadQuery returns one proxy Pod's load query result, keyed by model Pod. It returns nil until there is a result
// for each of the model's backends.
func (m *model) acceptLoadQuery(backends []demand.Load) *demand.Survey {
	return m.sumLoadQueries(backends, m.podAt)
}

// totalLoadQuery returns the result of the manager's query for the servers' load, summed over the proxy Pods. It
// returns nil until the proxy Pods have all responded. It does not wait for Pods whose reports are missing, because a
// partial result is better than none. Once a query has a result, that result does not change.
func (m *model) totalLoadQuery(last *demand.Survey, planes []demand.Plane, key string) *demand.Survey {
	if last.Answers(m.loadQueryTime) {
		return last
	}
	var loads []demand.Load
	for _, p := range planes {
		if p.Missing == "" {
			loads = append(loads, p.Report[key])
		}
	}
	return m.sumLoadQueries(loads, func(pod string) string { return pod })
}

// sumLoadQueries sums, by Pod, the results of the query for the servers' load. It returns nil unless every element of
// loads contains a result for the current query. podOf maps a server to its Pod, or to "" if the server does not belong
// to a Pod of the model.
func (m *model) sumLoadQueries(loads []demand.Load, podOf func(server string) string) *demand.Survey {
	if m.loadQueryTime.IsZero() {
		return nil
	}
	sum := &demand.Survey{Asked: m.loadQueryTime}
	for _, l := range loads {
		if !l.Survey.Answers(m.loadQueryTime) {
			return nil
		}
		for server, state := range l.Survey.Servers {
			if pod := podOf(server); pod != "" {
				sum.Add(pod, state)
			}
		}
	}
	// Limit the result, because it shares the space in the route's condition with the list of draining Pods.
	sum.Limit(maxDrainsOfModel - len(m.draining))
	return sum
}
