package policycheck

import (
	"net/http"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/proxy/internal/knownfilters"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/middlewaretest"
	"github.com/gangway-serving/gangway/proxy/routing"
)

func TestARouteIsClosedIfAPolicyCannotBeEnforced(t *testing.T) {
	const policy = "TokenPolicy/team/keys"
	for name, configure := range map[string]func(*middlewaretest.Bed){
		"invalid policy": func(b *middlewaretest.Bed) { b.Route.Closed = policy },
		"missing filter": func(b *middlewaretest.Bed) { b.Route.Filters = []routing.FilterRef{{ID: "token-policy/" + policy}} },
		"unknown filter": func(b *middlewaretest.Bed) { b.AddFilter(&routing.Filter{Name: "future", Policy: policy}) },
	} {
		t.Run(name, func(t *testing.T) {
			bed := middlewaretest.New(t)
			configure(bed)
			got := bed.Send(Middleware, middlewaretest.Chat())
			got.WantRefusal(t, http.StatusServiceUnavailable, "policy_not_enforced")
			if !strings.Contains(got.Err.Error(), policy) || strings.Contains(got.Body, policy) {
				t.Errorf("the log has %q and the client %q, want the policy only in the log", got.Err, got.Body)
			}
		})
	}
}

func TestKnownAndOptionalFiltersLeaveARouteOpen(t *testing.T) {
	bed := middlewaretest.New(t)
	bed.Route.Filters = []routing.FilterRef{{ID: "future/Policy/team/extra", Optional: true}}
	bed.AddFilter(&routing.Filter{Name: knownfilters.TokenPolicy, Policy: "TokenPolicy/team/keys"})
	bed.Send(Middleware, middlewaretest.Chat()).Forwarded(t)
}
