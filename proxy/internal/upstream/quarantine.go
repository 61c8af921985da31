package upstream

import (
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/http1"
	"github.com/gangway-serving/gangway/proxy/internal/quarantine"
	"github.com/gangway-serving/gangway/proxy/internal/resend"
)

// lifeCheckTimeout is how long a server gets to say that its engine has died. A dead one says so at once.
const lifeCheckTimeout = time.Second

// checkQuarantine refuses a request that has ended too many servers.
func (d *round) checkQuarantine() error {
	if !d.runsEngine() {
		return nil
	}
	return d.request.Call.Quarantine.Check(d.message.Context())
}

// reportToQuarantine names the servers that the request may have ended.
func (d *round) reportToQuarantine(r result, e resend.Ending) {
	if !d.runsEngine() || !e.MayBeCausedByRequest() {
		return
	}
	d.request.Call.Quarantine.Failed(r.lease.failure(showsDeath(e, r.err)))
	if r.partner != nil {
		d.request.Call.Quarantine.Failed(r.partner.failure(false))
	}
}

// showsDeath reports whether an ending leaves no doubt that the server has died.
func showsDeath(e resend.Ending, err error) bool {
	_, refusesConnections := errors.AsType[*connectError](err)
	mayHaveClosedAnIdleConnection := errors.Is(err, http1.ErrStale) && !refusesConnections
	return e == resend.Dead || e == resend.Broken && !mayHaveClosedAnIdleConnection
}

// failure returns the entry for the quarantine of a request that has failed at the server.
func (l *lease) failure(died bool) quarantine.Failure {
	c, s := l.cluster, l.server
	return quarantine.Failure{Address: s.Address, Died: died, HasDied: func(ctx context.Context) bool { return c.hasDied(ctx, s) }}
}

// hasDied asks the path at which vLLM, SGLang and llama.cpp say that their engine is dead, or loads after a restart.
func (c *Cluster) hasDied(ctx context.Context, s *server) bool {
	limited, cancel := context.WithTimeout(ctx, lifeCheckTimeout)
	defer cancel()
	r, err := http.NewRequestWithContext(limited, http.MethodGet, "http://"+s.Address+"/health", nil) //nolint:gocritic // The transports take nil for no body.
	if err != nil {
		return false
	}
	response, err := c.sendCheck(r, s)
	if err != nil {
		return ctx.Err() == nil && endingOfError(err) == resend.Unsent
	}
	defer response.Body.Close()
	return serverError(response)
}
