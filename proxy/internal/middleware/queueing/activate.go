package queueing

import (
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/coldstart"
)

// ActivateAliasMembers returns the middleware that starts the scaled-to-zero models of a shared alias. If the traffic
// weights would have sent a request to such a model, that model is activated while another model serves the request.
// Otherwise it would never receive its portion of the traffic again. A request for a model that fails to start also
// activates the alias's other scaled-to-zero models.
func ActivateAliasMembers(coldStarts *coldstart.Models) middleware.Func {
	return func(t middleware.Target, next middleware.Handler) middleware.Handler {
		if !t.Config.Rules(t.Route).SharesAlias {
			return next
		}
		return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
			if req.Model.BackendToActivate != "" {
				coldStarts.Activate(req.Model.BackendToActivate)
			}
			if t.Cluster.ScaleToZero.FailsToStart {
				for _, peer := range req.Model.ScaledToZeroPeers {
					coldStarts.Activate(peer)
				}
			}
			return next(req, attempt, r)
		}
	}
}
