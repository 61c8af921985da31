// Package policycheck is the link that closes a route whose policies this data plane cannot enforce. A route must not be open
// to all because its keys are invalid, or because a saved configuration is of a later release.
package policycheck

import (
	"errors"
	"fmt"

	"github.com/gangway-serving/gangway/proxy/internal/knownfilters"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Middleware refuses all requests of such a route. Only the access log has the reason.
func Middleware(t middleware.Target, next middleware.Handler) middleware.Handler {
	if reason := Unenforced(t.Route, t.Config.Table); reason != nil {
		return middleware.Refuse(request.ErrClosed.Because(reason))
	}
	return next
}

// Unenforced returns why a route is closed, or nil.
func Unenforced(route *routing.Route, table *routing.Table) error {
	if route.Closed != "" {
		return errors.New(route.Closed)
	}
	for _, ref := range route.Filters {
		f := table.Filters[ref.ID]
		canRun := f != nil && knownfilters.Has(f.Name)
		if !canRun && !ref.Optional {
			return fmt.Errorf("this proxy Pod does not support the filter %s", ref.ID)
		}
	}
	return nil
}
