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

// comparison is what a round knows about the versions that its request has reached.
type comparison struct {
	// version belongs to the server that has the request now. Of a pair, the less trusted server counts.
	version balancing.Version
	// prefill is the prefill server that has the request now, or nil. pickedAt is set only during a rollout.
	prefill  *server
	pickedAt time.Time
	// wantsOld says that a server of a new or failed version has failed the request.
	wantsOld bool
	// failures become contradictions if a later server serves the request.
	failures []versionFailure
	// described is nil until the request is first counted.
	described *description
}

func (d *round) versions() *balancing.Versions { return d.cluster.settings.Balancing.Versions }

// isComparable reports whether the request runs a model during a rollout, and may go to a second server.
func (d *round) isComparable() bool { return d.versions() != nil && d.rules.Harmless && d.runsEngine() }

// leaseByVersion is leaseNext without the unwanted versions, and notes the version that the request gets.
func (d *round) leaseByVersion(first uint64) (*assignment, error) {
	restore := d.skipUnwantedVersions()
	defer restore()
	l, err := d.leaseSampleOrNext(first)
	d.version, d.prefill = balancing.OldVersion, nil
	if l == nil || d.versions() == nil {
		return l, err
	}
	d.version, d.pickedAt = l.Version, time.Now()
	if l.prefill != nil {
		d.version, d.prefill = max(d.version, l.prefill.Version), l.prefill.server
	}
	return l, err
}

// leaseSampleOrNext sends some first attempts to a new server: retests, and samples for a server that the balancer avoids because
// of its errors. The comparison would otherwise get too few results before the rollout moves on. This costs the client little,
// because an old server gets the retry.
func (d *round) leaseSampleOrNext(first uint64) (*assignment, error) {
	if d.count > 0 || !d.isCounted() || d.standing() != (requestquarantine.IsolationState{}) || len(d.request.Preferred) > 0 {
		return d.leaseNext(d.sender, first)
	}
	for role := d.cluster; role != nil; role = role.prefill {
		sample := d.drawSample(role.picker, time.Now())
		if sample == nil || !d.hasOldServer() {
			continue
		}
		restore := d.skip(d.cluster.allBut(sample), d.cluster.prefill.allBut(sample))
		l, err := d.leaseNext(d.sender, 0)
		restore()
		if err == nil {
			return l, nil
		}
	}
	return d.leaseNext(d.sender, first)
}

// drawSample returns the new server that should get the request, or nil if the balancer should choose.
func (d *round) drawSample(picker *balancer.Picker, now time.Time) *balancer.Record {
	tally := &d.cluster.load.Tally
	if sample := picker.DrawAvoidedNewServer(now); sample != nil || !tally.HasRetests() {
		return sample
	}
	// A body that is not in memory yet also sets mayFetchURL, so that description must not be kept.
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

// allBut returns the Cluster's other servers, or nil if the server is not one of them. The Cluster can be nil.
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

// skipUnwantedVersions leaves only the old servers, if the request wants an old server and can get one.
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

// allButOld returns the servers of new and failed versions. The Cluster can be nil.
func (c *Cluster) allButOld() (records []*balancer.Record) {
	for i := 0; c != nil && i < len(c.servers); i++ {
		if c.servers[i].Version != balancing.OldVersion {
			records = append(records, c.servers[i].Record)
		}
	}
	return records
}

// mayBeRefusedByVersion reports whether an old server should get a request that a new or failed version has refused.
func (d *round) mayBeRefusedByVersion(r result) bool {
	if d.version == balancing.OldVersion || !d.isComparable() || !d.versions().AllErrors {
		return false
	}
	f := d.failureOf(r)
	return f != nil && resend.ToOldVersion(f.Status) && d.hasOldServer()
}

// failureOf returns the error that a server has sent in place of any output, or nil. A refusal of the data plane's own option for
// usage does not count, since the client's request works without that option.
func (d *round) failureOf(r result) *inference.Failure {
	f := r.lease.failure
	if f == nil || r.lease.answer.HasOutput() || d.request.Call.HasAddedOption && resend.NamesUsageOption(f.Message) {
		return nil
	}
	return f
}
