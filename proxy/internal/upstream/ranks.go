package upstream

import (
	"context"
	"net/http"
	"slices"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/engines/dataparallel"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

// This file tells an engine the rank of a request, and notices an engine that refuses or ignores it. Its flags do not show that.

const (
	// rankQuestionTimeout is long, because an engine that ignores the rank puts the request into its queue.
	rankQuestionTimeout = time.Minute
	// maxRankRefusals is more than 1, because a request can also fail once by chance, as when its image cannot be fetched.
	maxRankRefusals = 2
)

// rankState is what is known of whether an engine takes one rank.
type rankState struct {
	// isTaken says that the engine has answered a request which named the rank. The mutex guards it.
	isTaken bool
	// refusals counts the requests that the engine has refused with the rank, and answered without it.
	refusals atomic.Int32
}

// namesRank reports whether the data plane tells the engine of a server which rank is to compute the request.
func (d *Delivery) namesRank(s *server, r *http.Request) bool {
	if !s.port.hasRanks() || s.port.ignoresRanks.Load() || d.refusedRank != nil {
		return false
	}
	runsModel := d.request.Call != nil && d.request.Call.Work != inference.NoWork
	// The copy for a mirror has passed no link.
	return runsModel && !d.request.Rank.Made && !dataparallel.InHeader(r.Header).Made
}

// sendToRank is sendUnderOwnName with the rank of the lease's server.
func (d *Delivery) sendToRank(r *http.Request, content *body.Body, l *assignment, harmless bool) (*http.Response, error) {
	s := l.server
	l.namedRank = !l.spreads && d.namesRank(s, r)
	if !l.namedRank {
		return d.sendUnderOwnName(r, content, l.server, harmless)
	}
	r = copyWithHeader(r, balancing.RankHeader, strconv.Itoa(s.Rank))
	if s.port.Engine == balancing.SGLang && d.request.Call.Name == "generate" {
		if p := scanLoaded(r, content); p != nil && !p.Form && !p.Has(payload.RoutedDPRank) {
			data := slices.Concat(dataparallel.WithField(p, s.Rank)...)
			content = body.ConcatAnyway(content.Budget(), data)
			defer content.Close()
			r.Body, r.ContentLength = content, int64(len(data))
		}
	}
	return d.sendUnderOwnName(r, content, l.server, harmless)
}

// mayRefuseRank reports whether the engine has called a request bad, and has never answered a request with that rank. Engines word their
// errors differently and repeat what clients send, so only the same request without a rank can tell.
func (d *round) mayRefuseRank(r result) bool {
	if r.err != nil || !r.lease.namedRank || !d.isRefusal(r) {
		return false
	}
	r.lease.cluster.mu.Lock()
	defer r.lease.cluster.mu.Unlock()
	return !r.lease.port.ranks[r.lease.Rank].isTaken
}

func (d *round) isRefusal(r result) bool {
	status := r.response.StatusCode
	if f := d.request.Call.Failure; f != nil && status/100 == 2 {
		status = f.Status
	}
	return status == http.StatusBadRequest || status == http.StatusUnprocessableEntity
}

// sendAgainWithoutRank takes back a refusal, and returns the ID of the server that gets the request once more.
func (d *round) sendAgainWithoutRank(r result) uint64 {
	_ = r.response.Body.Close() // Nobody reads it.
	d.refusedRank = r.lease.port
	d.tried = slices.DeleteFunc(d.tried, func(s *balancer.Record) bool { return s == r.lease.Record })
	return r.lease.ID
}

// judgeRefusedRank is for the answer to a request that a port has refused with a rank.
func (d *round) judgeRefusedRank(r result) {
	at, p := r.lease, d.refusedRank
	if at.port != p {
		at = at.prefill
	}
	if at == nil || at.port != p || r.response.StatusCode/100 != 2 || d.isRefusal(r) {
		return
	}
	if p.ranks[at.Rank].refusals.Add(1) >= maxRankRefusals {
		d.cluster.makeOneServer(p)
	}
}

// noteRankTaken is for the first output of a request that has named its rank. The engine may have ignored the rank, so it is
// asked once.
func (l *assignment) noteRankTaken() {
	c, s, p := l.cluster, l.server, l.port
	c.mu.Lock()
	defer c.mu.Unlock()
	p.ranks[s.Rank].isTaken = true
	// Older versions of SGLang crash if a prefill or decode server gets a request without a room.
	if p.wasAskedForRanks || p.Engine == balancing.SGLang && c.role != "" {
		return
	}
	p.wasAskedForRanks = true
	go func() {
		ctx, cancel := context.WithTimeout(context.Background(), rankQuestionTimeout)
		defer cancel()
		if s.Health.IgnoresRanks(ctx, c.settings.Balancing.HealthCheck.Model) {
			c.makeOneServer(p)
		}
	}()
}

func (c *Cluster) makeOneServer(p *port) {
	if wasKnown := p.ignoresRanks.Swap(true); !wasKnown && c.metrics.OnOutdated != nil {
		go c.metrics.OnOutdated(c.Name(), p.address)
	}
}
