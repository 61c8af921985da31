package discovery

import (
	"slices"
	"strconv"
	"time"

	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"
	"github.com/envoyproxy/go-control-plane/pkg/server/stream/v3"

	"github.com/gangway-serving/gangway/gateway/xds"
)

// These are the xDS resource types, in the order in which a proxy Pod needs them. Resources of the backend types are
// not used until a route or listener refers to them.
var (
	backendTypes = []string{resource.ClusterType, resource.EndpointType, resource.SecretType}
	routingTypes = []string{resource.VirtualHostType, resource.ListenerType, resource.RouteType}
)

// steps defines the order in which responses are sent. A step begins once the proxy Pod has acknowledged or rejected
// the responses of all earlier steps.
var steps = []struct {
	types  []string
	remove bool
	// accepted is true if the step must wait until the proxy Pod has accepted the routes. A Pod that rejected them
	// still has the earlier routes, which may use the backends.
	accepted bool
}{
	{types: backendTypes},
	{types: routingTypes},
	{types: routingTypes, remove: true},
	{types: backendTypes, remove: true, accepted: true},
}

// request is an xDS request in a form that is common to the state-of-the-world and delta variants.
type request struct {
	node string
	// features are the proxy Pod's xDS client features.
	features []string
	typeURL  string
	nonce    string
	// failure is the reason why the proxy Pod rejected a response, or "".
	failure string
	// names lists all subscribed resources in the state-of-the-world variant, and only the newly subscribed resources
	// in the delta variant.
	names, unsubscribe []string
	// versions maps the resources that the proxy Pod has from an earlier stream to their versions. Only the delta
	// variant sets it.
	versions map[string]string
	// hasResources is true, in the first request for a type, if the proxy Pod already has resources of that type.
	hasResources bool
	// isOutdated is true, in the first request for a type, if the proxy Pod runs an unsupported release.
	isOutdated bool
}

// response is an xDS response for one resource type, in either protocol variant.
type response struct {
	typeURL, version, nonce string
	resources               []*discoveryv3.Resource
	removed                 []string
}

// session tracks the xDS protocol state of one stream, and decides what the proxy Pod receives and when.
//
// New and changed resources are sent before others are removed, and backends are sent before the routes that use them.
// Envoy acknowledges Clusters once their endpoints have arrived and they can be used. Other clients should request the
// endpoints before they acknowledge the Clusters.
type session struct {
	delta   bool
	sets    map[string]*xds.Set
	watches map[string]*watch
	nonce   int
	// warming is the set of Clusters that are waiting for their endpoints. It is nil unless the proxy is Envoy.
	warming map[string]bool
}

// watch is a session's state for one resource type.
type watch struct {
	// sub tracks the names that the proxy Pod has requested, and the versions that it already has or that are in
	// flight. A resource with the version "" is sent again, or reported as removed.
	sub   stream.Subscription
	names []string
	// changed and removed are the updates that have not been sent yet.
	changed []*discoveryv3.Resource
	removed []string
	// empty is true if a response is due even if it contains no resources.
	empty bool

	// last is the last response. sent is when it was sent, or zero once the proxy Pod has acknowledged or rejected it.
	last response
	sent time.Time
	// accepted are the resources of the last response that the proxy Pod accepted.
	accepted []*discoveryv3.Resource
	rejected bool
}

func newSession(delta bool) *session {
	return &session{delta: delta, watches: map[string]*watch{}}
}

// publish replaces the session's resources with a new snapshot, and works out what has to be sent.
func (s *session) publish(sets map[string]*xds.Set) {
	previous := s.sets
	s.sets = sets
	for typeURL, w := range s.watches {
		// Rejected resources may have become valid because other resources have changed.
		if previous == nil || w.rejected || previous[typeURL].Version != sets[typeURL].Version {
			s.retry(w)
			s.compare(typeURL, w)
		}
	}
}

// retry marks the resources of a rejected response to be sent again. The proxy Pod rejects a response as a whole, so
// some of them may be valid.
func (s *session) retry(w *watch) {
	if !w.rejected {
		return
	}
	for _, r := range w.last.resources {
		if _, known := w.sub.ReturnedResources()[r.Name]; known {
			w.sub.ReturnedResources()[r.Name] = ""
		}
	}
	w.rejected = false
}

// handle processes a request. It returns the response that the request acknowledges or rejects, or nil if there is
// none.
func (s *session) handle(r *request) *response {
	if s.warming == nil && slices.Contains(r.features, xds.EnvoyFeature) {
		s.warming = map[string]bool{}
	}
	w := s.watches[r.typeURL]
	if w == nil {
		w = &watch{names: r.names}
		if s.delta {
			w.sub = stream.NewDeltaSubscription(r.names, r.unsubscribe, r.versions, true)
		} else {
			w.sub = stream.NewSotwSubscription(r.names, true)
		}
		// A new proxy Pod becomes Ready once it has had a response for every type. An outdated Pod must not, because
		// its Deployment would then replace the Pods that serve.
		w.empty = w.sub.IsWildcard() && !(r.isOutdated && r.typeURL == resource.ListenerType)
		s.watches[r.typeURL] = w
		s.expect(w, r.names, false)
		s.compare(r.typeURL, w)
		return nil
	}
	if !s.delta && r.nonce != w.last.nonce {
		// Ignore the outdated request. The proxy Pod sends all names again when it replies to the last response.
		return nil
	}
	var repliedTo *response
	if !w.sent.IsZero() && r.nonce == w.last.nonce {
		w.sent = time.Time{}
		w.rejected = r.failure != ""
		if !w.rejected {
			w.accepted = w.last.resources
		} else if s.sets[r.typeURL].Version != w.last.version {
			s.retry(w)
			s.compare(r.typeURL, w)
		}
		last := w.last
		repliedTo = &last
	}
	switch {
	case s.delta && len(r.names)+len(r.unsubscribe) > 0:
		w.sub.UpdateResourceSubscriptions(r.names, r.unsubscribe)
		s.expect(w, r.names, true)
		s.compare(r.typeURL, w)
	case !s.delta && !slices.Equal(r.names, w.names):
		w.names = r.names
		w.sub.SetResourceSubscription(r.names)
		s.expect(w, r.names, false)
		s.compare(r.typeURL, w)
	}
	return repliedTo
}

