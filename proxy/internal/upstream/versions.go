package upstream

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/requestquarantine"
	"github.com/gangway-serving/gangway/proxy/internal/transport/resend"
)

// During a rollout, a request that fails on a new server is retried on an old server. This file steers that retry, and
// evidence.go counts its outcome.

// comparison tracks which versions of a rollout a request has reached during one round, and how it has failed there.
type comparison struct {
	// version is the version of the server that currently has the request. For a prefill-decode pair, it is the less
	// trusted of the two versions.
	version balancing.Version
	// prefill is the prefill server that currently has the request, or nil. pickedAt is when the current server was
	// picked. Both are set only during a rollout.
	prefill  *server
	pickedAt time.Time
	// wantsOld is true if a server of a new or failed version has failed the request, so that a retry should go to an
	// old server.
	wantsOld bool
	// failures are the request's errors so far. They can count against their versions once a later server serves the
	// request.
	failures []versionFailure
	// described caches the request's description. It is nil until the description is first needed.
	described *description
}

func (d *round) versions() *balancing.Versions { return d.cluster.settings.Balancing.Versions }

// isComparable reports whether the request can be used to compare versions: a rollout is in progress, and the request
// runs the model and can safely be retried.
func (d *round) isComparable() bool { return d.versions() != nil && d.rules.Harmless && d.runsEngine() }

// assignByVersion assigns the next server and records its rollout version. After a failure on a new or failed version,
// other than a failed connection or a full queue, it chooses an old server if one is available.
func (d *round) assignByVersion(first uint64) (*assignment, error) {
	restore := d.skipUnwantedVersions()
	defer restore()
	a, err := d.assignSampleOrNext(first)
	d.version, d.prefill = balancing.OldVersion, nil
	if a == nil || d.versions() == nil {
		return a, err
	}
	d.version, d.pickedAt = a.Version, time.Now()
	if a.prefill != nil {
		d.version, d.prefill = max(d.version, a.prefill.Version), a.prefill.server
	}
	return a, err
}

// assignSampleOrNext assigns the next server, but deliberately sends two kinds of first attempts to a new server of a
// rollout. Retests are a client's next requests of a kind that the new version has failed. Samples go to a server that
// the balancer avoids because of its errors. Without them, the comparison of versions would get too few results before
// the rollout moves on. This costs the client little, because a failure is retried on an old server.
func (d *round) assignSampleOrNext(first uint64) (*assignment, error) {
	if d.count > 0 || !d.isCounted() || d.isolationState() != (requestquarantine.IsolationState{}) || len(d.request.Preferred) > 0 {
		return d.assignNext(d.sender, first)
	}
	for role := d.cluster; role != nil; role = role.prefill {
		sample := d.drawSample(role.picker, time.Now())
		if sample == nil || !d.hasOldServer() {
			continue
		}
		restore := d.skip(d.cluster.allBut(sample), d.cluster.prefill.allBut(sample))
		a, err := d.assignNext(d.sender, 0)
		restore()
		if err == nil {
			return a, nil
		}
	}
	return d.assignNext(d.sender, first)
}

// drawSample returns the server of the rollout's new version that should get the request, or nil if the balancer should
// choose.
func (d *round) drawSample(picker *balancer.Picker, now time.Time) *balancer.Record {
	tally := &d.cluster.load.Tally
	if sample := picker.DrawAvoidedNewServer(now); sample != nil || !tally.HasRetests() {
		return sample
	}
	// A body that is not in memory yet also sets mayFetchURL, so a description with that flag must not be cached.
	described := d.describe()
	if described.mayFetchURL {
		return nil
	}
	d.described = described
	if sample := picker.DrawNewServer(now); sample != nil && tally.TakeRetest(&described.Request, now) {
		return sample
	}
	return nil
}

// allBut returns all servers of the Cluster except kept. It returns nil if kept is not in the Cluster, or if c is nil.
func (c *Cluster) allBut(kept *balancer.Record) (others []*balancer.Record) {
	if c == nil || !slices.ContainsFunc(c.servers, func(s server) bool { return s.Record == kept }) {
		return nil
	}
	for i := range c.servers {
		if c.servers[i].Record != kept {
			others = append(others, c.servers[i].Record)
		}
	}
	return others
}

// skipUnwantedVersions marks all but the old version's servers as tried, until restore is called. It does nothing
// unless the request should be retried on an old server and a healthy one is available.
func (d *round) skipUnwantedVersions() (restore func()) {
	if !d.wantsOld || !d.hasOldServer() {
		return func() {}
	}
	return d.skip(d.cluster.allButOld(), d.cluster.prefill.allButOld())
}

func (d *round) hasOldServer() bool {
	restore := d.skip(d.cluster.allButOld(), d.cluster.prefill.allButOld())
	defer restore()
	return d.sender.hasAlternative()
}

// allButOld returns the servers of a rollout's new and failed versions. It returns nil if c is nil.
func (c *Cluster) allButOld() (records []*balancer.Record) {
	for i := 0; c != nil && i < len(c.servers); i++ {
		if c.servers[i].Version != balancing.OldVersion {
			records = append(records, c.servers[i].Record)
		}
	}
	return records
}

// mayBeRefusedByVersion reports whether a request should be retried on an old server, after a server of a rollout's new
// or failed version has rejected it as invalid.
func (d *round) mayBeRefusedByVersion(r result) bool {
	if d.version == balancing.OldVersion || !d.isComparable() || !d.versions().AllErrors {
		return false
	}
	f := d.failureOf(r)
	return f != nil && resend.ToOldVersion(f.Status) && d.hasOldServer()
}

// failureOf returns the error that a server sent instead of any output, or nil. It ignores a rejection of the usage
// option that the proxy added, since the client's request works without that option.
func (d *round) failureOf(r result) *inference.Failure {
	f := r.assignment.failure
	if f == nil || r.assignment.response.HasOutput() || d.request.Call.HasAddedOption && resend.NamesUsageOption(f.Message) {
		return nil
	}
	return f
}
