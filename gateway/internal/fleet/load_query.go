package fleet

import (
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
)

// Before a scale-down, the manager asks for a demand.Survey in the status of the model. The question goes to the data planes
// with their advice, their answers come back in their Leases, and the leader puts the sum into the model's HTTPRoute.

// addQuestions notes the models of which the manager wants a survey.
func (x *index) addQuestions(r *translate.Resources) {
	add := func(view modelinfo.View) {
		asked := podreport.LoadQueryTime(view.Conditions)
		if asked.IsZero() {
			return
		}
		if m := x.models[view.ID.Key()]; m != nil {
			m.surveyAsked = asked
		}
	}
	for _, ms := range r.ModelServings {
		add(modelinfo.Of(ms))
	}
	for _, v := range r.VLLMServices {
		add(modelinfo.Of(v))
	}
}

// acceptSurvey returns the answer of one data plane by Pod. It is nil until all backends of the model have answered.
func (m *model) acceptSurvey(backends []demand.Load) *demand.Survey {
	return m.sumSurveys(backends, m.podAt)
}

// totalSurvey returns the answer for the manager. It is nil until all data planes have answered, apart from those that do not
// report: what the others know is better than nothing. An answer that was given stays the same.
func (m *model) totalSurvey(last *demand.Survey, planes []demand.Plane, key string) *demand.Survey {
	if last.Answers(m.surveyAsked) {
		return last
	}
	var loads []demand.Load
	for _, p := range planes {
		if p.Missing == "" {
			loads = append(loads, p.Report[key])
		}
	}
	return m.sumSurveys(loads, func(pod string) string { return pod })
}

// sumSurveys returns nil unless all loads answer the present question. podOf returns "" for a server of no Pod of the model.
func (m *model) sumSurveys(loads []demand.Load, podOf func(server string) string) *demand.Survey {
	if m.surveyAsked.IsZero() {
		return nil
	}
	sum := &demand.Survey{Asked: m.surveyAsked}
	for _, l := range loads {
		if !l.Survey.Answers(m.surveyAsked) {
			return nil
		}
		for server, state := range l.Survey.Servers {
			if pod := podOf(server); pod != "" {
				sum.Add(pod, state)
			}
		}
	}
	// A survey shares the room in the route's condition with the drains.
	sum.Limit(maxDrainsOfModel - len(m.draining))
	return sum
}