// expect makes sure that each requested name gets a response: either the resource, or the information that it does not
// exist. If again is true, this includes names that the proxy Pod already has, as the delta variant requires.
func (s *session) expect(w *watch, names []string, again bool) {
	versions := w.sub.ReturnedResources()
	for _, name := range names {
		if _, known := versions[name]; name != "*" && (again || !known) {
			versions[name] = ""
		}
	}
}

// compare sets w.changed and w.removed to the difference between the current resources and what the proxy Pod has.
func (s *session) compare(typeURL string, w *watch) {
	w.changed, w.removed = nil, nil
	set, versions := s.sets[typeURL], w.sub.ReturnedResources()
	if set == nil {
		return
	}
	known := 0
	for _, r := range set.Resources {
		version, ok := versions[r.Name]
		if ok {
			known++
		}
		if version != r.Version && w.wants(r.Name) {
			w.changed = append(w.changed, r)
		}
	}
	if known == len(versions) {
		return
	}
	for name := range versions {
		if set.Get(name) == nil {
			w.removed = append(w.removed, name)
		}
	}
	slices.Sort(w.removed)
}

func (w *watch) wants(name string) bool {
	_, named := w.sub.SubscribedResources()[name]
	return named || w.sub.IsWildcard()
}

// next returns the next response to send, or nil if there is nothing to send until the proxy Pod replies or the
// resources change.
func (s *session) next(now time.Time) *response {
	if s.sets == nil {
		return nil
	}
	s.resendWarmingEndpoints()
	for _, step := range steps {
		if step.accepted && s.has(routingTypes, func(w *watch) bool { return w.rejected }) {
			return nil
		}
		for _, typeURL := range step.types {
			w := s.watches[typeURL]
			if w == nil || !w.sent.IsZero() {
				continue
			}
			if r := s.respond(typeURL, w, step.remove); r != nil {
				s.nonce++
				r.typeURL, r.version, r.nonce = typeURL, s.sets[typeURL].Version, strconv.Itoa(s.nonce)
				w.last, w.sent = *r, now
				return r
			}
		}
		if s.has(step.types, func(w *watch) bool { return !w.sent.IsZero() }) {
			return nil
		}
	}
	return nil
}

func (s *session) has(types []string, is func(*watch) bool) bool {
	return slices.ContainsFunc(types, func(typeURL string) bool {
		w := s.watches[typeURL]
		return w != nil && is(w)
	})
}

// respond builds a response with the changed resources or, if remove is true, the removals. It returns nil if there is
// nothing to send.
func (s *session) respond(typeURL string, w *watch, remove bool) *response {
	versions := w.sub.ReturnedResources()
	// In the state-of-the-world variant, Listeners and Clusters are removed by omitting them from a response. Resources
	// of the other types cannot be removed.
	complete := !s.delta && (typeURL == resource.ListenerType || typeURL == resource.ClusterType)
	r := &response{}
	if remove {
		if len(w.removed) == 0 {
			return nil
		}
		r.removed, w.removed = w.removed, nil
		for _, name := range r.removed {
			delete(versions, name)
		}
		if !s.delta && !complete {
			return nil
		}
	} else {
		if len(w.changed) == 0 && !w.empty {
			return nil
		}
		r.resources, w.changed, w.empty = w.changed, nil, false
		for _, changed := range r.resources {
			versions[changed.Name] = changed.Version
			if s.warming != nil && typeURL == resource.ClusterType {
				s.warming[changed.Name] = true
			}
		}
	}
	if complete {
		r.resources = nil
		for _, current := range s.sets[typeURL].Resources {
			if w.wants(current.Name) {
				r.resources = append(r.resources, current)
			}
		}
		for _, old := range w.accepted {
			if !remove && w.wants(old.Name) && s.sets[typeURL].Get(old.Name) == nil {
				r.resources = append(r.resources, old)
			}
		}
	}
	return r
}

// allAccepted reports whether the proxy Pod has accepted all current resources. For a client that requests the types
// one after another, as Envoy does, it is false until the last type is accepted.
func (s *session) allAccepted() bool {
	for typeURL, set := range s.sets {
		w := s.watches[typeURL]
		if w == nil && len(set.Resources) == 0 {
			continue
		}
		if w == nil || w.rejected || !w.sent.IsZero() || len(w.sub.ReturnedResources()) < len(set.Resources) {
			return false
		}
	}
	return s.sets != nil
}

// oldestPending returns the type and the send time of the oldest response that the proxy Pod has neither acknowledged
// nor rejected. The time is zero if there is none.
func (s *session) oldestPending() (typeURL string, since time.Time) {
	for t, w := range s.watches {
		if !w.sent.IsZero() && (since.IsZero() || w.sent.Before(since)) {
			typeURL, since = t, w.sent
		}
	}
	return typeURL, since
}
