package swapping

import (
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/gateway/sharedalias"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// Names are a model's routing names and its fallback. They determine which other models serve its requests while it has
// no server.
type Names struct {
	sharedalias.Offer
	Fallback string
}

// fallsBackSoon reports whether a model's requests go to its fallback before a swap could complete.
func (m *modelState) fallsBackSoon() bool {
	return m.Names.Fallback != "" && m.BufferTimeout < demand.DivertedDemandTime
}

// isDiverted reports whether other models serve the requests for which a model is waiting.
func (m *modelState) isDiverted() bool {
	return m.Use == demand.Diverted || m.hasRequests() && m.fallsBackSoon()
}

// isServedBy reports whether the other model serves the requests of m, which is waiting. If the other model were
// swapped out, nothing would serve those requests during m's cold start. The same requests would then swap the two
// models back, unless m has an active schedule.
func (m *modelState) isServedBy(other *modelState) bool {
	if !m.isDiverted() || m.HasActiveSchedule || other.hasFailed() {
		return false
	}
	own, others := &m.Names, &other.Names
	isOnSameHost := own.Namespace == others.Namespace && strings.EqualFold(own.Host, others.Host)
	isFallback := isOnSameHost && (slices.Contains(others.Models, own.Fallback) || slices.Contains(others.Aliases, own.Fallback))
	sharesAlias := slices.ContainsFunc(own.Aliases, func(alias string) bool { return own.Shares(others.Offer, alias) })
	return isFallback || sharesAlias && m.Use == demand.Diverted
}
