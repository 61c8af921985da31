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

// The types of resources, in the order in which a data plane needs them. Those of backends are not used until a route
// or listener refers to them.
var (
	backendTypes = []string{resource.ClusterType, resource.EndpointType, resource.SecretType}
	routingTypes = []string{resource.VirtualHostType, resource.ListenerType, resource.RouteType}
)

// steps are the order of responses. A step begins when the data plane has answered the responses of those before.
var steps = []struct {
	types  []string
	remove bool
	// accepted says that the data plane must have accepted the routes. If not, it still has earlier ones, which may use
	// the backends.
	accepted bool
}{
	{types: backendTypes},
	{types: routingTypes},
	{types: routingTypes, remove: true},
	{types: backendTypes, remove: true, accepted: true},
}

// request is what both variants of the protocol have in common.
type request struct {
	node string
	// features are the client features of the data plane.
	features []string
	typeURL  string
	nonce    string
	// failure is the reason why the data plane refused a response.
	failure string
	// names are all names in the state-of-the-world variant, and new ones in the delta variant.
	names, unsubscribe []string
	// versions are what the data plane has from an earlier stream. Only the delta variant has them.
	versions map[string]string
	// hasResources says, in the first request for a type, that the data plane already has resources of that type.
	hasResources bool
}

// response has resources of one type.
type response struct {
	typeURL, version, nonce string
	resources               []*discoveryv3.Resource
	removed                 []string
}

// session decides what a data plane receives, and when. It has the state of one stream.
//
// New and changed resources are sent before others are removed, and backends before the routes that use them. Envoy
// acknowledges Clusters when their endpoints have arrived and they can be used. Other clients should request the
// endpoints before they acknowledge the Clusters.
type session struct {
	delta   bool
	sets    map[string]*xds.Set
	watches map[string]*watch
	nonce   int
	// warming are the Clusters that wait for their endpoints. It is nil unless the data plane is Envoy.
	warming map[string]bool
}

// watch is the state of one type.
type watch struct {
	// sub has the names that the data plane requested, and the versions that it has or that are on the way. A resource
	// with the version "" is sent again, or reported as removed.
	sub   stream.Subscription
	names []string
	// changed and removed are to be sent.
	changed []*discoveryv3.Resource
	removed []string
	// empty says that a response is due even if there are no resources.
	empty bool

	// last is the last response. sent is its time, or zero if it was answered.
	last response
	sent time.Time
	// accepted are the resources of the last response that was not refused.
	accepted []*discoveryv3.Resource
	refused  bool
}

func newSession(delta bool) *session {
	return &session{delta: delta, watches: map[string]*watch{}}
}

// publish replaces all resources.
func (s *session) publish(sets map[string]*xds.Set) {
	previous := s.sets
	s.sets = sets
	for typeURL, w := range s.watches {
		// What was refused may be valid together with other resources that changed.
		if previous == nil || w.refused || previous[typeURL].Version != sets[typeURL].Version {
			s.retry(w)
			s.compare(typeURL, w)
		}
	}
}

// retry lets the resources that were refused be sent again, because others that came with them may be valid.
func (s *session) retry(w *watch) {
	if !w.refused {
		return
	}
	for _, r := range w.last.resources {
		if _, known := w.sub.ReturnedResources()[r.Name]; known {
			w.sub.ReturnedResources()[r.Name] = ""
		}
	}
	w.refused = false
}

// handle processes a request and returns the response that it answers, or nil.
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
		w.empty = w.sub.IsWildcard()
		s.watches[r.typeURL] = w
		s.expect(w, r.names, false)
		s.compare(r.typeURL, w)
		return nil
	}
	if !s.delta && r.nonce != w.last.nonce {
		// The data plane sends all names again when it answers the last response.
		return nil
	}
	var answered *response
	if !w.sent.IsZero() && r.nonce == w.last.nonce {
		w.sent = time.Time{}
		w.refused = r.failure != ""
		if !w.refused {
			w.accepted = w.last.resources
		} else if s.sets[r.typeURL].Version != w.last.version {
			s.retry(w)
			s.compare(r.typeURL, w)
		}
		last := w.last
		answered = &last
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
	return answered
}

// expect makes sure that each name is answered: with the resource, or with the information that it does not exist. The
// delta variant requires this also for names that the data plane has, if again is set.
func (s *session) expect(w *watch, names []string, again bool) {
	versions := w.sub.ReturnedResources()
	for _, name := range names {
		if _, known := versions[name]; name != "*" && (again || !known) {
			versions[name] = ""
		}
	}
}

// compare finds what the data plane does not have yet.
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

// next returns the next response, or nil if there is none until the data plane or the resources change.
func (s *session) next(now time.Time) *response {
	if s.sets == nil {
		return nil
	}
	s.warm()
	for _, step := range steps {
		if step.accepted && s.has(routingTypes, func(w *watch) bool { return w.refused }) {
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

// respond returns the changed or the removed resources, or nil if there are none.
func (s *session) respond(typeURL string, w *watch, remove bool) *response {
	versions := w.sub.ReturnedResources()
	// In the state-of-the-world variant, Listeners and Clusters that are not in a response are removed. The other types
	// cannot be removed.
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

// inForce reports whether the data plane has accepted all current resources. A client that requests the types one after
// the other, as Envoy, has not until the last.
func (s *session) inForce() bool {
	for typeURL, set := range s.sets {
		w := s.watches[typeURL]
		if w == nil && len(set.Resources) == 0 {
			continue
		}
		if w == nil || w.refused || !w.sent.IsZero() || len(w.sub.ReturnedResources()) < len(set.Resources) {
			return false
		}
	}
	return s.sets != nil
}

// waiting returns the type and the time of the oldest response that was not answered.
func (s *session) waiting() (typeURL string, since time.Time) {
	for t, w := range s.watches {
		if !w.sent.IsZero() && (since.IsZero() || w.sent.Before(since)) {
			typeURL, since = t, w.sent
		}
	}
	return typeURL, since
}
