package upstream

import (
	"cmp"
	"fmt"
	"math/bits"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/cespare/xxhash/v2"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/revisionerrors"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/transport/resend"
)

// This file counts the outcomes of requests during a rollout, and package revisionerrors analyzes them. A request
// counts only if some server serves it, or if it fails with a server error on both versions. This keeps invalid
// requests from diluting the failure rates.

// versionFailure is an error that a server returned instead of any output.
type versionFailure struct {
	version balancing.Version
	status  int
	// servers starts with the server that returned the error, followed by its prefill server if it has one.
	servers  []*server
	pickedAt time.Time
}

// description contains the attributes of a request that the version comparison uses.
type description struct {
	revisionerrors.Request
	// mayFetchURL is true if the request may contain a URL for the engine to fetch. A client could then manipulate the
	// comparison with a URL that fails only the first time.
	mayFetchURL bool
}

// isCounted reports whether the current attempt counts toward the rollout's comparison of versions. Versions cannot be
// compared for a model name that only some servers serve.
func (d *round) isCounted() bool {
	return d.isComparable() && d.versions().Comparison != "" && d.version != balancing.FailedVersion &&
		d.cluster.names.Servers(d.request.Name) == nil
}

// compareFailure records a failed attempt for the rollout's comparison of versions, and decides whether the retry
// should go to an old server.
func (d *round) compareFailure(r result, e resend.Ending) {
	d.wantsOld = d.wantsOld || d.version != balancing.OldVersion && e != resend.Unsent && e != resend.Full
	if e != resend.Refused && e != resend.Errored || !d.isCounted() {
		return
	}
	f, servers := d.failureOf(r), d.serversOf(r.assignment)
	isDraining := slices.ContainsFunc(servers, func(s *server) bool { return s.Draining })
	if f == nil || !isEvidence(f) || isDraining || d.description().mayFetchURL {
		return
	}
	if isServerError(f.Status) {
		d.noteServerError(r.assignment)
	}
	d.failures = append(slices.Clip(d.failures), versionFailure{d.version, f.Status, servers, d.pickedAt})
}

func (d *round) noteServerError(a *assignment) {
	if a.Version == balancing.NewVersion {
		a.cluster.picker.NoteErrorOfNewServer(a.Record, time.Now())
	}
	hasFailedOnNew := slices.ContainsFunc(d.failures, func(f versionFailure) bool { return f.version == balancing.NewVersion })
	if hasFailedOnNew && d.version == balancing.OldVersion && d.isFirst(responsewatch.FailedAtBothVersions) {
		sample := d.countRequest(balancing.NewVersion)
		sample.Old, sample.FailedOnBoth = d.countRequest(balancing.OldVersion).Old, 1
		d.cluster.observe(&revisionerrors.Observation{Request: d.description().Request, Sample: sample})
	}
}

func isEvidence(f *inference.Failure) bool {
	return (isServerError(f.Status) || resend.ToOldVersion(f.Status)) && !f.LacksModel() && !f.Aborted()
}

func isServerError(status int) bool {
	return status == http.StatusInternalServerError || status == http.StatusBadGateway
}

// serversOf returns the server of an assignment, followed by the prefill server that it depends on, if any.
func (d *round) serversOf(a *assignment) []*server {
	if d.prefill == nil || d.prefill.Record == a.Record {
		return []*server{a.server}
	}
	return []*server{a.server, d.prefill}
}

// compareResponse counts a successful response for the rollout's comparison of versions. A stream is counted only once
// it produces output.
func (d *round) compareResponse(r result) {
	if !d.isCounted() || r.response.StatusCode/100 != 2 {
		return
	}
	a := r.assignment
	d.description() // Describe the request now, because its body may be released before the first output.
	if !a.response.IsStream() || a.response.HasOutput() {
		d.countSuccess(a)
		return
	}
	// A stream can still fail after status 200, so wait for its first output.
	kept, ofPair := *d, a.output
	a.output = func() {
		if ofPair != nil {
			ofPair()
		}
		kept.countSuccess(a)
	}
}

// isFirst records a fact about the request, and reports whether no other part or attempt of the request had recorded it
// before.
func (d *round) isFirst(fact responsewatch.Fact) bool { return d.request.Call.Note(fact) }

// countRequest returns a Sample that counts one request for the given version (old or new). The Sample is empty for any
// other version, or if the request has already been counted for that version.
func (d *round) countRequest(version balancing.Version) (sample revisionerrors.Sample) {
	switch {
	case version == balancing.NewVersion && d.isFirst(responsewatch.MetNewVersion):
		sample.New.Requests = 1
	case version == balancing.OldVersion && d.isFirst(responsewatch.MetOldVersion):
		sample.Old.Requests = 1
	}
	return sample
}

