// Package policycheck is the middleware that makes a route fail closed if this proxy Pod cannot enforce its policies. A
// route must not become open to everyone because its keys are invalid, or because a saved configuration comes from a
// later release.
package policycheck

import (
	"github.com/gangway-serving/gangway/proxy/internal/knownfilters"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// Middleware rejects all requests to a route whose policies cannot be enforced. The reason appears only in the access
// log.
func Middleware(t middleware.Target, next middleware.Handler) middleware.Handler {
	if reason := knownfilters.Unenforced(t.Route, t.Config.Table); reason != nil {
		return middleware.Refuse(request.ErrClosed.Because(reason))
	}
	return next
}
