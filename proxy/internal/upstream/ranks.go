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

// This file tells an engine which data-parallel rank should compute a request. It also detects engines that reject or
// ignore the rank, which their flags do not reveal.

const (
	// rankProbeTimeout limits the probe that tests whether an engine ignores ranks. It is long, because an engine that
	// ignores the rank queues the probe like any other request.
	rankProbeTimeout = time.Minute
	// maxRankRefusals is how many confirmed rejections of a data-parallel rank make the proxy stop specifying ranks in
	// its requests to a port. It is more than 1, because a request can also fail once by chance, for example when an
	// image in the request cannot be fetched.
	maxRankRefusals = 2
)

// rankState tracks whether an engine accepts requests that name one particular data-parallel rank.
type rankState struct {
	// isAccepted is true once the engine has produced output for a request that named the rank. It is guarded by
	// shared.mu.
	isAccepted bool
	// refusals counts the requests that the engine rejected with the rank and then served without it.
	refusals atomic.Int32
}

// namesRank reports whether the proxy should tell the engine of server s which data-parallel rank is to compute the
// request.
func (d *Delivery) namesRank(s *server, r *http.Request) bool {
	if !s.port.hasRanks() || s.port.ignoresRanks.Load() || d.refusedRank != nil {
		return false
	}
	runsModel := d.request.Call != nil && d.request.Call.Work != inference.NoWork
	// Check the header too, because a mirrored copy of a request has not passed through the middleware.
	return runsModel && !d.request.Rank.Made && !dataparallel.InHeader(r.Header).Made
}

// sendToRank sends a request to its assigned server, and adds that server's data-parallel rank to the request where
// needed.
func (d *Delivery) sendToRank(r *http.Request, content *body.Body, a *assignment, harmless bool) (*http.Response, error) {
	s := a.server
	a.namedRank = !a.spreads && d.namesRank(s, r)
	if !a.namedRank {
		return d.sendUnderOwnName(r, content, a.server, harmless)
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
	return d.sendUnderOwnName(r, content, a.server, harmless)
}

// mayRefuseRank reports whether the engine may have rejected the request because of the data-parallel rank that it
// named. That is possible if the engine called the request invalid, and has never served a request with that rank.
// Engines word their errors differently and echo client input, so only resending the request without a rank can confirm
// the cause.
func (d *round) mayRefuseRank(r result) bool {
	if r.err != nil || !r.assignment.namedRank || !d.isRefusal(r) {
		return false
	}
	r.assignment.cluster.mu.Lock()
	defer r.assignment.cluster.mu.Unlock()
	return !r.assignment.port.ranks[r.assignment.Rank].isAccepted
}

func (d *round) isRefusal(r result) bool {
	status := r.response.StatusCode
	if f := d.request.Call.Failure; f != nil && status/100 == 2 {
		status = f.Status
	}
	return status == http.StatusBadRequest || status == http.StatusUnprocessableEntity
}

// sendAgainWithoutRank prepares to resend a rejected request without a rank. It discards the response, removes the
// server from the tried list, and returns that server's ID.
func (d *round) sendAgainWithoutRank(r result) uint64 {
	_ = r.response.Body.Close() // The response is discarded, so the error does not matter.
	d.refusedRank = r.assignment.port
	d.tried = slices.DeleteFunc(d.tried, func(s *balancer.Record) bool { return s == r.assignment.Record })
	return r.assignment.ID
}

// confirmRefusedRank handles a request that a port rejected when the request named a data-parallel rank. It checks
// whether the same port has now served the request without a rank. After maxRankRefusals such cases for a rank, the
// port is treated as a single server.
func (d *round) confirmRefusedRank(r result) {
	at, p := r.assignment, d.refusedRank
	if at.port != p {
		at = at.prefill
	}
	if at == nil || at.port != p || r.response.StatusCode/100 != 2 || d.isRefusal(r) {
		return
	}
	if p.ranks[at.Rank].refusals.Add(1) >= maxRankRefusals {
		d.cluster.mergeRanks(p)
	}
}

// noteRankAccepted is called on the first output of a request that named its rank. The engine may have ignored the
// rank, so the first call for a port also starts a probe to find out.
func (a *assignment) noteRankAccepted() {
	c, s, p := a.cluster, a.server, a.port
	c.mu.Lock()
	defer c.mu.Unlock()
	p.ranks[s.Rank].isAccepted = true
	// Do not probe SGLang's prefill or decode servers, because older versions crash on a request without a bootstrap
	// room.
	if p.wasProbedForRanks || p.Engine == balancing.SGLang && c.role != "" {
		return
	}
	p.wasProbedForRanks = true
	go func() {
		ctx, cancel := context.WithTimeout(context.Background(), rankProbeTimeout)
		defer cancel()
		if s.Health.IgnoresRanks(ctx, c.settings.Balancing.HealthCheck.Model) {
			c.mergeRanks(p)
		}
	}()
}

func (c *Cluster) mergeRanks(p *port) {
	if wasKnown := p.ignoresRanks.Swap(true); !wasKnown && c.metrics.OnOutdated != nil {
		go c.metrics.OnOutdated(c.Name(), p.address)
	}
}
