// Package sessions reads sessionPersistence, which rules of routes and BackendLBPolicies both have.
package sessions

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"time"

	"golang.org/x/net/http/httpguts"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// OnEnvoy is what the status says if the Gateway runs Envoy, which does less than was asked for.
const OnEnvoy = "The Gateway runs Envoy, whose session tokens reveal the server's address, are valid only within one backend, " +
	"and expire only as Permanent cookies"

// notForSessions are the headers in which a token would break a request or its response.
var notForSessions = []string{
	"authorization", "connection", "content-encoding", "content-length", "content-type", "cookie", "host", "keep-alive", "set-cookie", "te",
	"trailer", "transfer-encoding", "upgrade",
}

// Read translates the sessionPersistence of the route or policy with a UID. Each scope has a cookie of its own by default. An
// error begins with the name of its field.
func Read(spec *gatewayv1.SessionPersistence, owner types.UID, scope string) (balancing.Session, error) {
	// All replicas know the UID, and it is random.
	s := balancing.Session{Name: ptr.Deref(spec.SessionName, ""), Seed: string(owner)}
	switch kind := ptr.Deref(spec.Type, gatewayv1.CookieBasedSessionPersistence); kind {
	case gatewayv1.CookieBasedSessionPersistence:
		s.Name = cmp.Or(s.Name, fmt.Sprintf("gangway-session-%.4x", sha256.Sum256([]byte(scope))))
		s.Permanent = spec.CookieConfig != nil && ptr.Deref(spec.CookieConfig.LifetimeType, "") == gatewayv1.PermanentCookieLifetimeType
	case gatewayv1.HeaderBasedSessionPersistence:
		s.Name, s.Header = cmp.Or(strings.ToLower(s.Name), "x-gangway-session"), true
	default:
		return s, fmt.Errorf("type: %q is not supported; use Cookie or Header", kind)
	}
	if !httpguts.ValidHeaderFieldName(s.Name) || s.Header && slices.Contains(notForSessions, s.Name) {
		return s, fmt.Errorf("sessionName: %q is not a valid name, or has another meaning in HTTP; use one such as x-session", s.Name)
	}
	if t := spec.AbsoluteTimeout; t != nil {
		lifetime, err := time.ParseDuration(string(*t))
		if err != nil || lifetime < 0 {
			return s, fmt.Errorf("absoluteTimeout: %q is not a duration; use a value such as 1h30m", *t)
		}
		s.Lifetime = lifetime
	}
	return s, nil
}
