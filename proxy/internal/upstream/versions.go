package upstream

import (
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/contradiction"
	"github.com/gangway-serving/gangway/proxy/internal/engines/engine"
	"github.com/gangway-serving/gangway/proxy/internal/health"
	"github.com/gangway-serving/gangway/proxy/internal/picking"
	"github.com/gangway-serving/gangway/proxy/internal/upstream/resend"
)

// During a rollout, a request that has failed at a new server gets its second try at an old server. If that server answers, the
// failure is evidence against the new version. Package contradiction says how much evidence is enough.

// comparison is what a round knows of the versions that its request has met.
type comparison struct {
	// version belongs to the server that has the request now. Of a pair, the less trusted server counts.
	version balancing.Version
	// wantsOld says that a server of a new or failed version has failed the request.
	wantsOld bool
	// failures become contradictions if a later server answers.
	failures []versionFailure
}

type versionFailure struct {
	version balancing.Version
	server  *health.Server
	status  int
}

func (d *round) versions() *balancing.Versions { return d.cluster.settings.Balancing.Versions }

// isComparable reports whether the request runs a model during a rollout, and may go to a second server.
func (d *round) isComparable() bool { return d.versions() != nil && d.rules.Harmless && d.runsEngine() }

// leaseByVersion is leaseNext without the unwanted versions, and notes the version that the request gets.
func (d *round) leaseByVersion(first uint64) (*lease, error) {
	restore := d.skipUnwantedVersions()
	defer restore()
	l, err := d.leaseNext(d.sender, first)
	d.version = balancing.OldVersion
	for each := l; each != nil; each = each.prefill {
		d.version = max(d.version, each.Version)
	}
	return l, err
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
func (c *Cluster) allButOld() (records []*picking.Record) {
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

// compareFailure notes that the present server has not answered.
func (d *round) compareFailure(r result, e resend.Ending) {
	d.wantsOld = d.wantsOld || d.version != balancing.OldVersion && e != resend.Unsent && e != resend.Full
	if e != resend.Refused && e != resend.Errored || !d.isCounted() {
		return
	}
	d.countRequest()
	if f := d.failureOf(r); f != nil && isEvidence(f) && !r.lease.Draining && !d.mayFetchURL() {
		d.failures = append(slices.Clip(d.failures), versionFailure{d.version, r.lease.Health, f.Status})
	}
}

func isEvidence(f *inference.Failure) bool {
	isServerError := f.Status == http.StatusInternalServerError || f.Status == http.StatusBadGateway
	return (isServerError || resend.ToOldVersion(f.Status)) && !f.LacksModel() && !f.Aborted()
}

// mayFetchURL reports whether the client could steer the outcome, with a URL that fails only the first time.
func (d *round) mayFetchURL() bool {
	p := scanLoaded(d.message, d.content)
	return p == nil || p.HasURLs()
}

// compareAnswer notes that the client gets the response of the present server.
func (d *round) compareAnswer(r result) {
	if !d.isCounted() {
		return
	}
	d.countRequest()
	if len(d.failures) == 0 || r.response.StatusCode/100 != 2 {
		return
	}
	l := r.lease
	if !l.answer.IsStream() || l.answer.HasOutput() {
		d.countContradictions()
		return
	}
	// The status of a stream says nothing yet.
	kept, ofPair := *d, l.output
	l.output = func() {
		if ofPair != nil {
			ofPair()
		}
		kept.countContradictions()
	}
}

// isCounted reports whether the result of the present server belongs to the evidence. A name that only some servers know allows
// no comparison.
func (d *round) isCounted() bool {
	return d.isComparable() && d.versions().Comparison != "" && d.version != balancing.FailedVersion &&
		d.cluster.names.Servers(d.request.Name) == nil
}

func (d *round) countRequest() {
	shown, fact := contradiction.Evidence{Old: contradiction.Counts{Requests: 1}}, engine.MetOldVersion
	if d.version == balancing.NewVersion {
		shown, fact = contradiction.Evidence{New: contradiction.Counts{Requests: 1}}, engine.MetNewVersion
	}
	isFirst := d.request.Call.Note(fact)
	if isFirst {
		d.cluster.addEvidence(&shown)
	}
}

func (d *round) countContradictions() {
	c, call := d.cluster, d.request.Call
	for _, f := range d.failures {
		shown, fact := contradiction.Evidence{Old: contradiction.Counts{Contradictions: 1}}, engine.FailedAtOldVersion
		if f.version == balancing.NewVersion {
			if d.version != balancing.OldVersion {
				continue
			}
			fact, shown = engine.FailedAtNewVersion, contradiction.Evidence{
				New:      contradiction.Counts{Contradictions: 1},
				Statuses: []int32{int32(f.status)}, Clients: []string{asInAccessLog(call.Client)}, RequestIDs: []string{d.message.Header.Get(idHeader)},
			}
		}
		isFirst := call.Note(fact)
		if isFirst {
			go c.addUnlessDead(f.server, &shown)
		}
	}
}

// asInAccessLog leaves out the policy of a client. The client is an address, or has the form NAMESPACE/POLICY:NAME.
func asInAccessLog(client string) string {
	if policy, name, _ := strings.Cut(client, ":"); strings.Contains(policy, "/") {
		return name
	}
	return client
}

// addUnlessDead asks the server first, since an engine that dies can answer all its open requests with a plain 500.
func (c *Cluster) addUnlessDead(s *health.Server, shown *contradiction.Evidence) {
	hasDied := s.HasDied()
	if !hasDied {
		c.addEvidence(shown)
	}
}

func (c *Cluster) addEvidence(shown *contradiction.Evidence) {
	shown.Comparison = c.settings.Balancing.Versions.Comparison
	c.load.Tally.Add(shown, time.Now())
}