// countSuccess credits the servers that served the request. The success also shows that the request was valid, so its
// earlier failures now count. A failure on an old server always counts. A failure on a new server counts only if an old
// server has served the request.
func (d *round) countSuccess(a *assignment) {
	d.cluster.observe(&revisionerrors.Observation{
		Request: d.description().Request, Sample: d.countRequest(d.version),
		Servers: d.newServers(d.serversOf(a)), OnServers: revisionerrors.Counts{Requests: 1},
	})
	for _, f := range d.failures {
		switch {
		case f.version == balancing.OldVersion && d.isFirst(responsewatch.FailedAtOldVersion):
			o := &revisionerrors.Observation{Request: d.description().Request, Sample: d.countRequest(f.version)}
			o.Old.Contradictions = 1
			go d.cluster.observeUnlessCrashed(f, o)
		case f.version == balancing.NewVersion && d.version == balancing.OldVersion && d.isFirst(responsewatch.FailedAtNewVersion):
			go d.cluster.observeUnlessCrashed(f, d.failureOfNewOnly(f))
		}
	}
}

func (d *round) failureOfNewOnly(f versionFailure) *revisionerrors.Observation {
	o := &revisionerrors.Observation{Request: d.description().Request, Sample: d.countRequest(f.version)}
	o.New.Contradictions = 1
	o.Status, o.ClientName, o.RequestID = f.status, asInAccessLog(o.Client), d.message.Header.Get(idHeader)
	// A faulty GPU or node does not make an engine reject requests as invalid, so only server errors count against
	// individual servers.
	if isServerError(f.status) {
		o.Servers, o.OnServers = d.newServers(f.servers), revisionerrors.Counts{Requests: 1, Contradictions: 1}
	}
	return o
}

func (d *round) newServers(servers []*server) (ids []revisionerrors.ServerID) {
	for _, s := range servers {
		if s.Version != balancing.NewVersion {
			continue
		}
		role, id := d.cluster, revisionerrors.ServerID{Address: s.Address}
		if p := d.cluster.prefill; p != nil && slices.ContainsFunc(p.servers, func(other server) bool { return other.Record == s.Record }) {
			role, id.Role = p, balancing.Prefill
		}
		// A replica with data-parallel ranks can have several ports. Its lowest address identifies the whole replica.
		for i := 0; s.port.Replica != "" && i < len(role.servers); i++ {
			if other := &role.servers[i]; other.port.Replica == s.port.Replica {
				id.Address = min(id.Address, other.Address)
			}
		}
		ids = append(ids, id)
	}
	return ids
}

// asInAccessLog returns a client's name as the access log shows it, without the policy prefix. client is either an
// address or has the form NAMESPACE/POLICY:NAME.
func asInAccessLog(client string) string {
	if policy, name, _ := strings.Cut(client, ":"); strings.Contains(policy, "/") {
		return name
	}
	return client
}

// observeUnlessCrashed counts a failure unless one of the servers involved has crashed. A crash can cause errors that
// look like ordinary failures. The crashing engine can fail all of its open requests with a plain 500, and a decode
// engine returns 500 for each request whose KV cache was lost with its prefill engine.
func (c *Cluster) observeUnlessCrashed(f versionFailure, o *revisionerrors.Observation) {
	hasCrashed := slices.ContainsFunc(f.servers, func(s *server) bool { return s.Health.HasCrashedSince(f.pickedAt) })
	if !hasCrashed {
		c.observe(o)
	}
}

func (c *Cluster) observe(o *revisionerrors.Observation) {
	o.Comparison = c.settings.Balancing.Versions.Comparison
	c.load.Tally.Add(o, time.Now())
}

func (d *round) description() *description {
	if d.described == nil {
		d.described = d.describe()
	}
	return d.described
}

func (d *round) describe() *description {
	call, p := d.request.Call, scanLoaded(d.message, d.content)
	described := &description{Client: call.Client, Kind: call.Name, mayFetchURL: p == nil || p.HasURLs()}
	user := d.request.User
	if p != nil {
		described.Kind, user = kindOf(call.Name, p), cmp.Or(user, account.UserInBody(p))
	}
	// To identify the request's conversation, prefer the hash key or session by which the request is routed. The prompt
	// is the last resort, because one user can send many prompts.
	described.Conversation = cmp.Or(d.request.Key, d.request.SessionID)
	if described.Conversation == 0 && user != "" {
		described.Conversation = xxhash.Sum64String(user)
	}
	described.Conversation = cmp.Or(described.Conversation, d.request.Prompt.Conversation())
	return described
}

// kindOf classifies a request by the features that a bad version typically breaks. Sizes are grouped by factors of 16, starting at 4 KiB.
func kindOf(operation string, p *payload.Request) string {
	return fmt.Sprint(operation, p.Bool(payload.Stream), p.Has(payload.Tools), len(p.Media) > 0, (bits.Len(uint(len(p.Data)>>12))+3)/4)
}
