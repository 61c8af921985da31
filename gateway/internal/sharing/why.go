package sharing

import (
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// whyMissing does not name the data plane, which can be in another namespace.
const whyMissing = "no model is swapped out while a proxy Pod's report is missing or comes from an earlier release"

// whySitsOut is followed in the status by the failure of the model, and the end of its pause.
const whySitsOut = "other models are using the GPUs"

// whyWaiting says why the models that a model needs do not give way.
func whyWaiting(m *member, needed []*member) string {
	const kept = "the GPUs that it needs are in use by "
	for _, cause := range []struct {
		words   string
		applies func(*member) bool
	}{
		{kept + "a model with a higher priority", func(o *member) bool { return o.Priority > m.Priority }},
		{kept + "the model that is serving its requests instead", m.isAnsweredBy},
		{kept + "a model with an active autoscaler schedule", (*member).staysForWindow},
		{kept + "a model that cannot scale to zero now, for example during a rollout", func(o *member) bool { return o.CannotSleep }},
		{kept + "a busy model", func(o *member) bool { return o.hasRequests() && o.Serves }},
		{kept + "a model whose schedule ended less than its yieldSeconds ago", func(o *member) bool { return o.IsKeptByWindow && o.Serves }},
		{whyMissing, func(o *member) bool { return o.AreMissing }},
		{kept + "a model that is loading", func(o *member) bool { return !o.hasFailed() && (!o.Serves || o.Use == demand.Quiet) }},
	} {
		if !slices.ContainsFunc(needed, cause.applies) {
			continue
		}
		var names []string
		for _, other := range needed {
			if cause.applies(other) && other.Namespace == m.Namespace && cause.words != whyMissing {
				names = append(names, other.String())
			}
		}
		slices.Sort(names)
		return strings.TrimSuffix(cause.words+": "+strings.Join(names, ", "), ": ")
	}
	return "models that have waited longer go first"
}

// fullLimit names a quota or a queue that has no room for a model, which then waits even beside free GPUs.
func (p *pass) fullLimit(m *member) string {
	exceeded := p.soon(m, nil).Limits.Exceeded(m.Replica)
	if len(exceeded) == 0 {
		return ""
	}
	return "; " + exceeded[0].Kind + " " + exceeded[0].Name + " is full"
}
