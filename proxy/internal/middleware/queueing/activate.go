package queueing

import (
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/coldstart"
)

// ActivateAliasMembers returns the link that wakes the model to which a request for a shared alias was due, while another model answers
// the request. Otherwise the sleeping model would never get its share again. A request that waits for a model that fails to
// start wakes the other models of the alias.
func ActivateAliasMembers(sleepers *coldstart.Models) middleware.Func {
	return func(t middleware.Target, next middleware.Handler) middleware.Handler {
		if !t.Config.Rules(t.Route).SharesAlias {
			return next
		}
		return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
			if req.Model.BackendToActivate != "" {
				sleepers.Activate(req.Model.BackendToActivate)
			}
			if t.Cluster.ScaleToZero.FailsToStart {
				for _, peer := range req.Model.ScaledToZeroPeers {
					sleepers.Activate(peer)
				}
			}
			return next(req, attempt, r)
		}
	}
}
