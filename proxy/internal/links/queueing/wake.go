package queueing

import (
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/request/link"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/hold"
)

// WakeSleeper returns the link that wakes the model to which a request for a shared alias was due, while another model answers
// the request. Otherwise the sleeping model would never get its share again. A request that waits for a model that fails to
// start wakes the other models of the alias.
func WakeSleeper(sleepers *hold.Models) link.Func {
	return func(t link.Target, next link.Handler) link.Handler {
		if !t.Config.Rules(t.Route).Shares {
			return next
		}
		return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
			if req.Model.Sleeper != "" {
				sleepers.Wish(req.Model.Sleeper)
			}
			if t.Cluster.ScaleToZero.FailsToStart {
				for _, peer := range req.Model.SleepingPeers {
					sleepers.Wish(peer)
				}
			}
			return next(req, attempt, r)
		}
	}
}
