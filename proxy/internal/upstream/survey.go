package upstream

import "github.com/gangway-serving/gangway/internal/wire/demand"

// addToSurvey tells a scale-down which servers of both roles do not answer, and how much work they have.
func (c *Cluster) addToSurvey(survey *demand.Survey) {
	if c.prefill != nil {
		c.prefill.addToSurvey(survey)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, s := range c.checked() {
		// A frozen server is not ejected if too many others are already.
		seemsFrozen := s.state.unanswered >= maxUnanswered
		survey.Add(s.Address, demand.ServerState{Work: s.state.load.Sequences(), Unresponsive: seemsFrozen || !c.available(s.state)})
	}
}
