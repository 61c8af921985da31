package simulation

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/proxy/internal/requestquarantine"
)

// This file judges that no alias or fallback gets a request around a refusal.

// finalRefusals are parts of the reasons that the access log gives for a limit, a budget and an engine's refusal.
var finalRefusals = []string{"the limit of ", " is spent", "status 400"}

// mayLeaveQuarantine is the one exception, which docs/own-routes.md states. In a user's own route, a provider has always answered
// the requests that crash the user's engines, and an unchanged manifest must keep that.
func (r *request) mayLeaveQuarantine() bool {
	return providerTakesCrashers.Applies(r.way().host == ownHost)
}

func (j *judge) refusalsCauseNoFallback() {
	for r := range j.requests {
		for _, line := range j.world.log.lines[r.number] {
			// A later reason is the refusal of a fallback, which the request has reached for another reason.
			firstReason, _, _ := strings.Cut(line.Fallback, "; ")
			says := func(refusal string) bool { return strings.Contains(firstReason, refusal) }
			if slices.ContainsFunc(finalRefusals, says) || says(requestquarantine.ErrRefused.Error()) && !r.mayLeaveQuarantine() {
				j.violate(violation{kind: "a refused request goes to another model", detail: fmt.Sprintf("%v leaves %s", r, firstReason)}, r)
			}
		}
	}
}

// quarantinedRequestsReachNoEngine judges each data plane alone, since each has its own quarantine.
func (j *judge) quarantinedRequestsReachNoEngine() {
	var refused [planes]*request
	for r := range j.requests {
		if !r.CrashesEngines {
			continue
		}
		reached := slices.IndexFunc(r.seenBy, func(e *engine) bool { return !e.isProvider || !r.mayLeaveQuarantine() })
		if earlier := refused[r.plane]; earlier != nil && reached >= 0 {
			detail := fmt.Sprintf("%v has got status 422, and %v reaches %s", earlier, r, r.seenBy[reached].name)
			j.violate(violation{kind: "a request in quarantine reaches an engine", detail: detail}, r)
		}
		for _, line := range j.world.log.lines[r.number] {
			if line.Status == http.StatusUnprocessableEntity {
				refused[r.plane] = r
			}
		}
	}
}
