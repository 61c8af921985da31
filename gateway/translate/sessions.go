package translate

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// notForSessions are the headers in which a token would break a request or its response.
var notForSessions = []string{
	"authorization", "connection", "content-encoding", "content-length", "content-type", "cookie", "host", "keep-alive", "set-cookie", "te",
	"trailer", "transfer-encoding", "upgrade",
}

// session translates the sessionPersistence of a route or policy. Each scope has a cookie of its own by default. An error
// begins with the name of its field.
func session(spec *gatewayv1.SessionPersistence, owner metav1.Object, scope string) (balancing.Session, error) {
	// All replicas know the UID, and it is random.
	s := balancing.Session{Name: ptr.Deref(spec.SessionName, ""), Seed: string(owner.GetUID())}
	switch kind := ptr.Deref(spec.Type, gatewayv1.CookieBasedSessionPersistence); kind {
	case gatewayv1.CookieBasedSessionPersistence:
		s.Name = cmp.Or(s.Name, fmt.Sprintf("gangway-session-%.4x", sha256.Sum256([]byte(scope))))
		s.Permanent = spec.CookieConfig != nil && ptr.Deref(spec.CookieConfig.LifetimeType, "") == gatewayv1.PermanentCookieLifetimeType
	case gatewayv1.HeaderBasedSessionPersistence:
		s.Name, s.Header = cmp.Or(strings.ToLower(s.Name), "x-gangway-session"), true
	default:
		return s, fmt.Errorf("type: %q is not supported; use Cookie or Header", kind)
	}
	if !headerName.MatchString(s.Name) || s.Header && slices.Contains(notForSessions, s.Name) {
		return s, fmt.Errorf("sessionName: %q is not a valid name, or has another meaning in HTTP; use one such as x-session", s.Name)
	}
	if t := spec.AbsoluteTimeout; t != nil {
		var err error
		if s.Lifetime, err = time.ParseDuration(string(*t)); err != nil || s.Lifetime < 0 {
			return s, fmt.Errorf("absoluteTimeout: %q is not a duration; use a value such as 1h30m", *t)
		}
	}
	return s, nil
}

// ruleSession returns nil if a rule has no valid sessionPersistence. It is then served without sessions.
func (r *ruleReader) ruleSession(path *field.Path, index int, spec *gatewayv1.SessionPersistence) *balancing.Session {
	if spec == nil {
		return nil
	}
	s, err := session(spec, r.route, nameOf(r.route).String()+"/"+cmp.Or(r.route.ruleName(index), strconv.Itoa(index)))
	if err != nil {
		r.ignored.add("%s.%s", path.Child("sessionPersistence"), err)
		return nil
	}
	r.envoy.sessions = true
	return &s
}

// withResponseKey adds the seed for the ids of stored responses to a sorted list. As for sessions, it is a UID. No route
// refers to this Filter, so a data plane without it serves all routes, and does not get it.
func (g *gateway) withResponseKey(filters []ir.Filter) []ir.Filter {
	if g.UID == "" {
		return filters // Anyone could derive the key.
	}
	return g.withFilter(filters, ir.Filter{Name: balancing.ResponsesFilter, Secret: []byte(g.UID)})
}
