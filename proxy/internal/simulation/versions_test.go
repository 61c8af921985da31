package simulation

import (
	"net/http"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/revisionerrors"
)

// This file simulates the versions in a rollout: how a bad version's engines fail, and how the control plane and the
// manager react.

const (
	comparisonKey = "new"
	// verdictDelay is how long the decision to hold a rollout takes to pass through the manager and reach the proxy
	// Pods.
	verdictDelay = 2 * time.Second
)

// defect describes how an engine fails requests before their first token. Status is 0 for an engine that works.
type defect struct {
	Status int
	// InEvent makes a stream begin with status 200, and report the error in an event.
	InEvent bool
	// ClosesResponses makes a Responses stream end after its opening without an error event, as it does in vLLM.
	ClosesResponses bool
	// OnlyWithTools makes the engine fail only requests that use tools.
	OnlyWithTools bool
}

var engineError = defect{Status: http.StatusInternalServerError, InEvent: true}

// rolloutHold records whether a deployment's rollout is held because its new version fails requests.
type rolloutHold struct {
	// evidence is nil until the proxy Pods have reported enough failures of the new version. The rollout is then held
	// from heldSince on.
	evidence  *revisionerrors.Evidence
	heldSince time.Duration
	// isBlamed is true if a proxy Pod has reported any request that failed on the new version and then succeeded on the
	// old version.
	isBlamed bool
	// isLifted is true once the hold is lifted, as with holdRolloutOn: Never.
	isLifted bool
}

func (h *rolloutHold) isHeld(now time.Duration) bool {
	return h.evidence != nil && now >= h.heldSince && !h.isLifted
}

func (e *engine) isNew() bool { return e.Rollout > 0 && e.created >= e.Rollout }

func (d *deployment) oldEngines() []*engine { return slices.DeleteFunc(d.routed(), (*engine).isNew) }

// analyzeVersion holds the rollout once there is enough evidence against the new version. It is called once per second,
// and e can be nil.
func (d *deployment) analyzeVersion(e *revisionerrors.Evidence, now time.Duration) {
	d.isBlamed = d.isBlamed || e != nil && e.New.Contradictions > 0
	if d.evidence == nil && e.IsEnough() {
		d.evidence, d.heldSince = e, now+verdictDelay
	}
}

func (c *controlPlane) evidence(m *model) (sum *revisionerrors.Evidence) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, p := range c.leases {
		sum = revisionerrors.Sum(comparisonKey, sum, p.Report[m.backendName()].Evidence)
	}
	return sum
}

// versions returns the part of the configuration that tells the proxy Pods which servers run the new or the failed
// version. It returns nil outside a rollout.
func (d *deployment) versions(now time.Duration) *balancing.Versions {
	var addresses []string
	for _, e := range d.engines {
		for _, p := range e.pods() {
			if p.isNew() {
				addresses = append(addresses, p.address())
			}
		}
	}
	slices.Sort(addresses)
	switch {
	case d.isHeld(now):
		return &balancing.Versions{AllErrors: d.HoldsOnAllErrors, Failed: addresses}
	case d.isLifted, addresses == nil, d.engines[0].isNew():
		return nil
	}
	return &balancing.Versions{AllErrors: d.HoldsOnAllErrors, New: addresses, Comparison: comparisonKey}
}

// injectFailure records that a request has reached an engine, and returns how the engine must fail it. The zero value
// means that the engine serves the request. r is nil for a health check.
func (w *world) injectFailure(e *engine, r *request) defect {
	w.mu.Lock()
	defer w.mu.Unlock()
	if e.Outage.Kind == fails && e.Outage.isAt(w.now) {
		return engineError
	}
	if r == nil {
		return defect{}
	}
	isFlaky := e.FlakyShare > 0 && (e.FlakyClient == "" || e.FlakyClient == r.Name)
	if isFlaky && r.random.Float64() < e.FlakyShare {
		return engineError
	}
	if e.defect.Status == 0 {
		return defect{}
	}
	r.atBadVersion = append(r.atBadVersion, w.now)
	if e.defect.OnlyWithTools && !r.UsesTools {
		return defect{}
	}
	r.metDefect = true
	r.deployment.story.note(w.now, "%v fails at %s", r, e.name)
	return e.defect
}
