// Package policycheck is the link that closes a route whose policies this data plane cannot enforce. A route must not be open
// to all because its keys are invalid, or because a saved configuration is of a later release.
package policycheck

import (
	"github.com/gangway-serving/gangway/proxy/internal/knownfilters"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// Middleware refuses all requests of such a route. Only the access log has the reason.
func Middleware(t middleware.Target, next middleware.Handler) middleware.Handler {
	if reason := knownfilters.Unenforced(t.Route, t.Config.Table); reason != nil {
		return middleware.Refuse(request.ErrClosed.Because(reason))
	}
	return next
}
